package io.jenkins.plugins.greyrelease.step.pod;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Determines the labels to remove from a pod so that controllers, Services and disruption budgets no longer select it.
 * Labels that NetworkPolicies use are kept, unless removing them is the only way to leave one of those selectors.
 *
 * @param kept the labels that remain
 * @param ended the NetworkPolicies that no longer select the pod
 * @param staying the selectors that still match the pod, because they require no label that could be removed
 */
record LabelRemoval(Map<String, String> kept, List<PodFinder> ended, List<PodFinder> staying) {

    LabelRemoval {
        kept = Map.copyOf(kept);
        ended = List.copyOf(ended);
        staying = List.copyOf(staying);
    }

    /**
     * Chooses the labels to remove.
     *
     * @param labels the pod's labels
     * @param all all pod selectors in the pod's namespace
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

    /**
     * Chooses the next label to remove. Among the labels that still make a selector match, it picks the one that the
     * fewest policies require.
     */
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
