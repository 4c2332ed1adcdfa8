package io.jenkins.plugins.greyrelease.simulator.apiserver;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.jenkins.plugins.greyrelease.kube.Kind;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Stores changes in a total order, assigns resourceVersions and notifies observers. Retains a window of history for
 * watches.
 */
final class ChangeLog {

    private static final int FIRST_VERSION = 1000;
    private static final int DEFAULT_WINDOW = 2000;

    private final ObjectStore store = new ObjectStore();
    private final Map<Kind<?>, Past> pasts = new HashMap<>();
    private final List<StoredChange.Observer> observers = new ArrayList<>();
    private long version = FIRST_VERSION;
    private long compacted;
    private int window = DEFAULT_WINDOW;

    private static final class Past {
        private final Deque<StoredChange<?>> changes = new ArrayDeque<>();
        private long lost;
    }

    ObjectStore store() {
        return store;
    }

    /** The version of the newest change. */
    long version() {
        return version;
    }

    void observe(StoredChange.Observer observer) {
        observers.add(observer);
    }

    /** Stores a {@linkplain Drafts draft}, and writes the next resourceVersion into it. */
    <T extends HasMetadata> T put(String who, String verb, Kind<T> kind, T draft) {
        T before = store.put(kind, numbered(draft));
        tell(new StoredChange<>(version, who, verb, kind, before, draft));
        return draft;
    }

    /** Removes an object; its last state gets the next resourceVersion. */
    <T extends HasMetadata> void remove(String who, Kind<T> kind, T object) {
        T last = numbered(Drafts.of(object));
        store.remove(kind, object);
        tell(new StoredChange<>(version, who, "delete", kind, last, null));
    }

    /** Sets how many changes of each kind are retained for watches. */
    void window(int changes) {
        window = changes;
        pasts.values().forEach(this::trim);
    }

    /** Discards the history, so that every watch from an older version expires. */
    void compact() {
        compacted = version;
        pasts.values().forEach(past -> past.changes.clear());
    }

    /** The changes of a kind after {@code since}, or null if they are no longer retained. */
    <T extends HasMetadata> List<StoredChange<T>> since(Kind<T> kind, long since) {
        Past past = pasts.get(kind);
        if (since < compacted || past != null && since < past.lost) {
            return null;
        }
        List<StoredChange<T>> result = new ArrayList<>();
        if (past != null) {
            for (StoredChange<?> change : past.changes) {
                if (change.version() > since) {
                    @SuppressWarnings("unchecked")
                    StoredChange<T> typed = (StoredChange<T>) change;
                    result.add(typed);
                }
            }
        }
        return result;
    }

    private <T extends HasMetadata> T numbered(T draft) {
        version++;
        draft.getMetadata().setResourceVersion(Long.toString(version));
        return draft;
    }

    private void tell(StoredChange<?> change) {
        Past past = pasts.computeIfAbsent(change.kind(), k -> new Past());
        past.changes.addLast(change);
        trim(past);
        for (StoredChange.Observer observer : observers) {
            observer.stored(change);
        }
    }

    private void trim(Past past) {
        while (past.changes.size() > window) {
            past.lost = past.changes.removeFirst().version();
        }
    }
}
