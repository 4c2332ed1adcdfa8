package io.jenkins.plugins.greyrelease.release.preflight;

import io.jenkins.plugins.greyrelease.plan.Wave;
import io.jenkins.plugins.greyrelease.release.decide.RolloutProgress.Stage;
import io.jenkins.plugins.greyrelease.release.workload.RolloutContext;
import java.util.List;

/**
 * How many waves of a release under way have passed their checks, as its clusters show it. In doubt a check runs again.
 *
 * <p>Labels prove that the waves before a cluster's batch have passed, and that batch too if a label says so or the
 * cluster is being promoted. A cluster that has ended has no labels, and only the plan tells which waves it was in. But
 * the plan is made of today's numbers of pods: a cluster that was scaled after its end is in other waves than it was.
 * So the plan alone never passes a wave in which another cluster still has something to do.
 */
final class PassedWaves {
    private PassedWaves() {}

    /** @param places those of the waves' clusters that have pods */
    static int of(List<Wave> waves, List<RolloutContext> places) {
        int proven = places.stream().mapToInt(PassedWaves::byLabels).max().orElse(0);
        List<RolloutContext> ended = places.stream().filter(PassedWaves::ends).toList();
        List<RolloutContext> open = places.stream()
                .filter(place -> !ends(place) && place.standing().stage() != Stage.NEW)
                .toList();
        int passed = proven;
        for (Wave wave : waves) {
            if (wave.batch() > proven && has(wave, open)) {
                break;
            }
            if (has(wave, ended)) {
                passed = Math.max(passed, wave.batch());
            }
        }
        return upTo(passed, waves);
    }

    /** A plan leaves out batches that add no pod, so the number of a batch is not its place among the waves. */
    private static int upTo(int batch, List<Wave> waves) {
        return (int) waves.stream().filter(wave -> wave.batch() <= batch).count();
    }

    private static int byLabels(RolloutContext place) {
        return place.standing().stage() == Stage.PROMOTING || place.check().passed()
                ? place.batch()
                : place.batch() - 1;
    }

    private static boolean ends(RolloutContext place) {
        Stage stage = place.standing().stage();
        return stage == Stage.PROMOTING || stage == Stage.NEW && !place.already();
    }

    private static boolean has(Wave wave, List<RolloutContext> places) {
        return places.stream().anyMatch(place -> wave.in(place.name()).isPresent());
    }
}
