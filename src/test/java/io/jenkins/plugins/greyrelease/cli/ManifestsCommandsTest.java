package io.jenkins.plugins.greyrelease.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.jenkins.plugins.greyrelease.cli.option.ExitCodes;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests {@code manifests} and {@code kustomize} in rehearsals and in real runs. A script stands in for kustomize. */
@DisabledOnOs(OS.WINDOWS)
class ManifestsCommandsTest {
    private static final String IMAGE = "harbor.test.example/shop/orders";

    @TempDir
    private Path dir;

    private Shell shell;

    @BeforeEach
    void workspace() throws IOException {
        shell = new Shell(dir);
        for (String file : List.of("app.yaml", "worker.yaml", "settings.yaml")) {
            String text = "---\n" + Files.readString(Path.of("examples/pipelines/manifests", file));
            shell.file("deploy/gd9-a/" + file, text);
            shell.file("deploy/nh-a/" + file, text.replace("replicas: 6", "replicas: 3"));
        }
        Path script = Path.of(shell.file("bin/kustomize", "#!/bin/sh\nexec /bin/cat *.yaml\n"));
        Files.setPosixFilePermissions(script, PosixFilePermissions.fromString("rwx------"));
    }

    private static String release(String source) {
        return "canaryBatch(app: 'orders', " + source + ", batches: [1, 'rest']) { sh 'true' }";
    }

    private String pipeline(String body) throws IOException {
        return shell.file("Jenkinsfile", "node {\n" + body + "\n}\n");
    }

    @Test
    void eachSimulatedClusterStartsWithItsOwnObjects() throws IOException {
        String file = pipeline(release("manifests: 'deploy/{cluster}', image: '" + IMAGE + ":2'"));

        assertThat(shell.rehearse(file)).as(shell.out() + shell.err()).isEqualTo(ExitCodes.OK);
        assertThat(shell.out())
                .contains(
                        "using " + IMAGE + ":2 in deployment/orders, deployment/orders-worker of deploy/nh-a",
                        "[gd9-a] starting in this cluster: 6 pods",
                        "[nh-a] starting in this cluster: 3 pods");
    }

    @ParameterizedTest
    @CsvSource({"WORKSPACE, \"deploy/gd9-a\"", "\"other\", \"$WORKSPACE/deploy/gd9-a\"", "pwd() + '/deploy', \"gd9-a\""
    })
    void rehearsalFindsManifestsByAbsolutePath(String directory, String path) throws IOException {
        String file = pipeline("dir(" + directory + ") { " + release("manifests: " + path) + " }");

        assertThat(shell.rehearse(file)).as(shell.out() + shell.err()).isEqualTo(ExitCodes.OK);
        assertThat(shell.out()).contains("starting in this cluster: 6 pods");
    }

    @Test
    void clusterWithoutManifestsGetsAGeneratedAppAndMissingObjectsAreAssumed() throws IOException {
        Files.delete(dir.resolve("deploy/gd9-a/settings.yaml"));
        String file = pipeline(release("manifests: 'deploy/gd9-a', clusters: 'gd9-a'") + "\n"
                + release("image: '" + IMAGE + ":2', clusters: 'nh-a'"));

        assertThat(shell.rehearse(file)).as(shell.out() + shell.err()).isEqualTo(ExitCodes.OK);
        assertThat(shell.out())
                .contains(
                        "assumed to exist in the clusters: configmap/orders-settings",
                        "[gd9-a] starting in this cluster: 6 pods",
                        "[nh-a] starting in this cluster: 10 pods");
    }

    @Test
    void brokenImageIsRolledBackInARehearsal() throws IOException {
        shell.rehearse(pipeline(release("manifests: 'deploy/gd9-a'")), "--fault", "broken-image");

        assertThat(shell.out())
                .as(shell.err())
                .contains("rolled back", "Finished: FAILURE")
                .doesNotContain("Invariant violated");
    }

