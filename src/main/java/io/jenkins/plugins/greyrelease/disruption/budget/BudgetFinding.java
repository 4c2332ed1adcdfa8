package io.jenkins.plugins.greyrelease.disruption.budget;

import java.util.List;

/**
 * A problem with the PodDisruptionBudgets of a namespace.
 *
 * @param severity how serious the problem is
 * @param apps the affected apps, such as {@code deployment/cart}; empty if a PodDisruptionBudget covers no app
 * @param budgets the names of the affected PodDisruptionBudgets
 * @param problem a sentence without a full stop
 * @param advice the remedy, also without a full stop
 */
public record BudgetFinding(Severity severity, List<String> apps, List<String> budgets, String problem, String advice) {

    /** The severity of a finding. */
    public enum Severity {
        /** No PodDisruptionBudget covers an app's pods, so a drain could evict all of them at once. */
        MISSING,
        /** Pods can never be evicted, so a drain is blocked until the configuration changes. */
        BLOCKING,
        /** The configuration is probably unintended, but causes no harm or only temporary harm. */
        DOUBTFUL
    }

    public BudgetFinding {
        apps = List.copyOf(apps);
        budgets = List.copyOf(budgets);
    }

    /** Formats the finding for a log. */
    public String describe() {
        return problem + ". " + advice;
    }
}
