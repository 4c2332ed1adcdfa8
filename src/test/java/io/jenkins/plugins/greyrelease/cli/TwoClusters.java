package io.jenkins.plugins.greyrelease.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.jenkins.plugins.greyrelease.cli.option.ExitCodes;
import io.jenkins.plugins.greyrelease.kube.fleet.FleetReader;
import io.jenkins.plugins.greyrelease.manifest.Manifests;
import io.jenkins.plugins.greyrelease.release.freeze.FreezeStore;
import io.jenkins.plugins.greyrelease.step.environment.EnvironmentRig;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;

/** Runs command lines against the simulated clusters east and west, which run shop/cart, shop/tax and pay/bank. */
final class TwoClusters {
    static final String RELEASE = " --image reg.example/shop/cart:2 --batches 1,rest --no-check";

    private static final String FLEET = """
            clusters:
              - {name: east, context: east, simulate: {nodes: 3, racks: 3, nodeCpu: 16, nodeMemory: 64Gi}}
              - {name: west, context: west, simulate: {nodes: 3, racks: 3, nodeCpu: 16, nodeMemory: 64Gi},
                 testEnvironments: {prefix: env-, quota: {pods: 9}}}
            registries: [{name: main, url: 'https://reg.example'}]
            """;

    private static final String APP = """
            apiVersion: apps/v1
            kind: Deployment
            metadata: {name: %2$s, namespace: %1$s}
            spec:
              replicas: 3
              selector: {matchLabels: {app: %2$s}}
              template:
                metadata: {labels: {app: %2$s}}
                spec:
                  containers:
                    - {name: app, image: 'reg.example/%1$s/%2$s:1', resources: {requests: {cpu: 2, memory: 4Gi}}}
            ---
            """;

    final VirtualFleet fleet;
    final Shell shell;

    TwoClusters(Path directory) throws IOException {
        shell = new Shell(directory);
        shell.file("fleet.yaml", FLEET);
        shell.file("kubeconfig", VirtualFleet.KUBECONFIG);
        String objects = APP.formatted("shop", "cart") + APP.formatted("shop", "tax") + APP.formatted("pay", "bank")
                + "{apiVersion: v1, kind: ConfigMap, metadata: {name: other, namespace: " + FreezeStore.NAMESPACE
                + "}}";
        fleet = new VirtualFleet(
                FleetReader.read("fleet.yaml", FLEET),
                Manifests.load(Path.of(shell.file("cluster.yaml", objects)), "default"),
                List.of("reg.example/shop/cart:2", "reg.example/shop/cart:3", "reg.example/shop/tax:2"));
    }

    /** Runs a command line, in which {@code DIR} stands for the test's directory. */
    VirtualFleet.Result grey(String line) throws InterruptedException, ExecutionException {
        List<String> words = new ArrayList<>(Stream.of(line.split(" "))
                .map(word -> word.replace("DIR", shell.path("").toString()))
                .toList());
        words.addAll(
                words.contains("--") ? words.indexOf("--") : words.size(),
                List.of(
                        "--fleet",
                        shell.path("fleet.yaml").toString(),
                        "--kubeconfig",
                        shell.path("kubeconfig").toString()));
        return fleet.grey(Duration.ofMinutes(30), words.toArray(String[]::new));
    }

    /** Runs a command line that must end with the exit code, and returns its output. */
    String grey(int code, String line) throws InterruptedException, ExecutionException {
        VirtualFleet.Result result = grey(line);
        assertThat(result.code()).as(line + "\n" + result.output()).isEqualTo(code);
        return result.output();
    }

    /** Runs a command line that must succeed, and parses all of its standard output. */
    JsonNode json(String line) throws Exception {
        grey(ExitCodes.OK, line);
        return new ObjectMapper()
                .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
                .readTree(fleet.stdout());
    }

    /** Creates a test environment of shop in west that has expired, and returns its name. */
    String expiredEnvironment() {
        return EnvironmentRig.expired(fleet.cluster("west").server(), "main");
    }

    /** Leaves a release of shop/cart in its first batch, without an owner. */
    void interruptRelease() throws InterruptedException, ExecutionException {
        assertThat(grey("run shop/cart --soak 40m" + RELEASE).interrupted()).isTrue();
    }
}
