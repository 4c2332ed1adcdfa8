package io.jenkins.plugins.greyrelease.simulator.controllers.daemonset;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.jenkins.plugins.greyrelease.simulator.controllers.PodQueries;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/** The state of one DaemonSet on one node at one time. The state does not depend on any other node. */
final class DaemonNode {
    /** Scheduled pods come first, then older pods. */
    private static final Comparator<Pod> SENIORITY = Comparator.<Pod, Boolean>comparing(
                    pod -> PodQueries.node(pod).isEmpty())
            .thenComparing(pod -> pod.getMetadata().getCreationTimestamp())
            .thenComparing(pod -> pod.getMetadata().getName());

    private final DaemonTemplate template;
    private final Instant now;
    private final boolean shouldRun;
    private final List<Pod> pods;
    private final List<Pod> active;
    private final List<Pod> surplus = new ArrayList<>();
    private final Set<NodeTrait> traits = EnumSet.noneOf(NodeTrait.class);

    /** @param node null if the node does not exist */
    DaemonNode(DaemonTemplate template, Node node, Collection<Pod> all, Instant now) {
        this.template = template;
        this.now = now;
        this.shouldRun = node != null && template.shouldRun(node);
        this.pods = all.stream()
                .filter(pod -> !(isTerminating(pod) && PodQueries.isTerminated(pod)))
                .sorted(SENIORITY)
                .toList();
        this.active = pods.stream().filter(PodQueries::isActive).toList();
        if (node == null) {
            // The pod garbage collector removes the pods that were bound to the node.
            active.stream().filter(pod -> PodQueries.node(pod).isEmpty()).forEach(surplus::add);
        } else {
            List<Pod> kept = template.mayStay(node) ? kept() : List.of();
            pods.stream()
                    .filter(pod -> !isTerminating(pod) && !kept.contains(pod))
                    .forEach(surplus::add);
            addStatusTraits();
        }
        add(NodeTrait.NEEDS_REPAIR, lacksPod() || !surplus.isEmpty());
        addUpdateTraits();
    }

    Set<NodeTrait> traits() {
        return traits;
    }

    /** Without maxSurge, a terminating pod is not replaced until it is gone. */
    boolean lacksPod() {
        return shouldRun && (template.surges() ? active : pods).isEmpty();
    }

    /** The pods that must be deleted, regardless of maxUnavailable. */
    List<Pod> surplus() {
        return surplus;
    }

    /** The pod that a rolling update replaces, or null. */
    Pod outdated() {
        return first(pod -> !template.isUpdated(pod));
    }

    /** The time at which a pod becomes available without any event, or null. */
    Instant nextChange() {
        Duration wait = PodQueries.nextAvailable(pods, template.minReadySeconds(), now);
        return wait == null ? null : now.plus(wait);
    }

    private List<Pod> kept() {
        Pod old = outdated();
        Pod updated = first(template::isUpdated);
        if (!template.surges() || old == null || updated == null) {
            return active.stream().limit(1).toList();
        }
        return isAvailable(updated) || !PodQueries.isReady(old) ? List.of(updated) : List.of(old, updated);
    }

    private void addStatusTraits() {
        add(NodeTrait.DESIRED, shouldRun);
        add(shouldRun ? NodeTrait.SCHEDULED : NodeTrait.MISSCHEDULED, !pods.isEmpty());
        if (shouldRun && !pods.isEmpty()) {
            add(NodeTrait.READY, PodQueries.isReady(pods.get(0)));
            add(NodeTrait.AVAILABLE, isAvailable(pods.get(0)));
            add(NodeTrait.UPDATED, template.isUpdated(pods.get(0)));
        }
    }

    /**
     * A node with only a terminating pod counts against maxUnavailable even if the node is NotReady. Such a node can
     * therefore block a rolling update.
     */
    private void addUpdateTraits() {
        Pod only = active.size() == 1 ? active.get(0) : null;
        boolean isAvailable = only != null && isAvailable(only);
        if (only != null && !template.isUpdated(only)) {
            // A surge cannot start a second pod on a node that accepts no new pods.
            boolean isReplaceable = shouldRun || !template.surges();
            add(NodeTrait.OUTDATED, isAvailable && isReplaceable);
            add(NodeTrait.OUTDATED_UNAVAILABLE, !isAvailable);
        }
        add(
                NodeTrait.IN_PROGRESS,
                template.surges() ? active.size() > 1 : (shouldRun || !pods.isEmpty()) && !isAvailable);
    }

    private Pod first(Predicate<Pod> test) {
        return active.stream().filter(test).findFirst().orElse(null);
    }

    private boolean isAvailable(Pod pod) {
        return PodQueries.isAvailable(pod, template.minReadySeconds(), now);
    }

    private static boolean isTerminating(Pod pod) {
        return pod.getMetadata().getDeletionTimestamp() != null;
    }

    private void add(NodeTrait trait, boolean applies) {
        if (applies) {
            traits.add(trait);
        }
    }
}
