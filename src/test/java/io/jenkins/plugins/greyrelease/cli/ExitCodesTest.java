package io.jenkins.plugins.greyrelease.cli;

import static io.jenkins.plugins.greyrelease.cli.ExitCodesTest.Situation.GOOD_INPUT;
import static io.jenkins.plugins.greyrelease.cli.ExitCodesTest.Situation.OVERSIZED_INPUT;
import static io.jenkins.plugins.greyrelease.cli.ExitCodesTest.Situation.UNKNOWN_APP;
import static io.jenkins.plugins.greyrelease.cli.ExitCodesTest.Situation.UNKNOWN_NAMESPACE;
import static io.jenkins.plugins.greyrelease.cli.ExitCodesTest.Situation.UNREACHABLE_CLUSTER;
import static org.assertj.core.api.Assertions.assertThat;

import io.jenkins.plugins.greyrelease.cli.option.ExitCodes;
import io.jenkins.plugins.greyrelease.kube.fleet.FleetReader;
import io.jenkins.plugins.greyrelease.manifest.Manifests;
import io.jenkins.plugins.greyrelease.simulator.VirtualTime;
import io.jenkins.plugins.greyrelease.step.StepSpec;
import io.jenkins.plugins.greyrelease.step.catalog.StepCatalog;
import io.jenkins.plugins.greyrelease.step.environment.EnvironmentRig;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs every command and every step in the situations for which the manual specifies an exit code.
 *
 * <p>The test is a table with a row for each command or step and a column for each situation. Each row is first run
 * with valid input. This proves that a failure in the other situations has the intended cause. Steps run twice, with
 * {@code grey run} and with {@code grey rehearse}. The fleet has the clusters east and west, and only west fails,
 * because a partial result is most easily mistaken for success.
 */
class ExitCodesTest {
    /**
     * The time limit of a command. It is longer than the time that a release waits for an unreachable cluster before it
     * starts.
     */
    private static final Duration LIMIT = Duration.ofHours(1);

    private static final Duration SERVICE_LIMIT = Duration.ofMinutes(2);
    private static final String IMAGE = "reg.example/shop/cart:2";
    private static final String NO_CLUSTER = "contacts no cluster";
    private static final String NO_APP = "takes no app";
    private static final String NO_NAMESPACE = "takes no namespace";
    private static final String FROM_RELEASE = "takes it from the surrounding release, which has its own row";
    private static final String RELEASE = " --app {namespace}/{app} --image " + IMAGE + " --batches rest";
    private static final String TARGET = "app: '{app}', namespace: '{namespace}'";

    private static final String FLEET = """
            clusters:
              - {name: east, context: east, simulate: {nodes: 3, racks: 3, nodeCpu: 16, nodeMemory: 64Gi}}
              - {name: west, context: west, testEnvironments: {prefix: env-, quota: {pods: 9}}, simulate: {nodes: 3, racks: 3, nodeCpu: 16, nodeMemory: 64Gi}}
            registries:
              - {name: main, url: 'https://reg.example'}
              - {name: copy, url: 'https://copy.example'}
            """;

    private static final String APP = """
            apiVersion: apps/v1
            kind: Deployment
            metadata: {name: cart, namespace: shop}
            spec:
              replicas: 3
              selector: {matchLabels: {app: cart}}
              template:
                metadata: {labels: {app: cart}}
                spec:
                  containers:
                    - name: cart
                      image: reg.example/shop/cart:1
                      resources: {requests: {cpu: 2, memory: 4Gi}}
            """;

    private static final String AROUND_APP = """
            ---
            apiVersion: v1
            kind: Service
            metadata: {name: cart, namespace: shop}
            spec: {selector: {app: cart}, ports: [{port: 80}]}
            ---
            apiVersion: policy/v1
            kind: PodDisruptionBudget
            metadata: {name: cart, namespace: shop}
            spec: {maxUnavailable: 1, selector: {matchLabels: {app: cart}}}
            ---
            apiVersion: gateway.networking.k8s.io/v1
            kind: HTTPRoute
            metadata: {name: cart, namespace: shop}
            spec: {parentRefs: [{name: edge}], rules: [{backendRefs: [{name: cart, port: 80}]}]}
            """;

    @TempDir
    Path dir;

