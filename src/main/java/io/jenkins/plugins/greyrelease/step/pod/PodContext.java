package io.jenkins.plugins.greyrelease.step.pod;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.ReplicaSet;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyPeer;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.jenkins.plugins.greyrelease.disruption.IsolatedPod;
import io.jenkins.plugins.greyrelease.disruption.budget.Budget;
import io.jenkins.plugins.greyrelease.disruption.budget.Budgets;
import io.jenkins.plugins.greyrelease.kube.Cluster;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.kube.Listing;
import io.jenkins.plugins.greyrelease.kube.Selector;
import io.jenkins.plugins.greyrelease.release.snapshot.PodState;
import io.jenkins.plugins.greyrelease.release.state.ReleaseLabels;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import io.jenkins.plugins.greyrelease.release.workload.registry.WorkloadStrategies;
import io.jenkins.plugins.greyrelease.step.pod.PodFinder.Role;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A snapshot of an app's pods in one cluster, and of all objects that select pods in the app's namespace.
 *
 * @param pods the non-terminated pods that are owned by one of the app's ReplicaSets
 * @param desiredPods the sum of {@code spec.replicas} of those ReplicaSets
 * @param namespacePods all pods of the namespace that are neither terminated nor isolated
 * @param isolated the app's pods that are already isolated
 * @param finders all pod selectors in the namespace
 */
