package io.jenkins.plugins.greyrelease.release.overview;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.kube.fleet.Fleet;
import io.jenkins.plugins.greyrelease.kube.fleet.FleetMember;
import io.jenkins.plugins.greyrelease.manifest.WorkloadKind;
import io.jenkins.plugins.greyrelease.release.state.KubeCalls;
import io.jenkins.plugins.greyrelease.runtime.Causes;
import io.jenkins.plugins.greyrelease.runtime.Futures;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The responses of a fleet's clusters to one query.
 *
 * @param answers by cluster, in fleet order
 * @param errors by cluster, for the failed requests
 */
public record FleetResponses<T>(Map<String, T> answers, Map<String, String> errors) {

    /** Queries all clusters concurrently. Never fails. */
    public static <T> CompletableFuture<FleetResponses<T>> all(
            Fleet fleet, Function<FleetMember, CompletableFuture<T>> query) {
        List<FleetMember> members = fleet.members();
        Map<String, String> errors = new TreeMap<>();
        return Futures.all(members.stream()
                        .map(member -> query.apply(member)
                                .thenApply(Optional::of)
                                .exceptionally(failure -> {
                                    synchronized (errors) {
                                        errors.put(member.name(), Causes.describe(failure));
                                    }
                                    return Optional.empty();
                                }))
                        .toList())
                .thenApply(all -> {
                    Map<String, T> answers = new LinkedHashMap<>();
                    for (int i = 0; i < all.size(); i++) {
                        String name = members.get(i).name();
                        all.get(i).ifPresent(answer -> answers.put(name, answer));
                    }
                    return new FleetResponses<>(answers, errors);
                });
    }

    /** Lists objects in the cluster's configured namespaces, or in all namespaces if none is configured. */
    public static <T extends HasMetadata> CompletableFuture<List<T>> list(
            FleetMember member, Kind<T> kind, LabelSelector selector) {
        return Futures.all(namespaces(member)
                        .map(namespace -> member.cluster().list(kind, namespace, selector))
                        .toList())
                .thenApply(listings -> listings.stream()
                        .flatMap(listing -> listing.items().stream())
                        .toList());
    }

    /** Returns the cluster's configured namespaces, or null for all namespaces. */
    private static Stream<String> namespaces(FleetMember member) {
        List<String> namespaces = member.spec().namespaces();
        return namespaces.isEmpty() ? Stream.of((String) null) : namespaces.stream();
    }

    /** Like {@link #list}, for all kinds of workloads. Only the Deployments have to be readable. */
    static CompletableFuture<List<HasMetadata>> workloads(
            FleetMember member, LabelSelector selector, OptionalReads optional) {
        List<CompletableFuture<List<HasMetadata>>> lists = new ArrayList<>();
        for (WorkloadKind kind : WorkloadKind.values()) {
            if (kind == WorkloadKind.DEPLOYMENT) {
                lists.add(list(member, kind.kind(), selector));
            } else {
                namespaces(member)
                        .forEach(namespace -> lists.add(optional.read(
                                List.of(kind, Objects.toString(namespace, ""), selector),
                                () -> KubeCalls.listIfServed(member.cluster(), kind.kind(), namespace, selector))));
            }
        }
        return Futures.all(lists)
                .thenApply(all -> all.stream().flatMap(List::stream).toList());
    }
}
