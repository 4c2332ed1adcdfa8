package io.jenkins.plugins.greyrelease.simulator.service;

import io.jenkins.plugins.greyrelease.runtime.Scheduler;
import io.jenkins.plugins.greyrelease.simulator.registry.HttpCall;
import io.jenkins.plugins.greyrelease.simulator.registry.HttpReply;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/** Servers that have counted the requests of simulated pods, one of each kind. All tell the same. Thread-safe. */
public final class StandInMetrics {
    /** Requests that a pod answers in a second. */
    public static final int RATE = PodTraffic.RATE;

    private final PodTraffic traffic;
    private final Map<String, Function<HttpCall, HttpReply>> sites;
    private volatile boolean down;

    /**
     * @param newImages images whose pods may answer with errors
     */
    public StandInMetrics(Scheduler time, MonitoredPods pods, Set<String> newImages) {
        this.traffic = new PodTraffic(time, pods, newImages);
        this.sites = Map.of(
                "prometheus", new StandInPrometheus(traffic)::handle,
                "elasticsearch", new StandInElasticsearch(traffic)::handle,
                "skywalking", new StandInSkyWalking(traffic)::handle,
                "http", new StandInCounts(traffic)::handle);
    }

    /** Kinds of servers that there are, by the names of their sources. */
    public Set<String> kinds() {
        return sites.keySet();
    }

    /** Whether they are out of order. */
    public void down(boolean are) {
        down = are;
    }

    /** Whether a twentieth of the new version's answers are errors. */
    public void errors(boolean are) {
        traffic.errors(are);
    }

    /** The server of this kind. */
    public Function<HttpCall, HttpReply> site(String kind) {
        Function<HttpCall, HttpReply> site = sites.get(kind);
        return call -> down ? HttpReply.of(503) : site.apply(call);
    }
}
