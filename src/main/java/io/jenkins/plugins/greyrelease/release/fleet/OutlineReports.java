package io.jenkins.plugins.greyrelease.release.fleet;

import io.jenkins.plugins.greyrelease.plan.Wave;
import io.jenkins.plugins.greyrelease.release.ImageChange;
import io.jenkins.plugins.greyrelease.release.ReleaseOutline;
import io.jenkins.plugins.greyrelease.release.ReleaseOutline.Batch;
import io.jenkins.plugins.greyrelease.release.ReleaseOutline.Course;
import io.jenkins.plugins.greyrelease.release.ReleaseOutline.Hold;
import io.jenkins.plugins.greyrelease.release.ReleaseOutline.Member;
import io.jenkins.plugins.greyrelease.release.ReleaseOutline.Share;
import io.jenkins.plugins.greyrelease.release.ReleaseOutline.State;
import io.jenkins.plugins.greyrelease.release.ReleaseStatus;
import io.jenkins.plugins.greyrelease.release.ReleaseStatus.ClusterPhase;
import io.jenkins.plugins.greyrelease.release.ReleaseStatus.ClusterStatus;
import io.jenkins.plugins.greyrelease.release.TrafficPolicy;
import io.jenkins.plugins.greyrelease.release.cluster.ClusterRollout;
import io.jenkins.plugins.greyrelease.release.decide.FleetState;
import io.jenkins.plugins.greyrelease.release.decide.FleetState.Intent;
import io.jenkins.plugins.greyrelease.release.decide.RolloutProgress;
import io.jenkins.plugins.greyrelease.release.decide.WaveGroup;
import io.jenkins.plugins.greyrelease.release.preflight.ImageChanges;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Builds one app's part of a {@link ReleaseOutline}. Thread-safe, never blocks. */
final class OutlineReports {
    private final FleetState state;
    private final Map<String, ClusterRollout> rollouts;

    OutlineReports(FleetState state, Map<String, ClusterRollout> rollouts) {
        this.state = state;
        this.rollouts = rollouts;
    }

    Member member(ReleaseStatus status, int stage) {
        TrafficPolicy traffic = state.spec().traffic();
        boolean hasRules = !traffic.match().isEmpty() || !traffic.usersShare().isEmpty() || traffic.mirror() > 0;
        Map<String, ImageChange> versions = ImageChanges.byCluster(rollouts.values().stream()
                .map(ClusterRollout::context)
                .filter(context -> !context.alreadyReleased())
                .toList());
        return new Member(
                status.app(),
                stage,
                status.image(),
                hasRules ? traffic.describe() : "",
                status.clusters().stream()
                        .map(cluster -> course(cluster, versions))
                        .toList());
    }

    private Course course(ClusterStatus status, Map<String, ImageChange> versions) {
        ClusterRollout rollout = rollouts.get(status.cluster());
        Share share = Share.of(status, status.routed() == null ? rollout.switched() : status.routed());
        // While both versions serve, their pod counts do not indicate a share that is set independently of the pods.
        boolean isUnknown =
                share.byPods() && state.spec().traffic().isApart() && status.oldReady() > 0 && status.newReady() > 0;
        List<Batch> batches = rollout.context().alreadyReleased() ? List.of() : batches(status);
        return new Course(
                status.cluster(),
                status.part(),
                versions.get(status.cluster()),
                isUnknown ? null : share,
                batches,
                hold(status, batches).orElse(null));
    }

    private List<Batch> batches(ClusterStatus status) {
        WaveGroup group = state.groupOf(status.cluster());
        List<Wave> waves = group.waves(state.plan());
        TrafficPolicy traffic = state.spec().traffic();
        List<Integer> weights = traffic.switches() ? List.of(0) : traffic.weights();
        List<Batch> batches = new ArrayList<>();
        for (int i = 0; i < waves.size(); i++) {
            int number = waves.get(i).batch();
            State now = i < group.passed() ? State.DONE : unchecked(status, number, i == group.passed());
            Integer weight = weights.isEmpty() ? null : weights.get(Math.min(number, weights.size()) - 1);
            waves.get(i)
                    .in(status.cluster())
                    .ifPresent(target -> batches.add(new Batch(number, target.to(), status.desired(), weight, now)));
        }
        return batches;
    }

    /** Returns the state of a batch that has not passed its check. */
    private State unchecked(ClusterStatus status, int batch, boolean isNext) {
        RolloutProgress progress = state.progressOf(status.cluster());
        if (rollsBack(status)) {
            return isNext && progress.entered() != 0 ? State.STOPPED : State.CANCELLED;
        } else if (state.intent() == Intent.PROMOTE) {
            return State.SKIPPED;
        } else if (status.part() == ClusterPhase.NEW) {
            return State.DONE;
        } else if (!isNext || status.part() == ClusterPhase.NOT_BEGUN || status.batch() < batch) {
            return State.PENDING;
        }
        return progress.reached() >= batch ? State.CHECKING : State.RUNNING;
    }

    private boolean rollsBack(ClusterStatus status) {
        return state.intent() == Intent.BACK || state.groupOf(status.cluster()).abandoned();
    }

    private Optional<Hold> hold(ClusterStatus status, List<Batch> batches) {
        Duration length = state.spec().timing().soak();
        if (length.isZero() || batches.isEmpty()) {
            return Optional.empty();
        }
        Optional<Instant> end = state.checkProgress(status.cluster()).soakEnd();
        State now;
        if (hasSoaked(state, status.cluster())) {
            now = State.DONE;
        } else if (rollsBack(status)) {
            now = end.isPresent() ? State.STOPPED : State.CANCELLED;
        } else if (state.intent() == Intent.PROMOTE) {
            now = State.SKIPPED;
        } else if (status.part() == ClusterPhase.NEW
                || state.progressOf(status.cluster()).stage() == RolloutProgress.Stage.PROMOTING) {
            now = State.DONE;
        } else {
            now = end.isPresent() ? State.RUNNING : State.PENDING;
        }
        return Optional.of(new Hold(length, now == State.RUNNING ? end.orElseThrow() : null, now));
    }

    private static boolean hasSoaked(FleetState state, String cluster) {
        return state.soaked().stream().anyMatch(soak -> soak.cluster().equals(cluster));
    }

    /** Returns the clusters whose hold or soak is running. */
    static List<String> holding(FleetState state) {
        return state.progressByCluster().values().stream()
                .filter(progress -> progress.stage() == RolloutProgress.Stage.FORWARD)
                .map(RolloutProgress::cluster)
                .filter(cluster -> state.checkProgress(cluster).soakEnd().isPresent() && !hasSoaked(state, cluster))
                .toList();
    }
}
