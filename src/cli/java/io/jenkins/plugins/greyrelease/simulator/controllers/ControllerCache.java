package io.jenkins.plugins.greyrelease.simulator.controllers;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.jenkins.plugins.greyrelease.kube.Selector;
import io.jenkins.plugins.greyrelease.simulator.apiserver.Informer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * What one process knows of one kind: a copy of the informer's cache with the indices that controllers look things up
 * by. A stalled process stops seeing: its view stays as it was and catches up, event by event, when it goes on.
 *
 * <p>Threads: that of the simulation only.
 */
public final class ControllerCache<T extends HasMetadata> {
    private record Event<T>(T before, T after) {}

    private static final NavigableSet<String> NONE = Collections.emptyNavigableSet();

    private final Informer<T> informer;
    private final List<Informer.Handler<T>> handlers = new ArrayList<>();
    private final List<Event<T>> missed = new ArrayList<>();
    private final NavigableSet<String> keys = new TreeSet<>();
    /** Only looked up in, never walked through. */
    private final Map<String, T> all = new HashMap<>();

    /** Keys, so that an index changes only with the owner or the labels of an object. */
    private final Map<String, NavigableSet<String>> byOwner = new HashMap<>();

    private final Map<String, NavigableSet<String>> byLabel = new HashMap<>();
    private boolean stalled;

    public ControllerCache(Informer<T> informer) {
        this.informer = informer;
        informer.onChange(this::seen);
        informer.list(null).forEach(this::put);
    }

    public static String key(HasMetadata object) {
        return key(object.getMetadata().getNamespace(), object.getMetadata().getName());
    }

    public static String key(String namespace, String name) {
        return (namespace == null ? "" : namespace) + "/" + name;
    }

    /** By name; null for all namespaces. */
    public List<T> list(String namespace) {
        var wanted = namespace == null ? keys : keys.subSet(namespace + "/", namespace + "0");
        return objects(wanted);
    }

    public Optional<T> get(String key) {
        return Optional.ofNullable(all.get(key));
    }

    public Optional<T> get(String namespace, String name) {
        return get(key(namespace, name));
    }

    /** What this controller owns, by name. */
    public List<T> ownedBy(String uid) {
        return objects(byOwner.getOrDefault(uid, NONE));
    }

    /** What nobody owns in this namespace, by name. */
    public List<T> orphans(String namespace) {
        return ownedBy(orphan(namespace));
    }

    /** What carries all of these labels, by name; nothing for no labels. */
    public List<T> labelled(String namespace, Map<String, String> labels) {
        Set<String> smallest = null;
        for (Map.Entry<String, String> each : labels.entrySet()) {
            Set<String> found = byLabel.getOrDefault(label(namespace, each.getKey(), each.getValue()), NONE);
            smallest = smallest == null || found.size() < smallest.size() ? found : smallest;
        }
        return smallest == null
                ? List.of()
                : objects(smallest).stream()
                        .filter(each ->
                                each.getMetadata().getLabels().entrySet().containsAll(labels.entrySet()))
                        .toList();
    }

    /** The objects of a namespace that a selector matches, by name. */
    public List<T> matching(String namespace, LabelSelector selector) {
        Map<String, String> labels = selector == null ? null : selector.getMatchLabels();
        List<T> candidates = labels == null || labels.isEmpty() ? list(namespace) : labelled(namespace, labels);
        return candidates.stream()
                .filter(each -> Selector.matches(selector, each.getMetadata().getLabels()))
                .toList();
    }

    /** The controller of {@code owned}, if this cache has it. A namesake with another UID does not count. */
    public Optional<T> controllerOf(HasMetadata owned) {
        return Optional.ofNullable(OwnerReferences.controllerOf(owned))
                .flatMap(ref -> get(owned.getMetadata().getNamespace(), ref.getName())
                        .filter(each -> each.getMetadata().getUid().equals(ref.getUid())));
    }

    /** Calls the handler for every change that this view sees from now on. */
    public void onChange(Informer.Handler<T> handler) {
        handlers.add(handler);
    }

    public void stall() {
        stalled = true;
    }

    /** Sees the first of the changes missed in a stall; whether there was one. */
    public boolean catchUpOne() {
        if (missed.isEmpty()) {
            stalled = false;
            return false;
        }
        Event<T> event = missed.remove(0);
        apply(event.before, event.after);
        return true;
    }

    /** Starts anew from the informer, as a process that was started again; handlers hear of every object as new. */
    public void relist() {
        missed.clear();
        stalled = false;
        all.clear();
        keys.clear();
        byOwner.clear();
        byLabel.clear();
        informer.list(null).forEach(this::put);
        list(null).forEach(each -> handlers.forEach(h -> h.changed(null, each)));
    }

    private List<T> objects(Set<String> wanted) {
        return wanted.stream().map(all::get).toList();
    }

    private void seen(T before, T after) {
        if (stalled) {
            missed.add(new Event<>(before, after));
        } else {
            apply(before, after);
        }
    }

    private void apply(T before, T after) {
        String key = key(after == null ? before : after);
        T known = all.get(key);
        if (known != null && after != null && sameBuckets(known, after)) {
            all.put(key, after);
        } else {
            if (known != null) {
                remove(known);
            }
            if (after != null) {
                put(after);
            }
        }
        if (known != null || after != null) {
            handlers.forEach(h -> h.changed(known, after));
        }
    }

    /** Most changes are of a status: then the indices stay as they are. */
    private static boolean sameBuckets(HasMetadata one, HasMetadata other) {
        return owner(one).equals(owner(other))
                && Objects.equals(
                        one.getMetadata().getLabels(), other.getMetadata().getLabels());
    }

    private void put(T object) {
        String key = key(object);
        all.put(key, object);
        keys.add(key);
        byOwner.computeIfAbsent(owner(object), o -> new TreeSet<>()).add(key);
        for (String each : labels(object)) {
            byLabel.computeIfAbsent(each, l -> new TreeSet<>()).add(key);
        }
    }

    private void remove(T object) {
        String key = key(object);
        all.remove(key);
        keys.remove(key);
        drop(byOwner, owner(object), key);
        for (String each : labels(object)) {
            drop(byLabel, each, key);
        }
    }

    private static void drop(Map<String, NavigableSet<String>> index, String at, String key) {
        Set<String> bucket = index.get(at);
        bucket.remove(key);
        if (bucket.isEmpty()) {
            index.remove(at);
        }
    }

    private static String owner(HasMetadata object) {
        OwnerReference owner = OwnerReferences.controllerOf(object);
        return owner == null ? orphan(object.getMetadata().getNamespace()) : owner.getUid();
    }

    private static String orphan(String namespace) {
        return "orphans in " + namespace;
    }

    private static List<String> labels(HasMetadata object) {
        List<String> result = new ArrayList<>();
        Map<String, String> labels = object.getMetadata().getLabels();
        if (labels != null) {
            String namespace = object.getMetadata().getNamespace();
            labels.forEach((key, value) -> result.add(label(namespace, key, value)));
        }
        return result;
    }

    private static String label(String namespace, String key, String value) {
        return namespace + "/" + key + "=" + value;
    }
}
