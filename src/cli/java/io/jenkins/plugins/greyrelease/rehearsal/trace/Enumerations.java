package io.jenkins.plugins.greyrelease.rehearsal.trace;

import java.util.List;

/** Formats lists as English phrases. */
final class Enumerations {
    private static final int MOST = 4;

    private Enumerations() {}

    /**
     * Returns {@code a}, {@code a and b} or {@code a, b and c}. With more than four items, returns the first three and
     * the number of others.
     */
    static String words(List<String> all) {
        if (all.size() == 1) {
            return all.get(0);
        }
        int shown = all.size() > MOST ? MOST - 1 : all.size() - 1;
        String last = all.size() > MOST ? (all.size() - shown) + " others" : all.get(shown);
        return String.join(", ", all.subList(0, shown)) + " and " + last;
    }
}
