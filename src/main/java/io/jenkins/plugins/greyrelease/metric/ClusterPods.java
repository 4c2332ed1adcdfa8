package io.jenkins.plugins.greyrelease.metric;

import io.fabric8.kubernetes.api.model.LabelSelector;
import io.jenkins.plugins.greyrelease.kube.Cluster;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.runtime.Causes;
import io.jenkins.plugins.greyrelease.runtime.Futures;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/**
 * Collects the pod names of both versions in one cluster while a gate runs. The names are used to filter metrics. The
 * filter is needed if one metrics server covers several clusters. Such a server also returns the app's pods in the
 * other clusters, because those pods have the same template hash.
 *
 * <p>Thread-safe.
 */
public final class ClusterPods {
    private final Cluster cluster;
    private final String namespace;
    private final List<LabelSelector> selectors;
    private final Set<String> names = ConcurrentHashMap.newKeySet();

    /** The names in the last listing, for each selector. */
    private volatile List<Set<String>> latest = List.of();

    /** @param selectors one label selector for each version that has pods, the new version first */
    public ClusterPods(Cluster cluster, String namespace, List<LabelSelector> selectors) {
        this.cluster = cluster;
        this.namespace = namespace;
        this.selectors = List.copyOf(selectors);
    }

    /**
     * Lists the pods again and returns all names seen so far. If the API server is unreachable, the known names are
     * returned, so that the measurement can continue. The future fails only if no pod names are known yet.
     */
    CompletableFuture<Set<String>> refresh() {
        return Futures.all(selectors.stream()
                        .map(selector -> cluster.list(Kind.POD, namespace, selector))
                        .toList())
                .handle((listings, failure) -> {
                    if (failure == null) {
                        latest = listings.stream()
                                .map(listing -> listing.items().stream()
                                        .map(pod -> pod.getMetadata().getName())
                                        .collect(Collectors.toSet()))
                                .toList();
                        latest.forEach(names::addAll);
                    } else if (names.isEmpty()) {
                        throw new CompletionException(Causes.of(failure));
                    }
                    return Set.copyOf(names);
                });
    }

    /** Fills in the pods of the last listing. Earlier listings do not count, because a name can change its version. */
    VersionPodNames named(VersionPodNames pods) {
        List<Set<String>> versions = latest;
        return pods.withListed(
                versions.isEmpty() ? Set.of() : versions.get(0), versions.size() < 2 ? Set.of() : versions.get(1));
    }
}
