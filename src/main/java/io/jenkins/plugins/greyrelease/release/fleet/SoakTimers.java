package io.jenkins.plugins.greyrelease.release.fleet;

import io.jenkins.plugins.greyrelease.release.ReleaseEvent.Kind;
import io.jenkins.plugins.greyrelease.release.action.RolloutGoal;
import io.jenkins.plugins.greyrelease.release.decide.FleetActions.Action;
import io.jenkins.plugins.greyrelease.release.state.CheckProgress;
import io.jenkins.plugins.greyrelease.runtime.Durations;
import io.jenkins.plugins.greyrelease.runtime.Message;
import io.jenkins.plugins.greyrelease.runtime.Scheduler;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;

/**
 * Runs a timer for each cluster's soak. The soak is the period in which the canary runs at full size before the old
 * version is removed.
 *
 * <p>Confined to the release's executor.
 */
final class SoakTimers {
    private final RunningRelease.Parts parts;
    private final FleetTracker tracker;
    private final Runnable onEnd;
    private final Map<String, Running> timers = new HashMap<>();

    private record Running(int batch, Scheduler.Timer timer) {}

    /** @param onEnd called when a soak has ended and the release's state has been updated */
    SoakTimers(RunningRelease.Parts parts, FleetTracker tracker, Runnable onEnd) {
        this.parts = parts;
        this.tracker = tracker;
        this.onEnd = onEnd;
    }

    /**
     * Starts a soak, or resumes the soak of an earlier process.
     *
     * @return whether this call started the timer
     */
    boolean start(Action.Soak soak) {
        String cluster = soak.cluster();
        CheckProgress progress = tracker.state().checkProgress(cluster).in(soak.batch());
        Running before = timers.get(cluster);
        if (before != null && before.batch() == soak.batch() || mustWait(cluster, progress)) {
            return false;
        }
        if (before != null) {
            before.timer().cancel();
        }
        Scheduler scheduler = parts.process().scheduler();
        Instant now = scheduler.now();
        Duration length = tracker.state().spec().timing().soak();
        // Use a stored end time only if it shortens the soak. That time was written by another process, whose clock
        // might be ahead of the local clock.
        Instant end = progress.soakEnd().filter(now.plus(length)::isAfter).orElse(now.plus(length));
        Duration left = end.isAfter(now) ? Duration.between(now, end) : Duration.ZERO;
        tracker.state(tracker.state().with(cluster, progress.withSoakEnd(end)));
        timers.put(cluster, new Running(soak.batch(), scheduler.after(left, () -> parts.serial()
                .execute(() -> end(soak)))));
        String rest = progress.soakEnd().isPresent() ? "the remaining " + Durations.brief(left) + " of " : "";
        parts.publisher()
                .emit(
                        Kind.SOAKING,
                        cluster,
                        0,
                        tracker.state().spec().workload().kind().updatesInPlace()
                                ? Message.of(
                                        "event.soak-in-place",
                                        "soak: monitoring the updated pods for {0}",
                                        rest + Durations.brief(length))
                                : Message.of(
                                        "event.soak",
                                        "soak: monitoring the fully scaled canary for {0}",
                                        rest + Durations.brief(length)));
        return true;
    }

    /**
     * Whether the soak cannot start yet. In a blue-green release, the soak starts only when the gateways have switched
     * to the new version. A soak that an earlier process started resumes only after this process has verified that the
     * pods are still healthy.
     */
    private boolean mustWait(String cluster, CheckProgress progress) {
        boolean isConfirmed =
                tracker.reachedGoal(cluster).filter(RolloutGoal.Grow::passed).isPresent();
        return !isConfirmed
                && (tracker.state().spec().traffic().switches()
                        || progress.soakEnd().isPresent());
    }

    private void end(Action.Soak soak) {
        tracker.state(tracker.state().withSoaked(soak));
        onEnd.run();
    }

    void cancel() {
        timers.values().forEach(running -> running.timer().cancel());
    }
}