    @Test
    void rehearsalChecksTheAllowListOfTheFleet() throws IOException {
        shell.file(
                "deploy/gd9-a/monitor.yaml",
                "apiVersion: monitoring.coreos.com/v1\nkind: ServiceMonitor\nmetadata: {name: orders}");
        String file = pipeline(release("manifests: 'deploy/gd9-a'"));
        String fleet = shell.file(
                "fleet.yaml", "clusters: [{name: gd9-a, manifestKinds: servicemonitors.monitoring.coreos.com}]");

        assertThat(shell.rehearse(file)).isNotEqualTo(ExitCodes.OK);
        assertThat(shell.out()).contains("servicemonitors.monitoring.coreos.com");
        assertThat(shell.rehearse(file, "--fleet", fleet))
                .as(shell.out() + shell.err())
                .isEqualTo(ExitCodes.OK);
        assertThat(shell.out()).contains("assumed for servicemonitor/orders");
    }

    @Test
    void rehearsalReportsAnInvalidFile() throws IOException {
        shell.file("deploy/gd9-a/values.yaml", "replicas: 3");

        assertThat(shell.rehearse(pipeline(release("manifests: 'deploy/gd9-a'"))))
                .isNotEqualTo(ExitCodes.OK);
        assertThat(shell.out()).contains("deploy/gd9-a/values.yaml, document 1 (line 1)");
    }

    @Test
    void rehearsalAssumesADirectoryThatACommandCreates() throws IOException {
        String file = pipeline("sh './render.sh out'\n" + release("manifests: 'out', sharedConfig: 'accept'"));

        assertThat(shell.rehearse(file)).as(shell.out() + shell.err()).isEqualTo(ExitCodes.OK);
        assertThat(shell.out()).contains("placeholder change");
    }

    @ParameterizedTest
    @CsvSource({"bin, deployment/orders-worker of deploy/gd9-a", "deploy, neither kustomize nor kubectl is installed"})
    void rehearsalRendersOnlyIfAToolIsInstalled(String path, String expected) throws Exception {
        String file = pipeline(release("kustomize: 'deploy/gd9-a', image: '" + IMAGE + ":2'"));
        ProcessBuilder builder = new ProcessBuilder(SeparateJvm.grey("rehearse", file))
                .directory(dir.toFile())
                .redirectErrorStream(true);
        builder.environment().put("PATH", dir.resolve(path).toString());
        Process process = builder.start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

        assertThat(process.waitFor()).as(output).isEqualTo(ExitCodes.OK);
        assertThat(output).contains(expected);
    }

    private ServedClusters serve() throws IOException {
        ServedClusters clusters = ServedClusters.of(
                Path.of(shell.file("fleet.yaml", "clusters: [{name: gd9-a}]")), dir.resolve("deploy/gd9-a"));
        shell.file("kubeconfig", clusters.kubeconfig());
        return clusters;
    }

    /** Runs a command line in which {@code @} stands for the test directory. */
    private int grey(String line) {
        return shell.grey(Stream.of((line + " --context gd9-a --kubeconfig @/kubeconfig").split(" "))
                .map(word -> word.replace("@", dir.toString()))
                .toArray(String[]::new));
    }

    @Test
    void savedPlanIsReleasedOnlyWithTheSameObjects() throws IOException {
        try (ServedClusters clusters = serve()) {
            String plan =
                    "plan --against live --app default/orders --manifests @/deploy/{cluster} --batches 1,rest --out @/plan.json";
            assertThat(grey(plan + " --image " + IMAGE + ":2")).as(shell.err()).isEqualTo(ExitCodes.OK);

            Path added = Path.of(
                    shell.file("deploy/gd9-a/new.yaml", "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: new}"));
            assertThat(grey("run --plan @/plan.json --no-check --yes")).isEqualTo(ExitCodes.BAD_INPUT);
            assertThat(clusters.storedObjects("gd9-a")).doesNotContain(IMAGE + ":2");

            Files.delete(added);
            assertThat(grey("run --plan @/plan.json --no-check --yes"))
                    .as(shell.out() + shell.err())
                    .isEqualTo(ExitCodes.OK);
            assertThat(clusters.storedObjects("gd9-a")).contains(IMAGE + ":2");
        }
    }

