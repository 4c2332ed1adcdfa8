package io.jenkins.plugins.greyrelease.simulator.apiserver;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.kube.WatchListener;

/**
 * One change that the server stored.
 *
 * @param version the resourceVersion assigned to the change
 * @param who the writer
 * @param verb {@code create}, {@code update}, {@code status}, {@code patch}, {@code scale} or {@code delete}
 * @param before null for a new object
 * @param after null for a deleted object
 */
public record StoredChange<T extends HasMetadata>(
        long version, String who, String verb, Kind<T> kind, T before, T after) {

    /** The corresponding watch event type. */
    public WatchListener.Type type() {
        if (before == null) {
            return WatchListener.Type.ADDED;
        }
        return after == null ? WatchListener.Type.DELETED : WatchListener.Type.MODIFIED;
    }

    /** The object after the change, or its last state if it was deleted. */
    public T object() {
        return after == null ? before : after;
    }

    /** Receives every change synchronously and in order, before any cache does. Must not write to the server. */
    @FunctionalInterface
    public interface Observer {
        void stored(StoredChange<?> change);
    }
}