    /**
     * The situations in which each row is run. Each situation defines the exit code that the manual specifies, and a
     * pattern that the output must contain.
     */
    enum Situation {
        GOOD_INPUT(ExitCodes.OK, ""),
        UNREACHABLE_CLUSTER(ExitCodes.OPEN, "west"),
        UNKNOWN_NAMESPACE(ExitCodes.BAD_INPUT, "shpo"),
        UNKNOWN_APP(ExitCodes.BAD_INPUT, "crat"),
        OVERSIZED_INPUT(ExitCodes.BAD_INPUT, "MiB|at most|limit is|larger than the limit|too long|more than \\d+");

        final Expected expected;

        Situation(int code, String output) {
            expected = new Expected(code, output);
        }
    }

    private record Expected(int code, String output) {}

    private static List<Row> commands() {
        return List.of(
                command("plan --app {app} --namespace {namespace} --batches rest --fleet FLEET --manifests <app.yaml>")
                        .skip(UNREACHABLE_CLUSTER, NO_CLUSTER),
                command("plan-against --against live FLEET_OPTIONS" + RELEASE),
                command("rehearse").coveredBy("every step below is also rehearsed"),
                command("run FLEET_OPTIONS --no-check" + RELEASE),
                command("run FLEET_OPTIONS --no-check --app {namespace}/{app} --batches rest --manifest <new.yaml>"),
                command("run FLEET_OPTIONS --no-check --app {namespace}/{app} --batches rest"
                        + " --config from=<cart.properties>;mountPath=/etc/cart"),
                command("run FLEET_OPTIONS --no-check --app {namespace}/{app} --batches rest --earlier"),
                command("run FLEET_OPTIONS --no-check --clusters west" + RELEASE),
                command("status FLEET_OPTIONS").wholeFleet(),
                command("status FLEET_OPTIONS {namespace}/{app}"),
                command("history FLEET_OPTIONS {namespace}/{app}"),
                command("versions FLEET_OPTIONS {namespace}/{app}"),
                command("images FLEET_OPTIONS").wholeFleet(),
                control("pause"),
                control("resume --no-check"),
                control("next --no-check"),
                control("promote --yes"),
                control("rollback"),
                command("rollback FLEET_OPTIONS --app {namespace}/{app} --release x7f2a")
                        .expect(GOOD_INPUT, ExitCodes.BAD_INPUT, "x7f2a"),
                control("abort"),
                command("undo FLEET_OPTIONS {namespace}/{app}")
                        .expect(GOOD_INPUT, ExitCodes.BAD_INPUT, "has a record of a release"),
                command("simulate FLEET --manifests <app.yaml>")
                        .offline()
                        .skip(GOOD_INPUT, "serves in real time until Ctrl-C; see SimulateCommandTest"),
                command("doctor FLEET_OPTIONS --namespace {namespace}")
                        .skip(UNKNOWN_APP, NO_APP)
                        // The doctor command only checks permissions, which can be granted before the first app is
                        // deployed.
                        .expect(UNKNOWN_NAMESPACE, ExitCodes.OK, "namespace shpo has no Deployments"),
                command("gate FLEET_OPTIONS --clusters east --app {namespace}/{app} --replay REPLAY"
                                + " --old {app}-79445f78d9 --new {app}-86b9c8f58f")
                        .skip(UNREACHABLE_CLUSTER, "queries only the source of metrics")
                        .skip(GOOD_INPUT, "needs recorded metrics; see GateCommandTest")
                        // The gate command replays recorded metrics and contacts no cluster. It therefore cannot tell a
                        // misspelled name from an app that had no requests.
                        .expect(UNKNOWN_NAMESPACE, ExitCodes.FAILED, "the new version received 0 ")
                        .expect(UNKNOWN_APP, ExitCodes.FAILED, "the new version received 0 "),
                command("bench").coveredBy("creates its own simulated clusters and apps, and reads no input file"));
    }

