package io.jenkins.plugins.greyrelease.step.rebalance;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.ReplicaSet;
import io.jenkins.plugins.greyrelease.capacity.Amounts;
import io.jenkins.plugins.greyrelease.capacity.RecentUsage;
import io.jenkins.plugins.greyrelease.disruption.PinnedPods;
import io.jenkins.plugins.greyrelease.disruption.budget.Budget;
import io.jenkins.plugins.greyrelease.kube.ApiTimes;
import io.jenkins.plugins.greyrelease.kube.NodeFit;
import io.jenkins.plugins.greyrelease.kube.Selector;
import io.jenkins.plugins.greyrelease.release.snapshot.PodState;
import io.jenkins.plugins.greyrelease.runtime.CountText;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Computes a {@link Plan}. The result depends only on the arguments of {@link #plan}. */
final class Planner {
    /** The percentage points by which a destination must stay below the thresholds, so that pods do not move back. */
    static final int HEADROOM = 5;

    /** The percentage points by which a move must lower the load of its node to be worth an eviction. */
    private static final double MIN_RELIEF = 1;

    private final ClusterState state;
    private final RecentUsage usage;
    private final RebalancePolicy policy;
    private final Destinations destinations;
    private final SortedMap<String, NodeLoad> loads;
    private final Map<String, Deployment> appOfSet = new HashMap<>();
    private final Map<String, List<ReplicaSet>> setsOfApp;
    private final Map<String, List<Pod>> podsOfSet;

    /** The reason for leaving an app alone, by {@code namespace/name}. */
    private final Map<String, String> spared;

    private Planner(ClusterState state, RecentUsage usage, RebalancePolicy policy, Map<String, String> spared) {
        this.state = state;
        this.usage = usage;
        this.policy = policy;
        this.spared = new HashMap<>(spared);
        destinations = new Destinations(state);
        loads = NodeLoad.of(state, usage);
        setsOfApp = ClusterState.byController(state.sets());
        podsOfSet = ClusterState.byController(state.pods());
        state.deployments().forEach(app -> sets(app)
                .forEach(set -> appOfSet.put(set.getMetadata().getUid(), app)));
    }

    /**
     * Relieves the most overloaded node first.
     *
     * @param spared the apps to leave alone, as {@code namespace/name}, each with the reason
     * @param movesLeft the maximum number of moves
     */
    static Plan plan(
            ClusterState state,
            RecentUsage usage,
            RebalancePolicy policy,
            Map<String, String> spared,
            int movesLeft,
            Instant now) {
        return new Planner(state, usage, policy, spared).plan(movesLeft, now);
    }

    private Plan plan(int movesLeft, Instant now) {
        state.moves().stream()
                .filter(move -> move.at().plus(policy.coolDown()).isAfter(now))
                .forEach(this::coolDown);
        SortedMap<String, NodeLoad> before = new TreeMap<>(loads);
        List<Plan.Step> steps = new ArrayList<>();
        SortedMap<String, String> stuck = new TreeMap<>();
        for (Optional<String> node = hottest(stuck); node.isPresent(); node = hottest(stuck)) {
            if (steps.size() >= movesLeft) {
                stuck.put(node.get(), "the limit 'maxMoves' is reached");
                continue;
            }
            Map<String, Integer> reasons = new TreeMap<>();
            Optional<Pod> pod = choose(node.get(), reasons);
            if (pod.isPresent()) {
                steps.add(move(pod.get(), node.get(), now));
            } else {
                stuck.put(node.get(), describe(reasons));
            }
        }
        return new Plan(steps, before, loads, stuck);
    }

    private void coolDown(Move move) {
        spared.put(move.pod().appKey(), "its app is in its cool-down");
    }

    private static String describe(Map<String, Integer> reasons) {
        return reasons.isEmpty()
                ? "it has no pods to move"
                : reasons.entrySet().stream()
                        .map(each -> each.getKey() + " (" + CountText.of(each.getValue(), "pod") + ")")
                        .collect(Collectors.joining("; ", "no pod can be moved: ", ""));
    }

    private Optional<String> hottest(Map<String, String> stuck) {
        return loads.keySet().stream()
                .filter(node -> policy.covers(node) && !stuck.containsKey(node) && excess(loads.get(node)) >= 0)
                .max(Comparator.comparingDouble(node -> excess(loads.get(node))));
    }

    private double excess(NodeLoad load) {
        return policy.excess(load.lowPercent());
    }

    /** Chooses the smallest pod that is enough to relieve the node, or else the pod that helps most. */
    private Optional<Pod> choose(String node, Map<String, Integer> reasons) {
        List<Pod> movable = new ArrayList<>();
        for (Pod pod : state.pods()) {
            if (node.equals(pod.getSpec().getNodeName()) && PodState.active(pod)) {
                obstacle(pod, node)
                        .ifPresentOrElse(reason -> reasons.merge(reason, 1, Integer::sum), () -> movable.add(pod));
            }
        }
        NodeLoad load = loads.get(node);
        Comparator<Pod> byRelief =
                Comparator.comparingDouble(pod -> overload(load) - overload(load.without(used(pod))));
        return movable.stream()
                .filter(pod -> excess(load.without(used(pod))) < 0)
                .max(Comparator.comparingDouble(pod -> excess(load.without(used(pod)))))
                .or(() -> movable.stream().max(byRelief));
    }

    /** The sum of the percentage points above each threshold, so that relieving either resource counts. */
    private double overload(NodeLoad load) {
        Amounts percent = load.lowPercent();
        return Math.max(0, percent.cpu() - policy.cpu()) + Math.max(0, percent.memory() - policy.memory());
    }

    private Optional<String> obstacle(Pod pod, String node) {
        return PinnedPods.reason(pod).or(() -> appObstacle(pod)).or(() -> podObstacle(pod, node));
    }

    private Optional<String> appObstacle(Pod pod) {
        Deployment app = appOfSet.get(ClusterState.controller(pod));
        if (app == null) {
            return Optional.of("it belongs to no Deployment");
        }
        List<Pod> pods = sets(app).stream()
                .flatMap(set -> podsOfSet.getOrDefault(set.getMetadata().getUid(), List.of()).stream())
                .toList();
        return Optional.ofNullable(spared.get(key(app))).or(() -> AppRules.obstacle(app, sets(app), pods, ""));
    }

    private Optional<String> podObstacle(Pod pod, String node) {
        List<Budget> budgets = state.budgets().covering(pod);
        NodeLoad load = loads.get(node);
        if (!Selector.matches(policy.pods(), pod.getMetadata().getLabels())) {
            return Optional.of("it does not match 'podSelector'");
        } else if (NodeFit.of(pod.getSpec()).tolerates(NodeTaint.of(""))) {
            return Optional.of("it tolerates the taint " + NodeTaint.KEY);
        } else if (budgets.size() > 1 || !budgets.stream().allMatch(Planner::allowsEviction)) {
            return Optional.of("a PodDisruptionBudget allows no eviction");
        } else if (!isMeasured(pod)) {
            return Optional.of("it is too new or has no current metrics");
        }
        NodeLoad after = load.without(used(pod));
        if (excess(after) >= 0 && overload(load) - overload(after) < MIN_RELIEF) {
            return Optional.of("it uses too little to help");
        }
        return destination(pod).isPresent() ? Optional.empty() : Optional.of("no other node has room for it");
    }

    private static boolean allowsEviction(Budget budget) {
        return budget.currentStatus().filter(status -> status.allowed() > 0).isPresent();
    }

    /** A sample that starts before the pod did would understate the pod's usage. */
    private boolean isMeasured(Pod pod) {
        RecentUsage.Sample sample = usage.pods().get(key(pod));
        return sample != null
                && !ApiTimes.parse(pod.getMetadata().getCreationTimestamp()).isAfter(sample.since());
    }

    private Amounts used(Pod pod) {
        return usage.pods().get(key(pod)).used();
    }

    private Optional<String> destination(Pod pod) {
        Amounts used = used(pod);
        return destinations.fitting(pod).stream()
                .filter(node -> hasRoom(node, used))
                .min(Comparator.comparingDouble(
                        node -> policy.excess(loads.get(node).with(used).highPercent())));
    }

    private boolean hasRoom(String node, Amounts used) {
        NodeLoad load = loads.get(node);
        return load != null && policy.excess(load.with(used).highPercent()) <= -HEADROOM;
    }

    private Plan.Step move(Pod pod, String from, Instant now) {
        Deployment app = appOfSet.get(ClusterState.controller(pod));
        ObjectMeta meta = pod.getMetadata();
        Amounts used = used(pod);
        String to = destination(pod).orElseThrow();
        Set<String> avoid = destinations.allowed(pod).stream()
                .filter(node -> !hasRoom(node, used))
                .collect(Collectors.toCollection(TreeSet::new));
        Move.PodId id = new Move.PodId(meta.getNamespace(), app.getMetadata().getName(), meta.getName(), meta.getUid());
        Move move = new Move(now, id, used, from, to, false);
        loads.put(from, loads.get(from).without(used));
        loads.put(to, loads.get(to).with(used));
        destinations.place(pod, to);
        coolDown(move);
        return new Plan.Step(move, app, avoid);
    }

    private List<ReplicaSet> sets(Deployment app) {
        return setsOfApp.getOrDefault(app.getMetadata().getUid(), List.of());
    }

    private static String key(HasMetadata object) {
        return object.getMetadata().getNamespace() + "/" + object.getMetadata().getName();
    }
}
