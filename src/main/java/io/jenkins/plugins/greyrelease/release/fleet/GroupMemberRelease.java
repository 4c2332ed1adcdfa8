package io.jenkins.plugins.greyrelease.release.fleet;

import io.jenkins.plugins.greyrelease.plan.Wave;
import io.jenkins.plugins.greyrelease.release.BatchReport;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec;
import io.jenkins.plugins.greyrelease.release.cluster.ClusterRollout;
import io.jenkins.plugins.greyrelease.release.decide.FleetActions;
import io.jenkins.plugins.greyrelease.release.decide.FleetState;
import io.jenkins.plugins.greyrelease.release.decide.MemberCluster;
import io.jenkins.plugins.greyrelease.release.decide.WaveGroup;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The parts of a member's {@link RunningRelease} that its group reads and controls. */
record GroupMemberRelease(
        RunningRelease release,
        String id,
        FleetTracker tracker,
        Map<String, ClusterRollout> rollouts,
        ReleaseCommands commands,
        FrozenCommands freezes,
        TrafficShifts shifts,
        EventPublisher publisher) {

    ReleaseSpec spec() {
        return tracker.state().spec();
    }

    String app() {
        return spec().app();
    }

    /** Returns the clusters that need the new version. */
    Stream<MemberCluster> clusters() {
        return rollouts.values().stream()
                .filter(each -> !each.context().alreadyReleased())
                .map(tracker::asMember);
    }

    /** Returns the clusters in which the member is going through its batches. */
    List<String> startedClusters() {
        return clusters()
                .filter(each -> each.started() > 0 && !tracker.isKept(each.cluster()))
                .map(MemberCluster::cluster)
                .toList();
    }

    /** Whether the member rolls back, or has found that an earlier process started to. */
    boolean rollsBack() {
        return tracker.state().intent() == FleetState.Intent.BACK
                || tracker.state().groups().stream().anyMatch(WaveGroup::abandoned);
    }

    FleetActions.Action.Check check(String cluster, Wave wave) {
        return new FleetActions.Action.Check(tracker.state().groupOf(cluster), wave);
    }

    BatchReport report(Wave wave) {
        return ReleaseReports.report(id, tracker.state(), wave, rollouts);
    }
}
