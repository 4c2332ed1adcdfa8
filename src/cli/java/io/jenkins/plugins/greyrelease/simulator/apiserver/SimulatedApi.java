package io.jenkins.plugins.greyrelease.simulator.apiserver;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.Pod;
import io.jenkins.plugins.greyrelease.kube.DeleteOptions;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.kube.KubeException;
import io.jenkins.plugins.greyrelease.kube.Patch;
import java.util.List;
import java.util.Optional;

/**
 * A simulated API server as its own controllers see it: the rules of the real one, answered at once. Calls fail with
 * {@link KubeException}. Objects are never changed in place, by anybody: build a changed copy and write it.
 *
 * <p>{@code who} names the writer (field manager and user), such as {@code deployment-controller}.
 */
public interface SimulatedApi {

    /** Name of the simulated cluster. */
    String cluster();

    /** A live read. */
    <T extends HasMetadata> T get(Kind<T> kind, String namespace, String name);

    /** A live read of an object that may not exist. */
    default <T extends HasMetadata> Optional<T> find(Kind<T> kind, String namespace, String name) {
        try {
            return Optional.of(get(kind, namespace, name));
        } catch (KubeException e) {
            if (e.reason() != KubeException.Reason.NOT_FOUND) {
                throw e;
            }
            return Optional.empty();
        }
    }

    /** A live list by namespace and name; null for all namespaces. */
    <T extends HasMetadata> List<T> list(Kind<T> kind, String namespace, LabelSelector selector);

    /** Creates; honours {@code generateName}. */
    <T extends HasMetadata> T create(String who, Kind<T> kind, T object);

    /** Replaces spec and metadata, never status; raises the generation if the spec changed. */
    <T extends HasMetadata> T update(String who, Kind<T> kind, T object);

    /** Replaces status only. */
    <T extends HasMetadata> T updateStatus(String who, Kind<T> kind, T object);

    /** The binding subresource: gives a pod its node. */
    Pod bind(String who, String namespace, String pod, String node);

    /** Changes part of the object, not its status. */
    <T extends HasMetadata> T patch(String who, Kind<T> kind, String namespace, String name, Patch patch);

    /** Sets {@code spec.replicas} through the scale subresource. */
    <T extends HasMetadata> T scale(String who, Kind<T> kind, String namespace, String name, int replicas);

    /** Deletes, with finalizers, grace and propagation as the real server has them. */
    <T extends HasMetadata> void delete(String who, Kind<T> kind, String namespace, String name, DeleteOptions options);

    /** Deletes in the background, unless the object is gone already. */
    default void deleteIfPresent(String who, Kind<?> kind, HasMetadata seen) {
        String namespace = seen.getMetadata().getNamespace();
        String name = seen.getMetadata().getName();
        find(kind, namespace, name).ifPresent(live -> delete(who, kind, namespace, name, DeleteOptions.BACKGROUND));
    }

    /** The eviction subresource: asks the budgets first. */
    void evict(String who, String namespace, String pod, DeleteOptions options);

    /** The shared informer of this kind: a cache that lags behind the server as the cluster's settings say. */
    <T extends HasMetadata> Informer<T> informer(Kind<T> kind);
}
