package io.jenkins.plugins.greyrelease.disruption.budget;

import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudgetSpec;

/**
 * The terms of a budget, evaluated as Kubernetes does ({@code getExpectedPodCount} in
 * pkg/controller/disruption/disruption.go, 1.34). Percentages round up for both fields.
 *
 * <p>Examples with 5 pods: {@code maxUnavailable: 50%} is 3 (2.5 rounded up), so 2 are needed and 3 may be evicted;
 * {@code minAvailable: 50%} needs 3 and allows 2 evictions. With 1 pod, {@code maxUnavailable: 50%} allows its eviction
 * and {@code minAvailable: 50%} does not.
 *
 * @param measure the field that is set
 * @param amount a count such as {@code 2} or a percentage such as {@code 50%}; empty if neither field is set
 */
public record BudgetTerms(Measure measure, String amount) {

    /** The budget field that holds the amount. */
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
     * @return 0 or more; greater than {@code expected} if the budget can never be met
     */
    public int needed(int expected) {
        return switch (measure) {
            case MAX_UNAVAILABLE -> Math.max(0, expected - resolved(expected));
            case MIN_AVAILABLE -> resolved(expected);
            case NONE -> expected;
        };
    }

    /**
     * Returns how many pods may be evicted at once when all are healthy. If pods exist, 0 blocks every drain.
     *
     * @param expected the expected pod count, 0 or more
     */
    public int slack(int expected) {
        return Math.max(0, expected - needed(expected));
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
