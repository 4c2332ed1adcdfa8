package io.jenkins.plugins.greyrelease.simulator.controllers.daemonset;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.jenkins.plugins.greyrelease.simulator.controllers.ControllerCache;
import io.jenkins.plugins.greyrelease.simulator.controllers.PodQueries;
import io.jenkins.plugins.greyrelease.simulator.controllers.history.History;
import io.jenkins.plugins.greyrelease.simulator.controllers.node.NodePin;
import java.time.Instant;
import java.util.Collection;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The nodes and pods of one DaemonSet, indexed by {@link NodeTrait}. An event invalidates only the node that it
 * affects, so the cost of a sync does not grow with the size of the cluster.
 */
final class DaemonIndex {
    private final DaemonTemplate template;

    /** The hash maps are used only for lookups, so their iteration order is irrelevant. */
    private final Map<String, Map<String, Pod>> podsByNode = new HashMap<>();

    private final Map<String, Integer> podsByHash = new HashMap<>();
    private final Map<String, DaemonNode> states = new HashMap<>();
    private final Map<NodeTrait, Set<String>> byTrait = new EnumMap<>(NodeTrait.class);
    private final Set<String> invalid = new TreeSet<>();
    private final NavigableMap<Instant, Set<String>> expiries = new TreeMap<>();

    DaemonIndex(DaemonTemplate template) {
        this.template = template;
        for (NodeTrait trait : NodeTrait.values()) {
            byTrait.put(trait, new TreeSet<>());
        }
    }

    DaemonTemplate template() {
        return template;
    }

    void invalidate(String node) {
        invalid.add(node);
    }

    void put(Pod pod) {
        remove(pod);
        String node = target(pod);
        if (node != null) {
            podsByNode
                    .computeIfAbsent(node, name -> new TreeMap<>())
                    .put(pod.getMetadata().getName(), pod);
            podsByHash.merge(History.revisionOf(pod), 1, Integer::sum);
            invalid.add(node);
        }
    }

    void remove(Pod pod) {
        String node = target(pod);
        Map<String, Pod> pods = podsByNode.get(node);
        Pod known = pods == null ? null : pods.remove(pod.getMetadata().getName());
        if (known != null) {
            podsByHash.merge(History.revisionOf(known), -1, Integer::sum);
            invalid.add(node);
        }
    }

    /** Evaluates the nodes that were invalidated, and those on which {@code minReadySeconds} has passed. */
    void refresh(ControllerCache<Node> nodes, Instant now) {
        while (!expiries.isEmpty() && !expiries.firstKey().isAfter(now)) {
            invalid.addAll(expiries.pollFirstEntry().getValue());
        }
        for (String name : invalid) {
            Collection<Pod> pods = podsByNode.getOrDefault(name, Map.of()).values();
            DaemonNode state = new DaemonNode(template, nodes.get(null, name).orElse(null), pods, now);
            DaemonNode previous = states.put(name, state);
            if (previous != null) {
                previous.traits().forEach(trait -> byTrait.get(trait).remove(name));
            }
            state.traits().forEach(trait -> byTrait.get(trait).add(name));
            Instant expiry = state.nextChange();
            if (expiry != null) {
                expiries.computeIfAbsent(expiry, at -> new TreeSet<>()).add(name);
            }
        }
        invalid.clear();
    }

    /** The next time at which a refresh is needed even without an event. */
    Optional<Instant> nextExpiry() {
        return expiries.isEmpty() ? Optional.empty() : Optional.of(expiries.firstKey());
    }

    /** The names of the nodes with this trait, sorted. */
    Stream<String> nodes(NodeTrait trait) {
        return byTrait.get(trait).stream();
    }

    int count(NodeTrait trait) {
        return byTrait.get(trait).size();
    }

    DaemonNode state(String node) {
        return states.get(node);
    }

    boolean hasPodOn(String node) {
        return !podsByNode.getOrDefault(node, Map.of()).isEmpty();
    }

    boolean hasPodsOf(String hash) {
        return podsByHash.getOrDefault(hash, 0) > 0;
    }

    /** The node on which the pod runs or will run, or null. */
    private static String target(Pod pod) {
        return PodQueries.node(pod).isEmpty() ? NodePin.of(pod) : PodQueries.node(pod);
    }
}
