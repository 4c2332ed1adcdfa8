package io.jenkins.plugins.greyrelease.autoscaler;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.jenkins.plugins.greyrelease.capacity.UsageSample;
import io.jenkins.plugins.greyrelease.kube.Cluster;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.kube.KubeException;
import io.jenkins.plugins.greyrelease.kube.Listing;
import io.jenkins.plugins.greyrelease.kube.Selector;
import io.jenkins.plugins.greyrelease.runtime.Causes;
import io.jenkins.plugins.greyrelease.runtime.Futures;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/** Reads the objects and metrics needed for a scaling decision about one app in one cluster. */
final class AppReader {
    private final Cluster cluster;
    private final AutoscaledApp app;
    private final MetricQueries queries;

    AppReader(Cluster cluster, AutoscaledApp app, MetricQueries queries) {
        this.cluster = cluster;
        this.app = app;
        this.queries = queries;
    }

    /**
     * Reads the app's objects. If any read fails, the future fails with the first {@link KubeException} that occurred.
     * A cluster without KEDA is not an error.
     */
    CompletableFuture<ScaledAppSnapshot> read() {
        return cluster.get(Kind.DEPLOYMENT, app.namespace(), app.app()).thenCompose(this::readRelatedObjects);
    }

    private CompletableFuture<ScaledAppSnapshot> readRelatedObjects(Deployment deployment) {
        var pods = items(Kind.POD, deployment.getSpec().getSelector());
        var hpas = items(Kind.HPA, Selector.EVERYTHING);
        var scaled = items(Kind.SCALED_OBJECT, Selector.EVERYTHING)
                .exceptionally(failure -> noneIfNotServed(Causes.of(failure)));
        return CompletableFuture.allOf(pods, hpas, scaled)
                .thenApply(all -> new ScaledAppSnapshot(deployment, pods.join(), hpas.join(), scaled.join()));
    }

    private static <T> List<T> noneIfNotServed(Throwable cause) {
        if (notServed(cause)) {
            return List.of();
        }
        throw new CompletionException(cause);
    }

    private static boolean notServed(Throwable cause) {
        return cause instanceof KubeException kube && kube.reason() == KubeException.Reason.NOT_FOUND;
    }

    /** Returns one reading for each scaling policy of the app, in order. The future never fails. */
    CompletableFuture<List<MetricReading>> measure(ScaledAppSnapshot objects) {
        List<CompletableFuture<MetricReading>> readings =
                app.targets().stream().map(source -> measure(source, objects)).toList();
        return Futures.all(readings);
    }

    private CompletableFuture<MetricReading> measure(ScalingTarget source, ScaledAppSnapshot objects) {
        if (source instanceof ScalingTarget.Query query) {
            return queries.read(app, query);
        }
        ScalingTarget.Resource resource = (ScalingTarget.Resource) source;
        return items(Kind.POD_METRICS, objects.deployment().getSpec().getSelector())
                .handle((metrics, failure) -> failure == null
                        ? PodUsage.of(
                                resource,
                                objects.pods(),
                                metrics.stream()
                                        .map(UsageSample::of)
                                        .flatMap(Optional::stream)
                                        .toList())
                        : new MetricReading.Failed(source.name(), describe(Causes.of(failure))));
    }

    private static String describe(Throwable cause) {
        return notServed(cause)
                ? "the cluster does not serve the metrics.k8s.io API. Install"
                        + " metrics-server, or use a 'query' policy instead"
                : cause.getMessage();
    }

    private <T extends HasMetadata> CompletableFuture<List<T>> items(Kind<T> kind, LabelSelector selector) {
        return cluster.list(kind, app.namespace(), selector).thenApply(Listing::items);
    }
}
