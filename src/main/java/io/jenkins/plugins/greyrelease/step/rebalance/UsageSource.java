package io.jenkins.plugins.greyrelease.step.rebalance;

import io.jenkins.plugins.greyrelease.capacity.RecentUsage;
import io.jenkins.plugins.greyrelease.capacity.RecentUsageQueries;
import io.jenkins.plugins.greyrelease.kube.Cluster;
import io.jenkins.plugins.greyrelease.kube.fleet.FleetMember;
import io.jenkins.plugins.greyrelease.metric.MetricServers;
import io.jenkins.plugins.greyrelease.release.state.KubeCalls;
import io.jenkins.plugins.greyrelease.runtime.Scheduler;
import io.jenkins.plugins.greyrelease.step.ExternalServices;
import io.jenkins.plugins.greyrelease.step.RefusedException;
import io.jenkins.plugins.greyrelease.step.StepEnvironment;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** Chooses between metrics-server and Prometheus. */
final class UsageSource {
    private UsageSource() {}

    /** @throws RefusedException if {@code source} is not a configured Prometheus */
    static Supplier<CompletableFuture<RecentUsage>> of(StepEnvironment host, RebalanceArgs args, FleetMember member) {
        if (args.source().isEmpty()) {
            return () -> metricsServer(member.cluster(), host.scheduler());
        }
        try {
            MetricServers servers = MetricServers.prometheus(host.services().metrics(), args.source());
            return () -> RecentUsageQueries.read(
                    servers,
                    host.fleet(),
                    member,
                    args.clusterLabel(),
                    host.scheduler().now());
        } catch (IllegalStateException e) {
            throw new RefusedException(e.getMessage() + " (" + ExternalServices.CONFIG_LOCATION + ")");
        }
    }

    private static CompletableFuture<RecentUsage> metricsServer(Cluster cluster, Scheduler scheduler) {
        return Leftovers.retry(scheduler)
                .call(() -> KubeCalls.orElse(
                        RecentUsage.fromMetricsApi(cluster, scheduler).thenApply(Optional::of),
                        Optional.<RecentUsage>empty()))
                .thenApply(
                        usage -> usage.orElseThrow(
                                () -> new RefusedException(
                                        "cannot rebalance cluster " + cluster.name()
                                                + ": it does not serve metrics.k8s.io. Install metrics-server, or set 'source' to a Prometheus")));
    }
}
