package io.jenkins.plugins.greyrelease.disruption;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.ReplicaSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.jenkins.plugins.greyrelease.disruption.budget.Budget;
import io.jenkins.plugins.greyrelease.disruption.budget.BudgetTerms;
import io.jenkins.plugins.greyrelease.disruption.budget.Budgets;
import io.jenkins.plugins.greyrelease.kube.Selector;
import io.jenkins.plugins.greyrelease.release.workload.deployment.EvictablePods;
import io.jenkins.plugins.greyrelease.release.workload.deployment.EvictablePodsReader;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** An immutable snapshot of a cluster for a drain, with pods grouped by app. */
final class DrainSnapshot {
    /** How many pods are allowed to be unavailable at once if an app has no PodDisruptionBudget. */
    static final BudgetTerms DEFAULT_TERMS = BudgetTerms.maxUnavailable("50%");

    private final Map<String, Node> nodes = new TreeMap<>();
    private final List<Pod> pods;
    private final Map<String, Deployment> deployments = new TreeMap<>();
    private final Map<String, StatefulSet> statefulSets = new TreeMap<>();
    private final Budgets budgets;
    private final Map<String, List<Pod>> byApp = new TreeMap<>();
    /** Cached by namespace, because each app of a round needs the rules in every reconcile. */
    private final Map<String, StatefulSetRules> rules = new TreeMap<>();

    private final PodOwners owners;
    private final LabelSelector selector;

    DrainSnapshot(
            Collection<Node> nodes,
            Collection<Pod> pods,
            Collection<Deployment> deployments,
            Collection<ReplicaSet> replicaSets,
            Collection<StatefulSet> statefulSets,
            Collection<PodDisruptionBudget> budgets) {
        this.selector = Selector.EVERYTHING;
        nodes.forEach(each -> this.nodes.put(each.getMetadata().getName(), each));
        deployments.forEach(each -> this.deployments.put(
                each.getMetadata().getNamespace() + "/" + each.getMetadata().getName(), each));
        statefulSets.forEach(each -> this.statefulSets.put(
                each.getMetadata().getNamespace() + "/StatefulSet/"
                        + each.getMetadata().getName(),
                each));
        this.owners = new PodOwners(this.deployments, replicaSets);
        this.pods = List.copyOf(pods);
        this.budgets = Budgets.of(budgets);
        for (Pod pod : pods) {
            if (DrainedPods.moves(pod)) {
                byApp.computeIfAbsent(app(pod), key -> new ArrayList<>()).add(pod);
            }
        }
    }

    private DrainSnapshot(DrainSnapshot source, LabelSelector selector) {
        this.nodes.putAll(source.nodes);
        this.deployments.putAll(source.deployments);
        this.statefulSets.putAll(source.statefulSets);
        this.byApp.putAll(source.byApp);
        this.pods = source.pods;
        this.budgets = source.budgets;
        this.owners = source.owners;
        this.selector = selector;
    }

    /** Returns a copy of this snapshot that restricts the drain to the pods that match the selector. */
    DrainSnapshot only(LabelSelector drained) {
        return new DrainSnapshot(this, drained);
    }

    Map<String, Node> nodes() {
        return nodes;
    }

    List<Pod> pods() {
        return pods;
    }

    /** Returns the node's pods that this drain evicts. */
    List<Pod> moving(String node) {
        return pods.stream()
                .filter(each -> DrainedPods.node(each).equals(node) && moves(each))
                .toList();
    }

    /** Returns the pods on the node that could be evicted but do not match the pod selector. */
    List<Pod> excludedPods(String node) {
        return pods.stream()
                .filter(each -> DrainedPods.node(each).equals(node) && DrainedPods.moves(each) && !moves(each))
                .toList();
    }

    /** Whether this drain evicts the pod. */
    boolean moves(Pod pod) {
        return DrainedPods.moves(pod)
                && Selector.matches(selector, pod.getMetadata().getLabels());
    }

    Collection<Deployment> deployments() {
        return deployments.values();
    }

    Collection<StatefulSet> statefulSets() {
        return statefulSets.values();
    }

