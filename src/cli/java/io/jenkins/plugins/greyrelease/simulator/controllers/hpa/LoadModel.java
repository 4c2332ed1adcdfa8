package io.jenkins.plugins.greyrelease.simulator.controllers.hpa;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The load on the apps of one simulated cluster. Pod metrics are derived from this load. An app is identified by the
 * name of its stable Deployment. The app's load is spread over both the stable and the canary pods.
 *
 * <p>Threads: the simulation thread only.
 */
public final class LoadModel {

    /** How the load is distributed over the pods. */
    public enum Sharing {
        /**
         * The pods that serve traffic share the total load. Doubling the number of pods halves the load on each pod.
         */
        SHARED,
        /**
         * Every running pod has the full load regardless of the pod count, as with a memory leak or a queue that is
         * never drained.
         */
        PER_POD
    }

    /**
     * One metric of one app.
     *
     * @param metric {@code cpu} (millicores), {@code memory} (bytes) or the name of a custom metric
     * @param trace the total or per-pod load, depending on {@code sharing}
     */
    public record Load(String metric, LoadTrace trace, Sharing sharing) {

        /** Creates a CPU load that the serving pods share. The trace gives the total in millicores. */
        public static Load cpu(LoadTrace trace) {
            return new Load("cpu", trace, Sharing.SHARED);
        }
    }

    private record Key(String namespace, String app, String metric) {}

    private final Map<Key, Load> loads = new HashMap<>();

    private final Map<String, Long> background = new HashMap<>();

    /** Adds to the millicores that a node uses outside of its pods. */
    public void addBackground(String node, long millicores) {
        background.merge(node, millicores, Long::sum);
    }

    long background(String node) {
        return background.getOrDefault(node, 0L);
    }

    /** Sets an app's load for one metric, replacing any earlier load for that metric. */
    public LoadModel put(String namespace, String app, Load load) {
        loads.put(new Key(namespace, app, load.metric()), load);
        return this;
    }

    /**
     * Multiplies the shared loads of all apps by {@code factor}, starting at time {@code at}. See
     * {@link LoadTrace#times}.
     */
    public void times(double factor, Duration at) {
        loads.replaceAll((key, load) -> load.sharing() == Sharing.PER_POD
                ? load
                : new Load(load.metric(), load.trace().times(factor, at), load.sharing()));
    }

    /** Multiplies the shared loads of one app by {@code factor}, starting at time {@code at}. */
    public void times(String namespace, String app, double factor, Duration at) {
        loads.replaceAll((key, load) ->
                key.namespace().equals(namespace) && key.app().equals(app) && load.sharing() == Sharing.SHARED
                        ? new Load(load.metric(), load.trace().times(factor, at), load.sharing())
                        : load);
    }

    /**
     * Returns an app's load for one metric. Returns empty if no such load is defined, which simulates a cluster without
     * a metrics server.
     */
    public Optional<Load> of(String namespace, String app, String metric) {
        return Optional.ofNullable(loads.get(new Key(namespace, app, metric)));
    }

    /** Whether the app has any load. */
    public boolean hasLoad(String namespace, String app) {
        return loads.keySet().stream()
                .anyMatch(key -> key.namespace().equals(namespace) && key.app().equals(app));
    }
}
