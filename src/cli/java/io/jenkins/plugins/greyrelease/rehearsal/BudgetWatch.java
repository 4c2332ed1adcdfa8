package io.jenkins.plugins.greyrelease.rehearsal;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudgetSpec;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.kube.Selector;
import io.jenkins.plugins.greyrelease.manifest.WorkloadFields;
import io.jenkins.plugins.greyrelease.rehearsal.trace.BudgetSpan;
import io.jenkins.plugins.greyrelease.simulator.apiserver.ApiServer;
import io.jenkins.plugins.greyrelease.simulator.apiserver.StoredChange;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * Watches the PodDisruptionBudgets that cover an app's pods in one cluster. Records the periods in which no eviction is
 * allowed, because a node drain would be blocked during those periods.
 *
 * <p>Use this class only on the simulation thread.
 */
final class BudgetWatch {
    private static final String SEVERAL =
            "several PodDisruptionBudgets cover the same pods." + " Kubernetes rejects every eviction of such pods";

    private final String cluster;
    private final String title;
    private final HasMetadata app;
    private final Supplier<Duration> clock;
    private final Map<String, PodDisruptionBudget> budgets = new TreeMap<>();
    private final Map<List<String>, List<BudgetSpan.Block>> blocks = new LinkedHashMap<>();
    private List<String> blocking = List.of();
    private Duration since = Duration.ZERO;

    /**
     * Starts the watch.
     *
     * @param app the current workload. Its pod template labels determine which PodDisruptionBudgets apply
     * @param title the app's name in the report
     * @param clock supplies the virtual time since the start of the rehearsal
     */
    BudgetWatch(ApiServer server, HasMetadata app, String title, Supplier<Duration> clock) {
        this.title = title;
        this.cluster = server.cluster();
        this.app = app;
        this.clock = clock;
        server.list(Kind.PDB, app.getMetadata().getNamespace(), null).forEach(each -> changed(each, each));
        server.observe(this::onChange);
    }

    private void onChange(StoredChange<?> change) {
        if (change.object() instanceof PodDisruptionBudget budget
                && app.getMetadata().getNamespace().equals(budget.getMetadata().getNamespace())) {
            changed(budget, (PodDisruptionBudget) change.after());
        }
    }

    private void changed(PodDisruptionBudget budget, PodDisruptionBudget now) {
        budgets.remove(budget.getMetadata().getName());
        if (now != null && covers(now)) {
            budgets.put(now.getMetadata().getName(), now);
        }
        List<String> current = currentBudgets();
        if (!current.isEmpty()) {
            blocks.computeIfAbsent(current, key -> new ArrayList<>());
        }
        List<String> blockingNow = blocks() ? current : List.of();
        if (!blockingNow.equals(blocking)) {
            close();
            blocking = blockingNow;
            since = clock.get();
        }
    }

    private boolean covers(PodDisruptionBudget budget) {
        return Selector.matches(
                budget.getSpec().getSelector(),
                WorkloadFields.template(app).getMetadata().getLabels());
    }

    /** Returns the names and settings of the PodDisruptionBudgets that currently cover the pods, or an empty list. */
    private List<String> currentBudgets() {
        if (budgets.isEmpty()) {
            return List.of();
        }
        return budgets.size() > 1
                ? List.of(String.join(", ", budgets.keySet()), SEVERAL)
                : List.of(
                        budgets.keySet().iterator().next(),
                        terms(budgets.values().iterator().next().getSpec()));
    }

    private static String terms(PodDisruptionBudgetSpec spec) {
        if (spec.getMaxUnavailable() != null) {
            return "maxUnavailable: " + spec.getMaxUnavailable().getValue();
        }
        return spec.getMinAvailable() == null
                ? "neither minAvailable nor maxUnavailable"
                : "minAvailable: " + spec.getMinAvailable().getValue();
    }

    private boolean blocks() {
        return budgets.size() > 1 || budgets.values().stream().anyMatch(BudgetWatch::allowsNoEviction);
    }

    /** Whether the PodDisruptionBudget blocks evictions. It blocks nothing if its {@code expectedPods} is 0. */
    private static boolean allowsNoEviction(PodDisruptionBudget budget) {
        var status = budget.getStatus();
        return status != null
                && status.getExpectedPods() != null
                && status.getExpectedPods() > 0
                && status.getDisruptionsAllowed() != null
                && status.getDisruptionsAllowed() == 0;
    }

    private void close() {
        Duration lasted = clock.get().minus(since);
        if (!blocking.isEmpty() && !lasted.isZero()) {
            blocks.get(blocking).add(new BudgetSpan.Block(since, lasted));
        }
    }

    /**
     * Returns all PodDisruptionBudgets that covered the app's pods at any time. Call this method once, at the end of
     * the rehearsal.
     */
    List<BudgetSpan> budgets() {
        close();
        blocking = List.of();
        List<BudgetSpan> all = new ArrayList<>();
        blocks.forEach((key, times) -> all.add(new BudgetSpan(cluster, title, key.get(0), key.get(1), times)));
        return all;
    }
}
