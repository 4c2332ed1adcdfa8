package io.jenkins.plugins.greyrelease.disruption.budget;

import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudgetSpec;

/**
 * The {@code maxUnavailable} or {@code minAvailable} setting of a PodDisruptionBudget. The setting is evaluated in the
 * same way as in Kubernetes ({@code getExpectedPodCount} in pkg/controller/disruption/disruption.go, 1.34). Percentages
 * round up for both fields.
 *
 * <p>For example, 50% of 5 pods rounds up to 3. {@code maxUnavailable: 50%} therefore allows 3 evictions, while
 * {@code minAvailable: 50%} requires 3 pods and allows 2 evictions. If there is only 1 pod, {@code maxUnavailable: 50%}
 * allows its eviction and {@code minAvailable: 50%} does not.
 *
 * @param measure the field that is set
 * @param amount a count such as {@code 2} or a percentage such as {@code 50%}; empty if neither field is set
 */
public record BudgetTerms(Measure measure, String amount) {

    /** The PodDisruptionBudget field that contains the amount. */
    public enum Measure {
        MAX_UNAVAILABLE("maxUnavailable"),
        MIN_AVAILABLE("minAvailable"),
        /** Neither field is set, in which case Kubernetes allows no evictions. */
        NONE("");

        private final String field;

        Measure(String field) {
            this.field = field;
        }
    }

    public static BudgetTerms maxUnavailable(String amount) {
        return new BudgetTerms(Measure.MAX_UNAVAILABLE, amount);
    }

    static BudgetTerms of(PodDisruptionBudgetSpec spec) {
        if (spec.getMaxUnavailable() != null) {
            return maxUnavailable(text(spec.getMaxUnavailable()));
        }
        return spec.getMinAvailable() == null
                ? new BudgetTerms(Measure.NONE, "")
                : new BudgetTerms(Measure.MIN_AVAILABLE, text(spec.getMinAvailable()));
    }

    private static String text(IntOrString amount) {
        return String.valueOf(amount.getValue());
    }

    /**
     * Returns the number of healthy pods required.
     *
     * @param expected the expected pod count, 0 or more
     * @return 0 or more; greater than {@code expected} if the PodDisruptionBudget can never be satisfied
     */
    public int needed(int expected) {
        return switch (measure) {
            case MAX_UNAVAILABLE -> Math.max(0, expected - resolved(expected));
            case MIN_AVAILABLE -> resolved(expected);
            case NONE -> expected;
        };
    }

    /**
     * Returns how many pods can be evicted at once when all pods are healthy. If the result is 0, a node that runs any
     * of these pods cannot be drained.
     *
     * @param expected the expected pod count, 0 or more
     */
    public int slack(int expected) {
        return Math.max(0, expected - needed(expected));
    }

    /** Whether this is a number of pods that must remain. Kubernetes then counts pods instead of replicas. */
    public boolean isMinimumCount() {
        return measure == Measure.MIN_AVAILABLE && !amount.endsWith("%");
    }

    /** Formats the terms as in a manifest, such as {@code maxUnavailable: 1}. */
    public String describe() {
        return measure == Measure.NONE ? "neither maxUnavailable nor minAvailable" : measure.field + ": " + amount;
    }

    private int resolved(int total) {
        if (!amount.endsWith("%")) {
            return Integer.parseInt(amount);
        }
        long hundredths = (long) total * Integer.parseInt(amount.substring(0, amount.length() - 1));
        return (int) ((hundredths + 99) / 100);
    }
}
