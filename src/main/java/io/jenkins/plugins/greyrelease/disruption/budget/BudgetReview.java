package io.jenkins.plugins.greyrelease.disruption.budget;

import java.util.List;
import java.util.Optional;

/**
 * The problems with a namespace's PodDisruptionBudgets, and the repairs that are possible without changing user-defined
 * PodDisruptionBudgets.
 *
 * @param apps the number of reviewed apps that must have a PodDisruptionBudget
 * @param findings the problems, most severe first
 * @param repairs the changes that can be applied automatically
 * @param left the problems that remain after the repairs
 */
public record BudgetReview(
        int apps, List<BudgetFinding> findings, List<BudgetRepair> repairs, List<BudgetFinding> left) {

    public BudgetReview {
        findings = List.copyOf(findings);
        repairs = List.copyOf(repairs);
        left = List.copyOf(left);
    }

    /**
     * Reviews a namespace.
     *
     * @param desired the settings for new PodDisruptionBudgets
     * @param app the only app to review, such as {@code cart} or {@code statefulset/db}; empty for all
     */
    public static BudgetReview of(BudgetSnapshot snapshot, BudgetTerms desired, Optional<String> app) {
        List<BudgetRepair> repairs = BudgetRepairs.of(snapshot, desired, app);
        List<BudgetFinding> findings = BudgetRules.findings(snapshot, app);
        List<BudgetFinding> left = repairs.isEmpty() ? findings : BudgetRules.findings(snapshot.after(repairs), app);
        int apps = (int) GuardedApp.of(snapshot.deployments(), snapshot.statefulSets()).stream()
                .filter(each -> each.isRequired(app))
                .count();
        return new BudgetReview(apps, findings, repairs, left);
    }
}
