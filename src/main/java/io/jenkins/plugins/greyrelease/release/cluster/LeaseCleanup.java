package io.jenkins.plugins.greyrelease.release.cluster;

import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.jenkins.plugins.greyrelease.kube.Cluster;
import io.jenkins.plugins.greyrelease.kube.DeleteOptions;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.kube.KubeException;
import io.jenkins.plugins.greyrelease.kube.KubeException.Reason;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec;
import io.jenkins.plugins.greyrelease.release.preflight.ProcessContext;
import io.jenkins.plugins.greyrelease.release.state.KubeCalls;
import io.jenkins.plugins.greyrelease.release.state.ReleaseLabels;
import io.jenkins.plugins.greyrelease.runtime.Backoff;
import io.jenkins.plugins.greyrelease.runtime.Ids;
import io.jenkins.plugins.greyrelease.runtime.Scheduler;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Predicate;

/**
 * Deletes the Lease of an app whose release has ended. The Lease is either this process's own or was left by a process
 * that died between its last write and releasing it. Another holder's Lease is first watched for its whole duration, to
 * see whether that holder still renews it.
 *
 * <p>Confined to the release's executor.
 */
public final class LeaseCleanup {
    /** Most attempts are 5 to 10 s apart, which covers an outage of about ten minutes. */
    private static final int TRIES = 90;

    private final LeaseKeeper.Place place;
    private final Cluster cluster;
    private final String namespace;
    private final String name;
    private final Scheduler scheduler;
    private final Executor serial;
    private final Backoff backoff;
    private final CompletableFuture<Void> gone = new CompletableFuture<>();
    private int triesLeft = TRIES;
    /**
     * Whether another holder's Lease was renewed once while being watched. A single renewal may be a late write of a
     * process that has since died.
     */
    private boolean renewed;

    LeaseCleanup(Cluster cluster, ReleaseSpec spec, ProcessContext engine, Executor serial) {
        this(
                new LeaseKeeper.Place(
                        cluster, spec.namespace(), ReleaseLabels.own(spec.app()), engine.holder(), engine.proof()),
                engine.scheduler(),
                engine.ids(),
                serial);
    }

    LeaseCleanup(LeaseKeeper.Place place, Scheduler scheduler, Ids ids, Executor serial) {
        this.place = place;
        this.cluster = place.cluster();
        this.namespace = place.namespace();
        this.name = place.name();
        this.scheduler = scheduler;
        this.serial = serial;
        this.backoff = new Backoff(ids, Duration.ofMillis(500), Duration.ofSeconds(10));
    }

    /**
     * Deletes the Leases of dead processes whose release never locked the app. Gives up quickly on unreachable
     * clusters. The future never fails.
     */
    public static CompletableFuture<Void> sweep(ReleaseSpec spec, ProcessContext engine, Executor serial) {
        CompletableFuture<?>[] all = spec.clusters().stream()
                .flatMap(name -> engine.fleet().member(name).stream())
                .filter(member -> member.allows(spec.namespace()))
                .map(member -> {
                    LeaseCleanup remains = new LeaseCleanup(member.cluster(), spec, engine, serial);
                    remains.triesLeft = 3;
                    return remains.clear(holder -> false);
                })
                .toArray(CompletableFuture<?>[]::new);
        return CompletableFuture.allOf(all);
    }

    /**
     * Deletes the Lease if its holder has finished or died. Call only once. The future never fails: a Lease that could
     * not be deleted only delays the next release until it expires.
     *
     * @param ours tests whether a holder's work has ended
     */
    CompletableFuture<Void> clear(Predicate<String> ours) {
        look(ours, "");
        return gone;
    }

    /** @param unchanged the resourceVersion of another holder's Lease one lease duration ago; empty if not read yet */
    private void look(Predicate<String> ours, String unchanged) {
        triesLeft--;
        cluster.get(Kind.LEASE, namespace, name)
                .whenComplete((lease, failure) -> serial.execute(() -> {
                    if (failure != null) {
                        again(failure, ours, unchanged);
                        return;
                    }
                    String version = lease.getMetadata().getResourceVersion();
                    if (ours.test(Objects.toString(lease.getSpec().getHolderIdentity(), ""))
                            || version.equals(unchanged)
                            || LeaseKeeper.isLeftBehind(lease, place.proof())) {
                        delete(lease, ours, unchanged);
                    } else if (!renewed) {
                        renewed = !unchanged.isEmpty();
                        later(LeaseKeeper.durationOf(lease).plusMillis(500), ours, version);
                    } else {
                        gone.complete(null);
                    }
                }));
    }

    private void delete(Lease lease, Predicate<String> ours, String unchanged) {
        DeleteOptions exactly = DeleteOptions.of(
                        DeleteOptions.Propagation.BACKGROUND,
                        lease.getMetadata().getUid())
                .at(lease.getMetadata().getResourceVersion());
        cluster.delete(Kind.LEASE, namespace, name, exactly)
                .whenComplete((done, failure) -> serial.execute(() -> {
                    if (failure != null) {
                        again(failure, ours, unchanged);
                    } else {
                        gone.complete(null);
                    }
                }));
    }

    private void again(Throwable failure, Predicate<String> ours, String unchanged) {
        KubeException cause = KubeCalls.cause(cluster.name(), "give up lease/" + name + " in " + namespace, failure);
        boolean over = cause.reason() == Reason.NOT_FOUND || !cause.passing();
        if (over || triesLeft <= 0) {
            gone.complete(null);
        } else {
            later(backoff.next(cause.retryAfter()), ours, unchanged);
        }
    }

    private void later(Duration delay, Predicate<String> ours, String unchanged) {
        scheduler.after(delay, () -> serial.execute(() -> look(ours, unchanged)));
    }
}
