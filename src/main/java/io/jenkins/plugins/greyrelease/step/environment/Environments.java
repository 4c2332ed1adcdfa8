package io.jenkins.plugins.greyrelease.step.environment;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.jenkins.plugins.greyrelease.kube.Cluster;
import io.jenkins.plugins.greyrelease.kube.DeleteOptions;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.kube.KubeException;
import io.jenkins.plugins.greyrelease.kube.KubeException.Reason;
import io.jenkins.plugins.greyrelease.kube.WriteOptions;
import io.jenkins.plugins.greyrelease.kube.fleet.EnvironmentsSpec;
import io.jenkins.plugins.greyrelease.kube.fleet.FleetMember;
import io.jenkins.plugins.greyrelease.runtime.Futures;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Finds and deletes the test environments of one cluster. */
public record Environments(Cluster cluster, EnvironmentsSpec settings) {

    /** Returns empty if the cluster does not allow test environments. */
    public static Optional<Environments> in(FleetMember member) {
        return member.spec().testEnvironments().map(settings -> new Environments(member.cluster(), settings));
    }

    public CompletableFuture<List<Environment>> list() {
        return cluster.list(Kind.NAMESPACE, null, EnvironmentLabels.ALL).thenApply(listing -> listing.items().stream()
                .flatMap(each -> Environment.of(each, settings).stream())
                .toList());
    }

    /** Lists the environments that have expired by the cluster's clock, and are not yet being deleted. */
    public CompletableFuture<List<Environment>> expired() {
        return list().thenCompose(all -> all.isEmpty()
                ? CompletableFuture.completedFuture(all)
                : now().thenApply(now -> all.stream()
                        .filter(each -> !each.isTerminating() && each.isExpired(now))
                        .toList()));
    }

    /** Deletes the expired environments, and returns them. One that has been renewed since it was listed survives. */
    public CompletableFuture<List<Environment>> deleteExpired() {
        return expired().thenCompose(this::deleteUnchanged);
    }

    /** Deletes those of the environments that have not changed since they were read, and returns them. */
    public CompletableFuture<List<Environment>> deleteUnchanged(List<Environment> seen) {
        return Futures.all(seen.stream()
                        .map(each -> Futures.recover(
                                delete(each).thenApply(done -> List.of(each)),
                                Environments::hasChanged,
                                List.<Environment>of()))
                        .toList())
                .thenApply(all -> all.stream().flatMap(List::stream).toList());
    }

    private static boolean hasChanged(Throwable cause) {
        return cause instanceof KubeException kube
                && (kube.reason() == Reason.CONFLICT || kube.reason() == Reason.NOT_FOUND);
    }

    /** Fails with CONFLICT if the namespace has changed since it was read. */
    public CompletableFuture<Void> delete(Environment seen) {
        if (seen.isTerminating()) {
            return CompletableFuture.completedFuture(null);
        }
        ObjectMeta meta = seen.object().getMetadata();
        DeleteOptions options = DeleteOptions.of(DeleteOptions.Propagation.BACKGROUND, meta.getUid())
                .at(meta.getResourceVersion());
        return cluster.delete(Kind.NAMESPACE, null, seen.name(), options);
    }

    /** Reads the API server's clock from the response to a dry run. */
    CompletableFuture<Instant> now() {
        ObjectMeta probe = new ObjectMetaBuilder()
                .withGenerateName(settings.prefix() + "clock-")
                // An admission policy can require this label of every namespace.
                .addToLabels(BaseNamespace.ENFORCE, "restricted")
                .build();
        return cluster.create(Kind.NAMESPACE, namespace(probe), WriteOptions.DRY_RUN)
                .thenApply(created -> Instant.parse(created.getMetadata().getCreationTimestamp()));
    }

    static GenericKubernetesResource namespace(ObjectMeta metadata) {
        GenericKubernetesResource namespace = new GenericKubernetesResource();
        namespace.setApiVersion(Kind.NAMESPACE.apiVersion());
        namespace.setKind(Kind.NAMESPACE.kind());
        namespace.setMetadata(metadata);
        return namespace;
    }
}
