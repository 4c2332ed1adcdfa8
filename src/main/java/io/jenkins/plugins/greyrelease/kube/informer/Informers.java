package io.jenkins.plugins.greyrelease.kube.informer;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.jenkins.plugins.greyrelease.kube.Cluster;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.kube.Selector;
import io.jenkins.plugins.greyrelease.runtime.Ids;
import io.jenkins.plugins.greyrelease.runtime.Scheduler;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;

/**
 * The shared informer caches of all clusters. All releases in the same namespace share one watch, which is closed when
 * none of them needs it any more.
 *
 * <p>Thread-safe.
 */
public final class Informers {
    private final Scheduler scheduler;
    private final Ids ids;
    /**
     * The open caches. The key contains the {@link Cluster} instance instead of its name. After a configuration change,
     * a running release can still be using the old instance.
     */
    private final Map<Key, Shared> open = new HashMap<>();

    public Informers(Scheduler scheduler, Ids ids) {
        this.scheduler = scheduler;
        this.ids = ids;
    }

    /**
     * Returns the cache for a kind and namespace, and opens it on first use. Each call must be paired with one
     * {@link #release}. The namespace is ignored for a cluster-scoped kind.
     */
    public <T extends HasMetadata> Reflector<T> acquire(Cluster cluster, Kind<T> kind, String namespace) {
        return acquire(cluster, kind, namespace, Selector.EVERYTHING);
    }

    /** Acquires the cache for the objects that match a label selector. */
    public <T extends HasMetadata> Reflector<T> acquire(
            Cluster cluster, Kind<T> kind, String namespace, LabelSelector selector) {
        Objects.requireNonNull(namespace, "namespace");
        Reflector<T> opened;
        synchronized (this) {
            Key key = new Key(cluster, kind, kind.namespaced() ? namespace : "", selector);
            Shared shared = open.get(key);
            if (shared != null) {
                shared.users++;
                return cast(shared.reflector);
            }
            opened = new Reflector<>(cluster, kind, kind.namespaced() ? namespace : null, selector, scheduler, ids);
            open.put(key, new Shared(opened));
        }
        opened.start();
        return opened;
    }

    /** Releases a cache returned by {@link #acquire}. */
    public void release(Cluster cluster, Kind<?> kind, String namespace) {
        release(cluster, kind, namespace, Selector.EVERYTHING);
    }

    /** Releases a cache that {@link #acquire} returned for a label selector. */
    public void release(Cluster cluster, Kind<?> kind, String namespace, LabelSelector selector) {
        Shared last;
        synchronized (this) {
            Key key = new Key(cluster, kind, kind.namespaced() ? namespace : "", selector);
            Shared shared = open.get(key);
            if (shared == null) {
                throw new IllegalStateException("cache " + key + " was released more often than it was acquired");
            }
            last = --shared.users == 0 ? open.remove(key) : null;
        }
        if (last != null) {
            last.reflector.close();
        }
    }

    /** The scheduler that the caches use for their retries. */
    public Scheduler scheduler() {
        return scheduler;
    }

    /** How many watches are open. */
    public synchronized int size() {
        return open.size();
    }

    private record Key(Cluster cluster, Kind<?> kind, String namespace, LabelSelector selector) {
        @Override
        public boolean equals(Object other) {
            return other instanceof Key key
                    && cluster == key.cluster
                    && kind.equals(key.kind)
                    && namespace.equals(key.namespace)
                    && selector.equals(key.selector);
        }

        @Override
        public int hashCode() {
            return Objects.hash(System.identityHashCode(cluster), kind, namespace, selector);
        }

        @Override
        public String toString() {
            return cluster.name() + "/" + namespace + "/" + kind.plural();
        }
    }

    /** The cast is safe, because the map key includes the kind. */
    @SuppressWarnings("unchecked")
    private static <T extends HasMetadata> Reflector<T> cast(Reflector<?> reflector) {
        return (Reflector<T>) reflector;
    }

    private static final class Shared {
        private final Reflector<?> reflector;
        private int users = 1;

        Shared(Reflector<?> reflector) {
            this.reflector = reflector;
        }
    }
}
