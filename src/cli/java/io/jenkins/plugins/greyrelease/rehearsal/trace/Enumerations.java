package io.jenkins.plugins.greyrelease.rehearsal.trace;

import java.util.List;

/** Formats lists as English phrases. */
final class Enumerations {
    private static final int MAX_ITEMS = 4;

    private Enumerations() {}

    /**
     * Returns {@code a}, {@code a and b} or {@code a, b and c}. With more than four items, returns the first three and
     * the number of others.
     */
    static String describe(List<String> all) {
        if (all.size() == 1) {
            return all.get(0);
        }
        int shown = all.size() > MAX_ITEMS ? MAX_ITEMS - 1 : all.size() - 1;
        String last = all.size() > MAX_ITEMS ? (all.size() - shown) + " others" : all.get(shown);
        return String.join(", ", all.subList(0, shown)) + " and " + last;
    }
}