    private static List<Row> operationCommands() {
        return List.of(
                command("isolate FLEET_OPTIONS --app {namespace}/{app} --pod worst"),
                command("isolate FLEET_OPTIONS --app {namespace}/{app} --list"),
                command("exec FLEET_OPTIONS --app {namespace}/{app} true"),
                command("exec FLEET_OPTIONS --clusters east,west --on-failure ignore --app {namespace}/{app} true"),
                command("dumps enable FLEET_OPTIONS --app {namespace}/{app} --health-check true --no-check"),
                command("dumps disable FLEET_OPTIONS --app {namespace}/{app} --no-check"),
                command("dumps list FLEET_OPTIONS --app {namespace}/{app}"),
                command("dumps download FLEET_OPTIONS --app {namespace}/{app}"),
                command("node-labels FLEET_OPTIONS --file <nodes.csv> --apply").wholeFleet(),
                command("rebalance FLEET_OPTIONS --cluster west --nodes west-node-1")
                        .wholeFleet(),
                command("capacity FLEET_OPTIONS --namespace {namespace}").skip(UNKNOWN_APP, NO_APP),
                command("capacity FLEET_OPTIONS --apply {namespace}/{app} --no-check"),
                command("racks FLEET_OPTIONS --namespace {namespace}").skip(UNKNOWN_APP, NO_APP),
                command("racks FLEET_OPTIONS --apply {namespace}/{app} --no-check"),
                command("autoscale <autoscale.yaml> FLEET_OPTIONS --dry-run"),
                command("autoscale <autoscale.yaml> FLEET_OPTIONS")
                        .keepsRunning(GOOD_INPUT, UNREACHABLE_CLUSTER, UNKNOWN_NAMESPACE, UNKNOWN_APP),
                command("events FLEET_OPTIONS --namespace {namespace}")
                        .keepsRunning(GOOD_INPUT, UNREACHABLE_CLUSTER, UNKNOWN_NAMESPACE)
                        .skip(UNKNOWN_APP, NO_APP),
                command("failover FLEET_OPTIONS --from east --to west --namespaces {namespace} --apps {app}"),
                command("failover FLEET_OPTIONS --from west --to east --namespaces {namespace} --apps {app} --back"),
                command("failover FLEET_OPTIONS --from west --to east --namespaces {namespace}")
                        .skip(UNKNOWN_APP, NO_APP)
                        // An unreachable source cluster may still serve requests, so the user has to confirm that it is
                        // shut down.
                        .expect(UNREACHABLE_CLUSTER, ExitCodes.BAD_INPUT, "add --off west"),
                command("traffic {namespace}/{app} FLEET_OPTIONS --clusters west --write RULES")
                        .keepsRunning(GOOD_INPUT, UNREACHABLE_CLUSTER, UNKNOWN_NAMESPACE, UNKNOWN_APP),
                command("env list FLEET_OPTIONS").wholeFleet(),
                command("env delete FLEET_OPTIONS --expired").wholeFleet(),
                command("freeze list FLEET_OPTIONS").wholeFleet(),
                command("freeze override FLEET_OPTIONS --app {namespace}/{app} --reason INC-42"),
                command("load-classes").coveredBy("creates its own simulated clusters, and takes no input"),
                command("init").coveredBy("contacts no cluster. InitCommandTest checks its bad input"),
                command("version").coveredBy("reads no input, and contacts no cluster"),
                command("completion").coveredBy("prints a script, and contacts no cluster"),
                command("help").coveredBy("prints text, and contacts no cluster"));
    }

