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
    public static List<String> words(FleetState state) {
        Map<String, List<String>> clusters = new LinkedHashMap<>();
        boolean pods = state.standings().keySet().stream().anyMatch(cluster -> !PodlessClusters.is(state, cluster));
        for (WaveGroup group : state.groups()) {
            List<Wave> left = left(state, group);
            for (String cluster : group.clusters()) {
                boolean open =
                        state.standing(cluster).stage() != Stage.NEW && !(pods && PodlessClusters.is(state, cluster));
                List<Wave> own = left.stream()
                        .filter(wave -> wave.in(cluster).isPresent())
                        .toList();
                if (open && !own.isEmpty()) {
                    clusters.computeIfAbsent(words(own), same -> new ArrayList<>())
                            .add(cluster);
                }
            }
        }
        return clusters.entrySet().stream()
                .map(each -> String.join(", ", each.getValue()) + ": " + each.getKey())
                .toList();
    }

    private static String words(List<Wave> waves) {
        Wave first = waves.get(0);
        Wave last = waves.get(waves.size() - 1);
        return waves.size() == 1
                ? "batch " + first.batch() + " of " + first.batches()
                : "batches " + first.batch() + " to " + last.batch() + " of " + last.batches();
    }

    private static List<Wave> left(FleetState state, WaveGroup group) {
        return group.left() || state.intent() != Intent.FORWARD
                ? List.of()
                : group.waves(state.plan()).stream().skip(group.passed()).toList();
    }

    /** Returns the first group with a batch that has started and is not checked yet. */
    public static Optional<WaveGroup> next(FleetState state) {
        return state.groups().stream()
                .filter(group -> !left(state, group).isEmpty())
                .filter(group -> group.clusters().stream()
                        .map(state::standing)
                        .anyMatch(each -> each.stage() == Stage.FORWARD && each.entered() != 0))
                .findFirst();
    }

    /** Describes the group's next batch, such as {@code batch 2 of 3 in gd9-a}. */
    public static String batch(FleetState state, WaveGroup group) {
        return left(state, group).stream()
                .findFirst()
                .map(wave -> words(List.of(wave)) + " in "
                        + String.join(
                                ", ",
                                wave.targets().stream()
                                        .map(Wave.Target::cluster)
                                        .toList()))
                .orElse("the last batch");
    }
}
