package io.jenkins.plugins.greyrelease.notify;

import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** A bounded set of the ids of recent notifications. Not thread-safe. */
public final class RecentIds {
    private final int most;
    private final Set<String> ids = new LinkedHashSet<>();

    /** @param most the capacity; the oldest ids are evicted first */
    public RecentIds(int most) {
        this.most = most;
    }

    /** Creates a set that already contains the given ids. */
    public RecentIds(int most, Collection<String> before) {
        this(most);
        before.forEach(this::add);
    }

    /** Adds an id. Returns false if it was already present. */
    public boolean add(String id) {
        boolean fresh = ids.add(id);
        if (ids.size() > most) {
            ids.remove(ids.iterator().next());
        }
        return fresh;
    }

    /** Returns all ids, oldest first. */
    public List<String> ids() {
        return List.copyOf(ids);
    }
}
