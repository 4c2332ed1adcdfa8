package io.jenkins.plugins.greyrelease.release.state;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.jenkins.plugins.greyrelease.kube.Cluster;
import io.jenkins.plugins.greyrelease.manifest.WorkloadKind;
import io.jenkins.plugins.greyrelease.runtime.Futures;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/**
 * Finds an app's workload if only its name is known. Preflight accepts a workload as the app only if no earlier
 * {@link WorkloadKind} has the same name, so the first match is the app.
 */
public final class WorkloadLookup {
    private WorkloadLookup() {}

    /** @param kind the only kind to read; if empty, the other kinds are read when there is no such Deployment */
    public static CompletableFuture<Optional<HasMetadata>> find(
            Cluster cluster, String namespace, String name, Optional<WorkloadKind> kind) {
        return KubeCalls.find(cluster, kind.orElse(WorkloadKind.DEPLOYMENT).kind(), namespace, name)
                .thenCompose(found -> found.isPresent() || kind.isPresent()
                        ? CompletableFuture.completedFuture(found)
                        : ofOtherKind(cluster, namespace, name, WorkloadKind.DEPLOYMENT));
    }

    /** Finds a workload of any kind but one. Kinds that the account is not allowed to read are skipped. */
    public static CompletableFuture<Optional<HasMetadata>> ofOtherKind(
            Cluster cluster, String namespace, String name, WorkloadKind excluded) {
        return Futures.all(Stream.of(WorkloadKind.values())
                        .filter(kind -> kind != excluded)
                        .map(kind -> KubeCalls.ifPermitted(KubeCalls.find(cluster, kind.kind(), namespace, name)))
                        .toList())
                .thenApply(all -> all.stream()
                        .flatMap(Optional::stream)
                        .flatMap(Optional::stream)
                        .findFirst());
    }
}
