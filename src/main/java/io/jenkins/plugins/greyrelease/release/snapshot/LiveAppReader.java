package io.jenkins.plugins.greyrelease.release.snapshot;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.LabelSelectorBuilder;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import io.jenkins.plugins.greyrelease.kube.Cluster;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.kube.Listing;
import io.jenkins.plugins.greyrelease.kube.PolicyKind;
import io.jenkins.plugins.greyrelease.kube.Selector;
import io.jenkins.plugins.greyrelease.release.state.KubeCalls;
import io.jenkins.plugins.greyrelease.release.state.ReleaseLabels;
import io.jenkins.plugins.greyrelease.release.state.RolloutSettings;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import io.jenkins.plugins.greyrelease.release.traffic.FoundRoute;
import io.jenkins.plugins.greyrelease.release.traffic.Policy;
import io.jenkins.plugins.greyrelease.release.traffic.TrafficObjects;
import io.jenkins.plugins.greyrelease.release.traffic.VersionServices;
import io.jenkins.plugins.greyrelease.runtime.Futures;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads one app's objects directly from the API server. The cost depends on the size of the app, not of its namespace.
 *
 * <p>Pods and revisions are listed by the app's selector. That list lacks the revisions whose labels do not match, for
 * example because a release has temporarily removed the labels. Such revisions are known from the cache, and a second
 * request lists them by template hash. Any revision that is still missing is read by name, as are the owners of the
 * listed pods. A revision is therefore missed only if it has none of the app's labels, owns none of the app's pods, and
 * is not cached.
 *
 * <p>An app's Services and autoscalers cannot be listed with a selector. Their names therefore come from the caches,
 * and each object is read by name. A new Service or autoscaler is seen only after it has reached the cache.
 */
final class LiveAppReader {
    private final WorkloadModel model;
    private final Cluster cluster;
    private final RolloutSettings settings;
    private final LabelSelector selector;

    /** @param selector the workload's selector */
    LiveAppReader(WorkloadModel model, Cluster cluster, RolloutSettings settings, LabelSelector selector) {
        this.model = model;
        this.cluster = cluster;
        this.settings = settings;
        this.selector = selector;
    }

    /**
     * Reads the app's objects. If a read fails, the future fails with a {@code KubeException}.
     *
     * @param known the cached objects
     */
    CompletableFuture<AppObjects> read(AppObjects known) {
        var stable = find(model.kind(), settings.app());
        var canary = find(model.kind(), settings.canaryName());
        var revisions = revisions(known);
        var pods = list(Kind.POD, selector);
        var services = readAgain(Kind.SERVICE, known.services());
        var slices = slices(known.services());
        var hpas = readAgain(Kind.HPA, known.hpas());
        var scaledObjects = readAgain(Kind.SCALED_OBJECT, known.scaledObjects());
        var traffic = traffic(known.traffic());
        var related = related(known.related());
        return CompletableFuture.allOf(
                        stable, canary, revisions, pods, services, slices, hpas, scaledObjects, traffic, related)
                .thenCompose(all -> unselected(revisions.join(), pods.join(), known)
                        .thenApply(others -> new AppObjects(
                                stable.join(),
                                canary.join(),
                                joined(revisions.join(), others),
                                pods.join(),
                                services.join(),
                                slices.join(),
                                hpas.join(),
                                scaledObjects.join(),
                                traffic.join(),
                                related.join())));
    }

    /** Nodes come from the cache, because a large cluster cannot list them for every write. */
    private CompletableFuture<List<HasMetadata>> related(List<HasMetadata> known) {
        return Futures.all(model.related().stream()
                        .map(kind -> kind.namespaced()
                                ? list(kind.untyped(), Selector.EVERYTHING)
                                : CompletableFuture.completedFuture(known.stream()
                                        .filter(kind.type()::isInstance)
                                        .toList()))
                        .toList())
                .thenApply(lists -> lists.stream().flatMap(List::stream).toList());
    }

    /**
     * Lists the revisions that match the selector. Also lists the app's revisions that are known from the cache but do
     * not match the selector.
     */
    private CompletableFuture<List<HasMetadata>> revisions(AppObjects known) {
        CompletableFuture<List<HasMetadata>> selected = list(model.revisionKind(), selector);
        List<String> hashes = known.relevantRevisions(selector).stream()
                .map(revision ->
                        Optional.ofNullable(revision.getMetadata().getLabels()).orElse(Map.of()))
                .filter(labels -> !Selector.matches(selector, labels))
                .flatMap(labels -> Stream.ofNullable(labels.get(model.revisionLabel())))
                .distinct()
                .toList();
        return hashes.isEmpty()
                ? selected
                : selected.thenCombine(
                        list(model.revisionKind(), anyOf(model.revisionLabel(), hashes)), LiveAppReader::mergeDistinct);
    }

    /** Removes duplicates. A revision whose labels change between two list calls can appear in both results. */
    private static List<HasMetadata> mergeDistinct(List<HasMetadata> some, List<HasMetadata> more) {
        Set<String> existing = names(some);
        return joined(
                some,
                more.stream()
                        .filter(revision ->
                                !existing.contains(revision.getMetadata().getName()))
                        .toList());
    }

