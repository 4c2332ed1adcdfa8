package io.jenkins.plugins.greyrelease.simulator.controllers.daemonset;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.ControllerRevision;
import io.fabric8.kubernetes.api.model.apps.DaemonSet;
import io.fabric8.kubernetes.api.model.apps.DaemonSetStatus;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.kube.Selector;
import io.jenkins.plugins.greyrelease.simulator.controllers.Controller;
import io.jenkins.plugins.greyrelease.simulator.controllers.ControllerCache;
import io.jenkins.plugins.greyrelease.simulator.controllers.ControllerContext;
import io.jenkins.plugins.greyrelease.simulator.controllers.ControllerRefs;
import io.jenkins.plugins.greyrelease.simulator.controllers.Expectations;
import io.jenkins.plugins.greyrelease.simulator.controllers.OwnerReferences;
import io.jenkins.plugins.greyrelease.simulator.controllers.history.History;
import io.jenkins.plugins.greyrelease.simulator.controllers.history.RevisionStore;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * Reconciles DaemonSets into pods and ControllerRevisions.
 *
 * <p>Models Kubernetes 1.36. {@code DaemonSetContract} compares the two. The backoff before a failed pod is replaced is
 * not simulated.
 */
public final class DaemonSetController extends Controller {
    static final String WHO = "daemon-set-controller";

    private final ControllerCache<DaemonSet> sets;
    private final ControllerCache<Node> nodes;
    private final RevisionStore<DaemonSet> revisions;
    private final Expectations expectations;

    /** Keyed like the queue. A sync rebuilds an index that was removed. */
    private final Map<String, DaemonIndex> indexes = new TreeMap<>();

    public DaemonSetController(
            ControllerContext context,
            ControllerCache<DaemonSet> sets,
            ControllerCache<ControllerRevision> revisions,
            ControllerCache<Node> nodes,
            Supplier<Duration> delay) {
        super(context, delay);
        this.sets = sets;
        this.nodes = nodes;
        this.revisions = new RevisionStore<>(context.api(), WHO, Kind.DAEMON_SET, History.POD_LABEL, revisions);
        this.expectations = new Expectations(context.time());
        sets.onChange(this::setChanged);
        nodes.onChange(this::nodeChanged);
        context.pods().onChange(this::podChanged);
        revisions.onChange(
                (before, after) -> ownerKey(after == null ? before : after).ifPresent(queue::add));
    }

    @Override
    public void reset() {
        queue.clear();
        expectations.clear();
        indexes.clear();
    }

    @Override
    protected void sync(String key) {
        DaemonSet set = sets.get(key).orElse(null);
        if (set == null || set.getMetadata().getDeletionTimestamp() != null) {
            return;
        }
        DaemonSetStatus previous = set.getStatus() == null ? new DaemonSetStatus() : set.getStatus();
        History history = revisions.record(
                set, set.getSpec().getSelector(), set.getSpec().getTemplate(), previous.getCollisionCount());
        DaemonIndex index = index(set, history.latest().label(History.POD_LABEL));
        Instant now = context.time().now();
        index.refresh(nodes, now);
        index.nextExpiry().ifPresent(at -> queue.addAfter(key, Duration.between(now, at)));
        DaemonSetSync sync = new DaemonSetSync(context.api(), set, index);
        if (!expectations.satisfied(key)) {
            sync.writeStatus(previous.getObservedGeneration(), history.collisions());
            return;
        }
        try {
            sync.changePods(expectations);
        } finally {
            sync.writeStatus(set.getMetadata().getGeneration(), history.collisions());
        }
        // Unlike for a StatefulSet, the revisions that are in use count towards the limit.
        revisions.delete(
                history.older().stream()
                        .filter(each -> !index.hasPodsOf(each.label(History.POD_LABEL)))
                        .toList(),
                history.older().size() - set.getSpec().getRevisionHistoryLimit());
    }

