package io.jenkins.plugins.greyrelease.release.fleet;

import io.jenkins.plugins.greyrelease.plan.Wave;
import io.jenkins.plugins.greyrelease.release.ReleaseResult;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec;
import io.jenkins.plugins.greyrelease.release.ReleaseStatus;
import io.jenkins.plugins.greyrelease.release.ReleaseStatus.ClusterPicture;
import io.jenkins.plugins.greyrelease.release.ReleaseStatus.Course;
import io.jenkins.plugins.greyrelease.release.ReleaseStatus.Part;
import io.jenkins.plugins.greyrelease.release.action.RolloutGoal;
import io.jenkins.plugins.greyrelease.release.cluster.ClusterRollout;
import io.jenkins.plugins.greyrelease.release.decide.FleetState;
import io.jenkins.plugins.greyrelease.release.decide.RolloutProgress;
import io.jenkins.plugins.greyrelease.release.decide.RolloutProgress.Stage;
import io.jenkins.plugins.greyrelease.release.snapshot.PodCounts;
import io.jenkins.plugins.greyrelease.release.state.PlanBinding;
import io.jenkins.plugins.greyrelease.runtime.Message;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Builds {@link ReleaseStatus}. Reads only immutable and volatile values: thread-safe, never blocks. */
final class StatusReports {
    private StatusReports() {}

    /** A release that has changed nothing yet, or never did. */
    static ReleaseStatus before(ReleaseSpec spec, Course course, String state) {
        Message change = PlanBinding.describe(PlanBinding.change(spec.change()));
        return new ReleaseStatus(
                "",
                spec.app(),
                spec.namespace(),
                (change.args().isEmpty() ? change : change.arg(0)).text(),
                course,
                state,
                spec.clusters().stream()
                        .map(cluster -> new ClusterPicture(
                                cluster,
                                0,
                                0,
                                0,
                                0,
                                0,
                                0,
                                0,
                                Part.NOT_BEGUN,
                                Message.english("status.not-begun", "not begun"),
                                false,
                                null))
                        .toList());
    }

    /** A release that has begun. */
    static ReleaseStatus of(String release, FleetTracker tracker, Map<String, ClusterRollout> rollouts) {
        FleetState state = tracker.state();
        Course course = state.paused() ? Course.PAUSED : course(state);
        Map<String, Integer> batches = batches(state);
        return new ReleaseStatus(
                release,
                state.spec().app(),
                state.spec().namespace(),
                ReleaseReports.image(state.spec(), rollouts),
                course,
                words(course, tracker, state),
                rollouts.values().stream()
                        .map(rollout -> cluster(
                                tracker,
                                state,
                                rollout,
                                batches.getOrDefault(rollout.place().name(), 0)))
                        .toList());
    }

    /** The same at its end. */
    static ReleaseStatus ended(ReleaseStatus last, ReleaseResult result) {
        String how =
                switch (result.outcome()) {
                    case RELEASED -> Message.english("status.released", "released");
                    case PARTLY -> "released in part of the clusters";
                    case ROLLED_BACK -> Message.english("status.rolled-back", "rolled back");
                    case SUPERSEDED -> Message.english("status.superseded", "superseded");
                    case REFUSED -> "refused, nothing was changed";
                    case OPEN -> "left open";
                };
        return new ReleaseStatus(
                last.release(),
                last.app(),
                last.namespace(),
                last.image(),
                Course.ENDED,
                how + ReleaseReports.suffix(result.reason()),
                last.clusters());
    }

    private static Course course(FleetState state) {
        return switch (state.intent()) {
            case FORWARD -> Course.FORWARD;
            case PROMOTE -> Course.PROMOTING;
            case BACK -> Course.BACK;
        };
    }

    private static String words(Course course, FleetTracker tracker, FleetState state) {
        return switch (course) {
            case PAUSED -> FleetTracker.paused(tracker.pausedFor()).text();
            case PROMOTING -> "all clusters go to the new version without further checks";
            case BACK ->
                tracker.reason().text().isEmpty()
                        ? "rolls back in all clusters"
                        : tracker.rollsBack().text();
            default -> tracker.troubled().isEmpty() ? underWay(state) : heldUp(tracker, state);
        };
    }

    /**
     * The release waits for clusters that do not answer. In the others it is paused until a person has done something.
     */
    private static String heldUp(FleetTracker tracker, FleetState state) {
        Map<Boolean, List<String>> clusters = tracker.troubled().stream()
                .collect(Collectors.partitioningBy(
                        cluster -> state.standing(cluster).unreachable()));
        return Stream.of(words("is paused in ", clusters.get(false)), words("waits for ", clusters.get(true)))
                .filter(words -> !words.isEmpty())
                .collect(Collectors.joining("; "));
    }

    private static String words(String what, List<String> clusters) {
        return clusters.isEmpty() ? "" : what + String.join(", ", clusters);
    }

