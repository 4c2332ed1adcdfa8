package io.jenkins.plugins.greyrelease.release.workload.deployment;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.ReplicaSet;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.kube.Selector;
import io.jenkins.plugins.greyrelease.manifest.WorkloadFields;
import io.jenkins.plugins.greyrelease.release.action.RolloutAction;
import io.jenkins.plugins.greyrelease.release.action.RolloutGoal;
import io.jenkins.plugins.greyrelease.release.snapshot.AppSnapshot;
import io.jenkins.plugins.greyrelease.release.snapshot.RolloutView;
import io.jenkins.plugins.greyrelease.release.state.FinishStep;
import io.jenkins.plugins.greyrelease.release.state.HoldState;
import io.jenkins.plugins.greyrelease.release.state.ReleaseLabels;
import io.jenkins.plugins.greyrelease.release.state.RolloutSettings;
import io.jenkins.plugins.greyrelease.release.state.TemplateHash;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * Interprets a snapshot as the state of a release. The view provides the labels and the pod counts of both versions.
 * The stable Deployment must exist.
 *
 * @param stable the app's own Deployment
 * @param oldPods the ReplicaSets and pods of the stable Deployment, including ReplicaSets that are temporarily detached
 * @param newPods the ReplicaSets and pods that the canary owns, or that it owned before the stable Deployment adopted
 *     them
 */
public record DeploymentView(
        AppSnapshot snapshot,
        RolloutGoal goal,
        RolloutSettings settings,
        Optional<Deployment> canary,
        Deployment stable,
        VersionPods oldPods,
        VersionPods newPods)
        implements RolloutView {
    /**
     * How long to wait for more canary pods to become available before scaling the stable Deployment down. Waiting lets
     * one write cover several pods.
     */
    private static final Duration COALESCE_WINDOW = Duration.ofSeconds(10);

    /** Assigns ReplicaSets and pods to the old and the new version. */
    public static DeploymentView of(AppSnapshot seen, RolloutGoal goal, RolloutSettings settings) {
        Deployment stable = (Deployment) seen.stable().orElseThrow();
        Optional<Deployment> canary = seen.canary().map(Deployment.class::cast);
        List<ReplicaSet> sets = Deployments.replicaSets(seen.revisions());
        List<ReplicaSet> newPods = sets.stream()
                .filter(rs -> settings.surgeLimits().recreates()
                        ? hasTargetTemplate(rs, stable, settings)
                        : belongsToCanary(rs, canary, settings))
                .toList();
        List<ReplicaSet> oldPods = sets.stream()
                .filter(rs -> !newPods.contains(rs))
                .filter(rs -> Workloads.owns(stable, rs) || isParked(rs, stable))
                .toList();
        return new DeploymentView(
                seen,
                goal,
                settings,
                canary,
                stable,
                VersionPods.of(oldPods, podsOf(oldPods, seen), seen.serving()),
                VersionPods.of(newPods, podsOf(newPods, seen), seen.serving()));
    }

    /** The template of a Deployment that is only held as a precaution is both its target and its origin. */
    private static boolean hasTargetTemplate(ReplicaSet set, Deployment stable, RolloutSettings settings) {
        return Workloads.owns(stable, set)
                && TemplateHash.same(set.getSpec().getTemplate(), settings.template())
                && !TemplateHash.matches(Workloads.label(stable, ReleaseLabels.ORIGIN), settings.template());
    }

    private static boolean belongsToCanary(ReplicaSet set, Optional<Deployment> canary, RolloutSettings settings) {
        if (canary.isPresent() && Workloads.owns(canary.get(), set)) {
            return true;
        }
        // A ReplicaSet is named <deployment>-<hash>, and a hash has no dash. The name therefore identifies the canary's
        // ReplicaSet even after it was orphaned or adopted. The template must match too: when a finished cluster is
        // rolled back, the ReplicaSet that the release created earlier has the same name prefix.
        String name = set.getMetadata().getName();
        String prefix = settings.canaryName() + "-";
        return name.startsWith(prefix)
                && name.indexOf('-', prefix.length()) < 0
                && TemplateHash.same(set.getSpec().getTemplate(), settings.template());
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
        return new RequestedPods(scalesOldReplicaSet() ? oldPods.spec() : stableSpec(), canarySpec());
    }

    /** See {@link HeldDecision}. */
    boolean isHeld() {
        return holdsLock() && HoldState.of(stable) != HoldState.NONE;
    }

    /** See {@link HeldHandOver}. */
    private boolean scalesOldReplicaSet() {
        return step() == FinishStep.HANDOVER && isHeld();
    }

    @Override
    public RequestedPods requestedAfter(RolloutAction action) {
        if (scalesOldReplicaSet()) {
            int added = action instanceof RolloutAction.Update<?> scale && scale.object() instanceof ReplicaSet set
                    ? Workloads.replicas(set) - Workloads.replicas(scale.observed())
                    : 0;
            return new RequestedPods(oldPods.spec() + added, canarySpec());
        }
        if (!(action instanceof RolloutAction.Update<?> update && update.object() instanceof Deployment written)) {
            return requested();
        }
        return written.getMetadata().getName().equals(settings.app())
                ? new RequestedPods(Workloads.replicas(written), canarySpec())
                : new RequestedPods(stableSpec(), Workloads.replicas(written));
    }

    /** Whether the release has written the new template to the stable Deployment. */
    boolean hasNewTemplate() {
        return TemplateHash.matches(stableLabel(ReleaseLabels.TEMPLATE), settings.template());
    }

    /**
     * Whether the stable Deployment's {@code spec.replicas} is the app's desired count. This is true in surge mode,
     * until the release starts to scale the stable Deployment down.
     */
    boolean stableIsDesired() {
        return Workloads.stableIsDesired(stable, settings);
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
     * The number of available pods that must remain after a scale-down. It is {@link #floor} plus the pods that a node
     * drain is about to evict.
     */
    int podsToKeep() {
        return floor() + claimed();
    }

    /** How many pods are allowed in addition to the desired count. */
    int maxSurge() {
        // A held Deployment keeps its last old pod. The rollback step has no parameter that would allow the extra pod.
        return Math.max(isHeld() ? 1 : 0, settings.surgeLimits().surge(desired()));
    }

    /** How many of the desired pods are allowed to be unavailable. */
    int maxUnavailable() {
        return settings.surgeLimits().unavailable(desired());
    }

    /** The maximum number of pods in both versions together. */
    int ceiling() {
        return desired() + maxSurge();
    }

    @Override
    public boolean areOldPodsSettled() {
        return WorkloadFields.isObserved(stable) && oldPods.sets().stream().allMatch(WorkloadFields::isObserved);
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
     * Returns how much longer to wait for further pods to become available. The result is zero or negative if the wait
     * is over.
     *
     * <p>The wait is measured from the last progress, which is the moment when a pod became ready. It lasts
     * {@code minReady} plus 10 s. For example, if {@code minReady} is 30 s and a pod became ready 31 s ago, 9 s remain.
     */
    Duration untilGathered() {
        Duration gathered = settings.minReady().plus(COALESCE_WINDOW).minus(idle());
        return gathered.compareTo(untilDeadline()) < 0 ? gathered : untilDeadline();
    }
}
