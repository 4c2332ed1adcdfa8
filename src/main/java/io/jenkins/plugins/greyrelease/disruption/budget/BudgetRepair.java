package io.jenkins.plugins.greyrelease.disruption.budget;

import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;

/** A corrective change to a budget that this tool manages. */
public sealed interface BudgetRepair {

    /** The budget's name. */
    default String name() {
        return budget().getMetadata().getName();
    }

    PodDisruptionBudget budget();

    /** Describes the change and its reason, such as {@code made for deployment/cart}. */
    String words();

    /** Creates a missing budget. */
    record Create(PodDisruptionBudget budget, String words) implements BudgetRepair {}

    /** Updates a budget, conditional on the observed resourceVersion. */
    record Change(PodDisruptionBudget seen, PodDisruptionBudget budget, String words) implements BudgetRepair {}

    /** Deletes an obsolete budget, conditional on the observed UID. */
    record Remove(PodDisruptionBudget budget, String words) implements BudgetRepair {}
}
