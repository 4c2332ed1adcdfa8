package io.jenkins.plugins.greyrelease.plan;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Converts batch sizes into the waves of one lane. A lane is a group of clusters that go through the batches together.
 * With {@code sequence}, each cluster is a lane. Otherwise, all clusters form one lane. Pods are assigned one at a
 * time, so a cluster's number of new pods never decreases.
 */
final class WavePlanner {
    private final Map<String, Integer> desired;
    private final int total;
    private final boolean even;
    private final Set<String> whole;
    private final Map<String, Integer> placed = new LinkedHashMap<>();

    private WavePlanner(Map<String, Integer> desired, boolean even, Set<String> whole) {
        this.desired = desired;
        this.total = desired.values().stream().mapToInt(Integer::intValue).sum();
        this.even = even;
        this.whole = whole;
        desired.keySet().forEach(cluster -> placed.put(cluster, 0));
    }

    /**
     * Returns the waves of a request, one lane after another.
     *
     * @param done the completed waves, which are kept unchanged
     * @param currentWaves the number of the wave in progress, by cluster; each cluster remains a target of that wave
     * @param whole see {@link Plan#whole}
     */
    static List<Wave> waves(
            PlanRequest request,
            Map<String, Integer> desired,
            List<Wave> done,
            Map<String, Integer> currentWaves,
            Set<String> whole) {
        if (request.spread() != Spread.SEQUENCE) {
            return new WavePlanner(desired, request.spread() == Spread.EVEN, whole)
                    .lane(request.batches(), done, currentWaves);
        }
        List<Wave> waves = new ArrayList<>();
        desired.forEach((cluster, pods) -> waves.addAll(new WavePlanner(Map.of(cluster, pods), false, whole)
                .lane(
                        request.batches(),
                        done.stream().filter(w -> w.in(cluster).isPresent()).toList(),
                        currentWaves.containsKey(cluster) ? Map.of(cluster, currentWaves.get(cluster)) : Map.of())));
        return waves;
    }

    /**
     * Returns the waves of one lane. Waves that add no pods are dropped. A cluster in which the app has zero replicas
     * still needs the new pod template, so that cluster is added to the last wave.
     */
    private List<Wave> lane(List<BatchSize> batches, List<Wave> done, Map<String, Integer> currentWaves) {
        List<Map<String, Integer>> steps = new ArrayList<>();
        for (Wave wave : done) {
            Map<String, Integer> step = new LinkedHashMap<>();
            wave.targets().forEach(t -> step.put(t.cluster(), t.to() - t.from()));
            step.forEach((cluster, pods) -> placed.merge(cluster, pods, Integer::sum));
            steps.add(step);
        }
        List<Integer> before = done.stream().map(Wave::size).toList();
        List<Integer> sizes = BatchSizes.of(batches, before, total - reached(), total);
        for (int size : sizes.subList(done.size(), sizes.size())) {
            if (size > 0) {
                steps.add(step(size));
            }
        }
        mergeWholeClusters(steps.subList(done.size(), steps.size()));
        currentWaves.forEach((cluster, number) -> {
            while (steps.size() < number) {
                steps.add(new LinkedHashMap<>());
            }
            steps.get(number - 1).putIfAbsent(cluster, 0);
        });
        List<String> empty = desired.keySet().stream()
                .filter(cluster -> steps.stream().noneMatch(s -> s.containsKey(cluster)))
                .toList();
        if (!empty.isEmpty()) {
            if (steps.size() == done.size()) {
                // Completed waves must not change.
                steps.add(new LinkedHashMap<>());
            }
            empty.forEach(cluster -> steps.get(steps.size() - 1).put(cluster, 0));
        }
        return numbered(steps);
    }

    /**
     * Returns the number of assigned pods, counting at most the desired number for each cluster. After a scale-down, a
     * cluster can have more assigned pods than desired pods.
     */
    private int reached() {
        return desired.entrySet().stream()
                .mapToInt(each -> Math.min(each.getValue(), placed.get(each.getKey())))
                .sum();
    }

    private Map<String, Integer> step(int pods) {
        Map<String, Integer> step = even ? inProportion(pods) : inOrder(pods);
        step.forEach((cluster, added) -> placed.merge(cluster, added, Integer::sum));
        return step;
    }

    private Map<String, Integer> inProportion(int pods) {
        PodQuota quota = new PodQuota(desired, placed, reached());
        Map<String, Integer> step = new LinkedHashMap<>();
        for (int pod = 0; pod < pods; pod++) {
            step.merge(quota.next(), 1, Integer::sum);
        }
        return step;
    }

    private Map<String, Integer> inOrder(int pods) {
        Map<String, Integer> step = new LinkedHashMap<>();
        int left = pods;
        for (Map.Entry<String, Integer> each : desired.entrySet()) {
            int added = Math.min(left, each.getValue() - placed.get(each.getKey()));
            if (added > 0) {
                step.put(each.getKey(), added);
                left -= added;
            }
        }
        return step;
    }

    /** Moves all pods of each whole cluster to its first step, and drops the steps that become empty. */
    private void mergeWholeClusters(List<Map<String, Integer>> steps) {
        for (String cluster : whole) {
            List<Map<String, Integer>> own =
                    steps.stream().filter(step -> step.containsKey(cluster)).toList();
            own.stream().skip(1).forEach(later -> own.get(0).merge(cluster, later.remove(cluster), Integer::sum));
        }
        steps.removeIf(Map::isEmpty);
    }

    private List<Wave> numbered(List<Map<String, Integer>> steps) {
        Map<String, Integer> reached = new LinkedHashMap<>();
        List<Wave> waves = new ArrayList<>();
        for (Map<String, Integer> step : steps) {
            List<Wave.Target> targets = new ArrayList<>();
            for (String cluster : desired.keySet()) {
                if (step.containsKey(cluster)) {
                    int from = reached.getOrDefault(cluster, 0);
                    reached.put(cluster, from + step.get(cluster));
                    targets.add(new Wave.Target(cluster, from, reached.get(cluster)));
                }
            }
            waves.add(new Wave(waves.size() + 1, steps.size(), targets));
        }
        return waves;
    }
}
