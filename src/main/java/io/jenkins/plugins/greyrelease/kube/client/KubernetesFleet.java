package io.jenkins.plugins.greyrelease.kube.client;

import io.jenkins.plugins.greyrelease.kube.fleet.ClusterSpec;
import io.jenkins.plugins.greyrelease.kube.fleet.Fleet;
import io.jenkins.plugins.greyrelease.kube.fleet.FleetMember;
import io.jenkins.plugins.greyrelease.kube.fleet.FleetSpec;
import io.jenkins.plugins.greyrelease.runtime.Scheduler;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * The clusters of a fleet, each opened by the first call to it.
 *
 * <p>Thread-safe. Logins are read on a few threads of this class's own, so they may block; those threads end half a
 * minute after their last use.
 */
public final class KubernetesFleet implements AutoCloseable {
    /** Threads that read logins: one may hang without delaying the other clusters. */
    private static final int LOGINS = 4;

    private final List<KubernetesCluster> clusters = new ArrayList<>();
    private final ThreadPoolExecutor blocking;
    private final Fleet fleet;

    /**
     * Does not connect yet.
     *
     * @param logins supplies the present login of a cluster; called every half minute while there are calls, and when a
     *     server refuses the login; may block; may throw an {@link IllegalStateException} whose message, without
     *     secrets, says why there is none
     */
    public KubernetesFleet(FleetSpec spec, Function<ClusterSpec, ClusterLogin> logins, Scheduler scheduler) {
        this(spec, logins, scheduler, ApiTimeouts.USUAL);
    }

    /** @param patience how long an answer may take */
    public KubernetesFleet(
            FleetSpec spec, Function<ClusterSpec, ClusterLogin> logins, Scheduler scheduler, ApiTimeouts patience) {
        blocking = new ThreadPoolExecutor(LOGINS, LOGINS, 30, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), work -> {
            Thread thread = new Thread(work, "grey-release-login");
            thread.setDaemon(true);
            thread.setContextClassLoader(KubernetesFleet.class.getClassLoader());
            return thread;
        });
        blocking.allowCoreThreadTimeOut(true);
        blocking.setRejectedExecutionHandler(new ThreadPoolExecutor.DiscardPolicy());
        List<FleetMember> members = new ArrayList<>();
        for (ClusterSpec each : spec.clusters()) {
            ApiSessions sessions = new ApiSessions(each.name(), () -> logins.apply(each), scheduler, blocking);
            KubernetesCluster cluster = new KubernetesCluster(each.name(), sessions, scheduler, patience);
            clusters.add(cluster);
            members.add(new FleetMember(each, cluster));
        }
        fleet = new Fleet(members, spec.builds());
    }

    /** The fleet for releases. */
    public Fleet fleet() {
        return fleet;
    }

    /**
     * The version and clock of a cluster's API server.
     *
     * @param cluster a name of the fleet
     * @return fails with a {@link io.jenkins.plugins.greyrelease.kube.KubeException}
     */
    public CompletableFuture<ServerFacts> about(String cluster) {
        return clusters.stream()
                .filter(each -> each.name().equals(cluster))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("no cluster " + cluster))
                .about();
    }

    /** Ends all connections and their threads. Calls under way fail as UNREACHABLE. */
    @Override
    public void close() {
        clusters.forEach(KubernetesCluster::close);
        blocking.shutdown();
    }
}
