package io.jenkins.plugins.greyrelease.release.fleet;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.jenkins.plugins.greyrelease.plan.Wave;
import io.jenkins.plugins.greyrelease.release.BatchReport;
import io.jenkins.plugins.greyrelease.release.PodImages;
import io.jenkins.plugins.greyrelease.release.ReleaseResult;
import io.jenkins.plugins.greyrelease.release.ReleaseResult.ClusterResult;
import io.jenkins.plugins.greyrelease.release.ReleaseResult.Ended;
import io.jenkins.plugins.greyrelease.release.ReleaseResult.Outcome;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec;
import io.jenkins.plugins.greyrelease.release.cluster.ClusterRollout;
import io.jenkins.plugins.greyrelease.release.decide.FleetState;
import io.jenkins.plugins.greyrelease.release.decide.RolloutProgress;
import io.jenkins.plugins.greyrelease.release.preflight.ReleaseRemarks;
import io.jenkins.plugins.greyrelease.release.snapshot.PodCounts;
import io.jenkins.plugins.greyrelease.release.state.PlanBinding;
import io.jenkins.plugins.greyrelease.release.traffic.Track;
import io.jenkins.plugins.greyrelease.release.version.RolledBackVersion;
import io.jenkins.plugins.greyrelease.release.workload.RolloutContext;
import io.jenkins.plugins.greyrelease.runtime.Message;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Turns a release's state into results, status lines and reports. */
final class ReleaseReports {
    private ReleaseReports() {}

    static ReleaseResult of(
            String release,
            Outcome outcome,
            FleetTracker tracker,
            Map<String, ClusterRollout> rollouts,
            Message reason) {
        FleetState state = tracker.state();
        List<ClusterResult> clusters = state.progressByCluster().values().stream()
                .map(progress ->
                        cluster(progress, rollouts.get(progress.cluster()), tracker.blockingReason(progress.cluster())))
                .toList();
        return new ReleaseResult(
                release,
                outcome,
                image(state.spec(), rollouts),
                state.plan().hash(),
                clusters,
                withOpenClusters(reason, clusters));
    }

    /** Adds the commands that a user must still run. */
    static Message withOpenClusters(Message reason, List<ClusterResult> clusters) {
        List<Message> open = clusters.stream()
                .filter(ClusterResult::open)
                .map(each -> Message.plain("cluster " + each.cluster() + " is still open: " + each.reason()))
                .toList();
        return open.isEmpty()
                ? reason
                : Message.list(Stream.concat(Stream.of(reason).filter(each -> !each.isEmpty()), open.stream())
                        .toList());
    }

    private static ClusterResult cluster(RolloutProgress progress, ClusterRollout rollout, Message blockingReason) {
        Ended ended =
                switch (progress.stage()) {
                    case NEW -> Ended.NEW;
                    case OLD -> Ended.OLD;
                    case UNTOUCHED -> Ended.UNTOUCHED;
                    case RESERVED, FORWARD, PROMOTING, BACK, CLAIMED, REGROWN, RETURNED ->
                        progress.unreachable() ? Ended.UNREACHABLE : Ended.PAUSED;
                };
        boolean open = ended == Ended.PAUSED || ended == Ended.UNREACHABLE;
        if (rollout.context().alreadyReleased()) {
            return new ClusterResult(progress.cluster(), Ended.NEW, progress.desired(), ClusterResult.RAN_ALREADY);
        }
        if (rollout.context().installs() && ended == Ended.OLD) {
            return rollout.hasReverted()
                    ? new ClusterResult(
                            progress.cluster(),
                            Ended.NEW,
                            progress.desired(),
                            "a first installation is not rolled back")
                    : new ClusterResult(progress.cluster(), Ended.OLD, 0, "the app is not installed");
        }
        if (!open && !rollout.stillNeeded().isEmpty()) {
            return new ClusterResult(progress.cluster(), ended, progress.desired(), rollout.stillNeeded(), true);
        }
        String reason = (blockingReason.isEmpty() ? rollout.status() : blockingReason).text();
        return new ClusterResult(progress.cluster(), ended, open ? 0 : progress.desired(), open ? reason : "");
    }

    /**
     * If a successful release had nothing to do, returns a remark that says so. Otherwise, returns an empty string.
     *
     * @param nothing the reason why no cluster needed a change (see {@code ReleaseStart.Result.Open}); if empty, a
     *     default remark is used
     */
    static String released(Map<String, ClusterRollout> rollouts, String nothing) {
        if (!rollouts.values().stream().allMatch(s -> s.context().alreadyReleased())) {
            return "";
        }
        return nothing.isEmpty() ? "nothing to release: every cluster was already running the new version" : nothing;
    }