    /** The waves that are under way: in {@code sequence} one of each cluster whose turn it is. */
    private static String underWay(FleetState state) {
        String waves = state.groups().stream()
                .filter(group -> !group.left() && group.clusters().stream().anyMatch(cluster -> begun(state, cluster)))
                .flatMap(group ->
                        group.waves(state.plan()).stream().skip(group.passed()).limit(1))
                .filter(wave -> wave.targets().stream().anyMatch(target -> begun(state, target.cluster())))
                .map(wave -> wave(state, wave))
                .collect(Collectors.joining("; "));
        return waves.isEmpty() ? Message.english("status.in-progress", "under way") : waves;
    }

    private static boolean begun(FleetState state, String cluster) {
        Stage stage = state.standing(cluster).stage();
        return stage == Stage.FORWARD || stage == Stage.RESERVED;
    }

    private static String wave(FleetState state, Wave wave) {
        boolean there = wave.targets().stream()
                .allMatch(target -> state.standing(target.cluster()).reached() >= wave.batch());
        List<String> clusters =
                wave.targets().stream().map(Wave.Target::cluster).toList();
        return there
                ? Message.english(
                        "status.check",
                        "check of batch {0} of {1} in {2}",
                        wave.batch(),
                        wave.batches(),
                        String.join(", ", clusters))
                : Message.english(
                        "status.batch",
                        "batch {0} of {1} in {2}",
                        wave.batch(),
                        wave.batches(),
                        String.join(", ", clusters));
    }

    private static ClusterPicture cluster(FleetTracker tracker, FleetState state, ClusterRollout rollout, int batches) {
        String name = rollout.place().name();
        RolloutProgress standing = state.standing(name);
        Part part = part(standing, rollout.place().already());
        PodCounts pods = pods(standing, part, rollout.pods().or(rollout.place()::pods));
        // a batch that an earlier process had begun is known from the labels
        int begun = Math.max(standing.reached(), rollout.place().batch());
        int batch = rollout.goal() instanceof RolloutGoal.Grow grow ? grow.batch() : begun;
        String trouble = tracker.standsFor(name);
        boolean settled = part == Part.NEW || part == Part.OLD;
        String now = part == Part.NOT_BEGUN && trouble.isEmpty() ? "" : trouble.isEmpty() ? rollout.status() : trouble;
        return new ClusterPicture(
                name,
                part == Part.NEW ? batches : batch,
                batches,
                standing.desired(),
                pods.oldPods(),
                pods.oldReady(),
                pods.newPods(),
                pods.newReady(),
                part,
                title(standing, part, rollout.place().already()) + (settled ? "" : ReleaseReports.suffix(now)),
                !settled && (!trouble.isEmpty() || standing.unreachable()),
                settled ? null : rollout.routed());
    }

    /** How many batches concern each cluster: counted once for all, since a fleet may be large. */
    private static Map<String, Integer> batches(FleetState state) {
        Map<String, Integer> batches = new HashMap<>();
        for (Wave wave : state.plan().waves()) {
            wave.targets().forEach(target -> batches.merge(target.cluster(), wave.batches(), Math::max));
        }
        return batches;
    }

    private static Part part(RolloutProgress standing, boolean already) {
        if (already) {
            return Part.NEW;
        }
        return switch (standing.stage()) {
            case UNTOUCHED, RESERVED -> Part.NOT_BEGUN;
            case FORWARD, PROMOTING -> Part.UNDER_WAY;
            case NEW -> Part.NEW;
            case BACK, CLAIMED, REGROWN, RETURNED -> Part.GOING_BACK;
            case OLD -> Part.OLD;
        };
    }

    private static String title(RolloutProgress standing, Part part, boolean already) {
        return switch (part) {
            case NOT_BEGUN -> Message.english("status.not-started", "not its turn");
            case UNDER_WAY ->
                standing.stage() == Stage.PROMOTING
                        ? "to the new version"
                        : Message.english("status.in-progress", "under way");
            case NEW ->
                already ? "ran the new version already" : Message.english("status.runs-new", "runs the new version");
            case GOING_BACK -> "rolls back";
            case OLD -> Message.english("status.runs-old", "runs the old version again");
        };
    }

    /** In a cluster that has ended, pods of the other version that are not ready are those that still shut down. */
    private static PodCounts pods(RolloutProgress standing, Part part, Optional<PodCounts> seen) {
        int wanted = standing.desired();
        PodCounts pods = seen.orElse(
                part == Part.NEW ? new PodCounts(0, 0, wanted, wanted) : new PodCounts(wanted, wanted, 0, 0));
        return switch (part) {
            case NEW -> new PodCounts(pods.oldReady(), pods.oldReady(), pods.newPods(), pods.newReady());
            case OLD -> new PodCounts(pods.oldPods(), pods.oldReady(), pods.newReady(), pods.newReady());
            default -> pods;
        };
    }
}
