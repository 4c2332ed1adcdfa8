package io.jenkins.plugins.greyrelease.release.workload.deployment;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.ReplicaSet;
import io.jenkins.plugins.greyrelease.release.snapshot.DrainReservation;
import io.jenkins.plugins.greyrelease.release.state.FinishStep;
import io.jenkins.plugins.greyrelease.release.state.ReleaseLabels;
import io.jenkins.plugins.greyrelease.release.state.SurgeLimits;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * How many pods of an app may be evicted now, counted as a release counts them: pods that are certain to be available
 * on both sides, less those that must stay.
 *
 * @param pods how many may go, 0 or more
 * @param release the release under way; empty if there is none
 * @param certain available pods that remain when the present {@code spec.replicas} have been carried out
 * @param floor available pods that must stay
 * @param moving whether the release is in its hand-over: no pod may be evicted until that has ended, which it does by
 *     itself
 */
public record EvictablePods(int pods, String release, int certain, int floor, boolean moving) {

    /**
     * The app's Deployments and what belongs to them.
     *
     * @param canary of the release under way
     * @param replicaSets those that one of the two owns, at least
     * @param pods those that the selector matches, at least
     * @param serving names of pods that endpoints report ready; empty where no Service selects them
     */
    public record Sides(
            Deployment stable,
            Optional<Deployment> canary,
            List<ReplicaSet> replicaSets,
            List<Pod> pods,
            Optional<Set<String>> serving) {}

    /**
     * Counts. 10 wanted, 50 % may go at other times; a release with maxUnavailable 1 is under way, stable 9 and canary
     * 1 available: 9 + 1 − (10 − 1) = 1 may go.
     *
     * @param atOnce how many may be missing if no release is under way, or if the release allows fewer
     * @param own whose reservation not to count: the caller's own
     */
    public static EvictablePods of(Sides sides, int atOnce, String own) {
        Deployment stable = sides.stable();
        String release = Workloads.label(stable, ReleaseLabels.RELEASE);
        boolean released = !release.isEmpty();
        FinishStep step = FinishStep.of(Workloads.label(stable, ReleaseLabels.STEP));
        boolean surge = "surge".equals(Workloads.label(stable, ReleaseLabels.CAPACITY)) && step == FinishStep.NONE;
        int desired = !released || surge ? Workloads.replicas(stable) : Workloads.desired(stable, sides.canary());
        int away = released ? Math.min(atOnce, unavailable(stable, desired)) : atOnce;
        int certain = certain(sides, stable)
                + sides.canary().map(each -> certain(sides, each)).orElse(0);
        int claimed = Math.max(
                others(stable, own),
                sides.canary().map(each -> others(each, own)).orElse(0));
        int floor = Math.max(0, desired - away);
        boolean moving = step == FinishStep.HANDOVER || step == FinishStep.ROLL || step == FinishStep.DONE;
        return new EvictablePods(moving ? 0 : Math.max(0, certain - claimed - floor), release, certain, floor, moving);
    }

    private static int others(Deployment deployment, String own) {
        return DrainReservation.on(deployment)
                .filter(claim -> !claim.by().equals(own))
                .map(DrainReservation::pods)
                .orElse(0);
    }

    private static int certain(Sides sides, Deployment deployment) {
        List<ReplicaSet> sets = sides.replicaSets().stream()
                .filter(set -> Workloads.owns(deployment, set))
                .toList();
        List<String> uids = sets.stream().map(set -> set.getMetadata().getUid()).toList();
        List<Pod> pods = sides.pods().stream()
                .filter(pod -> Workloads.controller(pod.getMetadata())
                        .filter(ref -> uids.contains(ref.getUid()))
                        .isPresent())
                .toList();
        VersionPods tally = VersionPods.of(sets, pods, sides.serving());
        return ScaleSteps.certain(tally.available(), tally.active(), Workloads.replicas(deployment));
    }

    /** The release's maxUnavailable, as {@link SurgeLimits#unavailableLabel} wrote it; 0 if the label is missing. */
    private static int unavailable(Deployment stable, int desired) {
        String agreed = Workloads.label(stable, ReleaseLabels.UNAVAILABLE);
        return agreed.matches("\\d{1,6}(p)?") ? new SurgeLimits("0", agreed.replace("p", "%")).unavailable(desired) : 0;
    }
}