    private DaemonIndex index(DaemonSet set, String hash) {
        DaemonIndex known = indexes.get(ControllerCache.key(set));
        if (known != null && known.template().isFor(set, hash)) {
            return known;
        }
        List<Pod> candidates =
                new ArrayList<>(context.pods().ownedBy(set.getMetadata().getUid()));
        candidates.addAll(context.pods().orphans(set.getMetadata().getNamespace()));
        DaemonIndex index = new DaemonIndex(new DaemonTemplate(set, hash));
        new ControllerRefs<>(context.api(), WHO, Kind.DAEMON_SET, Kind.POD)
                .claim(set, set.getSpec().getSelector(), candidates)
                .forEach(index::put);
        nodes.list(null).forEach(node -> index.invalidate(node.getMetadata().getName()));
        indexes.put(ControllerCache.key(set), index);
        return index;
    }

    private void setChanged(DaemonSet before, DaemonSet after) {
        if (after == null) {
            revisions.forget(before);
            expectations.forget(ControllerCache.key(before));
            indexes.remove(ControllerCache.key(before));
        } else {
            queue.add(ControllerCache.key(after));
        }
    }

    private void nodeChanged(Node before, Node after) {
        indexes.forEach((key, index) -> {
            index.invalidate((after == null ? before : after).getMetadata().getName());
            if (after != null && needsSync(key, index, after)) {
                queue.add(key);
            }
        });
    }

    /**
     * Kubernetes does not sync when a node is deleted, or when a node with a pod gets a NoSchedule taint. The status
     * then stays stale until the next event.
     */
    private boolean needsSync(String key, DaemonIndex index, Node node) {
        if (!index.hasPodOn(node.getMetadata().getName())) {
            return index.template().shouldRun(node);
        }
        return !index.template().mayStay(node)
                || sets.get(key)
                                .map(DaemonSet::getStatus)
                                .map(DaemonSetStatus::getNumberMisscheduled)
                                .orElse(0)
                        > 0;
    }

    private void podChanged(Pod before, Pod after) {
        Pod pod = after == null ? before : after;
        boolean isReassigned = before != null && after != null && !hasSameOwnerAndLabels(before, after);
        if (isReassigned) {
            ownerKey(before).ifPresent(this::rebuild);
        }
        if (OwnerReferences.controllerOf(pod) == null && (before == null || isReassigned)) {
            sets.list(pod.getMetadata().getNamespace()).stream()
                    .filter(set -> Selector.matches(
                            set.getSpec().getSelector(), pod.getMetadata().getLabels()))
                    .forEach(set -> rebuild(ControllerCache.key(set)));
        }
        ownerKey(pod).ifPresent(key -> ownedPodChanged(key, before, after));
    }

    private void ownedPodChanged(String key, Pod before, Pod after) {
        if (before == null) {
            expectations.creationObserved(key);
        } else if (after == null || after.getMetadata().getDeletionTimestamp() != null) {
            expectations.deletionObserved(key, before.getMetadata().getUid());
        }
        DaemonIndex index = indexes.get(key);
        if (index != null && after == null) {
            index.remove(before);
        } else if (index != null) {
            index.put(after);
        }
        queue.add(key);
    }

    /** Pods are adopted and released only while an index is built. */
    private void rebuild(String key) {
        indexes.remove(key);
        queue.add(key);
    }

    private static boolean hasSameOwnerAndLabels(Pod before, Pod after) {
        return Objects.equals(OwnerReferences.controllerOf(before), OwnerReferences.controllerOf(after))
                && before.getMetadata().getLabels().equals(after.getMetadata().getLabels());
    }

    private Optional<String> ownerKey(HasMetadata object) {
        OwnerReference owner = OwnerReferences.controllerOf(object);
        return owner != null && Kind.DAEMON_SET.kind().equals(owner.getKind())
                ? sets.controllerOf(object).map(ControllerCache::key)
                : Optional.empty();
    }
}
