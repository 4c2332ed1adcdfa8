package io.jenkins.plugins.greyrelease.release.decide;

import io.jenkins.plugins.greyrelease.release.decide.FleetState.Intent;
import io.jenkins.plugins.greyrelease.release.state.PauseReason;
import java.util.List;
import java.util.Optional;

/**
 * The complete input of {@link GroupDecision}. Immutable.
 *
 * @param intent the direction of the whole group
 * @param stages the members that have something to release, by stage
 * @param clusters all clusters of the group, in release order
 */
public record GroupState(
        Intent intent, Optional<PauseReason> pause, List<List<MemberCluster>> stages, List<String> clusters) {

    public GroupState {
        stages = stages.stream().map(List::copyOf).toList();
        clusters = List.copyOf(clusters);
    }

    List<MemberCluster> all() {
        return stages.stream().flatMap(List::stream).toList();
    }

    /** Returns the members that move together: those of one stage in one cluster. */
    List<MemberCluster> in(int stage, String cluster) {
        return stages.get(stage).stream()
                .filter(each -> each.cluster().equals(cluster))
                .toList();
    }

    /** Whether the group has done more than to lock its members. */
    public boolean hasStarted() {
        return all().stream().anyMatch(MemberCluster::hasStarted);
    }
}
