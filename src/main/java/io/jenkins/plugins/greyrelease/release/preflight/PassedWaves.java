package io.jenkins.plugins.greyrelease.release.preflight;

import io.jenkins.plugins.greyrelease.plan.Wave;
import io.jenkins.plugins.greyrelease.release.decide.RolloutProgress.Stage;
import io.jenkins.plugins.greyrelease.release.workload.RolloutContext;
import java.util.List;

/**
 * Infers from the clusters how many waves of an in-progress release have passed their checks. If in doubt, a check runs
 * again.
 *
 * <p>Labels prove that the waves before a cluster's current batch have passed. The current batch has passed too if a
 * label records that or the cluster is being promoted. A finished cluster has no labels, so only the plan shows its
 * waves. However, the plan uses the current pod counts, and a cluster that was scaled after finishing lands in
 * different waves. The plan alone therefore never marks a wave as passed if another cluster still has work in it.
 */
final class PassedWaves {
    private PassedWaves() {}

    /** @param contexts the clusters of the waves that have pods */
    static int of(List<Wave> waves, List<RolloutContext> contexts) {
        int proven = contexts.stream().mapToInt(PassedWaves::byLabels).max().orElse(0);
        List<RolloutContext> ended = contexts.stream().filter(PassedWaves::ends).toList();
        List<RolloutContext> open = contexts.stream()
                .filter(context -> !ends(context) && context.progress().stage() != Stage.NEW)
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

    /** A plan omits batches that add no pod, so a batch number is not an index into the waves. */
    private static int upTo(int batch, List<Wave> waves) {
        return (int) waves.stream().filter(wave -> wave.batch() <= batch).count();
    }

    private static int byLabels(RolloutContext context) {
        return context.progress().stage() == Stage.PROMOTING || context.check().passed()
                ? context.batch()
                : context.batch() - 1;
    }

    private static boolean ends(RolloutContext context) {
        Stage stage = context.progress().stage();
        return stage == Stage.PROMOTING || stage == Stage.NEW && !context.alreadyReleased();
    }

    private static boolean has(Wave wave, List<RolloutContext> contexts) {
        return contexts.stream().anyMatch(context -> wave.in(context.name()).isPresent());
    }
}
