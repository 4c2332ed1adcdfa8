package io.jenkins.plugins.greyrelease.release.cluster;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.jenkins.plugins.greyrelease.release.ReleaseEvent;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec;
import io.jenkins.plugins.greyrelease.release.preflight.ConflictingRelease;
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
 * Waits while another process holds the Lease that a release needs in a cluster. This happens, for example, if two
 * releases start simultaneously and neither sees a lock during preflight. The class finds out what the other process is
 * releasing, and reports that information once.
 *
 * <p>Confined to the release's executor.
 */
final class LeaseWait {
    /**
     * The interval for polling the workload's labels. The release that holds the Lease writes those labels soon after
     * it acquires the Lease.
     */
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(2);

    private static final AdminLog LOG = new AdminLog(LeaseWait.class);

    private final RolloutContext context;
    private final ReleaseSpec spec;
    private final String release;
    private final ProcessContext process;
    private final Executor serial;
    private final RolloutListener listener;
    private boolean polling;
    private boolean closed;
    private boolean occupied;
    private boolean mayWait;
    private boolean announced;

    LeaseWait(
            RolloutContext context,
            ReleaseSpec spec,
            String release,
            ProcessContext process,
            Executor serial,
            RolloutListener listener) {
        this.context = context;
        this.spec = spec;
        this.release = release;
        this.process = process;
        this.serial = serial;
        this.listener = listener;
    }

    /**
     * Called when another process holds the Lease.
     *
     * @param mayWait whether this release is allowed to wait for an identical release to end. False if this release
     *     holds a Lease in another cluster, because the two releases could then wait for each other
     */
    void onOtherHolder(String holder, boolean mayWait) {
        this.mayWait = mayWait;
        if (!polling && !closed) {
            polling = true;
            if (holder.startsWith(LeaseKeeper.FAILOVER_HOLDER)) {
                listener.log(
                        ReleaseEvent.Kind.WROTE,
                        "waiting for " + holder
                                + ", which holds the Lease while moving the app's pods to other clusters");
            }
            poll(holder);
        }
    }

    /**
     * Called when this process has acquired the Lease.
     *
     * @param previousHolder the holder while this process waited; empty if there was none
     */
    void end(String previousHolder) {
        LOG.line(
                previousHolder.isEmpty() ? Level.FINE : Level.INFO,
                () -> AdminLog.prefix(context.name(), spec.namespace(), spec.app(), release)
                        + "this process now owns the release"
                        + (previousHolder.isEmpty() ? "" : " (took over the Lease from " + previousHolder + ")"));
        if (occupied) {
            listener.resumed();
        }
        closed = true;
    }

    /** Stops reporting. */
    void close() {
        closed = true;
    }

    private void poll(String holder) {
        context.cluster()
                .get(process.strategy(spec).kind(), spec.namespace(), spec.app())
                .whenComplete((stable, failure) -> serial.execute(() -> {
                    if (closed) {
                        return;
                    }
                    if (failure != null
                            || Workloads.label(stable, ReleaseLabels.RELEASE).isEmpty()) {
                        process.scheduler()
                                .after(
                                        POLL_INTERVAL,
                                        () -> serial.execute(() -> {
                                            if (!closed) {
                                                poll(holder);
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
                        && PlanBinding.matching(Workloads.label(stable, ReleaseLabels.PLAN), spec)
                                .isPresent()) {
            // If the other release has a different ID, allow another poll, because mayWait can change.
            polling = other.equals(release);
            if (announced) {
                return;
            }
            announced = true;
            listener.log(
                    ReleaseEvent.Kind.WROTE,
                    "waiting for " + holder + ", which is running release " + other
                            + " with the same version and plan. This run will continue when that release has ended"
                            + (other.equals(release)
                                    ? ", or when its Lease has not been renewed for " + LeaseKeeper.DURATION.toSeconds()
                                            + " s"
                                    : ""));
            return;
        }
        ReleaseSpec localSpec = process.imageSources().in(context.member().spec(), spec);
        new ConflictingRelease(
                        context.cluster(),
                        localSpec,
                        stable,
                        process.scheduler().now())
                .describeConflict()
                .thenAccept(description -> serial.execute(() -> {
                    if (!closed) {
                        occupied = true;
                        listener.occupied(description.text());
                    }
                }));
    }
}
