package io.jenkins.plugins.greyrelease.step.gate;

import io.jenkins.plugins.greyrelease.kube.fleet.ClusterSpec;
import io.jenkins.plugins.greyrelease.metric.ClusterPods;
import io.jenkins.plugins.greyrelease.metric.CountedRequests;
import io.jenkins.plugins.greyrelease.metric.ListedPodNames;
import io.jenkins.plugins.greyrelease.metric.MetricScope;
import io.jenkins.plugins.greyrelease.metric.MetricServer;
import io.jenkins.plugins.greyrelease.metric.MetricServers;
import io.jenkins.plugins.greyrelease.metric.MetricSource;
import io.jenkins.plugins.greyrelease.metric.PrometheusSource;
import io.jenkins.plugins.greyrelease.metric.VersionMetrics;
import io.jenkins.plugins.greyrelease.metric.VersionPodNames;
import io.jenkins.plugins.greyrelease.step.RefusedException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Determines how to select the time series of one cluster on a metrics server that several clusters may share.
 *
 * @param fleet all clusters whose time series must be kept apart
 * @param release the release ID
 */
public record MetricScopes(MetricServers servers, CountedRequests requests, List<ClusterSpec> fleet, String release) {

    /** @param listed see {@link VersionMetrics#listed} */
    public VersionMetrics metrics(ClusterSpec cluster, VersionPodNames pods, Optional<ClusterPods> listed) {
        MetricServer server = server(cluster);
        Set<String> others = fleet.stream()
                .filter(each -> !each.name().equals(cluster.name())
                        && server(each).url().equals(server.url()))
                .map(this::labelValue)
                .collect(Collectors.toSet());
        MetricSource source = servers.source().get();
        boolean repeatsNames = pods.listed().filter(ListedPodNames::hasOrdinals).isPresent();
        if (repeatsNames && !others.isEmpty() && !source.name().equals(PrometheusSource.NAME)) {
            throw new RefusedException(
                    "cannot identify the pods of statefulset/" + pods.app() + " in cluster " + cluster.name()
                            + ": they have the same names in every cluster, and the metric source '" + servers.name()
                            + "' has one URL for several clusters. Put CLUSTER in the URL if each cluster has its own server or index. Otherwise, use Prometheus or logGate");
        }
        MetricScope scope = new MetricScope(
                cluster.name(), labelValue(cluster), others, release, listed.isPresent() && !repeatsNames);
        return new VersionMetrics(source, server, requests, pods, scope, listed);
    }

    private MetricServer server(ClusterSpec cluster) {
        return servers.of(cluster.name(), cluster.idc());
    }

    private String labelValue(ClusterSpec cluster) {
        return cluster.labels().getOrDefault(requests.labels().clusterLabel(), cluster.name());
    }
}