    StatefulSetRules statefulSetRules(String namespace) {
        return rules.computeIfAbsent(
                namespace, key -> new StatefulSetRules(in(key, statefulSets.values()), in(key, pods), budgets));
    }

    private static <T extends HasMetadata> List<T> in(String namespace, Collection<T> objects) {
        return objects.stream()
                .filter(each -> each.getMetadata().getNamespace().equals(namespace))
                .toList();
    }

    Budgets budgets() {
        return budgets;
    }

    /** Returns the app's evictable pods. */
    List<Pod> of(String app) {
        return byApp.getOrDefault(app, List.of());
    }

    /** Returns the app's Deployment, or empty for other kinds of workload. */
    Optional<Deployment> deployment(String app) {
        return Optional.ofNullable(deployments.get(app));
    }

    /** Returns the pod's app, see {@link PodOwners#app}. */
    String app(Pod pod) {
        return owners.app(pod);
    }

    /**
     * Whether the pod belongs to no Deployment, and can therefore be evicted without coordinating with a release. See
     * {@link PodOwners#hasNoDeployment}.
     */
    boolean apart(Pod pod) {
        return owners.hasNoDeployment(pod);
    }

    /**
     * Returns the app's desired replica count. If the desired count is unknown, returns the current number of pods.
     * Returns 0 for Jenkins agents, which are not replaced.
     */
    int desiredReplicas(String app) {
        if (JenkinsAgents.isAgentGroup(app)) {
            return 0;
        }
        Optional<Integer> replicas = deployment(app)
                .map(each -> each.getSpec().getReplicas())
                .or(() -> Optional.ofNullable(statefulSets.get(app))
                        .map(each -> each.getSpec().getReplicas()))
                .or(() -> owners.set(app).map(each -> each.getSpec().getReplicas()));
        return replicas.orElseGet(() -> of(app).size());
    }

    /**
     * Returns how many pods of a healthy app are allowed to be unavailable at once. If the app has exactly one
     * PodDisruptionBudget, that budget determines the number. Otherwise {@link #DEFAULT_TERMS} applies.
     */
    int maxUnavailable(String app) {
        List<Pod> appPods = of(app);
        List<Budget> covering = appPods.isEmpty() ? List.of() : budgets.covering(appPods.get(0));
        BudgetTerms terms = covering.size() == 1 ? covering.get(0).terms() : DEFAULT_TERMS;
        int own = desiredReplicas(app);
        return terms.isMinimumCount()
                ? Math.min(own, terms.slack(own + otherReplicas(app, covering.get(0))))
                : terms.slack(own);
    }

    /** Returns the desired replicas of the other apps that share a budget with this app. */
    private int otherReplicas(String app, Budget budget) {
        return byApp.entrySet().stream()
                .filter(each -> !each.getKey().equals(app) && each.getKey().startsWith(budget.namespace() + "/"))
                .filter(each -> each.getValue().stream()
                        .allMatch(pod -> budget.covers(pod.getMetadata().getLabels())))
                .mapToInt(each -> desiredReplicas(each.getKey()))
                .sum();
    }

    /**
     * Returns the app's stable Deployment, canary Deployment, ReplicaSets and pods from the cache. Returns empty if the
     * app is not a Deployment.
     */
    Optional<EvictablePods.Sides> sides(String app) {
        return deployment(app).map(stable -> {
            String namespace = stable.getMetadata().getNamespace();
            Optional<Deployment> canary =
                    EvictablePodsReader.canaryName(stable).map(name -> deployments.get(namespace + "/" + name));
            return new EvictablePods.Sides(stable, canary, owners.setsOf(app), of(app), Optional.empty());
        });
    }

    /** Returns the number of the app's available pods, according to the informer caches. */
    int available(String app) {
        return sides(app)
                .map(each -> EvictablePods.of(each, maxUnavailable(app), "").certain())
                .orElseGet(() -> (int) of(app).stream()
                        .filter(each -> DrainedPods.ready(each) && !DrainedPods.isTerminating(each))
                        .count());
    }
}
