package io.jenkins.plugins.greyrelease.release.cluster;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.jenkins.plugins.greyrelease.release.ReleaseEvent;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec;
import io.jenkins.plugins.greyrelease.release.preflight.OtherRelease;
import io.jenkins.plugins.greyrelease.release.preflight.ProcessContext;
import io.jenkins.plugins.greyrelease.release.state.PlanBinding;
import io.jenkins.plugins.greyrelease.release.state.ReleaseLabels;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import io.jenkins.plugins.greyrelease.release.workload.RolloutContext;
import io.jenkins.plugins.greyrelease.runtime.AdminLog;
import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.logging.Level;

/**
 * Waits while another process holds the Lease that a release needs in a cluster, for example because two releases
 * started simultaneously and both found the cluster free. Determines what the other process is releasing, and reports
 * it once.
 *
 * <p>Confined to the release's executor.
 */
final class LeaseWait {
    /** The interval for reading the labels, which the other release writes soon after acquiring the Lease. */
    private static final Duration AGAIN = Duration.ofSeconds(2);

    private static final AdminLog LOG = new AdminLog(LeaseWait.class);

    private final RolloutContext place;
    private final ReleaseSpec spec;
    private final String release;
    private final ProcessContext engine;
    private final Executor serial;
    private final RolloutListener listener;
    private boolean asks;
    private boolean over;
    private boolean occupied;
    private boolean mayWait;
    private boolean announced;

    LeaseWait(
            RolloutContext place,
            ReleaseSpec spec,
            String release,
            ProcessContext engine,
            Executor serial,
            RolloutListener listener) {
        this.place = place;
        this.spec = spec;
        this.release = release;
        this.engine = engine;
        this.serial = serial;
        this.listener = listener;
    }

    /**
     * Called when another process holds the Lease.
     *
     * @param mayWait false if this release holds a Lease in another cluster, which an identical release may be waiting
     *     for
     */
    void seen(String holder, boolean mayWait) {
        this.mayWait = mayWait;
        if (!asks && !over) {
            asks = true;
            if (holder.startsWith(LeaseKeeper.FAILOVER_HOLDER)) {
                listener.log(
                        ReleaseEvent.Kind.WROTE, "waits: " + holder + " holds the lock while it moves the app's pods");
            }
            look(holder);
        }
    }

    /**
     * Called when this process has acquired the Lease.
     *
     * @param before the holder while this process waited; empty if there was none
     */
    void end(String before) {
        LOG.line(
                before.isEmpty() ? Level.FINE : Level.INFO,
                () -> AdminLog.place(place.name(), spec.namespace(), spec.app(), release)
                        + "this process drives it now"
                        + (before.isEmpty() ? "" : "; it has taken over the Lease from " + before));
        if (occupied) {
            listener.resumed();
        }
        over = true;
    }

    /** Stops reporting. */
    void close() {
        over = true;
    }

    private void look(String holder) {
        place.cluster()
                .get(engine.strategy().kind(), spec.namespace(), spec.app())
                .whenComplete((stable, failure) -> serial.execute(() -> {
                    if (over) {
                        return;
                    }
                    if (failure != null
                            || Workloads.label(stable, ReleaseLabels.RELEASE).isEmpty()) {
                        engine.scheduler()
                                .after(
                                        AGAIN,
                                        () -> serial.execute(() -> {
                                            if (!over) {
                                                look(holder);
                                            }
                                        }));
                        return;
                    }
                    found(stable, holder);
                }));
    }

    private void found(HasMetadata stable, String holder) {
        String other = Workloads.label(stable, ReleaseLabels.RELEASE);
        if (other.equals(release)
                || mayWait
                        && PlanBinding.named(Workloads.label(stable, ReleaseLabels.PLAN), spec)
                                .isPresent()) {
            asks = other.equals(release); // otherwise recheck: mayWait can change
            if (announced) {
                return;
            }
            announced = true;
            listener.log(
                    ReleaseEvent.Kind.WROTE,
                    "waits: " + holder + " drives release " + other
                            + ", which is this very version and plan; continues here when that release has ended"
                            + (other.equals(release)
                                    ? ", or once its Lease has not changed for " + LeaseKeeper.DURATION.toSeconds()
                                            + " s"
                                    : ""));
            return;
        }
        ReleaseSpec here = engine.supply().in(place.member().spec(), spec);
        new OtherRelease(place.cluster(), here, stable, engine.scheduler().now())
                .words()
                .thenAccept(words -> serial.execute(() -> {
                    if (!over) {
                        occupied = true;
                        listener.occupied(words.text());
                    }
                }));
    }
}
