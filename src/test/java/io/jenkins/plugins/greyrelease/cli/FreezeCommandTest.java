package io.jenkins.plugins.greyrelease.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.jenkins.plugins.greyrelease.cli.option.ExitCodes;
import io.jenkins.plugins.greyrelease.kube.fleet.FleetReader;
import io.jenkins.plugins.greyrelease.manifest.Manifests;
import io.jenkins.plugins.greyrelease.runtime.Json;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FreezeCommandTest {
    private static final String FLEET = """
            clusters:
              - {name: east, context: east, labels: {stage: prod}}
              - {name: west, context: west, labels: {stage: test}}
            """;
    private static final String OBJECTS = """
            apiVersion: apps/v1
            kind: Deployment
            metadata: {name: cart, namespace: shop}
            spec:
              replicas: 3
              selector: {matchLabels: {app: cart}}
              template:
                metadata: {labels: {app: cart}}
                spec: {containers: [{name: cart, image: 'cart:1'}]}
            """;
    private static final String NAMESPACE = """
            ---
            {apiVersion: v1, kind: ConfigMap, metadata: {name: kube-root-ca.crt, namespace: grey-freezes}}
            """;
    private static final String RUN = "run --app shop/cart --image cart:2 --batches 1,rest --no-check";

    @TempDir
    private Path dir;

    private VirtualFleet fleet;

    @BeforeEach
    void clusters() throws IOException {
        fleet = fleet(OBJECTS + NAMESPACE);
    }

    @Test
    void aFreezeBlocksReleasesInTheSelectedClustersUntilItIsLifted() throws Exception {
        assertThat(grey(
                        ExitCodes.OK,
                        "freeze set sale --clusters stage:prod --until 2030-01-02 --zone Asia/Shanghai --reason Sale"))
                .isEqualTo("set sale in east: no releases until 2030-01-01T16:00:00Z\n");

        assertThat(grey(ExitCodes.BAD_INPUT, RUN)).contains("releases are frozen in east", "nothing was changed");
        assertThat(grey(ExitCodes.OK, "status")).startsWith("releases are frozen in east: freeze sale");
        assertThat(Json.readTree(grey(ExitCodes.OK, "status --json"))
                        .get("frozen")
                        .findValuesAsText("cluster"))
                .containsExactly("east");
        assertThat(grey(ExitCodes.OK, "freeze lift sale")).isEqualTo("lifted sale in east\n");
        assertThat(grey(ExitCodes.OK, "freeze list")).isEqualTo("no cluster is frozen\n");
        grey(ExitCodes.OK, RUN);
    }

    @Test
    void anOverrideIsListedAndAppearsInTheLogOfTheRelease() throws Exception {
        grey(
                ExitCodes.OK,
                "freeze set nights --clusters east --window FREQ=DAILY;BYHOUR=22 --window-length 2h --reason Policy");

        assertThat(grey(ExitCodes.OK, "freeze override --app shop/cart --reason INC-42"))
                .contains("[east] freezes are overridden for shop/cart", "[west] no freeze is set");

        assertThat(grey(ExitCodes.OK, RUN)).contains("releasing in a frozen cluster", "INC-42");
        assertThat(grey(ExitCodes.OK, "freeze list"))
                .contains("nights in east: releases only in the window FREQ=DAILY;BYHOUR=22 for 2h (UTC)")
                .contains("override for shop/cart in east", "INC-42", "release window nights is closed until");
    }

    @Test
    void statusShowsWhyAReleaseWaitsAndTheReleaseCanBeRolledBack() throws Exception {
        grey(ExitCodes.OK, "freeze set sale --from 2026-01-05T08:30 --reason Sale");

        assertThat(grey(ExitCodes.ABORTED, RUN + " --capacity surge --soak 40m"))
                .contains("the cluster is frozen: freeze sale")
                .doesNotContain("grey resume'");

        JsonNode release = Json.readTree(grey(ExitCodes.OPEN, "status --json")).at("/releases/0");
        assertThat(release.at("/clusters/0/waiting/for").asText()).isEqualTo("freeze");
        grey(ExitCodes.OK, "rollback --app shop/cart");
    }

    @Test
    void aFreezeDoesNotBlockAFailover() throws Exception {
        grey(ExitCodes.OK, "freeze set sale --reason Sale");
        grey(ExitCodes.OK, "failover --from east --to west --namespaces shop");
    }

    @Test
    void clustersThatMissedAFreezeAreNamed() throws Exception {
        fleet.cluster("west").port().down();
        assertThat(grey(ExitCodes.OPEN, "freeze set sale --reason Sale"))
                .contains("set sale in east:", "freeze sale was not set in west");
    }

    @Test
    void aMissingNamespaceIsExplained() throws Exception {
        fleet = fleet(OBJECTS);
        assertThat(grey(ExitCodes.OPEN, "freeze set sale --reason Sale"))
                .contains("namespace grey-freezes does not exist. Apply examples/rbac/freezes.yaml");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            set sale                                                       | --reason
            set Sale! --reason x                                           | must be a valid DNS label
            set sale --reason x --until tomorrow                           | is not a valid time
            set sale --reason x --until 2020-01-01                         | is in the past
            set sale --reason x --from 2030-02-01 --until 2030-01-01       | must be later than --from
            set sale --reason x --zone Mars                                | is not a valid time zone
            set sale --reason x --window FREQ=DAILY                        | --window-length
            set sale --reason x --window daily --window-length 1h          | is not a valid RFC 5545 recurrence rule
            set sale --reason x --clusters stage:prd                       | matches no cluster
            lift sael                                                      | no selected cluster has a freeze named
            override --app shop/cart                                       | --reason is required
            override --app shop/cart --reason x --duration 2d              | must be from 1s to 24h
            """)
    void invalidInputIsExplained(String arguments, String error) throws Exception {
        assertThat(grey(ExitCodes.BAD_INPUT, "freeze " + arguments)).contains(error);
        assertThat(fleet.writes()).noneMatch(write -> write.endsWith("ConfigMap"));
    }

    private VirtualFleet fleet(String objects) throws IOException {
        return new VirtualFleet(
                FleetReader.read("fleet.yaml", FLEET),
                Manifests.load(Path.of(new Shell(dir).file("objects.yaml", objects)), "default"),
                List.of());
    }

    private String grey(int expected, String line) throws Exception {
        Shell shell = new Shell(dir);
        List<String> args = new ArrayList<>(List.of(line.split(" ")));
        args.addAll(List.of("--fleet", shell.file("fleet.yaml", FLEET)));
        args.addAll(List.of("--kubeconfig", shell.file("kubeconfig", VirtualFleet.KUBECONFIG)));
        VirtualFleet.Result result = fleet.grey(Duration.ofHours(1), args.toArray(String[]::new));
        assertThat(result.code()).as(result.output()).isEqualTo(expected);
        return result.output();
    }
}
