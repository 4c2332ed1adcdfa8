package io.jenkins.plugins.greyrelease.disruption;

import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.ReplicaSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.jenkins.plugins.greyrelease.kube.Cluster;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.kube.KubeException;
import io.jenkins.plugins.greyrelease.kube.informer.Reflector;
import io.jenkins.plugins.greyrelease.runtime.Ids;
import io.jenkins.plugins.greyrelease.runtime.Scheduler;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/** The informers of a drain, which watch all namespaces. Thread-safe. */
final class DrainInformers implements AutoCloseable {
    /** Events within this interval trigger a single reconcile. */
    private static final Duration DEBOUNCE_INTERVAL = Duration.ofMillis(300);

    private final Scheduler scheduler;
    private final Runnable onChange;
    private final LabelSelector selector;
    private final AtomicBoolean debouncing = new AtomicBoolean();
    private final Reflector<Node> nodes;
    private final Reflector<Pod> pods;
    private final Reflector<Deployment> deployments;
    private final Reflector<ReplicaSet> replicaSets;
    private final Reflector<StatefulSet> statefulSets;
    private final Reflector<PodDisruptionBudget> budgets;

    /**
     * @param onChange called on any thread when something might have changed
     * @param nodeObserver receives each version of a Node object that the informer observes
     * @param selector selects the pods to drain
     */
    DrainInformers(
            Cluster cluster,
            Scheduler scheduler,
            Ids ids,
            Runnable onChange,
            Consumer<Node> nodeObserver,
            LabelSelector selector) {
        this.selector = selector;
        this.scheduler = scheduler;
        this.onChange = onChange;
        nodes = new Reflector<>(cluster, Kind.NODE, null, scheduler, ids);
        pods = new Reflector<>(cluster, Kind.POD, null, scheduler, ids);
        deployments = new Reflector<>(cluster, Kind.DEPLOYMENT, null, scheduler, ids);
        replicaSets = new Reflector<>(cluster, Kind.REPLICA_SET, null, scheduler, ids);
        statefulSets = new Reflector<>(cluster, Kind.STATEFUL_SET, null, scheduler, ids);
        budgets = new Reflector<>(cluster, Kind.PDB, null, scheduler, ids);
        for (Reflector<?> cache : all()) {
            cache.listenState(this::debounce);
            cache.observe(object -> debounce());
        }
        nodes.observe(nodeObserver.andThen(node -> debounce()));
    }

    private void debounce() {
        if (debouncing.compareAndSet(false, true)) {
            scheduler.after(DEBOUNCE_INTERVAL, () -> {
                debouncing.set(false);
                onChange.run();
            });
        }
    }

    void open() {
        all().forEach(Reflector::start);
    }

    boolean synced() {
        return all().stream().allMatch(Reflector::synced);
    }

    Optional<KubeException> problem() {
        return all().stream()
                .flatMap(each -> each.problem().stream())
                // Ignore an expired watch, because the informer recovers immediately by listing the objects again.
                .filter(problem -> problem.reason() != KubeException.Reason.EXPIRED)
                .findFirst();
    }

    /** Returns a Forbidden error if any informer has received one. */
    Optional<KubeException> forbidden() {
        return all().stream()
                .flatMap(each -> each.problem().stream())
                .filter(problem -> problem.reason() == KubeException.Reason.FORBIDDEN)
                .findFirst();
    }

    DrainSnapshot snapshot() {
        return new DrainSnapshot(
                        nodes.all(),
                        pods.all(),
                        deployments.all(),
                        replicaSets.all(),
                        statefulSets.all(),
                        budgets.all())
                .only(selector);
    }

    List<Pod> daemonSetPods(String node) {
        return pods.all().stream()
                .filter(pod -> DrainedPods.node(pod).equals(node) && DrainedPods.ofDaemonSet(pod))
                .toList();
    }

    /** Updates the cache with the Node that the API server returned after a write. */
    void written(Node node) {
        nodes.written(node);
    }

    @Override
    public void close() {
        all().forEach(Reflector::close);
    }

    private List<Reflector<?>> all() {
        return List.of(nodes, pods, deployments, replicaSets, statefulSets, budgets);
    }
}
