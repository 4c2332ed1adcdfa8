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
        List<ClusterResult> clusters = state.standings().values().stream()
                .map(standing ->
                        cluster(standing, rollouts.get(standing.cluster()), tracker.standsFor(standing.cluster())))
                .toList();
        return new ReleaseResult(
                release, outcome, image(state.spec(), rollouts), state.plan().hash(), clusters, reason);
    }

    private static ClusterResult cluster(RolloutProgress standing, ClusterRollout rollout, Message standsFor) {
        Ended ended =
                switch (standing.stage()) {
                    case NEW -> Ended.NEW;
                    case OLD -> Ended.OLD;
                    case UNTOUCHED -> Ended.UNTOUCHED;
                    case RESERVED, FORWARD, PROMOTING, BACK, CLAIMED, REGROWN, RETURNED ->
                        standing.unreachable() ? Ended.UNREACHABLE : Ended.PAUSED;
                };
        boolean open = ended == Ended.PAUSED || ended == Ended.UNREACHABLE;
        if (rollout.place().already()) {
            return new ClusterResult(standing.cluster(), Ended.NEW, standing.desired(), ClusterResult.RAN_ALREADY);
        }
        String why = (standsFor.isEmpty() ? rollout.status() : standsFor).text();
        return new ClusterResult(standing.cluster(), ended, open ? 0 : standing.desired(), open ? why : "");
    }

    /**
     * Returns the remark for a successful release that had nothing to do, and otherwise an empty string.
     *
     * @param nothing see {@code ReleaseStart.Result.Open}
     */
    static String released(Map<String, ClusterRollout> rollouts, String nothing) {
        if (!rollouts.values().stream().allMatch(s -> s.place().already())) {
            return "";
        }
        return nothing.isEmpty() ? "nothing to release: the new version ran already in every cluster" : nothing;
    }

    /** Returns, for each cluster, the record entry about a version that was rolled back there. */
    static Function<String, Optional<ObjectNode>> takenBack(
            Outcome outcome, ReleaseSpec spec, Map<String, ClusterRollout> rollouts) {
        return cluster -> {
            RolloutContext place = rollouts.get(cluster).place();
            return place.already()
                    ? Optional.empty()
                    : RolledBackVersion.note(outcome, spec.change(), place.fresh(), place.old());
        };
    }

    /** Describes the new version, remarks such as a different registry for some clusters, and the plan. */
    static String plan(FleetState state, Collection<ClusterRollout> rollouts) {
        List<String> lines =
                new ArrayList<>(List.of(PlanBinding.change(state.spec().change())));
        lines.addAll(ReleaseRemarks.of(
                state.spec(), rollouts.stream().map(ClusterRollout::place).toList()));
        lines.add(state.plan().table());
        return String.join("\n", lines);
    }

    /** One line per cluster. */
    static String status(Map<String, ClusterRollout> rollouts, Map<String, Message> trouble, String paused) {
        String lines = rollouts.entrySet().stream()
                .map(e -> e.getKey() + ": "
                        + trouble.getOrDefault(e.getKey(), e.getValue().status()))
                .collect(Collectors.joining("\n"));
        return paused.isEmpty() ? lines : paused + "\n" + lines;
    }

    /** Builds the input for the check of a wave. */
    static BatchReport report(String release, FleetState state, Wave wave, Map<String, ClusterRollout> rollouts) {
        List<BatchReport.Place> places = wave.targets().stream()
                .map(target -> {
                    ClusterRollout rollout = rollouts.get(target.cluster());
                    int desired = state.standing(target.cluster()).desired();
                    boolean surge = rollout.place().limits().surge();
                    return new BatchReport.Place(
                            target.cluster(),
                            state.spec().app() + "-" + release,
                            state.spec().app(),
                            rollout.selector(Track.CANARY),
                            rollout.selector(Track.STABLE),
                            target.to(),
                            surge ? desired : desired - target.to(),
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

    static String image(ReleaseSpec spec, Map<String, ClusterRollout> rollouts) {
        return rollouts.values().stream()
                .map(ClusterRollout::place)
                .filter(place -> place.fresh().isPresent())
                .findFirst()
                .map(place -> spec.change().code().orElse(null) instanceof ReleaseSpec.Change.Image image
                        ? image.image()
                        : PodImages.released(
                                spec.app(), place.old(), place.fresh().get()))
                .orElse(PlanBinding.change(spec.change()));
    }
}
