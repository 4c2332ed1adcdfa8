package io.jenkins.plugins.greyrelease.step.gate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.jenkins.plugins.greyrelease.http.HttpCaller;
import io.jenkins.plugins.greyrelease.http.RetryPolicy;
import io.jenkins.plugins.greyrelease.http.RetryingClient;
import io.jenkins.plugins.greyrelease.http.ServiceLogin;
import io.jenkins.plugins.greyrelease.kube.fleet.ClusterSpec;
import io.jenkins.plugins.greyrelease.metric.ClusterPods;
import io.jenkins.plugins.greyrelease.metric.HttpSource;
import io.jenkins.plugins.greyrelease.metric.MetricServers;
import io.jenkins.plugins.greyrelease.metric.MetricSource;
import io.jenkins.plugins.greyrelease.metric.PrometheusSource;
import io.jenkins.plugins.greyrelease.metric.VersionMetrics;
import io.jenkins.plugins.greyrelease.simulator.SeededIds;
import io.jenkins.plugins.greyrelease.simulator.VirtualTime;
import io.jenkins.plugins.greyrelease.simulator.service.FakeNetwork;
import io.jenkins.plugins.greyrelease.step.RefusedException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** The pods of a StatefulSet have the same names in every cluster, so a shared server must keep the clusters apart. */
class MetricScopesTest {
    private static final List<ClusterSpec> FLEET = List.of(ClusterSpec.simulated("a"), ClusterSpec.simulated("b"));

    private static VersionMetrics metrics(MetricSource source, String url, String hashPrefix) {
        VirtualTime time = new VirtualTime();
        RetryingClient client = new RetryingClient(
                new FakeNetwork(time), time, new SeededIds(new SplittableRandom(1)), RetryPolicy.USUAL);
        MetricServers servers = new MetricServers(
                "shared",
                source.name(),
                () -> source,
                url,
                ServiceLogin.Anonymous::new,
                new HttpCaller("metrics", client));
        BatchVersions versions = new BatchVersions(
                "a",
                Map.of("controller-revision-hash", hashPrefix + "5d8f"),
                Map.of("controller-revision-hash", hashPrefix + "7b9c"));
        return new MetricScopes(servers, MetricGateArgs.from(Map.of()).requests(), FLEET, "x7f2a")
                .metrics(
                        FLEET.get(0),
                        versions.podNames("shop", "db"),
                        Optional.of(new ClusterPods(null, "shop", versions.selectors())));
    }

    @Test
    void sharedSourceWithoutClusterLabelsIsRejectedForAStatefulSet() {
        assertThatThrownBy(() -> metrics(new HttpSource(), "https://metrics.example", "db-"))
                .isInstanceOf(RefusedException.class)
                .hasMessageContaining("they have the same names in every cluster");
        assertThat(metrics(new HttpSource(), "https://CLUSTER.example", "db-")
                        .pods()
                        .pattern())
                .isEqualTo("db-[0-9][0-9]*");
        assertThat(metrics(new HttpSource(), "https://metrics.example", "")
                        .pods()
                        .pattern())
                .isEqualTo("db-.....");
    }

    @Test
    void podListReplacesTheClusterLabelOnlyForADaemonSet() {
        assertThat(metrics(new PrometheusSource(), "https://metrics.example", "db-")
                        .scope()
                        .hasPodList())
                .isFalse();
        assertThat(metrics(new PrometheusSource(), "https://metrics.example", "")
                        .scope()
                        .hasPodList())
                .isTrue();
    }
}
