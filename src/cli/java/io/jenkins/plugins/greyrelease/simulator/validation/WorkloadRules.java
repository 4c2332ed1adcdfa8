package io.jenkins.plugins.greyrelease.simulator.validation;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.apps.DaemonSet;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.DeploymentSpec;
import io.fabric8.kubernetes.api.model.apps.DeploymentStrategy;
import io.fabric8.kubernetes.api.model.apps.ReplicaSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.jenkins.plugins.greyrelease.kube.Selector;
import io.jenkins.plugins.greyrelease.manifest.ObjectShape;
import java.util.Map;
import java.util.Objects;

/** Validates Deployments, ReplicaSets, StatefulSets and DaemonSets. */
final class WorkloadRules {

    private WorkloadRules() {}

    static void check(ObjectProblems problems, HasMetadata object) {
        checkTemplate(problems, object);
        checkNumbers(problems, object);
    }

    /**
     * Whether an update leaves the selector and template unchanged. This is true for most updates, and validation of
     * these two fields can then be skipped.
     */
    static boolean hasSameSelectorAndTemplate(HasMetadata before, HasMetadata after) {
        Object oldSpec = ObjectShape.get(before, "spec");
        Object newSpec = ObjectShape.get(after, "spec");
        return (after instanceof Deployment || after instanceof ReplicaSet)
                && oldSpec != null
                && newSpec != null
                && Objects.equals(ObjectShape.get(oldSpec, "selector"), ObjectShape.get(newSpec, "selector"))
                && Objects.equals(ObjectShape.get(oldSpec, "template"), ObjectShape.get(newSpec, "template"));
    }

    /** Checks the fields other than selector and template. */
    static void checkNumbers(ObjectProblems problems, HasMetadata object) {
        if (object instanceof ReplicaSet replicaSet && replicaSet.getSpec() != null) {
            problems.notNegative("spec.replicas", replicaSet.getSpec().getReplicas());
            problems.notNegative("spec.minReadySeconds", replicaSet.getSpec().getMinReadySeconds());
        }
        if (object instanceof StatefulSet set && set.getSpec() != null) {
            StatefulSetRules.check(problems, set.getSpec());
        }
        if (object instanceof DaemonSet set && set.getSpec() != null) {
            DaemonSetRules.check(problems, set.getSpec());
        }
        if (object instanceof Deployment deployment && deployment.getSpec() != null) {
            deployment(problems, deployment.getSpec());
        }
    }

    /** Checks the selector and template, which all workload kinds have. */
    private static void checkTemplate(ObjectProblems problems, HasMetadata object) {
        Object spec = ObjectShape.get(object, "spec");
        if (spec == null) {
            problems.required("spec");
            return;
        }
        LabelSelector selector = (LabelSelector) ObjectShape.get(spec, "selector");
        if (selector == null) {
            problems.required("spec.selector");
        } else if (isEmpty(selector)) {
            problems.invalid("spec.selector", "{}", "empty selector is invalid for " + object.getKind());
        }
        PodTemplateSpec template = (PodTemplateSpec) ObjectShape.get(spec, "template");
        if (template == null || template.getSpec() == null) {
            problems.required("spec.template.spec");
            return;
        }
        Map<String, String> labels =
                template.getMetadata() == null ? null : template.getMetadata().getLabels();
        NameRules.labels(problems, "spec.template.labels", labels);
        if (selector != null && !isEmpty(selector) && !Selector.matches(selector, labels)) {
            problems.invalid("spec.template.metadata.labels", labels, "`selector` does not match template `labels`");
        }
        PodRules.check(problems, "spec.template.spec", template.getSpec());
        if (!"Always".equals(template.getSpec().getRestartPolicy())) {
            problems.add(
                    "spec.template.spec.restartPolicy",
                    "Unsupported value: \"" + template.getSpec().getRestartPolicy()
                            + "\": supported values: \"Always\"");
        }
    }

    private static boolean isEmpty(LabelSelector selector) {
        return (selector.getMatchLabels() == null || selector.getMatchLabels().isEmpty())
                && (selector.getMatchExpressions() == null
                        || selector.getMatchExpressions().isEmpty());
    }

    private static void deployment(ObjectProblems problems, DeploymentSpec spec) {
        problems.notNegative("spec.replicas", spec.getReplicas());
        problems.notNegative("spec.minReadySeconds", spec.getMinReadySeconds());
        problems.notNegative("spec.revisionHistoryLimit", spec.getRevisionHistoryLimit());
        problems.notNegative("spec.progressDeadlineSeconds", spec.getProgressDeadlineSeconds());
        int minReady = ApiDefaults.or(spec.getMinReadySeconds(), 0);
        if (spec.getProgressDeadlineSeconds() != null && spec.getProgressDeadlineSeconds() <= minReady) {
            problems.invalid(
                    "spec.progressDeadlineSeconds",
                    spec.getProgressDeadlineSeconds(),
                    "must be greater than minReadySeconds");
        }
        strategy(problems, spec.getStrategy());
    }

    private static void strategy(ObjectProblems problems, DeploymentStrategy strategy) {
        String type = strategy.getType();
        if (type.equals("Recreate")) {
            if (strategy.getRollingUpdate() != null) {
                problems.add(
                        "spec.strategy.rollingUpdate",
                        "Forbidden: may not be specified when strategy `type` is 'Recreate'");
            }
        } else if (type.equals("RollingUpdate")) {
            IntOrString unavailable = strategy.getRollingUpdate().getMaxUnavailable();
            IntOrString surge = strategy.getRollingUpdate().getMaxSurge();
            PolicyRules.amount(problems, "spec.strategy.rollingUpdate.maxUnavailable", unavailable);
            PolicyRules.amount(problems, "spec.strategy.rollingUpdate.maxSurge", surge);
            if (isZero(unavailable) && isZero(surge)) {
                problems.invalid(
                        "spec.strategy.rollingUpdate.maxUnavailable",
                        unavailable.getValue(),
                        "may not be 0 when `maxSurge` is 0");
            }
        } else {
            problems.add(
                    "spec.strategy.type",
                    "Unsupported value: \"" + type + "\": supported values: \"Recreate\", \"RollingUpdate\"");
        }
    }

    static boolean isZero(IntOrString amount) {
        Integer number = amount.getIntVal();
        return number != null ? number == 0 : "0%".equals(amount.getStrVal());
    }
}
