package io.jenkins.plugins.greyrelease.step.pod;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Which labels a pod loses, so that controllers, Services and disruption budgets no longer find it. Labels by which
 * NetworkPolicies find it stay, unless something that it must leave finds it by them alone.
 *
 * @param kept the labels that stay
 * @param ended NetworkPolicies that no longer find it
 * @param staying what still finds it, because it demands no label that could be removed
 */
record LabelRemoval(Map<String, String> kept, List<PodFinder> ended, List<PodFinder> staying) {

    LabelRemoval {
        kept = Map.copyOf(kept);
        ended = List.copyOf(ended);
        staying = List.copyOf(staying);
    }

    /**
     * Chooses them.
     *
     * @param labels of the pod
     * @param all everything in its namespace that finds pods
     */
    static LabelRemoval of(Map<String, String> labels, List<PodFinder> all) {
        List<PodFinder> left =
                all.stream().filter(each -> each.isLeft() && each.finds(labels)).toList();
        List<PodFinder> policies = all.stream()
                .filter(each -> !each.isLeft() && each.finds(labels))
                .toList();
        Set<String> wanted =
                policies.stream().flatMap(each -> each.demands().stream()).collect(Collectors.toSet());
        Map<String, String> kept = new TreeMap<>(labels);
        left.stream()
                .flatMap(each -> each.demands().stream())
                .filter(key -> !wanted.contains(key))
                .forEach(kept::remove);
        Optional<String> next = next(kept, left, policies);
        while (next.isPresent()) {
            kept.remove(next.get());
            next = next(kept, left, policies);
        }
        return new LabelRemoval(
                kept,
                policies.stream().filter(each -> !each.finds(kept)).toList(),
                all.stream().filter(each -> each.isLeft() && each.finds(kept)).toList());
    }

    /** Of the labels by which the pod is still found, the one that the fewest policies demand. */
    private static Optional<String> next(Map<String, String> kept, List<PodFinder> left, List<PodFinder> policies) {
        return left.stream()
                .filter(each -> each.finds(kept))
                .flatMap(each -> each.demands().stream())
                .min(Comparator.comparingLong((String key) -> policies.stream()
                                .filter(each ->
                                        each.finds(kept) && each.demands().contains(key))
                                .count())
                        .thenComparing(Comparator.naturalOrder()));
    }
}
