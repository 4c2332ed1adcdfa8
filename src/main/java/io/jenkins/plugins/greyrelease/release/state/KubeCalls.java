package io.jenkins.plugins.greyrelease.release.state;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.jenkins.plugins.greyrelease.kube.Cluster;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.kube.KubeException;
import io.jenkins.plugins.greyrelease.kube.KubeException.Reason;
import io.jenkins.plugins.greyrelease.kube.Listing;
import io.jenkins.plugins.greyrelease.kube.Selector;
import io.jenkins.plugins.greyrelease.manifest.WorkloadKind;
import io.jenkins.plugins.greyrelease.runtime.Futures;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** Unwraps the results and failures of calls to {@code kube.Cluster}. */
public final class KubeCalls {
    private KubeCalls() {}

    /**
     * Returns the {@code KubeException} behind a failure. Any other exception is a bug in this program, and is
     * converted to a SERVER_ERROR that includes the exception's message.
     */
    public static KubeException cause(String cluster, String operation, Throwable failure) {
        return KubeException.of(cluster, operation, failure);
    }

    /** Gets an object. Returns empty if the object or its kind does not exist. */
    public static <T extends HasMetadata> CompletableFuture<Optional<T>> find(
            Cluster cluster, Kind<T> kind, String namespace, String name) {
        return orElse(cluster.get(kind, namespace, name).thenApply(Optional::of), Optional.empty());
    }

    /** Lists the objects of a kind. Returns an empty list if the kind is optional and the cluster does not serve it. */
    public static <T extends HasMetadata> CompletableFuture<List<T>> listIfServed(
            Cluster cluster, Kind<T> kind, String namespace, LabelSelector selector) {
        CompletableFuture<List<T>> items =
                cluster.list(kind, namespace, selector).thenApply(Listing::items);
        return kind.everywhere() ? items : orElse(items, List.of());
    }

    /**
     * Returns the result of the call. If the call fails with NOT_FOUND because the object or its kind does not exist,
     * returns {@code absent} instead.
     */
    public static <T> CompletableFuture<T> orElse(CompletableFuture<T> call, T absent) {
        return call.exceptionally(failure -> {
            KubeException cause = cause("", "", failure);
            if (cause.reason() == Reason.NOT_FOUND) {
                return absent;
            }
            throw cause;
        });
    }

    /** Lists the Deployments, StatefulSets and DaemonSets of a namespace. */
    public static CompletableFuture<List<HasMetadata>> workloads(Cluster cluster, String namespace) {
        return Futures.all(Stream.of(WorkloadKind.values())
                        .map(each -> listIfServed(cluster, each.kind(), namespace, Selector.EVERYTHING))
                        .toList())
                .thenApply(lists -> lists.stream().flatMap(List::stream).toList());
    }

    /** Returns the result of a call that needs an optional role, or empty if the account lacks the permission. */
    public static <T> CompletableFuture<Optional<T>> ifPermitted(CompletableFuture<T> call) {
        return call.thenApply(Optional::of).exceptionally(failure -> {
            KubeException cause = cause("", "", failure);
            if (cause.reason() == Reason.FORBIDDEN && cause.status() == 403) {
                return Optional.empty();
            }
            throw cause;
        });
    }
}