    private static List<Row> steps() {
        return List.of(
                step("canaryBatch(" + TARGET + ", image: '" + IMAGE + "', batches: ['rest']) {}"),
                step("canaryBatch(" + TARGET + ", manifest: '<new.yaml>', batches: ['rest']) {}"),
                step("canaryBatch(" + TARGET + ", patch: '<patch.yaml>', batches: ['rest']) {}"),
                step("canaryBatch(" + TARGET + ", config: [from: '<cart.properties>', mountPath: '/etc/cart'],"
                        + " batches: ['rest']) {}"),
                step("blueGreen(" + TARGET + ", image: '" + IMAGE + "') {}"),
                step(
                        "releaseGroup(name: 'checkout', namespace: '{namespace}', batches: ['rest'], stages: [[[app: '{app}', image: '"
                                + IMAGE + "']]]) {}"),
                step("rollback(" + TARGET + ")"),
                step("hpaPolicy(" + TARGET + ", min: 3, max: 6, cpu: '60%')"),
                step("pdbGuard(namespace: '{namespace}', app: '{app}')"),
                step("pdbGuard(namespace: '{namespace}', fix: true)").skip(UNKNOWN_APP, NO_APP),
                step("nodeMaintenance(cluster: 'west', nodes: ['west-node-1{padding}']) { echo 'reboot' }")
                        .wholeFleet(),
                step("rebalance(cluster: 'west', nodes: ['west-node-1{padding}'])")
                        .wholeFleet(),
                step("nodeLabels(file: '<nodes.csv>', apply: true)").wholeFleet(),
                step("capacityAdvice(namespace: '{namespace}')").skip(UNKNOWN_APP, NO_APP),
                step("capacityAdvice(apply: '{namespace}/{app}')"),
                step("rackSpread(namespace: '{namespace}')").skip(UNKNOWN_APP, NO_APP),
                step("rackSpread(apply: '{namespace}/{app}')"),
                step("dumpOnFailure(" + TARGET + ", healthCheck: 'true')"),
                step("testEnvironment(cluster: 'west', base: '{namespace}', images: ['{app}': '" + IMAGE + "']) {}"),
                step("isolatePod(" + TARGET + ", pod: 'worst')"),
                step("freezeOverride(" + TARGET + ", reason: 'INC-42')"),
                step("podExec(" + TARGET + ", command: 'true')"),
                step("clusterFailover(from: 'east', to: 'west', namespaces: '{namespace}', apps: '{app}')"),
                step("clusterFailover(from: 'west', to: 'east', namespaces: '{namespace}', apps: '{app}')")
                        .expectInRun(UNREACHABLE_CLUSTER, ExitCodes.BAD_INPUT, "--yes cannot confirm"),
                step("clusterFailover(from: 'east', to: 'west', namespaces: '{namespace}', apps: '{app}', note: true)"),
                step("clusterFailover(from: 'west', to: 'east', namespaces: '{namespace}', apps: '{app}', back: true)"),
                step("buildBaseImage(type: 'java', definition: 'base', tag: '1{padding}', registry: 'main')")
                        .offline()
                        .buildsLayers(),
                step("buildImage(app: 'cart', base: 'reg.example/shop/cart:1', into: '/app', artifact: 'cart.jar', tag: '1{padding}', registry: 'main/shop')")
                        .offline()
                        .buildsLayers(),
                step("harborSync(image: '" + IMAGE + "{padding}', to: ['copy'])")
                        .offline(),
                step("sonarGate(project: 'cart{padding}')").offline(),
                step("jiraChange(issue: 'CHG-1{padding}')").offline(),
                step("gitlabReport(project: 'shop/cart', commit: '" + "a".repeat(40) + "{padding}')")
                        .offline(),
                step("manualApproval(message: 'Continue?{padding}')").offline(),
                check("metricGate(metric: 'errors{padding}', minRequests: 20)"),
                check("logGate('ERROR{padding}')"),
                check("trafficShift(weight: '5{padding}')"));
    }

    private static Stream<Row> allCommands() {
        return Stream.concat(commands().stream(), operationCommands().stream());
    }

    @Test
    void everyCommandAndEveryStepHasARow() {
        assertThat(allCommands().map(row -> row.name).distinct())
                .containsExactlyInAnyOrderElementsOf(Grey.commandNames());
        assertThat(steps().stream().map(row -> row.name).distinct())
                .containsExactlyInAnyOrderElementsOf(
                        StepCatalog.all().stream().map(StepSpec::name).toList());
    }

    @TestFactory
    Stream<DynamicTest> exitCodesFollowTheManual() {
        return Stream.of(
                        allCommands().flatMap(row -> cells(row, "")),
                        steps().stream().flatMap(row -> cells(row, "run")),
                        steps().stream().flatMap(row -> cells(row, "rehearse")))
                .flatMap(cells -> cells)
                .filter(cell -> cell.getDisplayName().matches(System.getProperty("grey.cells", ".*")));
    }

    /** @param runner the command that runs the row's step, or an empty string if the row is itself a command */
    private Stream<DynamicTest> cells(Row row, String runner) {
        return Stream.of(Situation.values())
                .filter(situation -> !row.skipped.containsKey(situation))
                .filter(situation -> !(row.buildsLayers && situation == GOOD_INPUT && runner.equals("run")))
                .map(situation -> DynamicTest.dynamicTest(
                        situation + ": " + runner + " " + row.text, () -> new Cell(row, situation, runner).check()));
    }

    private static Row command(String line) {
        return new Row(line.split(" ")[0], line);
    }

    /**
     * Returns the row of a command that controls a release in progress. No release is in progress in this test.
     * LiveCommandsTest runs these commands during a release.
     */
    private static Row control(String line) {
        return command(line + " FLEET_OPTIONS --app {namespace}/{app}")
                .expect(GOOD_INPUT, ExitCodes.BAD_INPUT, "no release of shop/cart is in progress");
    }

    private static Row step(String call) {
        return new Row(call.substring(0, call.indexOf('(')), call);
    }

