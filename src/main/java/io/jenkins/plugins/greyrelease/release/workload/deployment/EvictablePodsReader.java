package io.jenkins.plugins.greyrelease.release.workload.deployment;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.jenkins.plugins.greyrelease.kube.Cluster;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.kube.Listing;
import io.jenkins.plugins.greyrelease.kube.Selector;
import io.jenkins.plugins.greyrelease.release.snapshot.AppObjects;
import io.jenkins.plugins.greyrelease.release.state.KubeCalls;
import io.jenkins.plugins.greyrelease.release.state.ReleaseLabels;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import io.jenkins.plugins.greyrelease.release.traffic.TrafficObjects;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Reads the objects that {@link EvictablePods} needs. They come directly from the API server, not from a cache. */
public final class EvictablePodsReader {
    private EvictablePodsReader() {}

    /**
     * Reads one app's Deployments and their dependent objects.
     *
     * @return empty if the Deployment does not exist. The future can fail with a
     *     {@link io.jenkins.plugins.greyrelease.kube.KubeException}
     */
    public static CompletableFuture<Optional<EvictablePods.Sides>> of(Cluster cluster, String namespace, String app) {
        return KubeCalls.find(cluster, Kind.DEPLOYMENT, namespace, app)
                .thenCompose(stable -> stable.isEmpty()
                        ? CompletableFuture.completedFuture(Optional.empty())
                        : sides(cluster, stable.get()).thenApply(Optional::of));
    }

    private static CompletableFuture<EvictablePods.Sides> sides(Cluster cluster, Deployment stable) {
        String namespace = stable.getMetadata().getNamespace();
        LabelSelector selector = stable.getSpec().getSelector();
        CompletableFuture<Optional<Deployment>> canary = canaryName(stable)
                .map(name -> KubeCalls.find(cluster, Kind.DEPLOYMENT, namespace, name))
                .orElse(CompletableFuture.completedFuture(Optional.empty()));
        var sets = list(cluster, Kind.REPLICA_SET, namespace, selector);
        var pods = list(cluster, Kind.POD, namespace, selector);
        var services = list(cluster, Kind.SERVICE, namespace, Selector.EVERYTHING);
        var slices = list(cluster, Kind.ENDPOINT_SLICE, namespace, Selector.EVERYTHING);
        return CompletableFuture.allOf(canary, sets, pods, services, slices).thenApply(all -> {
            AppObjects objects = new AppObjects(
                    Optional.of(stable),
                    canary.join(),
                    sets.join(),
                    pods.join(),
                    services.join(),
                    slices.join(),
                    List.of(),
                    List.of(),
                    TrafficObjects.NONE,
                    List.of());
            return new EvictablePods.Sides(
                    stable, canary.join(), sets.join(), pods.join(), objects.serving(pods.join()));
        });
    }

    /** The name of this Deployment's canary, or empty if no release is in progress. */
    public static Optional<String> canaryName(Deployment stable) {
        String release = Workloads.label(stable, ReleaseLabels.RELEASE);
        return release.isEmpty()
                ? Optional.empty()
                : Optional.of(stable.getMetadata().getName() + "-" + release);
    }

    private static <T extends HasMetadata> CompletableFuture<List<T>> list(
            Cluster cluster, Kind<T> kind, String namespace, LabelSelector selector) {
        return KubeCalls.orElse(cluster.list(kind, namespace, selector).thenApply(Listing::items), List.of());
    }
}
