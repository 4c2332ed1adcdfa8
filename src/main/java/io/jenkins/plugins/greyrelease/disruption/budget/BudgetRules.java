package io.jenkins.plugins.greyrelease.disruption.budget;

import io.fabric8.kubernetes.api.model.Pod;
import io.jenkins.plugins.greyrelease.disruption.budget.BudgetFinding.Severity;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.release.snapshot.PodState;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import io.jenkins.plugins.greyrelease.runtime.CountText;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Finds problems with PodDisruptionBudgets. An autoscaled app is evaluated at its minimum replica count. */
final class BudgetRules {
    private final Budgets budgets;
    private final List<GuardedApp> apps;
    private final List<Pod> pods;
    private final Optional<String> only;
    private final List<BudgetFinding> findings = new ArrayList<>();

    private BudgetRules(BudgetSnapshot snapshot, Optional<String> only) {
        this.budgets = Budgets.of(snapshot.budgets());
        this.apps = GuardedApp.of(snapshot.deployments(), snapshot.statefulSets()).stream()
                .map(app -> snapshot.minimums().containsKey(app.id())
                        ? app.scaledTo(snapshot.minimums().get(app.id()))
                        : app)
                .toList();
        this.pods = snapshot.pods().stream().filter(PodState::active).toList();
        this.only = only;
    }

    /** Returns the findings, most severe first. */
    static List<BudgetFinding> findings(BudgetSnapshot snapshot, Optional<String> only) {
        BudgetRules rules = new BudgetRules(snapshot, only);
        rules.apps.stream().filter(rules::isSelected).forEach(rules::app);
        rules.budgets.all().stream().filter(rules::isInScope).forEach(rules::budget);
        rules.findings.sort(Comparator.comparing(finding ->
                finding.severity() == Severity.BLOCKING ? 0 : finding.severity() == Severity.MISSING ? 1 : 2));
        return rules.findings;
    }

    private boolean isSelected(GuardedApp app) {
        return only.isEmpty() || app.isRequired(only);
    }

    private boolean isInScope(Budget budget) {
        return only.isEmpty()
                || apps.stream()
                        .filter(this::isSelected)
                        .anyMatch(app -> budget.covers(app.labels())
                                || pods.stream()
                                        .anyMatch(pod -> app.has(pod)
                                                && budget.covers(
                                                        pod.getMetadata().getLabels())));
    }

    private void app(GuardedApp app) {
        List<Pod> own = pods.stream().filter(app::has).toList();
        List<Budget> covering =
                budgets.coveringBudgets(app.object().getMetadata().getNamespace(), app.labels());
        Set<String> overlapping = overlapping(own, covering);
        long uncovered =
                own.stream().filter(pod -> budgets.covering(pod).isEmpty()).count();
        if (!overlapping.isEmpty()) {
            addFinding(
                    Severity.BLOCKING,
                    List.of(app.title()),
                    List.copyOf(overlapping),
                    "several PodDisruptionBudgets (" + String.join(", ", overlapping) + ") cover the same pods of "
                            + app.title() + ". Kubernetes rejects every eviction of these pods with HTTP 500",
                    "Keep only one of these PodDisruptionBudgets");
        } else if (covering.isEmpty()) {
            missing(app, own.size(), own.size() - uncovered);
        } else if (uncovered > 0) {
            addFinding(
                    Severity.DOUBTFUL,
                    List.of(app.title()),
                    List.of(covering.get(0).name()),
                    title(covering.get(0)) + " covers only " + (own.size() - uncovered) + " of the " + own.size()
                            + " pods of " + app.title(),
                    "Use a selector that matches all of the pods");
        }
    }

    /**
     * Returns the names of the PodDisruptionBudgets that overlap, which means that they cover the same pod. Returns an
     * empty set if there is no overlap.
     */
    private Set<String> overlapping(List<Pod> own, List<Budget> covering) {
        Set<String> names = new TreeSet<>();
        if (covering.size() > 1) {
            covering.forEach(each -> names.add(each.name()));
        }
        for (Pod pod : own) {
            List<Budget> coveringBudgets = budgets.covering(pod);
            if (coveringBudgets.size() > 1) {
                coveringBudgets.forEach(each -> names.add(each.name()));
            }
        }
        return names;
    }

