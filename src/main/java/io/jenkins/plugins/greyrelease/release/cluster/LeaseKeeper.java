package io.jenkins.plugins.greyrelease.release.cluster;

import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.api.model.coordination.v1.LeaseBuilder;
import io.jenkins.plugins.greyrelease.kube.Cluster;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.kube.KubeException;
import io.jenkins.plugins.greyrelease.kube.KubeException.Reason;
import io.jenkins.plugins.greyrelease.kube.WriteOptions;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec;
import io.jenkins.plugins.greyrelease.release.preflight.ProcessContext;
import io.jenkins.plugins.greyrelease.release.state.KubeCalls;
import io.jenkins.plugins.greyrelease.release.state.ReleaseLabels;
import io.jenkins.plugins.greyrelease.runtime.Backoff;
import io.jenkins.plugins.greyrelease.runtime.Ids;
import io.jenkins.plugins.greyrelease.runtime.ProcessProof;
import io.jenkins.plugins.greyrelease.runtime.Scheduler;
import java.time.Duration;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/**
 * Acquires and renews a Lease, such as the Lease that identifies the owner of an app's release in a cluster. Another
 * holder's Lease is taken over only after the Lease has been unchanged for its whole duration. That time is measured
 * with the local monotonic clock, so clock skew does not matter. The wait is skipped if {@link ProcessProof} shows that
 * the holder has died.
 *
 * <p>Confined to the release's executor.
 */
public final class LeaseKeeper {
    /**
     * The Lease annotation that holds the holder's identity and a mark that identifies the holder's process. With that
     * mark, {@link ProcessProof} can determine whether the holder's process has exited.
     */
    private static final String PROCESS = "grey-release/process";

    /** The prefix of the holder identity when a failover holds an app's Lease. */
    public static final String FAILOVER_HOLDER = "failover-";

    static final Duration DURATION = Duration.ofSeconds(30);
    private static final Duration RENEW_EVERY = Duration.ofSeconds(10);
    /**
     * The minimum ratio of the lease duration to the latency of the last renewal. Writes are allowed during the first
     * two thirds of the lease duration (see {@link #isRecentlyRenewed}). With this ratio, the next renewal completes
     * within that period, and an equally slow write still arrives before the Lease expires.
     */
    private static final int DURATIONS_PER_WRITE = 4;

    private final LeaseRef leaseRef;
    private final Cluster cluster;
    private final String namespace;
    private final String name;
    private final String holder;
    private final Scheduler scheduler;
    private final Executor serial;
    private final Backoff backoff;
    private final LeaseCleanup cleanup;
    private final CompletableFuture<Void> acquired = new CompletableFuture<>();
    private Lease held;
    private volatile Lease watched;
    private Duration watchedSince = Duration.ZERO;
    private Duration renewedAt = Duration.ZERO;
    private Scheduler.Timer timer;
    private Duration lastWriteLatency = Duration.ZERO;
    private Optional<Duration> pollInterval = Optional.empty();
    private boolean writing;
    private volatile boolean lost;
    private boolean stopped;
    private Runnable onChange = () -> {};
    private Consumer<KubeException> onFailure = cause -> {};

    LeaseKeeper(Cluster cluster, ReleaseSpec spec, String holder, ProcessContext process, Executor serial) {
        this(
                new LeaseRef(cluster, spec.namespace(), ReleaseLabels.objectName(spec.app()), holder, process.proof()),
                process.scheduler(),
                process.ids(),
                serial);
    }

    /** Creates a keeper. No request is sent until {@link #acquire} is called. */
    public LeaseKeeper(LeaseRef leaseRef, Scheduler scheduler, Ids ids, Executor serial) {
        this.leaseRef = leaseRef;
        this.cluster = leaseRef.cluster();
        this.namespace = leaseRef.namespace();
        this.name = leaseRef.name();
        this.holder = leaseRef.holder();
        this.scheduler = scheduler;
        this.serial = serial;
        this.backoff = new Backoff(ids, Duration.ofMillis(500), Duration.ofSeconds(10));
        this.cleanup = new LeaseCleanup(leaseRef, scheduler, ids, serial);
    }