    /**
     * Returns the row of a step that works only in the block of a release. The step validates its arguments even
     * outside a release.
     */
    private static Row check(String call) {
        Row row = step(call);
        row.goodText = "canaryBatch(app: 'cart', namespace: 'shop', image: '" + IMAGE + "', batches: [1, 'rest'],"
                + " clusters: ['east'], traffic: [weights: [1, 100]]) { " + call + " }";
        return row.skip(UNREACHABLE_CLUSTER, FROM_RELEASE)
                .skip(UNKNOWN_NAMESPACE, FROM_RELEASE)
                .skip(UNKNOWN_APP, FROM_RELEASE);
    }

    /**
     * A command line or a step call. Its text has placeholders for the values that the situations change: {@code
     * {namespace}} and {@code {app}}, and {@code <file>} or {@code {padding}} for oversized input. If the text has no
     * placeholder for oversized input, a command gets an oversized fleet file and a step gets an oversized namespace.
     */
    private static final class Row {
        private final String name;
        private final String text;
        private final Map<Situation, String> skipped = new EnumMap<>(Situation.class);
        private final Set<Situation> keepsRunning = EnumSet.noneOf(Situation.class);
        private final Map<Situation, Expected> exceptions = new EnumMap<>(Situation.class);
        private final Map<Situation, Expected> exceptionsInRun = new EnumMap<>(Situation.class);
        private String goodText;
        private boolean buildsLayers;

        Row(String name, String text) {
            this.name = name;
            this.text = text;
            this.goodText = text;
        }

        Row skip(Situation situation, String reason) {
            skipped.put(situation, reason);
            return this;
        }

        /** Overrides the expectation for {@code grey run}, but not for a rehearsal. */
        Row expectInRun(Situation situation, int code, String output) {
            exceptionsInRun.put(situation, new Expected(code, output));
            return this;
        }

        Row coveredBy(String reason) {
            Stream.of(Situation.values()).forEach(situation -> skip(situation, reason));
            return this;
        }

        Row wholeFleet() {
            return skip(UNKNOWN_NAMESPACE, NO_NAMESPACE).skip(UNKNOWN_APP, NO_APP);
        }

        Row offline() {
            return wholeFleet().skip(UNREACHABLE_CLUSTER, NO_CLUSTER);
        }

        /**
         * Sets the situations in which a long-running command must log the problem and keep running. Such a command
         * survives an outage and waits for missing objects to be created.
         */
        Row keepsRunning(Situation... situations) {
            keepsRunning.addAll(List.of(situations));
            return this;
        }

        /**
         * Marks a step that builds image layers. With valid input the step is only rehearsed, because a real run packs
         * the layers on other threads in real time.
         */
        Row buildsLayers() {
            buildsLayers = true;
            return this;
        }

        Row expect(Situation situation, int code, String output) {
            exceptions.put(situation, new Expected(code, output));
            return this;
        }
    }

    /** One row in one situation, with its own files and clusters. */
    private final class Cell {
        private final Row row;
        private final Situation situation;
        private final String runner;
        private final Shell shell;

        Cell(Row row, Situation situation, String runner) throws IOException {
            this.row = row;
            this.situation = situation;
            this.runner = runner;
            this.shell = new Shell(Files.createTempDirectory(dir, "cell"));
        }

        void check() throws Exception {
            writeFiles();
            VirtualFleet fleet = new VirtualFleet(
                    FleetReader.read("fleet.yaml", FLEET),
                    Manifests.load(Path.of(shell.file("cluster.yaml", APP + AROUND_APP)), "default"),
                    List.of(IMAGE));
            EnvironmentRig.createBase(fleet.cluster("west").server());
            if (needsHistory()) {
                fleet.setImage("shop", "cart", IMAGE);
            }
            if (situation == UNREACHABLE_CLUSTER) {
                fleet.cluster("west").port().down();
            }
            boolean service = row.keepsRunning.contains(situation);
            VirtualFleet.Result result =
                    row.name.equals("doctor") ? overHttp() : fleet.grey(service ? SERVICE_LIMIT : LIMIT, arguments());
            String description = situation + ": " + runner + " " + row.text + "\n" + result.output();

            assertThat(result.interrupted())
                    .as("still running; %s", description)
                    .isEqualTo(service);
            Expected expected = row.exceptions.getOrDefault(situation, situation.expected);
            if (runner.equals("run")) {
                expected = row.exceptionsInRun.getOrDefault(situation, expected);
            }
            assertThat(result.code()).as(description).isEqualTo(service ? ExitCodes.OK : expected.code());
            assertThat(Pattern.compile(expected.output())
                            .matcher(result.output())
                            .find())
                    .as("output has '%s'; %s", expected.output(), description)
                    .isTrue();
            if (result.code() == ExitCodes.BAD_INPUT) {
                assertThat(fleet.writes()).as("writes; %s", description).isEmpty();
            }
            if (!runner.isEmpty() && result.code() != ExitCodes.OK) {
                assertThat(result.output()).as(description).doesNotContain("Finished: SUCCESS");
            }
        }