    private void missing(GuardedApp app, int all, long covered) {
        boolean some = covered > 0;
        addFinding(
                app.isRequired(only) ? Severity.MISSING : Severity.DOUBTFUL,
                List.of(app.title()),
                List.of(),
                some
                        ? "a PodDisruptionBudget covers " + covered + " of the " + all + " pods of " + app.title()
                                + ", but will not cover new pods because the pod labels have changed"
                        : "no PodDisruptionBudget covers " + app.title()
                                + ". A drain can evict all of its pods at once",
                some
                        ? "Use a selector that matches all of the pods"
                        : app.isDeployment()
                                ? "Create a PodDisruptionBudget, for example with"
                                        + " maxUnavailable: 50%, or set 'fix' to create one automatically"
                                : "Create a PodDisruptionBudget, for example with maxUnavailable: 1, or set 'fix' with app: '"
                                        + app.id() + "' to create one automatically");
    }

    private void budget(Budget budget) {
        if (budget.selector() == null) {
            addFinding(
                    Severity.DOUBTFUL,
                    List.of(),
                    List.of(budget.name()),
                    title(budget) + " has no selector and covers no pods (an empty selector, {}, would cover all pods)",
                    "Use the selector of the Deployment that you want to protect, or delete the PodDisruptionBudget");
            return;
        }
        Covered covered = covered(budget);
        if (covered.apps.isEmpty() && covered.strays.isEmpty()) {
            addFinding(
                    Severity.DOUBTFUL,
                    List.of(),
                    List.of(budget.name()),
                    title(budget)
                            + " does not match any pod. It also matches no pod template of a Deployment or StatefulSet",
                    "Use the selector of the Deployment that you want to protect, or delete the PodDisruptionBudget");
            return;
        }
        if (covered.apps.isEmpty() && covered.strays.stream().allMatch(BudgetRules::isOfDaemonSet)) {
            addFinding(
                    Severity.DOUBTFUL,
                    List.of(),
                    List.of(budget.name()),
                    title(budget) + " covers only pods of DaemonSets, which neither a drain nor a release evicts",
                    "Delete the PodDisruptionBudget, unless another tool evicts these pods");
            return;
        }
        checkTooBroad(budget, covered);
        if (covered.expected(budget) > 0 && budget.terms().slack(covered.expected(budget)) == 0) {
            reportBlocking(budget, covered);
        } else {
            checkStatus(budget, covered);
        }
    }

    private static boolean isOfDaemonSet(Pod pod) {
        return Workloads.controller(pod.getMetadata())
                .filter(owner -> Kind.DAEMON_SET.kind().equals(owner.getKind()))
                .isPresent();
    }

    /**
     * The apps and pods that a PodDisruptionBudget covers.
     *
     * @param strays the covered pods that do not belong to any of these apps
     */
    private record Covered(List<GuardedApp> apps, List<Pod> strays) {
        List<String> titles() {
            return apps.stream().map(GuardedApp::title).toList();
        }

        /**
         * Returns the expected pod count, as Kubernetes computes it. If minAvailable is an integer, Kubernetes counts
         * the existing pods. Otherwise, it adds up the replica counts of the pods' controllers.
         */
        int expected(Budget budget) {
            int wanted = apps.stream().mapToInt(GuardedApp::minReplicas).sum();
            return counts(budget) ? wanted + strays.size() : wanted;
        }

        static boolean counts(Budget budget) {
            return budget.terms().measure() == BudgetTerms.Measure.MIN_AVAILABLE
                    && !budget.terms().amount().endsWith("%");
        }
    }

    /** Returns the names of the covered pods that have no controller. */
    private List<String> unmanaged(Budget budget) {
        return covers(budget)
                .filter(pod -> pod.getMetadata().getOwnerReferences().stream()
                        .noneMatch(owner -> Boolean.TRUE.equals(owner.getController())))
                .map(pod -> pod.getMetadata().getName())
                .sorted()
                .toList();
    }

    private Stream<Pod> covers(Budget budget) {
        return pods.stream().filter(pod -> budget.covers(pod.getMetadata().getLabels()));
    }

    private Covered covered(Budget budget) {
        List<Pod> strays = covers(budget)
                .filter(pod -> apps.stream().noneMatch(app -> app.has(pod)))
                .toList();
        return new Covered(
                apps.stream().filter(app -> budget.covers(app.labels())).toList(), strays);
    }

