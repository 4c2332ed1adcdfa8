package io.jenkins.plugins.greyrelease.rehearsal.invariants;

import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * Recognizes the labels of failovers. It shares no code with the failover implementation, so that it cannot share a bug
 * with it.
 */
final class FailoverLabels {

    private static final Pattern STATE =
            Pattern.compile("(failover|from|move|via|baseline|claim|turn)\\.grey-release/.*");
    private static final String NOTE = "noted.grey-release/";
    private static final String GUEST = "from.grey-release/";

    private FailoverLabels() {}

    /** Whether a write has changed a label of a move or of a note. */
    static boolean differ(HasMetadata before, HasMetadata after) {
        return before.getMetadata().getLabels() != after.getMetadata().getLabels()
                && !(state(before).equals(state(after)) && notes(before).equals(notes(after)));
    }

    /** The labels that must be gone after all moves were reversed. */
    static Map<String, String> state(HasMetadata object) {
        return select(
                object,
                key -> key.contains(".grey-release/") && STATE.matcher(key).matches());
    }

    /** The sum of the pod counts that labels record for other clusters, as notes or as open moves. */
    static int recordedPods(HasMetadata object) {
        return sum(notes(object)) + guestPods(object);
    }

    /** The pods of the open moves that the object records. */
    static int guestPods(HasMetadata object) {
        return sum(select(object, key -> key.startsWith(GUEST)));
    }

    private static int sum(Map<String, String> labels) {
        return labels.values().stream()
                .filter(value -> value.matches("\\d{1,6}"))
                .mapToInt(Integer::parseInt)
                .sum();
    }

    /** Whether the object records an open move from this cluster. */
    static boolean hasGuest(HasMetadata object, String home) {
        return AppView.label(object, GUEST + home) != null;
    }

    private static Map<String, String> notes(HasMetadata object) {
        return select(object, key -> key.startsWith(NOTE));
    }

    private static Map<String, String> select(HasMetadata object, Predicate<String> keys) {
        Map<String, String> selected = new TreeMap<>();
        Objects.requireNonNullElse(object.getMetadata().getLabels(), Map.<String, String>of())
                .forEach((key, value) -> {
                    if (keys.test(key)) {
                        selected.put(key, value);
                    }
                });
        return selected;
    }
}
