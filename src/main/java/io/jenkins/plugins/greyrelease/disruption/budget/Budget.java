package io.jenkins.plugins.greyrelease.disruption.budget;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudgetSpec;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudgetStatus;
import io.jenkins.plugins.greyrelease.kube.Selector;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A PodDisruptionBudget. This class interprets it in the same way as the eviction API does. */
public record Budget(PodDisruptionBudget object) {
    /** The label that marks a PodDisruptionBudget as created by this tool. */
    public static final String MANAGED_BY = "app.kubernetes.io/managed-by";

    /** The value of the {@link #MANAGED_BY} label on PodDisruptionBudgets that this tool created. */
    public static final String OURS = "grey-release";

    private static final PodDisruptionBudgetSpec NO_SPEC = new PodDisruptionBudgetSpec();

    /**
     * The status that Kubernetes last computed for a PodDisruptionBudget.
     *
     * @param expected the expected number of pods
     * @param healthy the number of pods that are ready and not terminating
     * @param needed the number of healthy pods that must remain
     * @param allowed the number of evictions currently allowed
     */
    public record Status(int expected, int healthy, int needed, int allowed) {}

    public String name() {
        return object.getMetadata().getName();
    }

    public String namespace() {
        return object.getMetadata().getNamespace();
    }

    public BudgetTerms terms() {
        return BudgetTerms.of(spec());
    }

    /** Returns the selector. A null selector covers no pods. */
    public LabelSelector selector() {
        return spec().getSelector();
    }

    private PodDisruptionBudgetSpec spec() {
        return object.getSpec() == null ? NO_SPEC : object.getSpec();
    }

    /**
     * Whether the PodDisruptionBudget covers a pod with the given labels in the same namespace. In {@code policy/v1},
     * an empty selector matches every pod and a missing selector matches no pod. As in the eviction API, an invalid
     * selector matches no pod.
     *
     * @param labels the pod's labels; may be null
     */
    public boolean covers(Map<String, String> labels) {
        try {
            return Selector.matches(selector(), labels);
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    /**
     * Whether the PodDisruptionBudget covers a StatefulSet's pod template or one of its pods. The labels of the two can
     * differ for as long as a release holds the StatefulSet.
     */
    public boolean covers(StatefulSet set, List<Pod> pods) {
        return covers(GuardedApp.labels(set.getSpec().getTemplate()))
                || pods.stream()
                        .anyMatch(pod -> Workloads.owns(set, pod)
                                && covers(pod.getMetadata().getLabels()));
    }

    /** Whether the PodDisruptionBudget covers every pod in its namespace. */
    public boolean coversEverything() {
        LabelSelector selector = selector();
        return selector != null
                && (selector.getMatchLabels() == null
                        || selector.getMatchLabels().isEmpty())
                && (selector.getMatchExpressions() == null
                        || selector.getMatchExpressions().isEmpty());
    }

    /**
     * Whether this tool created the PodDisruptionBudget. This tool never modifies PodDisruptionBudgets that it did not
     * create.
     */
    public boolean isOurs() {
        return OURS.equals(Workloads.label(object, MANAGED_BY));
    }

    /** Whether the PodDisruptionBudget always allows the eviction of unready pods. */
    public boolean allowsUnhealthyEviction() {
        return "AlwaysAllow".equals(spec().getUnhealthyPodEvictionPolicy());
    }

    /**
     * Returns the status, or empty if Kubernetes has not yet computed the status for the current generation. Kubernetes
     * allows no evictions while the status is out of date.
     */
    public Optional<Status> currentStatus() {
        PodDisruptionBudgetStatus status = object.getStatus();
        Long generation = object.getMetadata().getGeneration();
        if (status == null
                || status.getObservedGeneration() == null
                || generation != null && status.getObservedGeneration() < generation) {
            return Optional.empty();
        }
        return Optional.of(new Status(
                number(status.getExpectedPods()),
                number(status.getCurrentHealthy()),
                number(status.getDesiredHealthy()),
                number(status.getDisruptionsAllowed())));
    }

    /** Returns the message of a SyncFailed condition. Kubernetes allows no evictions while that condition holds. */
    public Optional<String> syncFailure() {
        PodDisruptionBudgetStatus status = object.getStatus();
        if (status == null || status.getConditions() == null) {
            return Optional.empty();
        }
        return status.getConditions().stream()
                .filter(each -> "DisruptionAllowed".equals(each.getType()) && "SyncFailed".equals(each.getReason()))
                .findFirst()
                .map(Condition::getMessage);
    }

    private static int number(Integer value) {
        return value == null ? 0 : value;
    }
}