    /** Reads the revisions that the list calls did not return. Each one is read by name. */
    private CompletableFuture<List<HasMetadata>> unselected(List<HasMetadata> found, List<Pod> pods, AppObjects known) {
        Set<String> names = new TreeSet<>(names(known.relevantRevisions(selector)));
        for (Pod pod : pods) {
            Workloads.controller(pod.getMetadata())
                    .filter(owner -> model.revisionKind().kind().equals(owner.getKind()))
                    .ifPresent(owner -> names.add(owner.getName()));
        }
        names.removeAll(names(found));
        return findAll(model.revisionKind(), names);
    }

    private CompletableFuture<List<EndpointSlice>> slices(List<Service> services) {
        if (services.isEmpty()) {
            return CompletableFuture.completedFuture(List.of());
        }
        return list(Kind.ENDPOINT_SLICE, anyOf(AppInformers.SERVICE_NAME, names(services)));
    }

    private static LabelSelector anyOf(String key, Collection<String> values) {
        return new LabelSelectorBuilder()
                .addNewMatchExpression()
                .withKey(key)
                .withOperator("In")
                .withValues(List.copyOf(values))
                .endMatchExpression()
                .build();
    }

    /**
     * Reads the routes, the ReferenceGrants, and the policy copies that this release created, from the API server. The
     * original policies and the other workloads are taken from the caches.
     */
    private CompletableFuture<TrafficObjects> traffic(TrafficObjects known) {
        Map<Boolean, List<Policy>> copies = known.policies().stream()
                .collect(Collectors.partitioningBy(
                        each -> VersionServices.isGeneratedBy(each.object(), settings.release())));
        Map<PolicyKind, Kind<GenericKubernetesResource>> kinds = new TreeMap<>();
        copies.get(true).forEach(copy -> kinds.put(copy.type(), copy.kind()));
        CompletableFuture<List<Policy>> policies = CompletableFuture.completedFuture(copies.get(false));
        for (var kind : kinds.entrySet()) {
            policies = policies.thenCombine(
                    list(kind.getValue(), Selector.of(Map.of(ReleaseLabels.RELEASE, settings.release()))),
                    (some, more) -> joined(
                            some,
                            more.stream()
                                    .map(each -> new Policy(kind.getKey(), kind.getValue(), each))
                                    .toList()));
        }
        var routes = routes(known.routes());
        var grants = known.grants().isEmpty()
                ? CompletableFuture.completedFuture(known.grants())
                : list(Kind.REFERENCE_GRANT, Selector.EVERYTHING);
        return CompletableFuture.allOf(routes, grants)
                .thenCombine(
                        policies,
                        (done, all) -> new TrafficObjects(routes.join(), all, known.neighbours(), grants.join()));
    }

    private CompletableFuture<List<FoundRoute<?>>> routes(List<FoundRoute<?>> known) {
        CompletableFuture<List<FoundRoute<?>>> all = CompletableFuture.completedFuture(List.of());
        for (FoundRoute<?> route : known) {
            all = all.thenCombine(reread(route), LiveAppReader::joined);
        }
        return all;
    }

    private <T extends HasMetadata> CompletableFuture<List<FoundRoute<T>>> reread(FoundRoute<T> known) {
        if (!known.mayBeChangedBy(settings.release(), settings.traffic())) {
            return CompletableFuture.completedFuture(List.of(known));
        }
        ObjectMeta metadata = known.object().getMetadata();
        return KubeCalls.find(cluster, known.backend().kind(), metadata.getNamespace(), metadata.getName())
                .thenApply(found -> found.map(known::orNewer).stream().toList());
    }

    private <T extends HasMetadata> CompletableFuture<List<T>> readAgain(Kind<T> kind, List<T> known) {
        return findAll(kind, names(known));
    }

    private <T extends HasMetadata> CompletableFuture<List<T>> findAll(Kind<T> kind, Collection<String> names) {
        CompletableFuture<List<T>> all = CompletableFuture.completedFuture(List.of());
        for (String name : names) {
            all = all.thenCombine(
                    find(kind, name), (some, one) -> joined(some, one.stream().toList()));
        }
        return all;
    }

    private <T extends HasMetadata> CompletableFuture<Optional<T>> find(Kind<T> kind, String name) {
        return KubeCalls.find(cluster, kind, settings.namespace(), name);
    }

    private <T extends HasMetadata> CompletableFuture<List<T>> list(Kind<T> kind, LabelSelector labelSelector) {
        return cluster.list(kind, settings.namespace(), labelSelector).thenApply(Listing::items);
    }

    private static Set<String> names(List<? extends HasMetadata> objects) {
        Set<String> names = new TreeSet<>();
        objects.forEach(each -> names.add(each.getMetadata().getName()));
        return names;
    }

    private static <T> List<T> joined(List<T> some, List<? extends T> more) {
        List<T> all = new ArrayList<>(some);
        all.addAll(more);
        return all;
    }
}
