package io.jenkins.plugins.greyrelease.kube;

/** Receives the events of a {@link Watch}. Calls never overlap and must not block. */
public interface WatchListener<T> {

    /** What happened to an object. */
    enum Type {
        ADDED,
        MODIFIED,
        DELETED
    }

    /**
     * Called once, first, when the server has accepted the watch. This shows that the server is reachable, although no
     * event may follow for minutes.
     */
    void opened();

    /** Called when an object enters, changes in or leaves the watched set. {@code object} is its last state. */
    void event(Type type, T object);

    /** Nothing changed up to this resourceVersion. */
    void bookmark(String resourceVersion);

    /**
     * Called when the watch ends other than by {@link Watch#close}: the connection was lost, or the version is EXPIRED
     * and the caller must relist.
     */
    void closed(KubeException cause);
}
