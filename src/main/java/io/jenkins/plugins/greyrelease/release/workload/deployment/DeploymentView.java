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
 * A snapshot, interpreted as a release: the two sides with their pods counted, and the labels. Needs an existing stable
 * Deployment.
 *
 * @param stable the app's own Deployment
 * @param old its side: ReplicaSets it owns or that are parked
 * @param fresh the canary's side: ReplicaSets the canary owns, or owned before they were handed over
 */
public record DeploymentView(
        AppSnapshot seen,
        RolloutGoal goal,
        RolloutTerms terms,
        Optional<Deployment> canary,
        Deployment stable,
        VersionPods old,
        VersionPods fresh)
        implements RolloutView {
    /** How long to wait for further pods to serve, so that one write covers them all. */
    private static final Duration GATHER = Duration.ofSeconds(10);

    /** Assigns ReplicaSets and pods to the two sides. */
    public static DeploymentView of(AppSnapshot seen, RolloutGoal goal, RolloutTerms terms) {
        Deployment stable = (Deployment) seen.stable().orElseThrow();
        Optional<Deployment> canary = seen.canary().map(Deployment.class::cast);
        List<ReplicaSet> sets = Deployments.replicaSets(seen.revisions());
        List<ReplicaSet> fresh =
                sets.stream().filter(rs -> isCanarys(rs, canary, terms)).toList();
        List<ReplicaSet> old = sets.stream()
                .filter(rs -> !fresh.contains(rs))
                .filter(rs -> Workloads.owns(stable, rs) || isParked(rs, stable))
                .toList();
        return new DeploymentView(
                seen,
                goal,
                terms,
                canary,
                stable,
                VersionPods.of(old, podsOf(old, seen), seen.serving()),
                VersionPods.of(fresh, podsOf(fresh, seen), seen.serving()));
    }

    private static boolean isCanarys(ReplicaSet set, Optional<Deployment> canary, RolloutTerms terms) {
        if (canary.isPresent() && Workloads.owns(canary.get(), set)) {
            return true;
        }
        // Deployments name their ReplicaSets after themselves; a hash has no dash. Tells the canary's ReplicaSet
        // from others after it has lost its owner or got the stable one. The template tells it from the one that the
        // same release handed over before it was reverted.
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

    /** Whether we have written the new template to the stable Deployment. */
    boolean dressed() {
        return TemplateHash.is(stableLabel(ReleaseLabels.TEMPLATE), terms.template());
    }

    /**
     * Whether {@code spec.replicas} of stable alone says how many pods the app wants: in surge, until stable is scaled
     * down.
     */
    boolean stableIsDesired() {
        return Workloads.stableIsDesired(stable, terms);
    }

    @Override
    public int desired() {
        return stableIsDesired() ? stableSpec() : Workloads.desired(stable, canary());
    }

    /** Available pods that capacity needs. */
    int floor() {
        return Math.max(0, desired() - maxUnavailable());
    }

    /**
     * Available pods that must stay when one side is scaled down: those that capacity needs, and those that a drain
     * will evict.
     */
    int keeps() {
        return floor() + claimed();
    }

    /** Pods above the desired number at most. */
    int maxSurge() {
        return terms.surgeLimits().surge(desired());
    }

    /** Pods below the desired number at most. */
    int maxUnavailable() {
        return terms.surgeLimits().unavailable(desired());
    }

    /** Pods that both sides may have together. */
    int ceiling() {
        return desired() + maxSurge();
    }

    /**
     * Stable's available pods that are certain to remain when its present {@code spec.replicas} has been carried out.
     */
    int oldCertain() {
        return ScaleSteps.certain(old.available(), old.active(), stableSpec());
    }

    /**
     * The canary's available pods that are certain to remain when its present {@code spec.replicas} has been carried
     * out.
     */
    int freshCertain() {
        return ScaleSteps.certain(fresh.available(), fresh.active(), canarySpec());
    }

    /**
     * Time left to wait for further pods to serve; zero or less if it has passed.
     *
     * <p>Pods are available {@code minReady} after the last progress, which is that one more was ready: with 30 s of
     * it, 31 s after one was ready those of the next 9 s are waited for.
     */
    Duration untilGathered() {
        Duration gathered = terms.minReady().plus(GATHER).minus(idle());
        return gathered.compareTo(untilDeadline()) < 0 ? gathered : untilDeadline();
    }
}
