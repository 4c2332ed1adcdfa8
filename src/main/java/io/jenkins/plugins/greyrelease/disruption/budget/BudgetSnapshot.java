package io.jenkins.plugins.greyrelease.disruption.budget;

import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudgetBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * A snapshot of one namespace in one cluster.
 *
 * @param deployments all Deployments, including canary Deployments
 * @param minimums the autoscalers' minimum replicas, by app, such as {@code cart} or {@code statefulset/db}
 */
public record BudgetSnapshot(
        String namespace,
        List<Deployment> deployments,
        List<StatefulSet> statefulSets,
        List<Pod> pods,
        List<PodDisruptionBudget> budgets,
        Map<String, Integer> minimums) {

    public BudgetSnapshot {
        deployments = List.copyOf(deployments);
        statefulSets = List.copyOf(statefulSets);
        pods = List.copyOf(pods);
        budgets = List.copyOf(budgets);
        minimums = Map.copyOf(minimums);
    }

    /** Returns the expected snapshot after these repairs. */
    BudgetSnapshot after(List<BudgetRepair> repairs) {
        List<PodDisruptionBudget> left = new ArrayList<>(budgets);
        for (BudgetRepair repair : repairs) {
            left.removeIf(each -> each.getMetadata().getName().equals(repair.name()));
            if (repair instanceof BudgetRepair.Create create) {
                left.add(create.budget());
            } else if (repair instanceof BudgetRepair.Change change) {
                left.add(withoutStatus(change.budget()));
            }
        }
        return new BudgetSnapshot(namespace, deployments, statefulSets, pods, left, minimums);
    }

    /**
     * Removes the resourceVersion and the status, because Kubernetes has not yet computed a status for the changed
     * PodDisruptionBudget.
     */
    private static PodDisruptionBudget withoutStatus(PodDisruptionBudget budget) {
        return new PodDisruptionBudgetBuilder(budget)
                .withMetadata(new ObjectMetaBuilder(budget.getMetadata())
                        .withResourceVersion(null)
                        .build())
                .withStatus(null)
                .build();
    }
}
