package io.jenkins.plugins.greyrelease.plan;

import io.jenkins.plugins.greyrelease.runtime.CountText;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The plan of a release: a list of waves. The waves determine when each cluster gets new pods, and how many pods it
 * gets. Immutable.
 *
 * @param desired the desired number of pods in each cluster, in the order in which the request lists the clusters
 * @param waves the waves in order. If the spread is {@code sequence}, all waves of one cluster come before the waves of
 *     the next cluster
 * @param whole the clusters in which all new pods start at once. Each has a single wave, whatever the batch sizes are
 */
public record Plan(PlanRequest request, Map<String, Integer> desired, List<Wave> waves, Set<String> whole) {

    public Plan {
        desired = Collections.unmodifiableMap(new LinkedHashMap<>(desired));
        waves = List.copyOf(waves);
        whole = Set.copyOf(whole);
    }

    /**
     * Creates the plan.
     *
     * <p>Example with two clusters of ten pods each. With {@code sequence}, the batches 1, 4, 5 give six waves of 1, 4,
     * 5, 1, 4, 5 pods. With {@code even}, the batches {@code 4, rest} give two waves of 2 + 2 and 8 + 8 pods. With
     * {@code fill}, they give 4 + 0 and 6 + 10 pods.
     *
     * @param desired the number of pods, 0 or more, for every cluster of the request
     * @throws BadArgumentsException if a cluster's pod count is missing, if the batches add up to fewer pods than
     *     desired, or if the request is strict and the batches add up to more pods than desired
     */
    public static Plan of(PlanRequest request, Map<String, Integer> desired) {
        return of(request, desired, Set.of());
    }

    /** Like {@link #of(PlanRequest, Map)}, with clusters that get all their pods in one wave. */
    public static Plan of(PlanRequest request, Map<String, Integer> desired, Set<String> whole) {
        Map<String, Integer> ordered = ordered(request, desired);
        check(request, ordered);
        return new Plan(request, ordered, WavePlanner.waves(request, ordered, List.of(), Map.of(), whole), whole);
    }

    /**
     * Creates the plan of a release in progress. The app might have been scaled since the release started. Unlike
     * {@link #of}, this method therefore accepts batches that do not cover all pods. The last batch takes the remaining
     * pods.
     *
     * @param desired the number of pods for every cluster of the request
     * @param currentWaves see {@link #resized}
     */
    public static Plan inProgress(
            PlanRequest request, Map<String, Integer> desired, Map<String, Integer> currentWaves, Set<String> whole) {
        Map<String, Integer> ordered = ordered(request, desired);
        return new Plan(request, ordered, WavePlanner.waves(request, ordered, List.of(), currentWaves, whole), whole);
    }

    /**
     * Returns the plan for new desired pod counts. Completed waves are unchanged, percentages are recalculated, and the
     * last batch takes the remaining pods. A later wave never reduces the number of new pods in a cluster.
     *
     * @param newDesired the number of pods, 0 or more, for every cluster of the request
     * @param done the completed waves of this plan; if the spread is {@code sequence}, the waves that each cluster has
     *     completed so far
     * @param currentWaves maps each cluster to the number of its current wave. That wave stays in the plan and its
     *     check still runs, even if the completed waves have already added enough pods for the new desired count. This
     *     happens, for example, if waves of 1 and 2 pods are complete and the app is scaled down to 3 pods during the
     *     third wave
     * @throws BadArgumentsException if a cluster's pod count is missing
     */
    public Plan resized(Map<String, Integer> newDesired, List<Wave> done, Map<String, Integer> currentWaves) {
        Map<String, Integer> ordered = ordered(request, newDesired);
        return ordered.equals(desired)
                ? this
                : new Plan(request, ordered, WavePlanner.waves(request, ordered, done, currentWaves, whole), whole);
    }

    /**
     * Returns the hash that identifies this plan in approval votes and Deployment labels; see {@link PlanRequest#hash}.
     */
    public String hash() {
        return request.hash();
    }

    /** The waves that change this cluster, in order. */
    public List<Wave> wavesOf(String cluster) {
        return waves.stream().filter(w -> w.in(cluster).isPresent()).toList();
    }

    /** The sum of the desired pod counts of all clusters. */
    public int total() {
        return desired.values().stream().mapToInt(Integer::intValue).sum();
    }

    /**
     * Formats the plan as a table with one row for each wave and cluster. A row shows how many pods are added, and the
     * resulting pod count. Clusters are rows, because one column per cluster would make the table grow quadratically
     * with the number of clusters. Waves of clusters that have zero replicas are listed last, because they also run
     * last.
     */
    public String table() {
        List<List<String>> rows = new ArrayList<>();
        rows.add(List.of("wave", "batch", "cluster", "pods"));
        List<Wave> ordered = waves.stream()
                .sorted(Comparator.comparing(
                        wave -> wave.targets().stream().allMatch(target -> desired.get(target.cluster()) == 0)))
                .toList();
        for (int i = 0; i < ordered.size(); i++) {
            Wave wave = ordered.get(i);
            for (Wave.Target target : wave.targets()) {
                rows.add(List.of(
                        String.valueOf(i + 1),
                        wave.batch() + "/" + wave.batches(),
                        target.cluster(),
                        "+" + (target.to() - target.from()) + " = " + target.to() + " of "
                                + desired.get(target.cluster())));
            }
        }
        return TextTables.aligned(rows);
    }

    private static Map<String, Integer> ordered(PlanRequest request, Map<String, Integer> desired) {
        Problems problems = new Problems();
        Map<String, Integer> ordered = new LinkedHashMap<>();
        for (String cluster : request.clusters()) {
            Integer pods = desired.get(cluster);
            if (pods == null || pods < 0) {
                problems.bad("desired", pods, "the number of pods in cluster " + cluster + " must be 0 or more");
            }
            ordered.put(cluster, pods);
        }
        problems.throwIfAny("plan of " + request.app());
        return ordered;
    }

    private static void check(PlanRequest request, Map<String, Integer> desired) {
        Problems problems = new Problems();
        if (request.spread() == Spread.SEQUENCE) {
            desired.forEach((cluster, pods) -> checkTotal(request, pods, "cluster " + cluster, problems));
        } else {
            int total = desired.values().stream().mapToInt(Integer::intValue).sum();
            checkTotal(request, total, "the " + desired.size() + " clusters combined", problems);
        }
        problems.throwIfAny("plan of " + request.app());
    }

    private static void checkTotal(PlanRequest request, int total, String where, Problems problems) {
        int missing = BatchSizes.missing(request.batches(), total);
        int excess = BatchSizes.excess(request.batches(), total);
        if (missing > 0) {
            problems.bad(
                    "batches",
                    request.batches(),
                    "the batches cover only " + (total - missing) + " of the " + total + " pods in " + where + " ("
                            + missing + " missing). Increase a batch size, or end the list with 'rest'");
        } else if (excess > 0 && request.strict() && total > 0) {
            problems.bad(
                    "batches",
                    request.batches(),
                    "the batches add up to " + CountText.of(total + excess, "pod") + ", but the total in " + where
                            + " is " + total + " (" + excess
                            + " too many). When 'strict' is set, the batches must add up to exactly the total");
        }
    }
}
