package io.jenkins.plugins.greyrelease.image.dockerfile;

import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/**
 * Removes duplicates from a log that is read in several requests. Each request starts at the second in which the
 * previous one was interrupted, so some lines are repeated. The timestamps of a container's lines never decrease, and
 * several lines may share one.
 *
 * <p>Example: the stream breaks after lines at 1.2, 1.5 and 1.5. Read again from second 1, it repeats these three
 * lines, which are skipped.
 *
 * <p>Not thread-safe.
 */
final class LogReading {
    private static final int TAIL = 20;

    private final Deque<String> tail = new ArrayDeque<>();
    private Instant last;
    private int atLast;
    private int repeated;

    /** Starts a new request and returns the time to read from; empty to read from the start of the log. */
    Optional<Instant> start() {
        repeated = 0;
        return Optional.ofNullable(last);
    }

    /** Whether a line is new. */
    boolean isNew(Instant at, String text) {
        if (last != null && at.isBefore(last)) {
            return false;
        }
        if (at.equals(last) && repeated < atLast) {
            repeated++;
            return false;
        }
        atLast = at.equals(last) ? atLast + 1 : 1;
        repeated = atLast;
        last = at;
        tail.addLast(text);
        if (tail.size() > TAIL) {
            tail.removeFirst();
        }
        return true;
    }

    /** The last lines. */
    List<String> tail() {
        return List.copyOf(tail);
    }
}
