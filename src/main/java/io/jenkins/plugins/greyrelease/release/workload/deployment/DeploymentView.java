package io.jenkins.plugins.greyrelease.release.workload.deployment;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.ReplicaSet;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.kube.Selector;
import io.jenkins.plugins.greyrelease.release.action.RolloutAction;
import io.jenkins.plugins.greyrelease.release.action.RolloutGoal;
import io.jenkins.plugins.greyrelease.release.snapshot.AppSnapshot;
import io.jenkins.plugins.greyrelease.release.snapshot.RolloutView;
import io.jenkins.plugins.greyrelease.release.state.ReleaseLabels;
import io.jenkins.plugins.greyrelease.release.state.RolloutTerms;
import io.jenkins.plugins.greyrelease.release.state.TemplateHash;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * Interprets a snapshot as the state of a release: the pod counts of both versions, and the labels. Requires an
 * existing stable Deployment.
 *
 * @param stable the app's own Deployment
 * @param oldPods the ReplicaSets and pods of the stable Deployment, including parked ReplicaSets
 * @param newPods the ReplicaSets and pods that the canary owns, or owned before the hand-over
 */
public record DeploymentView(
        AppSnapshot snapshot,
        RolloutGoal goal,
        RolloutTerms terms,
        Optional<Deployment> canary,
        Deployment stable,
        VersionPods oldPods,
        VersionPods newPods)
        implements RolloutView {
    /** How long to wait for more pods to become available, so that one write covers them all. */
    private static final Duration COALESCE_WINDOW = Duration.ofSeconds(10);

    /** Assigns ReplicaSets and pods to the old and the new version. */
    public static DeploymentView of(AppSnapshot seen, RolloutGoal goal, RolloutTerms terms) {
        Deployment stable = (Deployment) seen.stable().orElseThrow();
        Optional<Deployment> canary = seen.canary().map(Deployment.class::cast);
        List<ReplicaSet> sets = Deployments.replicaSets(seen.revisions());
        List<ReplicaSet> newPods =
                sets.stream().filter(rs -> belongsToCanary(rs, canary, terms)).toList();
        List<ReplicaSet> oldPods = sets.stream()
                .filter(rs -> !newPods.contains(rs))
                .filter(rs -> Workloads.owns(stable, rs) || isParked(rs, stable))
                .toList();
        return new DeploymentView(
                seen,
                goal,
                terms,
                canary,
                stable,
                VersionPods.of(oldPods, podsOf(oldPods, seen), seen.serving()),
                VersionPods.of(newPods, podsOf(newPods, seen), seen.serving()));
    }

    private static boolean belongsToCanary(ReplicaSet set, Optional<Deployment> canary, RolloutTerms terms) {
        if (canary.isPresent() && Workloads.owns(canary.get(), set)) {
            return true;
        }
        // A ReplicaSet is named <deployment>-<hash>, and a hash has no dash. The name therefore identifies the canary's
        // ReplicaSet even after it was orphaned or adopted. The template distinguishes it from a ReplicaSet that the
        // same release handed over before a revert.
        String name = set.getMetadata().getName();
        String prefix = terms.canaryName() + "-";
        return name.startsWith(prefix)
                && name.indexOf('-', prefix.length()) < 0
                && TemplateHash.same(set.getSpec().getTemplate(), terms.template());
    }

    private static boolean isParked(ReplicaSet set, Deployment stable) {
        return Workloads.annotation(set, ReleaseLabels.PARKED).isPresent()
                && Selector.matches(
                        stable.getSpec().getSelector(),
                        set.getSpec().getTemplate().getMetadata().getLabels());
    }

    private static List<Pod> podsOf(List<ReplicaSet> sets, AppSnapshot seen) {
        List<String> uids = sets.stream()
                .map(rs -> rs.getMetadata().getUid())
                .filter(Objects::nonNull)
                .toList();
        return seen.pods().stream()
                .filter(pod -> Workloads.controller(pod.getMetadata())
                        .filter(ref -> uids.contains(ref.getUid()))
                        .isPresent())
                .toList();
    }

    @Override
    public Kind<HasMetadata> kind() {
        return Kind.DEPLOYMENT.untyped();
    }

    int stableSpec() {
        return Workloads.replicas(stable);
    }

    int canarySpec() {
        return canary.map(Workloads::replicas).orElse(0);
    }

    @Override
    public RequestedPods requested() {
        return new RequestedPods(stableSpec(), canarySpec());
    }

    @Override
    public RequestedPods requestedAfter(RolloutAction action) {
        if (!(action instanceof RolloutAction.Update<?> update && update.object() instanceof Deployment written)) {
            return requested();
        }
        return written.getMetadata().getName().equals(terms.app())
                ? new RequestedPods(Workloads.replicas(written), canarySpec())
                : new RequestedPods(stableSpec(), Workloads.replicas(written));
    }

    /** Whether the release has written the new template to the stable Deployment. */
    boolean hasNewTemplate() {
        return TemplateHash.matches(stableLabel(ReleaseLabels.TEMPLATE), terms.template());
    }

    /**
     * Whether the stable Deployment's {@code spec.replicas} is the app's desired count. This holds in surge mode until
     * the stable Deployment is scaled down.
     */
    boolean stableIsDesired() {
        return Workloads.stableIsDesired(stable, terms);
    }

    @Override
    public int desired() {
        return stableIsDesired() ? stableSpec() : Workloads.desired(stable, canary());
    }

    /** The minimum number of available pods. */
    int floor() {
        return Math.max(0, desired() - maxUnavailable());
    }

    /**
     * The number of available pods that must remain after a scale-down: the minimum, plus the pods that a drain will
     * evict.
     */
    int podsToKeep() {
        return floor() + claimed();
    }

    /** The maximum number of pods above the desired count. */
    int maxSurge() {
        return terms.surgeLimits().surge(desired());
    }

    /** The maximum number of pods below the desired count. */
    int maxUnavailable() {
        return terms.surgeLimits().unavailable(desired());
    }

    /** The maximum number of pods in both versions together. */
    int ceiling() {
        return desired() + maxSurge();
    }

    /**
     * The number of available stable pods that are guaranteed to remain once the current {@code spec.replicas} takes
     * effect.
     */
    int oldCertain() {
        return ScaleSteps.certain(oldPods.available(), oldPods.active(), stableSpec());
    }

    /**
     * The number of available canary pods that are guaranteed to remain once the current {@code spec.replicas} takes
     * effect.
     */
    int newCertain() {
        return ScaleSteps.certain(newPods.available(), newPods.active(), canarySpec());
    }

    /**
     * The time left to wait for more pods to become available, or zero or less if it has elapsed.
     *
     * <p>A pod becomes available {@code minReady} after it became ready, which was the last progress. Example: with a
     * {@code minReady} of 30 s, 31 s after a pod became ready, the release waits 9 s more for other pods.
     */
    Duration untilGathered() {
        Duration gathered = terms.minReady().plus(COALESCE_WINDOW).minus(idle());
        return gathered.compareTo(untilDeadline()) < 0 ? gathered : untilDeadline();
    }
}