    private void checkTooBroad(Budget budget, Covered covered) {
        if (budget.coversEverything() || covered.apps.size() > 1) {
            addFinding(
                    Severity.DOUBTFUL,
                    covered.titles(),
                    List.of(budget.name()),
                    title(budget) + " covers "
                            + (budget.coversEverything() ? "every pod in the namespace" : "several apps")
                            + (covered.apps.isEmpty() ? "" : " (" + String.join(", ", covered.titles()) + ")")
                            + ". Unavailable pods of one app block evictions for all the others",
                    "Create a separate PodDisruptionBudget for each app,"
                            + " with the selector of the app's Deployment");
        }
        List<String> unmanaged = unmanaged(budget);
        if (!unmanaged.isEmpty() && !Covered.counts(budget)) {
            addFinding(
                    Severity.DOUBTFUL,
                    covered.titles(),
                    List.of(budget.name()),
                    title(budget) + " covers pods without a controller (" + String.join(", ", unmanaged)
                            + "). Kubernetes includes these pods in the healthy count but not in the"
                            + " expected count, and may therefore allow too many evictions",
                    "Exclude these pods from the selector, or set minAvailable to an integer");
        }
    }

    private void reportBlocking(Budget budget, Covered covered) {
        int expected = covered.expected(budget);
        String of = covered.titles().isEmpty() ? "its pods" : String.join(" and ", covered.titles());
        String advice = expected == 1
                ? "Run at least 2 pods, or allow the single pod to be evicted"
                        + " with maxUnavailable: 50%, which rounds up to 1"
                : "Allow at least one eviction, for example with maxUnavailable: 50%";
        addFinding(
                Severity.BLOCKING,
                covered.titles(),
                List.of(budget.name()),
                title(budget) + " allows no eviction of " + of + " because it requires "
                        + budget.terms().needed(expected) + " of " + CountText.of(expected, "pod") + minimum(covered)
                        + ". Nodes that run these pods cannot be drained",
                budget.terms().measure() == BudgetTerms.Measure.NONE
                        ? "Specify how many pods may be evicted, for example with maxUnavailable: 50%"
                        : advice);
    }

    /** Returns a note if the autoscaler's minimum differs from the current replica count. */
    private static String minimum(Covered covered) {
        int now = covered.apps.stream().mapToInt(GuardedApp::replicas).sum();
        int fewest = covered.apps.stream().mapToInt(GuardedApp::minReplicas).sum();
        return now == fewest
                ? ""
                : " when the app is scaled down to the autoscaler's minimum (" + now + " are running now)";
    }

    /**
     * Checks the status of a PodDisruptionBudget. Skips a PodDisruptionBudget that has only been planned and not yet
     * written to the cluster, because it has no status yet.
     */
    private void checkStatus(Budget budget, Covered covered) {
        if (budget.object().getMetadata().getResourceVersion() == null) {
            return;
        }
        Optional<Budget.Status> status = budget.currentStatus();
        if (budget.syncFailure().isPresent()) {
            addFinding(
                    Severity.BLOCKING,
                    covered.titles(),
                    List.of(budget.name()),
                    title(budget) + " allows no evictions because Kubernetes cannot count its pods ("
                            + budget.syncFailure().get() + ")",
                    "Restrict the selector to pods of Deployments, or set minAvailable to an integer");
        } else if (status.isEmpty()) {
            addFinding(
                    Severity.DOUBTFUL,
                    covered.titles(),
                    List.of(budget.name()),
                    title(budget) + " allows no evictions yet, because it was recently created or"
                            + " changed and Kubernetes has not updated the PodDisruptionBudget's status",
                    "Wait a moment. If the problem persists, check the kube-controller-manager");
        } else if (status.get().expected() > 0 && status.get().allowed() == 0) {
            reportCurrentlyBlocked(budget, covered, status.get());
        }
    }

    private void reportCurrentlyBlocked(Budget budget, Covered covered, Budget.Status status) {
        boolean held = status.healthy() < status.needed() && !budget.allowsUnhealthyEviction();
        addFinding(
                Severity.DOUBTFUL,
                covered.titles(),
                List.of(budget.name()),
                title(budget) + " currently allows no evictions: it requires "
                        + CountText.of(status.needed(), "healthy pod") + ", and " + status.healthy() + " of "
                        + status.expected() + " are healthy",
                held
                        ? "Find out why the unhealthy pods are not ready. To allow the eviction of"
                                + " those pods, set unhealthyPodEvictionPolicy: AlwaysAllow (Kubernetes 1.27 or later)"
                        : "Wait for the unhealthy pods to become ready");
    }

    private static String title(Budget budget) {
        return "PodDisruptionBudget/" + budget.name() + " (" + budget.terms().describe() + ")";
    }

    private void addFinding(Severity severity, List<String> titles, List<String> names, String problem, String advice) {
        findings.add(new BudgetFinding(severity, titles, names, problem, advice));
    }
}