        /** Runs over HTTP, because {@code doctor} tests the HTTP client itself and never waits. */
        private VirtualFleet.Result overHttp() throws IOException {
            Path fleet = Path.of(shell.file("served.yaml", FLEET));
            try (ServedClusters served = ServedClusters.of(fleet, shell.path("cluster.yaml"))) {
                shell.file("kubeconfig", served.kubeconfig());
                if (situation == UNREACHABLE_CLUSTER) {
                    served.down("west");
                }
                return new VirtualFleet.Result(shell.grey(arguments()), shell.out() + shell.err(), false);
            }
        }

        private void writeFiles() throws IOException {
            shell.file("fleet.yaml", FLEET);
            shell.file("kubeconfig", VirtualFleet.KUBECONFIG);
            shell.file("app.yaml", APP);
            shell.file(
                    "new.yaml",
                    APP.replace("cart:1", "cart:2")
                            .replace("name: cart, namespace: shop", filled("name: {app}, namespace: {namespace}")));
            shell.file("patch.yaml", "spec: {template: {metadata: {annotations: {example.com/note: patched}}}}");
            shell.file("cart.properties", "timeout=5");
            shell.file("base/image.yaml", "{from: 'reg.example/shop/cart:1', into: /app}");
            shell.file("cart.jar", "classes");
            shell.file("nodes.csv", "node,rack\neast-node-1,r1\nwest-node-1,r2\n");
            shell.file(
                    "autoscale.yaml",
                    filled("apps: [{app: {app}, namespace: {namespace}, min: 3, max: 6, policies: [{cpu: 60%}]}]"));
            Matcher input = Pattern.compile("<([\\w.]+)>").matcher(row.text);
            if (situation == OVERSIZED_INPUT && (input.find(0) || runner.isEmpty())) {
                Path oversized = shell.path(input.find(0) ? input.group(1) : "fleet.yaml");
                try (RandomAccessFile file = new RandomAccessFile(oversized.toFile(), "rw")) {
                    file.setLength(65 << 20);
                }
            }
        }

        private String filled(String text) {
            String padding = situation == OVERSIZED_INPUT ? "' + 'x' * 2000000 + '" : "";
            boolean padded = runner.isEmpty() || row.text.contains("<") || row.text.contains("{padding}");
            return text.replace(
                            "{namespace}", situation == UNKNOWN_NAMESPACE ? "shpo" : padded ? "shop" : "shop" + padding)
                    .replace("{app}", situation == UNKNOWN_APP ? "crat" : "cart")
                    .replace("{padding}", padding);
        }

        private boolean needsHistory() {
            return (row.text.startsWith("rollback(") || row.text.endsWith("--earlier"))
                    && (situation == GOOD_INPUT || situation == UNREACHABLE_CLUSTER);
        }

        private String[] arguments() throws IOException {
            String line = row.text;
            if (!runner.isEmpty()) {
                shell.file(
                        "Jenkinsfile",
                        "node {\n"
                                + filled(situation == GOOD_INPUT ? row.goodText : row.text)
                                        .replaceAll("[<>]", "") + "\n}");
                line = runner.equals("run")
                        ? "run <Jenkinsfile> --directory <.> --yes FLEET_OPTIONS"
                        : "rehearse <Jenkinsfile> --fleet FLEET --report <report.html>"
                                // A rollback needs an earlier version. A rehearsal generates such a version if no
                                // manifests are given.
                                + (needsHistory() ? "" : " --manifests <cluster.yaml>")
                                + (situation == UNREACHABLE_CLUSTER ? " --fault cluster-down=west@0s" : "");
            }
            return Stream.of(filled(line)
                            .replace("FLEET_OPTIONS", "--fleet FLEET --kubeconfig <kubeconfig>")
                            .replace("FLEET", "<fleet.yaml>")
                            .replace("RULES", "<rules.json>")
                            .replace(
                                    "REPLAY",
                                    VirtualTime.EPOCH.minus(Duration.ofHours(1)).toString())
                            .split(" "))
                    .map(word -> word.replace("<", shell.path("") + "/").replace(">", ""))
                    .toArray(String[]::new);
        }
    }
}
