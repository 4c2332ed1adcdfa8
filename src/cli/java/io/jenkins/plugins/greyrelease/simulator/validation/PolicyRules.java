package io.jenkins.plugins.greyrelease.simulator.validation;

import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.autoscaling.v2.HPAScalingPolicy;
import io.fabric8.kubernetes.api.model.autoscaling.v2.HPAScalingRules;
import io.fabric8.kubernetes.api.model.autoscaling.v2.HorizontalPodAutoscaler;
import io.fabric8.kubernetes.api.model.autoscaling.v2.HorizontalPodAutoscalerSpec;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import java.math.BigInteger;
import java.util.Set;
import java.util.regex.Pattern;

/** Validates HorizontalPodAutoscalers and PodDisruptionBudgets. */
final class PolicyRules {

    private static final Pattern PERCENT = Pattern.compile("[0-9]+%");

    private static final int MAX_WINDOW_SECONDS = 3600;
    private static final int MAX_PERIOD_SECONDS = 1800;

    private static final Set<String> UNHEALTHY_EVICTION_POLICIES = Set.of("AlwaysAllow", "IfHealthyBudget");

    private PolicyRules() {}

    static void check(ObjectProblems problems, HorizontalPodAutoscaler hpa) {
        HorizontalPodAutoscalerSpec spec = hpa.getSpec();
        if (spec == null || spec.getScaleTargetRef() == null) {
            problems.required("spec.scaleTargetRef");
            return;
        }
        int min = spec.getMinReplicas();
        if (min < 1) {
            problems.invalid("spec.minReplicas", min, "must be greater than or equal to 1");
        }
        if (spec.getMaxReplicas() == null || spec.getMaxReplicas() < 1) {
            problems.invalid("spec.maxReplicas", spec.getMaxReplicas(), "must be greater than 0");
        } else if (spec.getMaxReplicas() < min) {
            problems.invalid(
                    "spec.maxReplicas", spec.getMaxReplicas(), "must be greater than or equal to `minReplicas`");
        }
        for (int i = 0; i < spec.getMetrics().size(); i++) {
            HpaMetricRules.check(
                    problems, "spec.metrics[" + i + "]", spec.getMetrics().get(i));
        }
        if (spec.getBehavior() != null) {
            rules(problems, "spec.behavior.scaleUp", spec.getBehavior().getScaleUp());
            rules(problems, "spec.behavior.scaleDown", spec.getBehavior().getScaleDown());
        }
    }

    /** Validates scaling rules like {@code validateScalingRules} and {@code validateScalingPolicy} in Kubernetes. */
    private static void rules(ObjectProblems problems, String field, HPAScalingRules rules) {
        if (rules == null) {
            return;
        }
        Integer window = rules.getStabilizationWindowSeconds();
        if (window != null && window < 0) {
            problems.invalid(field + ".stabilizationWindowSeconds", window, "must be greater than or equal to zero");
        } else if (window != null && window > MAX_WINDOW_SECONDS) {
            problems.invalid(
                    field + ".stabilizationWindowSeconds",
                    window,
                    "must be less than or equal to " + MAX_WINDOW_SECONDS);
        }
        if (rules.getTolerance() != null
                && rules.getTolerance().getNumericalAmount().signum() < 0) {
            problems.invalid(field + ".tolerance", rules.getTolerance().toString(), "must be non-negative");
        }
        for (int i = 0; i < rules.getPolicies().size(); i++) {
            HPAScalingPolicy policy = rules.getPolicies().get(i);
            String at = field + ".policies[" + i + "]";
            if (policy.getValue() <= 0) {
                problems.invalid(at + ".value", policy.getValue(), "must be greater than zero");
            }
            if (policy.getPeriodSeconds() <= 0) {
                problems.invalid(at + ".periodSeconds", policy.getPeriodSeconds(), "must be greater than zero");
            } else if (policy.getPeriodSeconds() > MAX_PERIOD_SECONDS) {
                problems.invalid(
                        at + ".periodSeconds",
                        policy.getPeriodSeconds(),
                        "must be less than or equal to " + MAX_PERIOD_SECONDS);
            }
        }
    }

    static void check(ObjectProblems problems, PodDisruptionBudget pdb) {
        if (pdb.getSpec() == null) {
            return;
        }
        IntOrString min = pdb.getSpec().getMinAvailable();
        IntOrString max = pdb.getSpec().getMaxUnavailable();
        if (min != null && max != null) {
            problems.invalid("spec", "{}", "minAvailable and maxUnavailable cannot be both set");
        }
        amount(problems, "spec.minAvailable", min);
        amount(problems, "spec.maxUnavailable", max);
        atMost100Percent(problems, "spec.minAvailable", min);
        atMost100Percent(problems, "spec.maxUnavailable", max);
        String policy = pdb.getSpec().getUnhealthyPodEvictionPolicy();
        if (policy != null && !UNHEALTHY_EVICTION_POLICIES.contains(policy)) {
            problems.invalid(
                    "spec.unhealthyPodEvictionPolicy",
                    policy,
                    "supported values: \"AlwaysAllow\", \"IfHealthyBudget\"");
        }
    }

    static void atMost100Percent(ObjectProblems problems, String field, IntOrString amount) {
        String text = amount == null ? null : amount.getStrVal();
        if (text != null
                && PERCENT.matcher(text).matches()
                && new BigInteger(text.substring(0, text.length() - 1)).compareTo(BigInteger.valueOf(100)) > 0) {
            problems.invalid(field, text, "must not be greater than 100%");
        }
    }

    /** Checks that the value is a count or a percentage. Null is accepted. */
    static void amount(ObjectProblems problems, String field, IntOrString amount) {
        if (amount == null) {
            return;
        }
        Integer number = amount.getIntVal();
        if (number != null) {
            problems.notNegative(field, number);
        } else if (amount.getStrVal() == null
                || !PERCENT.matcher(amount.getStrVal()).matches()) {
            problems.invalid(
                    field,
                    amount.getStrVal(),
                    "a valid percent string must be a numeric string followed by" + " an ending '%'");
        }
    }
}
