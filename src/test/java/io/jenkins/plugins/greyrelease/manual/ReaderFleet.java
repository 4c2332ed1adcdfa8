package io.jenkins.plugins.greyrelease.manual;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.jenkins.plugins.greyrelease.cli.ServedClusters;
import io.jenkins.plugins.greyrelease.cli.Shell;
import io.jenkins.plugins.greyrelease.cli.bench.ServedRegistries;
import io.jenkins.plugins.greyrelease.image.build.ImageLabels;
import io.jenkins.plugins.greyrelease.metric.RecordedRelease;
import io.jenkins.plugins.greyrelease.runtime.TestTimeout;
import io.jenkins.plugins.greyrelease.simulator.VirtualTime;
import io.jenkins.plugins.greyrelease.simulator.registry.FakeRegistry;
import io.jenkins.plugins.greyrelease.simulator.registry.SampleImage;
import io.jenkins.plugins.greyrelease.simulator.registry.SimulatedNetwork;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * The clusters, services and files that a reader of the manual is assumed to have. All services run on the loopback
 * address.
 */
final class ReaderFleet implements AutoCloseable {
    /** The point in time used in the manual's example of a {@code grey gate} replay. */
    private static final Instant REPLAYED = Instant.parse("2026-12-20T10:15:00Z");

    private static final String FLEET = """
        clusters:
          - {name: gd9-a, idc: gd9, context: gd9-a}
          - {name: gd9-b, idc: gd9, context: gd9-b, testEnvironments: {prefix: env-, quota: {pods: 9}}}
          - {name: nh-a, idc: nh, context: nh-a}
        registries: [{name: test, url: "%s"}]
        prometheus: {url: "%s"}
        """;
    private static final String OTHER_OBJECTS = """
        apiVersion: apps/v1
        kind: Deployment
        metadata: {name: legacy, namespace: pay}
        spec:
          replicas: 1
          selector: {matchLabels: {app: legacy}}
          template:
            metadata: {labels: {app: legacy}}
            spec:
              containers: [{name: app, image: "%s/pay/legacy:1"}]
        ---
        apiVersion: gateway.networking.k8s.io/v1
        kind: HTTPRoute
        metadata: {name: cart, namespace: default}
        spec:
          parentRefs: [{name: public}]
          rules: [{backendRefs: [{name: cart, port: 80}]}]
        """;
    private static final String JENKINSFILE = """
        node {
          canaryBatch(app: 'cart', namespace: 'shop', image: "harbor.test.example/shop/cart:${params.TAG}",
              batches: [1, 'rest']) {
            sh 'test "$BRANCH_NAME" = main'
          }
          junit 'results.xml'
          archiveArtifacts 'results.xml'
        }
        """;

    private final RecordedRelease release =
            RecordedRelease.of("shop", new SplittableRandom(3), 1, 20, Duration.ofMinutes(6));
    private final CompletableFuture<String> postedEvent = new CompletableFuture<>();
    private final ServedRegistries registries = new ServedRegistries(new SimulatedNetwork(new VirtualTime()));
    private final HttpServer services;
    private final ServedClusters clusters;
    private final String kubeconfig;

    ReaderFleet(Shell shell) throws IOException {
        services = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        services.createContext("/api/v1/query", this::respondAsPrometheus);
        services.createContext("/pods", this::receiveEvent);
        services.start();
        FakeRegistry registry = registryWithAnAppOnAnOldBase();

        shell.file("manifests/cart.yaml", Manual.read(Path.of("examples/fleet/manifests/cart.yaml")));
        shell.file("manifests/rules.yaml", Manual.read(Path.of("examples/traffic/rules.yaml")));
        shell.file("manifests/others.yaml", OTHER_OBJECTS.formatted(registry.host()));
        shell.file("fleet.yaml", FLEET.formatted(registry.url(), servicesUrl()));
        clusters = ServedClusters.of(shell.path("fleet.yaml"), shell.path("manifests"));
        kubeconfig = shell.file("kubeconfig", clusters.kubeconfig());

        shell.file("Jenkinsfile", JENKINSFILE);
        shell.file("nodes.csv", "node,rack\ngd9-a-node-1,r1\n");
        shell.file("secrets/cmdb", "token");
        shell.file("smoke-test.sh", "#!/bin/sh\ntest \"$GREY_APP\" = cart\n");
        Files.setPosixFilePermissions(shell.path("smoke-test.sh"), PosixFilePermissions.fromString("rwx------"));
    }

    /** Returns the path of the kubeconfig. */
    String kubeconfig() {
        return kubeconfig;
    }

    String receiverUrl() {
        return servicesUrl() + "/pods";
    }

    String awaitPostedEvent() throws Exception {
        return postedEvent.get(TestTimeout.MINUTES, TimeUnit.MINUTES);
    }

    private String servicesUrl() {
        return "http://127.0.0.1:" + services.getAddress().getPort();
    }

    private FakeRegistry registryWithAnAppOnAnOldBase() throws IOException {
        FakeRegistry registry = registries.add("test").open();
        SampleImage old = tomcat("1");
        SampleImage released = tomcat("2");
        registry.put("base/tomcat", "1", old);
        registry.put("base/tomcat", "2", released);
        registry.put("base/tomcat", "released", released);
        Map<String, String> base = Map.of(
                ImageLabels.BASE_NAME,
                registry.host() + "/base/tomcat:released",
                ImageLabels.BASE_DIGEST,
                old.digest());
        registry.put("pay/legacy", "1", SampleImage.of("legacy", 10).annotated(base));
        return registry;
    }

    private static SampleImage tomcat(String version) {
        return SampleImage.of("tomcat " + version, 10)
                .annotated(Map.of(ImageLabels.TYPE, "tomcat", ImageLabels.VERSION, version));
    }

    private void receiveEvent(HttpExchange exchange) throws IOException {
        postedEvent.complete(new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
        exchange.sendResponseHeaders(204, -1);
        exchange.close();
    }

    private void respondAsPrometheus(HttpExchange exchange) throws IOException {
        Instant time = Instant.parse(exchange.getRequestURI().getQuery().replaceFirst(".*&time=", ""));
        ObjectNode response = new ObjectMapper().createObjectNode();
        ArrayNode result =
                response.putObject("data").put("resultType", "vector").putArray("result");
        release.reading((int) Duration.between(REPLAYED, time).toSeconds()).forEach((pod, count) -> {
            addSeries(result, pod.name(), "all", count.all());
            addSeries(result, pod.name(), "part", count.bad());
        });
        byte[] body = response.toString().getBytes(StandardCharsets.UTF_8);
        exchange.sendResponseHeaders(200, body.length);
        exchange.getResponseBody().write(body);
        exchange.close();
    }

    private static void addSeries(ArrayNode result, String pod, String counter, double value) {
        ObjectNode series = result.addObject();
        series.putObject("metric").put("cluster", "gd9-a").put("pod", pod).put("counter", counter);
        series.putArray("value").add(0).add(String.valueOf(value));
    }

    @Override
    public void close() {
        services.stop(0);
        registries.close();
        clusters.close();
    }
}