    @Test
    void jenkinsfileRendersWithThePathOfTheStep() throws IOException {
        try (ServedClusters clusters = serve()) {
            pipeline("withEnv([\"PATH=" + dir.resolve("bin") + ":/usr/bin:/bin\"]) { dir('deploy') {\n"
                    + release("kustomize: 'gd9-a', image: '" + IMAGE + ":3'") + "\n} }");

            assertThat(grey("run @/Jenkinsfile --yes"))
                    .as(shell.out() + shell.err())
                    .isEqualTo(ExitCodes.OK);
            assertThat(clusters.storedObjects("gd9-a")).contains(IMAGE + ":3");
        }
    }

    @Test
    void stoppedReleaseIsContinuedWithTheSameCommand() throws Exception {
        try (ServedClusters clusters = serve()) {
            List<String> args = List.of(
                    "run",
                    "--app",
                    "default/orders",
                    "--manifests",
                    dir + "/deploy/gd9-a",
                    "--image",
                    IMAGE + ":4",
                    "--batches",
                    "1,rest",
                    "--context",
                    "gd9-a",
                    "--kubeconfig",
                    dir + "/kubeconfig",
                    "--yes",
                    "--check",
                    "echo checking now; exec sleep 3600");
            BackgroundCommand run = new BackgroundCommand("| checking now", args.toArray(String[]::new));
            assertThat(run.ctrlC()).as(run::output).isEqualTo(ExitCodes.ABORTED);
            assertThat(run.output())
                    .contains(
                            "To continue, run: grey run --app default/orders --manifests ",
                            "--check 'echo checking now; exec sleep 3600'");
            assertThat(clusters.storedObjects("gd9-a")).contains(IMAGE + ":4");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"--blue-green --image a:1", "--earlier"})
    void manifestsAreNeverIgnored(String options) {
        assertThat(grey("run --app orders --manifests deploy --no-check " + options))
                .isEqualTo(ExitCodes.BAD_INPUT);
        assertThat(shell.err()).contains("cannot be combined with --manifests");
    }

    @Test
    void installRequiresAndAcceptsTheClustersOption() throws IOException {
        try (ServedClusters clusters = serve()) {
            shell.file(
                    "new.yaml",
                    Files.readString(dir.resolve("deploy/gd9-a/worker.yaml")).replace("orders-worker", "mailer"));
            String run = "run --app default/mailer --manifests @/new.yaml --batches rest --install --no-check";

            assertThat(grey(run)).isEqualTo(ExitCodes.BAD_INPUT);
            assertThat(grey(run + " --clusters gd9-a"))
                    .as(shell.out() + shell.err())
                    .isEqualTo(ExitCodes.OK);
            assertThat(clusters.storedObjects("gd9-a")).contains("mailer");
        }
    }

    @Test
    void rehearsalReadsOnlyTheListedPaths() throws IOException {
        String file = pipeline(release(
                "manifests: ['deploy/gd9-a/settings.yaml', 'deploy/{cluster}/app.yaml'], image: '" + IMAGE + ":2'"));

        assertThat(shell.rehearse(file)).as(shell.out() + shell.err()).isEqualTo(ExitCodes.OK);
        assertThat(shell.out())
                .contains("[nh-a] starting in this cluster: 3 pods")
                .doesNotContain("orders-worker");
    }

    @Test
    void repeatedOptionIsSavedAsAListAndASinglePathAsAString() throws IOException {
        try (ServedClusters clusters = serve()) {
            String plan = "plan --against live --app default/orders --batches 1,rest --out @/plan.json --image " + IMAGE
                    + ":2 --manifests @/deploy/{cluster}";
            assertThat(grey(plan)).as(shell.err()).isEqualTo(ExitCodes.OK);
            assertThat(Files.readString(dir.resolve("plan.json"))).containsPattern("\"manifests\" ?: ?\"");

            shell.file("a,b.yaml", "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: listed}");
            assertThat(grey(plan + " --manifests @/a,b.yaml")).as(shell.err()).isEqualTo(ExitCodes.OK);
            assertThat(grey("run --plan @/plan.json --no-check --yes"))
                    .as(shell.err())
                    .isEqualTo(ExitCodes.OK);
            assertThat(clusters.storedObjects("gd9-a")).contains("listed", IMAGE + ":2");
        }
    }
}
