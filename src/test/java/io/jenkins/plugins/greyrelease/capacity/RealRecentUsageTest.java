package io.jenkins.plugins.greyrelease.capacity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.jenkins.plugins.greyrelease.http.HttpCaller;
import io.jenkins.plugins.greyrelease.http.LiveClients;
import io.jenkins.plugins.greyrelease.http.RetryPolicy;
import io.jenkins.plugins.greyrelease.http.RetryingClient;
import io.jenkins.plugins.greyrelease.http.ServiceLogin;
import io.jenkins.plugins.greyrelease.kube.contract.RealClusters;
import io.jenkins.plugins.greyrelease.kube.fleet.Fleet;
import io.jenkins.plugins.greyrelease.metric.DebianPrometheus;
import io.jenkins.plugins.greyrelease.metric.MetricServers;
import io.jenkins.plugins.greyrelease.metric.PrometheusSource;
import io.jenkins.plugins.greyrelease.runtime.LiveScheduler;
import io.jenkins.plugins.greyrelease.runtime.RandomIds;
import io.jenkins.plugins.greyrelease.simulator.VirtualTime;
import io.jenkins.plugins.greyrelease.step.FakeHost;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the queries of {@code rebalance} in a real Prometheus. Run by {@code testbed/prometheus/rebalance}. */
class RealRecentUsageTest {
    private static final double GIB = 1L << 30;

    private final long now = Instant.now().getEpochSecond();
    private final StringBuilder cpu = new StringBuilder();
    private final StringBuilder memory = new StringBuilder();

    @TempDir
    private Path folder;

    /** Records a series every 30 seconds, between two times that are given in minutes from now. */
    private void series(String labels, double cores, double gibibytes, int from, int to) {
        for (long at = now + from * 60L; at <= now + to * 60L; at += 30) {
            cpu.append(
                    "container_cpu_usage_seconds_total{%s} %s %d\n".formatted(labels, 5000 + cores * (at - now), at));
            memory.append("container_memory_working_set_bytes{%s} %s %d\n".formatted(labels, gibibytes * GIB, at));
        }
    }

    @Test
    void nodesAndPodsHaveTheirRecordedUsage() throws Exception {
        String programs = System.getProperty("grey.prometheus", "");
        assumeTrue(!programs.isEmpty(), "requires the Prometheus binaries. Run testbed/prometheus/rebalance");
        String operator = "cluster=\"a\",node=\"n1\",instance=\"10.0.0.1:10250\"";
        String cart = ",namespace=\"shop\",pod=\"cart-1\"";
        series(operator + ",id=\"/\"", 9, 40, -20, 10);
        series(operator + cart + ",id=\"/pod\"", 2.5, 3, -20, 10);
        series(operator + cart + ",container=\"app\",job=\"kubelet\"", 2, 2, -20, 10);
        series(operator + cart + ",container=\"app\",job=\"second\"", 2, 2, -20, 10);
        series(operator + cart + ",container=\"proxy\"", 0.5, 1, -20, 10);
        series("cluster=\"b\",node=\"n1\",id=\"/\"", 99, 99, -20, 10);
        series("cluster=\"a\",instance=\"plain\",id=\"/\"", 4, 8, -20, 10);
        series("cluster=\"a\",node=\"no-root\",namespace=\"shop\",pod=\"x\",container=\"app\"", 1, 1, -20, 10);
        series("cluster=\"a\",node=\"no-root\",namespace=\"shop\",pod=\"y\",container=\"app\"", 2, 2, -20, 10);
        series("cluster=\"a\",node=\"no-root\",namespace=\"shop\",pod=\"gone\",container=\"app\"", 7, 7, -20, -3);
        series("cluster=\"a\",node=\"just-scraped\",id=\"/\"", 8, 8, -1, 10);
        series("cluster=\"a\",node=\"stale\",id=\"/\"", 8, 8, -20, -3);
        Path history = Files.writeString(folder.resolve("history"), cpu + "" + memory + "# EOF\n");

        RecentUsage usage;
        try (DebianPrometheus server = DebianPrometheus.start(Path.of(programs), folder, history);
                LiveScheduler scheduler = new LiveScheduler(2, Throwable::printStackTrace)) {
            Fleet fleet = FakeHost.clusters(new VirtualTime()).fleet().fleet();
            MetricServers servers = new MetricServers(
                    "prometheus",
                    "prometheus",
                    PrometheusSource::new,
                    server.url(),
                    ServiceLogin.Anonymous::new,
                    new HttpCaller(
                            "Prometheus",
                            new RetryingClient(
                                    LiveClients.of(HttpClient.newBuilder(), Optional.empty()),
                                    scheduler,
                                    new RandomIds(),
                                    RetryPolicy.USUAL)));
            usage = RealClusters.answer(
                    RecentUsageQueries.read(servers, fleet, fleet.members().get(0), "cluster", Instant.now()));
        }

        assertThat(used(usage.nodes()))
                .isEqualTo(Map.of("n1", "9 40Gi", "plain", "4 8Gi", "no-root", "3 3Gi", "just-scraped", "8 8Gi"));
        assertThat(used(usage.pods()))
                .isEqualTo(Map.of("shop/cart-1", "2500m 3Gi", "shop/x", "1 1Gi", "shop/y", "2 2Gi"));
    }

    private static Map<String, String> used(Map<String, RecentUsage.Sample> samples) {
        Map<String, String> used = new TreeMap<>();
        samples.forEach((name, sample) -> used.put(
                name,
                AmountText.cpu(sample.used().cpu()) + " "
                        + AmountText.memory(sample.used().memory())));
        return used;
    }
}
