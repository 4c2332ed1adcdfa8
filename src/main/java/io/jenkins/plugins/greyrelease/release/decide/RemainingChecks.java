package io.jenkins.plugins.greyrelease.release.decide;

import io.jenkins.plugins.greyrelease.plan.Wave;
import io.jenkins.plugins.greyrelease.release.decide.FleetState.Intent;
import io.jenkins.plugins.greyrelease.release.decide.RolloutProgress.Stage;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Lists the batches whose checks are pending. Pure functions of {@link FleetState}. */
public final class RemainingChecks {
    private RemainingChecks() {}

    /**
     * Describes the pending checks, grouping clusters with the same batches: {@code gd9-b, nh-a: batches 1 to 3 of 3}.
     */
    public static List<String> describe(FleetState state) {
        Map<String, List<String>> clusters = new LinkedHashMap<>();
        boolean anyHasPods = state.progressByCluster().keySet().stream()
                .anyMatch(cluster -> !PodlessClusters.isPodless(state, cluster));
        for (WaveGroup group : state.groups()) {
            List<Wave> remaining = remainingWaves(state, group);
            for (String cluster : group.clusters()) {
                boolean open = state.progressOf(cluster).stage() != Stage.NEW
                        && !(anyHasPods && PodlessClusters.isPodless(state, cluster));
                List<Wave> own = remaining.stream()
                        .filter(wave -> wave.in(cluster).isPresent())
                        .toList();
                if (open && !own.isEmpty()) {
                    clusters.computeIfAbsent(describe(own), same -> new ArrayList<>())
                            .add(cluster);
                }
            }
        }
        return clusters.entrySet().stream()
                .map(each -> String.join(", ", each.getValue()) + ": " + each.getKey())
                .toList();
    }

    private static String describe(List<Wave> waves) {
        Wave first = waves.get(0);
        Wave last = waves.get(waves.size() - 1);
        return waves.size() == 1
                ? "batch " + first.batch() + " of " + first.batches()
                : "batches " + first.batch() + " to " + last.batch() + " of " + last.batches();
    }

    private static List<Wave> remainingWaves(FleetState state, WaveGroup group) {
        return group.abandoned() || state.intent() != Intent.FORWARD
                ? List.of()
                : group.waves(state.plan()).stream().skip(group.passed()).toList();
    }

    /** Returns the first group with a batch that has started and is not checked yet. */
    public static Optional<WaveGroup> next(FleetState state) {
        return state.groups().stream()
                .filter(group -> !remainingWaves(state, group).isEmpty())
                .filter(group -> group.clusters().stream()
                        .map(state::progressOf)
                        .anyMatch(each -> each.stage() == Stage.FORWARD && each.entered() != 0))
                .findFirst();
    }

    /** Describes the group's next batch, such as {@code batch 2 of 3 in gd9-a}. */
    public static String batch(FleetState state, WaveGroup group) {
        return remainingWaves(state, group).stream()
                .findFirst()
                .map(wave -> describe(List.of(wave)) + " in "
                        + String.join(
                                ", ",
                                wave.targets().stream()
                                        .map(Wave.Target::cluster)
                                        .toList()))
                .orElse("the last batch");
    }
}
