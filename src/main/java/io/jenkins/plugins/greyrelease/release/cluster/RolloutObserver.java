package io.jenkins.plugins.greyrelease.release.cluster;

import edu.umd.cs.findbugs.annotations.CheckForNull;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.jenkins.plugins.greyrelease.kube.Cluster;
import io.jenkins.plugins.greyrelease.release.snapshot.AppSnapshot;
import io.jenkins.plugins.greyrelease.release.snapshot.PodCounts;
import io.jenkins.plugins.greyrelease.release.snapshot.WorkloadModel;
import io.jenkins.plugins.greyrelease.release.state.CommandLabel;
import io.jenkins.plugins.greyrelease.release.state.ReleaseLabels;
import io.jenkins.plugins.greyrelease.release.state.ReleasePhase;
import io.jenkins.plugins.greyrelease.release.state.RolloutSettings;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import io.jenkins.plugins.greyrelease.release.traffic.AppRoutes;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Executor;

/**
 * Extracts the desired pod count, the rollback label and command labels from each snapshot of a cluster, and reports
 * them to the release. Keeps the last snapshot.
 *
 * <p>{@link #note} is confined to the release's executor; {@link #pods} and {@link #routed} are thread-safe.
 */
final class RolloutObserver {
    private final WorkloadModel model;
    private final RolloutSettings settings;
    private final RolloutListener listener;
    private final Cluster cluster;
    private final Executor serial;
    private volatile AppSnapshot last;
    private ObjectMeta newest;
    private int desired = -1;
    private boolean lockReported;
    private boolean rollbackReported;
    private String lastCommand = "";

    RolloutObserver(
            WorkloadModel model, RolloutSettings settings, RolloutListener listener, Cluster cluster, Executor serial) {
        this.cluster = cluster;
        this.serial = serial;
        this.model = model;
        this.settings = settings;
        this.listener = listener;
    }

    /** Called with each new snapshot. */
    void note(AppSnapshot seen) {
        last = seen;
        Optional<? extends HasMetadata> locked =
                seen.stable().filter(s -> settings.release().equals(Workloads.label(s, ReleaseLabels.RELEASE)));
        int wanted = locked.filter(this::isCurrent)
                .map(s -> Workloads.desired(s, settings))
                .orElse(desired);
        if (wanted >= 0 && wanted != desired) {
            desired = wanted;
            listener.desiredPodsChanged(wanted);
        }
        String phase = locked.map(s -> Workloads.label(s, ReleaseLabels.PHASE)).orElse("");
        if (!rollbackReported && ReleasePhase.BACK_ALL.label().equals(phase)) {
            rollbackReported = true;
            listener.rollbackLabelled();
        }
        if (!lockReported && locked.isPresent()) {
            lockReported = true;
            listener.lockLabelled();
        }
        String command = locked.map(s -> Workloads.label(s, ReleaseLabels.ASKED))
                .or(() -> seen.stable()
                        .filter(s -> Workloads.label(s, ReleaseLabels.RELEASE).isEmpty())
                        .map(s -> Workloads.label(s, ReleaseLabels.ASKED))
                        .filter(label -> CommandLabel.isFor(settings.release(), label)))
                .orElse("");
        // Report each command only once, because a stale cache might still show a label that was removed. A nonce makes
        // every command label unique.
        if (!command.isEmpty() && !command.equals(lastCommand)) {
            lastCommand = command;
            reportUnlessWithdrawn(command, seen.stable().orElseThrow());
        }
        listener.observed();
    }

    /**
     * After an outage, a watch replays old events, which can show a command that its sender has withdrawn since. If the
     * workload cannot be read, the command is reported, because it could be a rollback.
     */
    private void reportUnlessWithdrawn(String command, HasMetadata cached) {
        cluster.get(model.kind(), settings.namespace(), settings.app())
                .whenComplete((live, failure) -> serial.execute(() -> {
                    if (failure != null || !isWithdrawn(cached, live)) {
                        listener.commandReceived(command);
                    }
                }));
    }

    /** A command label also disappears together with the lock, or when another command replaces it. */
    private static boolean isWithdrawn(HasMetadata cached, HasMetadata live) {
        return Workloads.label(live, ReleaseLabels.ASKED).isEmpty()
                && Workloads.label(live, ReleaseLabels.RELEASE).equals(Workloads.label(cached, ReleaseLabels.RELEASE));
    }

    /**
     * Whether this workload is at least as new as the newest one seen so far. After an outage, the cache lags behind
     * uncached reads, and a stale replica count must not replace a newer count.
     */
    private boolean isCurrent(HasMetadata stable) {
        ObjectMeta seen = stable.getMetadata();
        if (newest != null && Objects.equals(newest.getUid(), seen.getUid()) && generation(seen) < generation(newest)) {
            return false;
        }
        newest = seen;
        return true;
    }

    private static long generation(ObjectMeta metadata) {
        return Objects.requireNonNullElse(metadata.getGeneration(), 0L);
    }

    /** See {@link AppRoutes#share}. */
    Double routed() {
        AppSnapshot seen = last;
        return seen == null ? null : seen.routes().share();
    }

    /** See {@code AppServices.switchedShare}. Thread-safe. */
    @CheckForNull
    Double switched() {
        AppSnapshot seen = last;
        return seen == null ? null : seen.routes().services().switchedShare();
    }

    /** Returns the pod counts of the last snapshot, or empty if there is none yet. */
    Optional<PodCounts> pods() {
        return Optional.ofNullable(last).map(seen -> model.count(seen, settings));
    }
}
