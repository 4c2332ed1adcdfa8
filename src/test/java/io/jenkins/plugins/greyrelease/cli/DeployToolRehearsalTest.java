package io.jenkins.plugins.greyrelease.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Rehearses {@code helm}, {@code deploy} and {@code gitops}. The tests pass with and without Helm on the PATH. */
class DeployToolRehearsalTest {
    private static final String IMAGE = "image: 'harbor.test.example/shop/orders:2.0', ";
    private static final String CHART = "helm: [chart: 'examples/pipelines/chart', set: ['image.tag': '2.0']]";
    private static final String PINNED_CHART = IMAGE
            + "helm: [chart: 'examples/pipelines/chart', values: ['values.yaml'], set: ['image.repository': '{repository}', 'image.tag': '{tag}']]";
    private static final String DEPLOY =
            IMAGE + "deploy: [apply: './deploy.sh', undo: './undo.sh', workloads: ['orders-worker']]";
    private static final String GITOPS =
            IMAGE + "gitops: [apply: './commit.sh', undo: './commit.sh', workloads: ['orders-worker']]";
    private static final String ROLLBACK = "rollback app: 'orders', namespace: 'shop'";

    private Shell shell;

    @BeforeEach
    void shell(@TempDir Path dir) {
        shell = new Shell(dir);
    }

    private String rehearse(String tool, String nextStep, String... options) throws IOException {
        shell.rehearse(shell.file("Jenkinsfile", """
                node {
                  writeFile file: 'values.yaml', text: 'region: south'
                  canaryBatch(app: 'orders', namespace: 'shop', clusters: ['gd9-a', 'nh-a'],
                      batches: [1, 'rest'], %s) { sh './smoke-test.sh' }
                  %s
                }
                """.formatted(tool, nextStep)), options);
        assertThat(shell.out()).as(shell.err()).contains("Finished: ").doesNotContain("Invariant violated");
        return shell.out();
    }

    @ParameterizedTest
    @ValueSource(strings = {CHART, DEPLOY, "deploy: [apply: './deploy.sh']"})
    void rollbackStepRestoresTheEarlierVersion(String tool) throws IOException {
        assertThat(rehearse(tool, ROLLBACK))
                .contains("locking and pausing deployment/orders", ": RELEASED", ": RESTORED");
    }

    @Test
    void rollbackStepRejectsAGitopsApp() throws IOException {
        assertThat(rehearse(GITOPS, ROLLBACK))
                .contains(": RELEASED", "Finished: FAILURE")
                .doesNotContain(": RESTORED");
    }

    @ParameterizedTest
    @ValueSource(strings = {CHART, DEPLOY, GITOPS})
    void crashingPodsRollTheReleaseBackReproducibly(String tool) throws IOException {
        String[] faults = {"--fault", "broken-image:crashes-after=5s", "--fault", "cluster-down=gd9-a@2s+1m"};

        assertThat(rehearse(tool + ", soak: '2m'", "", faults))
                .contains("Every cluster is running its previous version");
        String trace = shell.read("trace.txt");
        rehearse(tool + ", soak: '2m'", "", faults);
        assertThat(shell.read("trace.txt")).isEqualTo(trace);
    }

    @ParameterizedTest
    @ValueSource(strings = {PINNED_CHART, DEPLOY, GITOPS})
    void pinnedImageReachesTheAppOfTheUsersManifests(String tool) throws IOException {
        assertThat(rehearse(
                        tool + ", maxUnavailable: 1",
                        "",
                        "--fleet",
                        "examples/fleet/registries.yaml",
                        "--manifests",
                        "examples/pipelines/manifests"))
                .contains("orders:2.0@sha256:", "Finished: SUCCESS");
    }

    @Test
    void chartIsInstalledIfTheManifestsLackTheApp() throws IOException {
        assertThat(rehearse(CHART + ", install: true", "", "--manifests", "examples/fleet/manifests/cart.yaml"))
                .contains("Helm release orders: install", "Finished: SUCCESS");
    }

    @Test
    void clustersAcceptAStatefulSetThatMountsItsClaimTemplate() throws IOException {
        String database = shell.file("db.yaml", """
                apiVersion: apps/v1
                kind: StatefulSet
                metadata: {name: db}
                spec:
                  selector: {matchLabels: {app: db}}
                  volumeClaimTemplates: [{metadata: {name: data}}]
                  template:
                    metadata: {labels: {app: db}}
                    spec: {containers: [{name: db, image: db, volumeMounts: [{name: data, mountPath: /data}]}]}
                """);

        assertThat(rehearse(CHART, "", "--manifests", database)).contains("Finished: SUCCESS");
    }

    @Test
    void scriptIsNotRun() throws IOException {
        assertThat(rehearse(DEPLOY.replace("./deploy.sh", "touch " + shell.path("ran")), ""))
                .contains("the commands of 'deploy' are not run", "canary Deployment orders-worker-", "Flow only.");
        assertThat(shell.path("ran")).doesNotExist();
    }

    @Test
    void answerMakesAScriptFail() throws IOException {
        shell.file("rehearsal.yaml", "answers: [{match: './deploy.sh', exitCode: 7}]");

        assertThat(rehearse(DEPLOY, "")).contains("exited with code 7", "Finished: FAILURE");
    }
}
