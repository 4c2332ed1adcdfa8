package io.jenkins.plugins.greyrelease.disruption.budget;

import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.OwnerReferenceBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudgetBuilder;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudgetSpec;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudgetSpecBuilder;
import io.jenkins.plugins.greyrelease.manifest.WorkloadKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Plans the changes to PodDisruptionBudgets that are made if the user sets the {@code fix} parameter. A
 * PodDisruptionBudget is created for each Deployment that has none. A PodDisruptionBudget that this tool created
 * earlier is updated to the requested settings, or is deleted if a user-defined PodDisruptionBudget covers the same
 * pods.
 *
 * <p>Each created PodDisruptionBudget uses the Deployment's selector, so it also covers the canary pods of a release.
 * The Deployment is set as its owner, so deleting the Deployment also deletes the PodDisruptionBudget.
 *
 * <p>A StatefulSet is treated in the same way, but only if the user names it.
 */
final class BudgetRepairs {
    private static final String PREFIX = Budget.OURS + "-";

    private final BudgetSnapshot snapshot;
    private final Budgets budgets;
    private final BudgetTerms desired;
    private final List<BudgetRepair> repairs = new ArrayList<>();

    private BudgetRepairs(BudgetSnapshot snapshot, BudgetTerms desired) {
        this.snapshot = snapshot;
        this.budgets = Budgets.of(snapshot.budgets());
        this.desired = desired;
    }

    static List<BudgetRepair> of(BudgetSnapshot snapshot, BudgetTerms desired, Optional<String> only) {
        BudgetRepairs all = new BudgetRepairs(snapshot, desired);
        List<GuardedApp> apps = GuardedApp.of(snapshot.deployments(), snapshot.statefulSets());
        apps.stream().filter(app -> app.isRequired(only)).forEach(all::app);
        all.budgets.all().stream()
                .filter(Budget::isOurs)
                .filter(each -> only.isEmpty() || each.name().equals(budgetName(only.get())))
                .filter(each -> apps.stream().noneMatch(app -> each.name().equals(budgetName(app.id()))))
                .filter(each -> apps.stream().noneMatch(app -> isManagedFor(app, each) && each.covers(app.labels())))
                .forEach(each -> all.remove(each, "its " + ownerKind(each).title() + " no longer exists"));
        return all.repairs;
    }

    /** A StatefulSet can have the same name as a Deployment, so the name includes its kind. */
    private static String budgetName(String app) {
        return PREFIX + app.replace('/', '.');
    }

    private static WorkloadKind ownerKind(Budget budget) {
        return budget.name().startsWith(budgetName(WorkloadKind.STATEFUL_SET.app("")))
                ? WorkloadKind.STATEFUL_SET
                : WorkloadKind.DEPLOYMENT;
    }

    /** The terms for one kind must not replace those for another kind, even if the selectors overlap. */
    private static boolean isManagedFor(GuardedApp app, Budget budget) {
        return budget.isOurs()
                && (ownerKind(budget) == app.kind() || budget.name().equals(budgetName(app.id())));
    }

    private void app(GuardedApp app) {
        List<Budget> covering = covering(app);
        List<Budget> ours =
                covering.stream().filter(each -> isManagedFor(app, each)).toList();
        Optional<Budget> others =
                covering.stream().filter(each -> !isManagedFor(app, each)).findFirst();
        if (others.isPresent()) {
            ours.forEach(
                    each -> remove(each, "PodDisruptionBudget/" + others.get().name() + " also covers " + app.title()));
            return;
        }
        Optional<Budget> kept =
                named(budgetName(app.id())).or(() -> ours.stream().findFirst());
        ours.stream()
                .filter(each ->
                        kept.filter(one -> one.name().equals(each.name())).isEmpty())
                .forEach(each -> remove(
                        each, "another PodDisruptionBudget (managed by grey-release) already covers " + app.title()));
        if (kept.isEmpty()) {
            repairs.add(new BudgetRepair.Create(
                    newBudget(app), "created for " + app.title() + " (" + desired.describe() + ")"));
        } else if (kept.get().isOurs() && !isUpToDate(kept.get(), app)) {
            repairs.add(new BudgetRepair.Change(
                    kept.get().object(),
                    changed(kept.get(), app),
                    "updated for " + app.title() + " (from "
                            + kept.get().terms().describe() + " to " + desired.describe() + ")"));
        }
    }

    /** Returns the PodDisruptionBudgets that cover the app's pod template or its existing pods. */
    private List<Budget> covering(GuardedApp app) {
        Stream<Budget> forTemplate = budgets.coveringBudgets(snapshot.namespace(), app.labels()).stream();
        Stream<Budget> forExistingPods =
                snapshot.pods().stream().filter(app::has).flatMap((Pod pod) -> budgets.covering(pod).stream());
        return Stream.concat(forTemplate, forExistingPods).distinct().toList();
    }

    private Optional<Budget> named(String name) {
        return budgets.all().stream().filter(each -> each.name().equals(name)).findFirst();
    }

    private void remove(Budget budget, String reason) {
        repairs.add(new BudgetRepair.Remove(budget.object(), "deleted because " + reason));
    }

    private PodDisruptionBudget newBudget(GuardedApp app) {
        return new PodDisruptionBudgetBuilder()
                .withNewMetadata()
                .withNamespace(snapshot.namespace())
                .withName(budgetName(app.id()))
                .addToLabels(Budget.MANAGED_BY, Budget.OURS)
                .withOwnerReferences(new OwnerReferenceBuilder()
                        .withApiVersion("apps/v1")
                        .withKind(app.kind().title())
                        .withName(app.name())
                        .withUid(app.object().getMetadata().getUid())
                        .build())
                .endMetadata()
                .withSpec(spec(app))
                .build();
    }

    private PodDisruptionBudget changed(Budget budget, GuardedApp app) {
        return new PodDisruptionBudgetBuilder(budget.object())
                .withSpec(spec(app))
                .build();
    }

    /** The spec always allows the eviction of unready pods, so that a broken app does not block a drain. */
    private PodDisruptionBudgetSpec spec(GuardedApp app) {
        String amount = desired.amount();
        return new PodDisruptionBudgetSpecBuilder()
                .withSelector(app.selector())
                .withMaxUnavailable(
                        amount.endsWith("%") ? new IntOrString(amount) : new IntOrString(Integer.valueOf(amount)))
                .withUnhealthyPodEvictionPolicy("AlwaysAllow")
                .build();
    }

    /**
     * Whether the PodDisruptionBudget already has the desired settings. A missing unhealthyPodEvictionPolicy is
     * accepted, because API servers that do not support the field drop it.
     */
    private boolean isUpToDate(Budget budget, GuardedApp app) {
        String policy = budget.object().getSpec() == null
                ? null
                : budget.object().getSpec().getUnhealthyPodEvictionPolicy();
        return app.selector().equals(budget.selector())
                && desired.equals(budget.terms())
                && !"IfHealthyBudget".equals(policy);
    }
}