record PodContext(
        Cluster cluster,
        Deployment app,
        List<Pod> pods,
        int desiredPods,
        List<Pod> namespacePods,
        List<IsolatedPod> isolated,
        List<PodFinder> finders,
        Budgets budgets) {
    private static final String SERVICE = Kind.SERVICE.kind() + " ";

    PodContext {
        pods = List.copyOf(pods);
        namespacePods = List.copyOf(namespacePods);
        isolated = List.copyOf(isolated);
        finders = List.copyOf(finders);
    }

    /** Reads the snapshot. If a request to the cluster fails, the future fails with the same exception. */
    static CompletableFuture<PodContext> read(Cluster cluster, String namespace, String name) {
        return cluster.get(Kind.DEPLOYMENT, namespace, name).thenCompose(app -> readRelated(cluster, app));
    }

    private static CompletableFuture<PodContext> readRelated(Cluster cluster, Deployment app) {
        String namespace = app.getMetadata().getNamespace();
        // List all pods in one request, so that a pod that another process is isolating cannot be missed. Such a pod
        // either has an IsolationClaim annotation or is already isolated.
        var pods = list(cluster, Kind.POD, namespace, Selector.EVERYTHING);
        var sets = list(cluster, Kind.REPLICA_SET, namespace, Selector.EVERYTHING);
        var stateful = list(cluster, Kind.STATEFUL_SET, namespace, Selector.EVERYTHING);
        var daemons = list(cluster, Kind.DAEMON_SET, namespace, Selector.EVERYTHING);
        var services = list(cluster, Kind.SERVICE, namespace, Selector.EVERYTHING);
        var budgets = list(cluster, Kind.PDB, namespace, Selector.EVERYTHING);
        var policies = list(cluster, Kind.NETWORK_POLICY, namespace, Selector.EVERYTHING);
        return CompletableFuture.allOf(pods, sets, stateful, daemons, services, budgets, policies)
                .thenApply(all -> {
                    List<PodFinder> finders = new ArrayList<>();
                    finders.add(finder(Role.COUNTS, app, app.getSpec().getSelector()));
                    sets.join()
                            .forEach(each -> finders.add(
                                    finder(Role.OWNS, each, each.getSpec().getSelector())));
                    stateful.join()
                            .forEach(each -> finders.add(
                                    finder(Role.OWNS, each, each.getSpec().getSelector())));
                    daemons.join()
                            .forEach(each -> finders.add(
                                    finder(Role.OWNS, each, each.getSpec().getSelector())));
                    services.join().forEach(each -> service(each).ifPresent(finders::add));
                    budgets.join().forEach(each -> budget(each).ifPresent(finders::add));
                    policies.join().forEach(each -> policy(each).forEach(finders::add));
                    return of(cluster, app, pods.join(), sets.join(), finders, Budgets.of(budgets.join()));
                });
    }

    private static PodContext of(
            Cluster cluster,
            Deployment app,
            List<Pod> all,
            List<ReplicaSet> sets,
            List<PodFinder> finders,
            Budgets budgets) {
        Map<String, Integer> ownSets = sets.stream()
                .filter(set -> belongsTo(app, set))
                .collect(Collectors.toMap(set -> set.getMetadata().getUid(), Workloads::replicas));
        // If a user restores the labels of an isolated pod, the pod serves traffic again, although it is still marked
        // as isolated.
        Predicate<Pod> selected = pod ->
                Selector.matches(app.getSpec().getSelector(), pod.getMetadata().getLabels());
        List<Pod> active = all.stream()
                .filter(PodState::active)
                .filter(selected.or(pod -> IsolatedPod.read(cluster.name(), pod).isEmpty()))
                .toList();
        List<Pod> own = active.stream()
                .filter(selected)
                .filter(pod -> Workloads.controller(pod.getMetadata())
                        .filter(owner -> ownSets.containsKey(owner.getUid()))
                        .isPresent())
                .toList();
        List<IsolatedPod> isolated = all.stream()
                .filter(selected.negate())
                .flatMap(pod -> IsolatedPod.read(cluster.name(), pod).stream())
                .filter(pod -> pod.app().isEmpty()
                        || pod.app().equals(app.getMetadata().getName()))
                .toList();
        int desired = ownSets.values().stream().mapToInt(Integer::intValue).sum();
        return new PodContext(cluster, app, own, desired, active, isolated, finders, budgets);
    }

    /**
     * Whether the ReplicaSet belongs to the app. Labels are not sufficient, because another Deployment may select the
     * same labels. Both the name and the owner are checked, because the canary's ReplicaSet has no owner while it is
     * handed over to the stable Deployment.
     */
    private static boolean belongsTo(Deployment app, ReplicaSet set) {
        String release = Workloads.label(app, ReleaseLabels.RELEASE);
        return Workloads.owns(app, set)
                || WorkloadStrategies.DEFAULT.revision(set).isOriginOf(app)
                || !release.isEmpty()
                        && set.getMetadata()
                                .getName()
                                .startsWith(app.getMetadata().getName() + "-" + release + "-");
    }

    /**
     * Lists the app's non-terminated pods that are owned by a ReplicaSet. During a release, the list includes the pods
     * of both versions.
     */
    static CompletableFuture<List<Pod>> pods(Cluster cluster, Deployment app) {
        return list(
                        cluster,
                        Kind.POD,
                        app.getMetadata().getNamespace(),
                        app.getSpec().getSelector())
                .thenApply(pods -> pods.stream()
                        .filter(PodState::active)
                        .filter(each -> Workloads.controller(each.getMetadata())
                                .filter(owner -> owner.getKind().equals(Kind.REPLICA_SET.kind()))
                                .isPresent())
                        .toList());
    }

    private static <T extends HasMetadata> CompletableFuture<List<T>> list(
            Cluster cluster, Kind<T> kind, String namespace, LabelSelector selector) {
        return cluster.list(kind, namespace, selector).thenApply(Listing::items);
    }

    private static PodFinder finder(Role role, HasMetadata object, LabelSelector selector) {
        return new PodFinder(role, object.getKind() + " " + object.getMetadata().getName(), selector);
    }

    /** A Service without a selector selects no pods. */
    private static Optional<PodFinder> service(Service service) {
        return Optional.ofNullable(service.getSpec().getSelector())
                .filter(selector -> !selector.isEmpty())
                .map(selector -> finder(Role.COUNTS, service, Selector.of(selector)));
    }

    private static Optional<PodFinder> budget(PodDisruptionBudget budget) {
        return Optional.ofNullable(new Budget(budget).selector())
                .map(selector -> finder(Role.COUNTS, budget, selector));
    }

    /**
     * Returns the selectors of a policy: one for the pods that it applies to, and one for each ingress or egress peer
     * in the same namespace.
     */
    private static Stream<PodFinder> policy(NetworkPolicy policy) {
        LabelSelector own = policy.getSpec().getPodSelector();
        Stream<NetworkPolicyPeer> peers = Stream.concat(
                peers(policy.getSpec().getIngress(), each -> each.getFrom()),
                peers(policy.getSpec().getEgress(), each -> each.getTo()));
        return Stream.concat(
                Stream.of(finder(Role.LIMITS, policy, own == null ? Selector.EVERYTHING : own)),
                peers.filter(peer -> peer.getPodSelector() != null && peer.getNamespaceSelector() == null)
                        .map(peer -> finder(Role.ADMITS, policy, peer.getPodSelector())));
    }

    private static <T> Stream<NetworkPolicyPeer> peers(List<T> rules, Function<T, List<NetworkPolicyPeer>> peers) {
        return rules == null
                ? Stream.of()
                : rules.stream().map(peers).filter(list -> list != null).flatMap(List::stream);
    }

    List<PodFinder> services() {
        return finders.stream().filter(each -> each.named().startsWith(SERVICE)).toList();
    }

    Optional<IsolatedPod> isolated(String name) {
        return isolated.stream().filter(each -> each.name().equals(name)).findFirst();
    }
}
