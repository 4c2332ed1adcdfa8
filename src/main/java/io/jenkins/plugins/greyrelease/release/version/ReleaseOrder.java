package io.jenkins.plugins.greyrelease.release.version;

import io.jenkins.plugins.greyrelease.release.state.RecordedEvent;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The order of an app's releases, derived from the order of the lines in the release records.
 *
 * <p>Timestamps are not used, because releases run on different machines, whose clocks can differ. Two releases can be
 * ordered only if they share a cluster, or if a chain of other releases links them through shared clusters.
 */
public final class ReleaseOrder {
    private final Map<String, Set<String>> next = new TreeMap<>();
    private final Map<String, Set<String>> later = new HashMap<>();

    /** @param records the lines of each cluster's record, oldest first */
    public ReleaseOrder(Collection<List<RecordedEvent>> records) {
        for (List<RecordedEvent> record : records) {
            List<String> releases = record.stream()
                    .map(RecordedEvent::release)
                    .filter(id -> !id.isEmpty())
                    .distinct()
                    .toList();
            for (int i = 0; i < releases.size(); i++) {
                next.computeIfAbsent(releases.get(i), id -> new TreeSet<>())
                        .addAll(releases.subList(i + 1, Math.min(i + 2, releases.size())));
            }
        }
    }

    /** Whether the records prove that {@code second} started after {@code first}. */
    boolean precedes(String first, String second) {
        return after(first).contains(second);
    }

    /** All releases in topological order, oldest first. */
    List<String> oldestFirst() {
        return next.keySet().stream()
                .sorted(Comparator.comparingInt(id -> -after(id).size()))
                .toList();
    }

    /** The releases that have no known successor. */
    public List<String> newest() {
        return next.keySet().stream().filter(id -> after(id).isEmpty()).toList();
    }

    private Set<String> after(String release) {
        return later.computeIfAbsent(release, start -> {
            Set<String> found = new HashSet<>();
            Deque<String> open = new ArrayDeque<>(List.of(start));
            while (!open.isEmpty()) {
                for (String id : next.getOrDefault(open.remove(), Set.of())) {
                    if (!id.equals(start) && found.add(id)) {
                        open.add(id);
                    }
                }
            }
            return found;
        });
    }
}