    /**
     * Identifies a Lease and this process as its holder.
     *
     * @param holder identifies the process; differs after each restart
     * @param proof determines whether another holder's process has ended
     */
    public record LeaseRef(Cluster cluster, String namespace, String name, String holder, ProcessProof proof) {

        /**
         * Creates an instance that cannot detect whether another process has exited, so another holder's Lease is taken
         * over only after it has expired.
         */
        public LeaseRef(Cluster cluster, String namespace, String name, String holder) {
            this(cluster, namespace, name, holder, ProcessProof.NONE);
        }

        /**
         * Returns the annotation with this process's mark. The value includes the holder identity so that a stale
         * annotation can be detected: another client can take the Lease over without updating the annotation.
         */
        private Map<String, String> annotations() {
            return proof.mark().isEmpty() ? Map.of() : Map.of(PROCESS, proof.mark() + " " + holder);
        }
    }

    /** Whether the process that holds the Lease has provably ended. */
    public static boolean isAbandoned(Lease lease, ProcessProof proof) {
        Map<String, String> annotations = lease.getMetadata().getAnnotations();
        String mark = annotations == null ? "" : annotations.getOrDefault(PROCESS, "");
        String owner = " " + lease.getSpec().getHolderIdentity();
        return mark.endsWith(owner) && proof.ended(mark.substring(0, mark.length() - owner.length()));
    }

    /**
     * Acquires the Lease without a timeout. Completes when the Lease is held.
     *
     * @param listener called when the Lease is lost or renewed, and when another holder is detected
     * @param failureListener called for each failed call
     */
    public CompletableFuture<Void> acquire(Runnable listener, Consumer<KubeException> failureListener) {
        onChange = listener;
        onFailure = failureListener;
        // The Lease usually does not exist, so reading it first would double the latency.
        create();
        return acquired;
    }

    /**
     * Sets a fixed interval for polling a Lease that another process holds. By default, the Lease is read again only
     * when it might have expired.
     */
    public LeaseKeeper polling(Duration interval) {
        pollInterval = Optional.of(interval);
        return this;
    }

    /** Whether this process is still waiting for a Lease that another process holds. */
    public boolean isWaiting() {
        return held == null && watched != null && !lost;
    }

    /** Whether the Lease was renewed recently enough to permit a write. */
    public boolean isRecentlyRenewed() {
        return held != null
                && !lost
                && scheduler
                                .elapsed()
                                .minus(renewedAt)
                                .compareTo(durationOf(held).multipliedBy(2).dividedBy(3))
                        < 0;
    }

    /** Whether another process has taken the Lease over. */
    public boolean lost() {
        return lost;
    }

    /**
     * Returns the identity of the other process that was last seen holding the Lease, or an empty string if none was
     * seen.
     */
    public String otherHolder() {
        Lease seen = watched;
        return seen == null ? "" : Objects.toString(seen.getSpec().getHolderIdentity(), "");
    }

    /** Renews the Lease now, and then calls {@code onChange}. */
    void renew() {
        cancel();
        if (stopped || lost || held == null || writing) {
            return;
        }
        Lease renewed = new LeaseBuilder(held)
                .editSpec()
                .withLeaseDurationSeconds(seconds())
                .withRenewTime(now())
                .endSpec()
                .build();
        write(cluster.update(Kind.LEASE, held, renewed, WriteOptions.FOR_REAL));
    }

    /** Stops renewing without notifying the listener. */
    public void detach() {
        stopped = true;
        cancel();
    }

    /** Gives up the Lease. The future never fails, because the Lease expires anyway if it cannot be deleted. */
    public CompletableFuture<Void> giveUp() {
        detach();
        return lost ? CompletableFuture.completedFuture(null) : cleanup.clear(holder::equals);
    }

    private void poll() {
        if (stopped) {
            return;
        }
        cluster.get(Kind.LEASE, namespace, name)
                .whenComplete((lease, failure) -> serial.execute(() -> {
                    if (stopped) {
                        return;
                    }
                    if (failure == null) {
                        found(lease);
                    } else if (cause(failure).reason() == Reason.NOT_FOUND) {
                        create();
                    } else {
                        retry(cause(failure));
                    }
                }));
    }