    /**
     * Returns a function that takes a cluster name. The function returns the JSON that describes, for the release
     * record, which version was rolled back in that cluster.
     */
    static Function<String, Optional<ObjectNode>> rolledBackVersions(
            Outcome outcome, ReleaseSpec spec, Map<String, ClusterRollout> rollouts) {
        return cluster -> {
            RolloutContext context = rollouts.get(cluster).context();
            return context.alreadyReleased()
                    ? Optional.empty()
                    : RolledBackVersion.note(outcome, spec.change(), context.newTemplate(), context.oldTemplate());
        };
    }

    /**
     * Returns the text that introduces a release: the new version, any remarks, and the plan. A remark can state, for
     * example, that some clusters use a different registry.
     */
    static String plan(FleetState state, Collection<ClusterRollout> rollouts) {
        List<String> lines =
                new ArrayList<>(List.of(PlanBinding.change(state.spec().change())));
        lines.addAll(ReleaseRemarks.of(
                state.spec(),
                state.plan(),
                rollouts.stream().map(ClusterRollout::context).toList()));
        lines.add(state.plan().table());
        return String.join("\n", lines);
    }

    /** One line per cluster. */
    static String status(Map<String, ClusterRollout> rollouts, Map<String, Message> problems, String paused) {
        String lines = rollouts.entrySet().stream()
                .map(e -> e.getKey() + ": "
                        + problems.getOrDefault(e.getKey(), e.getValue().status()))
                .collect(Collectors.joining("\n"));
        return paused.isEmpty() ? lines : paused + "\n" + lines;
    }

    /** Builds the input for the check of a wave. */
    static BatchReport report(String release, FleetState state, Wave wave, Map<String, ClusterRollout> rollouts) {
        List<BatchReport.ClusterEntry> places = wave.targets().stream()
                .map(target -> {
                    ClusterRollout rollout = rollouts.get(target.cluster());
                    int desired = state.progressOf(target.cluster()).desired();
                    int stablePods = rollout.context().limits().surge() ? desired : desired - target.to();
                    if (state.spec().workload().kind().updatesInPlace()) {
                        return inPlace(state.spec().app(), rollout, target.to(), stablePods);
                    }
                    boolean recreates = rollout.context().limits().surgeLimits().recreates();
                    boolean hasCanary = !rollout.context().installs() && !recreates;
                    return new BatchReport.ClusterEntry(
                            target.cluster(),
                            state.spec().app() + (hasCanary ? "-" + release : ""),
                            state.spec().app(),
                            rollout.selector(Track.CANARY),
                            rollout.selector(Track.STABLE),
                            recreates ? desired : target.to(),
                            hasCanary ? stablePods : 0,
                            rollout.preview());
                })
                .toList();
        return new BatchReport(
                release,
                wave.batch(),
                wave.batches(),
                places,
                image(state.spec(), rollouts),
                state.plan().hash());
    }

    /**
     * Describes a StatefulSet or DaemonSet. The counts can differ from the plan, because Kubernetes also replaces pods
     * and nodes can be skipped.
     */
    private static BatchReport.ClusterEntry inPlace(
            String app, ClusterRollout rollout, int plannedNew, int plannedOld) {
        PodCounts pods = rollout.pods().orElse(new PodCounts(plannedOld, plannedOld, plannedNew, plannedNew));
        // The old revision outlives its pods. A gate must not wait for data from it, or from the pods of lost nodes.
        boolean hasOld = pods.oldReady() > 0 || pods.oldPods() > 0 && plannedOld > 0;
        return new BatchReport.ClusterEntry(
                rollout.context().name(),
                app,
                app,
                rollout.selector(Track.CANARY),
                hasOld ? rollout.selector(Track.STABLE) : rollout.emptySelector(),
                pods.newReady(),
                pods.oldReady(),
                "");
    }

    static String image(ReleaseSpec spec, Map<String, ClusterRollout> rollouts) {
        return rollouts.values().stream()
                .map(ClusterRollout::context)
                .filter(context -> context.newTemplate().isPresent())
                .findFirst()
                .map(processContext -> spec.change().code().orElse(null) instanceof ReleaseSpec.Change.Image image
                        ? image.image()
                        : PodImages.released(
                                spec.app(),
                                processContext.oldTemplate(),
                                processContext.newTemplate().get()))
                .orElse(PlanBinding.change(spec.change()));
    }
}
