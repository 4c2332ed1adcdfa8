package io.jenkins.plugins.greyrelease.release.workload.inplace;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudgetStatus;
import io.jenkins.plugins.greyrelease.kube.Selector;
import io.jenkins.plugins.greyrelease.release.snapshot.PodState;
import io.jenkins.plugins.greyrelease.release.state.ReleaseLabels;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Checks PodDisruptionBudgets before a StatefulSet's pod is replaced. The controller itself ignores them. */
record DisruptionBudgets(List<HasMetadata> namespace) {

    private <T> Stream<T> all(Class<T> type) {
        return namespace.stream().filter(type::isInstance).map(type::cast);
    }

    private Stream<PodDisruptionBudget> covering(Map<String, String> labels) {
        return all(PodDisruptionBudget.class)
                .filter(each -> each.getSpec().getSelector() != null
                        && Selector.matches(each.getSpec().getSelector(), labels));
    }

    /**
     * Names a budget that does not allow this pod to go now. A budget's status lags, so the pods are counted too.
     *
     * @param others selects the other StatefulSets whose announced replacements count as unavailable pods
     */
    Optional<String> exhausted(Pod pod, Predicate<StatefulSet> others) {
        Set<String> announced = all(StatefulSet.class)
                .filter(others)
                .map(each -> Workloads.label(each, ReleaseLabels.REPLACING))
                .collect(Collectors.toSet());
        return covering(pod.getMetadata().getLabels())
                .filter(budget -> !allowsOne(budget, announced))
                .findFirst()
                .map(Workloads::named);
    }

    private boolean allowsOne(PodDisruptionBudget budget, Set<String> announced) {
        PodDisruptionBudgetStatus status = budget.getStatus();
        if (!isCurrent(budget) || status.getDisruptionsAllowed() < 1) {
            return false;
        }
        long healthy = all(Pod.class)
                .filter(each -> Selector.matches(
                        budget.getSpec().getSelector(), each.getMetadata().getLabels()))
                .filter(each -> PodState.active(each) && PodState.ready(each))
                .filter(each -> !announced.contains(each.getMetadata().getUid()))
                .count();
        return healthy > status.getDesiredHealthy();
    }

    private static boolean isCurrent(PodDisruptionBudget budget) {
        PodDisruptionBudgetStatus status = budget.getStatus();
        return status != null
                && status.getDisruptionsAllowed() != null
                && status.getDesiredHealthy() != null
                && Objects.requireNonNullElse(status.getObservedGeneration(), 0L)
                        >= Objects.requireNonNullElse(budget.getMetadata().getGeneration(), 0L);
    }

    /** Names a budget that allows no disruption even while all its pods are healthy. */
    Optional<String> neverAllowing(Map<String, String> labels) {
        return covering(labels)
                .filter(DisruptionBudgets::isCurrent)
                .filter(each -> each.getStatus().getDesiredHealthy()
                        >= Math.max(
                                1, Objects.requireNonNullElse(each.getStatus().getExpectedPods(), 0)))
                .findFirst()
                .map(Workloads::named);
    }
}
