package io.jenkins.plugins.greyrelease.simulator.controllers.statefulset;

import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.ControllerRevision;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetStatus;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.kube.Selector;
import io.jenkins.plugins.greyrelease.manifest.ObjectShape;
import io.jenkins.plugins.greyrelease.simulator.controllers.Controller;
import io.jenkins.plugins.greyrelease.simulator.controllers.ControllerCache;
import io.jenkins.plugins.greyrelease.simulator.controllers.ControllerContext;
import io.jenkins.plugins.greyrelease.simulator.controllers.ControllerRefs;
import io.jenkins.plugins.greyrelease.simulator.controllers.OwnerReferences;
import io.jenkins.plugins.greyrelease.simulator.controllers.PodQueries;
import io.jenkins.plugins.greyrelease.simulator.controllers.history.History;
import io.jenkins.plugins.greyrelease.simulator.controllers.history.Revision;
import io.jenkins.plugins.greyrelease.simulator.controllers.history.RevisionStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * Reconciles StatefulSets into pods, PersistentVolumeClaims and ControllerRevisions.
 *
 * <p>Models Kubernetes 1.36 with the default feature gates. {@code StatefulSetContract} compares the two.
 */
public final class StatefulSetController extends Controller {
    static final String WHO = "statefulset-controller";

    private final ControllerCache<StatefulSet> sets;
    private final RevisionStore<StatefulSet> revisions;

    public StatefulSetController(
            ControllerContext context,
            ControllerCache<StatefulSet> sets,
            ControllerCache<ControllerRevision> revisions,
            Supplier<Duration> delay) {
        super(context, delay);
        this.sets = sets;
        this.revisions =
                new RevisionStore<>(context.api(), WHO, Kind.STATEFUL_SET, "controller.kubernetes.io/hash", revisions);
        sets.onChange(this::setChanged);
        context.pods().onChange((before, after) -> {
            enqueueOwners(before);
            enqueueOwners(after);
        });
    }

    private void setChanged(StatefulSet before, StatefulSet after) {
        if (after == null) {
            revisions.forget(before);
        } else {
            queue.add(ControllerCache.key(after));
        }
    }

    private void enqueueOwners(Pod pod) {
        if (pod == null) {
            return;
        }
        OwnerReference owner = OwnerReferences.controllerOf(pod);
        if (owner == null) {
            sets.list(pod.getMetadata().getNamespace()).stream()
                    .filter(set -> Selector.matches(
                            set.getSpec().getSelector(), pod.getMetadata().getLabels()))
                    .forEach(set -> queue.add(ControllerCache.key(set)));
        } else if (Kind.STATEFUL_SET.kind().equals(owner.getKind())) {
            queue.add(ControllerCache.key(pod.getMetadata().getNamespace(), owner.getName()));
        }
    }

    @Override
    protected void sync(String key) {
        StatefulSet set = sets.get(key).orElse(null);
        if (set == null || set.getMetadata().getDeletionTimestamp() != null) {
            return;
        }
        NavigableMap<Long, Pod> pods = claim(set);
        StatefulSetStatus previous = set.getStatus() == null ? new StatefulSetStatus() : set.getStatus();
        History history = revisions.record(
                set, set.getSpec().getSelector(), set.getSpec().getTemplate(), previous.getCollisionCount());
        Revision current = history.findOlder(previous.getCurrentRevision()).orElse(history.latest());
        StatefulSetView view = new StatefulSetView(
                set, pods, current, history.latest(), context.time().now());
        StatefulSetSync sync = new StatefulSetSync(context.api(), view);
        try {
            sync.run();
        } finally {
            // Kubernetes also reports the status if a pod was rejected, for example by a quota.
            writeStatus(set, StatefulSetStatuses.of(view, sync.deleted(), history.collisions()));
        }
        prune(view, history);
        Duration next = PodQueries.nextAvailable(List.copyOf(pods.values()), view.minReadySeconds(), view.now());
        if (next != null) {
            queue.addAfter(key, next);
        }
    }

    /** Returns the set's pods by ordinal. */
    private NavigableMap<Long, Pod> claim(StatefulSet set) {
        List<Pod> candidates =
                new ArrayList<>(context.pods().ownedBy(set.getMetadata().getUid()));
        candidates.addAll(context.pods().orphans(set.getMetadata().getNamespace()));
        candidates.removeIf(pod -> StatefulPods.ordinal(set, pod) < 0);
        NavigableMap<Long, Pod> pods = new TreeMap<>();
        new ControllerRefs<>(context.api(), WHO, Kind.STATEFUL_SET, Kind.POD)
                .claim(set, set.getSpec().getSelector(), candidates)
                .forEach(pod -> pods.put(StatefulPods.ordinal(set, pod), pod));
        return pods;
    }

    private void writeStatus(StatefulSet set, StatefulSetStatus status) {
        if (!status.equals(set.getStatus())) {
            context.api().updateStatus(WHO, Kind.STATEFUL_SET, ObjectShape.with(set, "status", status));
        }
    }

    /** Revisions that are in use do not count towards the limit. A negative limit keeps all revisions. */
    private void prune(StatefulSetView view, History history) {
        int limit = view.set().getSpec().getRevisionHistoryLimit();
        if (limit < 0 || history.older().size() <= limit) {
            return;
        }
        Set<String> used = new HashSet<>(Set.of(view.current().name()));
        view.pods().values().forEach(pod -> used.add(History.revisionOf(pod)));
        List<Revision> unused = history.older().stream()
                .filter(each -> !used.contains(each.name()))
                .toList();
        revisions.delete(unused, unused.size() - limit);
    }
}
