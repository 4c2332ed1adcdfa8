package io.jenkins.plugins.greyrelease.simulator.controllers;

import io.jenkins.plugins.greyrelease.runtime.Scheduler;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Tracks the pod creations and deletions that a controller has requested but not yet seen in its cache, like
 * {@code UIDTrackingControllerExpectations} in Kubernetes. The controller makes no further changes until the cache
 * reflects those requests, or until five minutes have passed.
 */
public final class Expectations {
    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    private static final class Expected {
        private int creations;
        private final Set<String> deletions = new TreeSet<>();
        private final Duration since;

        Expected(Duration since) {
            this.since = since;
        }
    }

    private final Scheduler time;
    private final Map<String, Expected> expected = new TreeMap<>();

    public Expectations(Scheduler time) {
        this.time = time;
    }

    /** @param deletions the UIDs of the pods that will be deleted */
    public void expect(String key, int creations, Iterable<String> deletions) {
        Expected entry = new Expected(time.elapsed());
        entry.creations = creations;
        deletions.forEach(entry.deletions::add);
        expected.put(key, entry);
    }

    public void creationObserved(String key) {
        Expected entry = expected.get(key);
        if (entry != null) {
            entry.creations--;
        }
    }

    /** Counts each pod once, even if its deletion is observed repeatedly. */
    public void deletionObserved(String key, String pod) {
        Expected entry = expected.get(key);
        if (entry != null) {
            entry.deletions.remove(pod);
        }
    }

    public void forget(String key) {
        expected.remove(key);
    }

    public void clear() {
        expected.clear();
    }

    public boolean satisfied(String key) {
        Expected entry = expected.get(key);
        return entry == null
                || entry.creations <= 0 && entry.deletions.isEmpty()
                || time.elapsed().minus(entry.since).compareTo(TIMEOUT) > 0;
    }
}