    private void found(Lease lease) {
        String owner = lease.getSpec().getHolderIdentity();
        if (held != null && !holder.equals(owner)) {
            lost = true;
            held = null;
            watched = lease;
            onChange.run();
            return;
        }
        if (holder.equals(owner)
                || owner == null
                || owner.isEmpty()
                || expired(lease)
                || isAbandoned(lease, leaseRef.proof())) {
            int transitions = lease.getSpec().getLeaseTransitions() == null
                    ? 0
                    : lease.getSpec().getLeaseTransitions();
            Lease taken = new LeaseBuilder(lease)
                    .editMetadata()
                    .addToAnnotations(leaseRef.annotations())
                    .endMetadata()
                    .editSpec()
                    .withHolderIdentity(holder)
                    .withLeaseDurationSeconds(seconds())
                    .withRenewTime(now())
                    .withLeaseTransitions(holder.equals(owner) ? transitions : transitions + 1)
                    .endSpec()
                    .build();
            write(cluster.update(Kind.LEASE, lease, taken, WriteOptions.FOR_REAL));
        } else {
            timer = scheduler.after(
                    pollInterval.orElse(durationOf(lease).plusMillis(500)), () -> serial.execute(this::poll));
            onChange.run();
        }
    }

    /** Whether the Lease has been observed unchanged for its whole duration. */
    private boolean expired(Lease lease) {
        boolean same = watched != null
                && watched.getMetadata()
                        .getResourceVersion()
                        .equals(lease.getMetadata().getResourceVersion());
        if (!same) {
            watched = lease;
            watchedSince = scheduler.elapsed();
        }
        return same && scheduler.elapsed().minus(watchedSince).compareTo(durationOf(lease)) >= 0;
    }

    public static Duration durationOf(Lease lease) {
        Integer seconds = lease.getSpec().getLeaseDurationSeconds();
        return seconds == null ? DURATION : Duration.ofSeconds(seconds);
    }

    /**
     * Returns the lease duration in seconds for the next renewal. The duration grows if writes are slow, for example
     * because of admission webhooks.
     */
    private int seconds() {
        return (int)
                Math.max(DURATION.toSeconds(), lastWriteLatency.plusMillis(999).toSeconds() * DURATIONS_PER_WRITE);
    }

    private void create() {
        Lease first = new LeaseBuilder()
                .withNewMetadata()
                .withName(name)
                .withNamespace(namespace)
                .withAnnotations(leaseRef.annotations())
                .endMetadata()
                .withNewSpec()
                .withHolderIdentity(holder)
                .withLeaseDurationSeconds(seconds())
                .withAcquireTime(now())
                .withRenewTime(now())
                .withLeaseTransitions(0)
                .endSpec()
                .build();
        write(cluster.create(Kind.LEASE, first, WriteOptions.FOR_REAL));
    }

    /**
     * Handles the response to a create or update of the Lease.
     *
     * @param call a request that has just been sent
     */
    private void write(CompletableFuture<Lease> call) {
        Duration sentAt = scheduler.elapsed();
        writing = true;
        call.whenComplete((answer, failure) -> serial.execute(() -> {
            writing = false;
            lastWriteLatency = scheduler.elapsed().minus(sentAt);
            if (stopped) {
                return;
            }
            if (failure != null) {
                KubeException cause = cause(failure);
                if (cause.reason() == Reason.ALREADY_EXISTS) {
                    poll();
                } else {
                    retry(cause);
                }
                return;
            }
            held = answer;
            renewedAt = sentAt;
            backoff.reset();
            cancel();
            Duration rest = RENEW_EVERY.minus(lastWriteLatency);
            timer = scheduler.after(rest.isNegative() ? Duration.ZERO : rest, () -> serial.execute(this::renew));
            acquired.complete(null);
            onChange.run();
        }));
    }

    private void retry(KubeException cause) {
        onFailure.accept(cause);
        cancel();
        timer = scheduler.after(backoff.next(cause.retryAfter()), () -> serial.execute(this::poll));
    }

    private void cancel() {
        if (timer != null) {
            timer.cancel();
            timer = null;
        }
    }

    private KubeException cause(Throwable failure) {
        return KubeCalls.cause(cluster.name(), "lease/" + name + " in " + namespace, failure);
    }

    private ZonedDateTime now() {
        return scheduler.now().atZone(ZoneOffset.UTC);
    }
}
