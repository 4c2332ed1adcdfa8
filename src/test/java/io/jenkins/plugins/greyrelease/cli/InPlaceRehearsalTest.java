package io.jenkins.plugins.greyrelease.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.jenkins.plugins.greyrelease.manifest.WorkloadKind;
import io.jenkins.plugins.greyrelease.release.workload.inplace.InPlaceRig;
import io.jenkins.plugins.greyrelease.step.AppName;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Rehearses releases of StatefulSets and DaemonSets, including their checks and gates. */
class InPlaceRehearsalTest {
    private Shell shell;

    @BeforeEach
    void shell(@TempDir Path dir) {
        shell = new Shell(dir);
    }

    private static String release(String app, String arguments, String block) {
        return "canaryBatch(app: '" + app + "', namespace: 'shop', clusters: ['a', 'b'], batches: [1, 'rest'], "
                + arguments + ") { " + block + " }";
    }

    private void rehearse(String result, String pipeline, String... options) throws IOException {
        shell.rehearse(shell.file("Jenkinsfile", "node { " + pipeline + " }"), options);
        assertThat(shell.out()).as(shell.err()).contains("Finished: " + result).doesNotContain("Invariant violated");
    }

    private static String yaml(String app, String version) {
        AppName name = AppName.of(app);
        return "---\n"
                + InPlaceRig.yaml(
                        name.kind(),
                        name.name(),
                        version,
                        name.kind() == WorkloadKind.STATEFUL_SET ? "replicas: 3," : "");
    }

    @ParameterizedTest
    @ValueSource(strings = {"statefulset/db", "daemonset/db"})
    void generatedWorkloadIsReleasedAndRolledBack(String app) throws IOException {
        rehearse(
                "SUCCESS",
                release(
                                app,
                                "image: 'db:2', soak: '1m'",
                                "echo \"$GREY_CANARY $GREY_STABLE $GREY_SELECTOR old: $GREY_STABLE_SELECTOR.\"")
                        + "; rollback(app: '" + app + "', namespace: 'shop')");

        assertThat(shell.out())
                .contains("the pods of " + app + " are replaced in place")
                .containsPattern(
                        "db db app=db,controller-revision-hash=(\\S+) old: app=db,controller-revision-hash=(?!\\1)\\S+\\.")
                .contains("old: app=db,controller-revision-hash=.")
                .doesNotContain("Deployment", "canary ", "urge");
    }

    @ParameterizedTest
    @ValueSource(strings = {"statefulset/db", "daemonset/db"})
    void configurationPatchAndManifestAreReleased(String app) throws IOException {
        shell.file("conf/db.conf", "size=2");
        shell.file("patch.yaml", "spec: {template: {metadata: {annotations: {restarted: today}}}}");
        shell.file("running/db.yaml", yaml(app, "v1"));
        shell.file("new.yaml", yaml(app, "v2"));

        rehearse(
                "SUCCESS",
                Stream.of("manifest: 'new.yaml'", "config: 'from=conf; mountPath=/etc/db'", "patch: 'patch.yaml'")
                        .map(change -> release(app, change, "sh 'true'"))
                        .collect(Collectors.joining("; ")),
                "--manifests",
                shell.path("running").toString());

        assertThat(shell.out())
                .contains("db-config-", "restarted", "db:v2")
                .doesNotContain("Deployment", "nothing to release");
    }

    @ParameterizedTest
    @ValueSource(strings = {"statefulset/db", "daemonset/db"})
    void rollbackAloneGetsAWorkloadWithAHistory(String app) throws IOException {
        rehearse("SUCCESS", "rollback(app: '" + app + "')");

        assertThat(shell.out()).contains("db:current", "db:before");
    }

    @ParameterizedTest
    @ValueSource(strings = {"statefulset/db", "daemonset/db"})
    void chartIsReleased(String app) throws IOException {
        shell.file("chart/Chart.yaml", "{apiVersion: v2, name: db, version: 1.0.0}");
        shell.file("chart/templates/db.yaml", yaml(app, "v2"));

        rehearse("SUCCESS", release(app, "helm: [chart: 'chart']", "sh 'true'"));

        assertThat(shell.out()).contains("are replaced in place");
    }

    @ParameterizedTest
    @CsvSource({"statefulset/db, web", "daemonset/db, web", "web, statefulset/db", "statefulset/db, daemonset/agent"})
    void manifestsWithSeveralKindsAreReleasedTogether(String app, String other) throws IOException {
        for (String each : List.of(app, other)) {
            shell.file(
                    "k8s/" + AppName.of(each).name() + ".yaml",
                    yaml(each, "v1")
                            .replaceAll("image: '\\w+:", "image: 'shared:")
                            .replaceAll("(?s)(kind: Deployment.*?spec: \\{).*?selector", "$1 selector"));
        }

        rehearse("SUCCESS", release(app, "manifests: 'k8s', image: 'shared:v2', onFailure: 'rollback'", "sh 'true'"));

        assertThat(shell.out()).contains(AppName.of(other).name());
    }

    @Test
    void nodesGetTheLabelsThatTheReleaseSelects() throws IOException {
        rehearse(
                "SUCCESS",
                release(
                        "daemonset/db",
                        "image: 'db:2', firstNodes: ['pool=first'], topologyKey: 'row', maxUnavailable: '50%'",
                        "sh 'true'"));

        assertThat(shell.out())
                .contains(
                        "firstNodes: the first batch uses only nodes with the labels pool=first",
                        "topologyKey: ",
                        "with maxUnavailable 50%")
                .doesNotContain("No PodDisruptionBudget covers");
    }

    @ParameterizedTest
    @CsvSource({
        "statefulset/db, broken-image:never-ready, FAILURE",
        "daemonset/db, broken-image:never-ready, FAILURE",
        "statefulset/db, node-loss=1@batch:2+3m, SUCCESS",
        "daemonset/db, node-loss=1@batch:2+3m, SUCCESS",
        "statefulset/db, edit=scale=6, SUCCESS",
        "statefulset/db, edit=image, FAILURE",
        "daemonset/db, edit=image, FAILURE"
    })
    void faultBreaksNoInvariant(String app, String fault, String result) throws IOException {
        rehearse(
                result,
                release(app, "image: 'db:2', onFailure: 'rollback'", "sh 'true'"),
                "--fault",
                fault,
                "--when-paused",
                "rollback");
    }

    @ParameterizedTest
    @CsvSource({
        "statefulset/db, elasticsearch",
        "daemonset/db, elasticsearch",
        "statefulset/db, skywalking",
        "daemonset/db, http"
    })
    void otherMetricSourcesDetectAWorseVersion(String app, String type) throws IOException {
        String fleet = shell.file(
                "fleet.yaml",
                "{clusters: [{name: a, context: a}], metrics: [{name: m, type: " + type
                        + ", url: 'https://m.example/logs'}]}");

        rehearse(
                "FAILURE",
                release(app, "image: 'db:2', onFailure: 'rollback'", "metricGate(source: 'm')")
                        .replace(", 'b'", ""),
                "--fleet",
                fleet,
                "--fault",
                "metrics=errors");

        assertThat(shell.out()).contains("the new version is worse than the old version");
    }

    @Test
    void batchOfAPatchIsApproved() throws IOException {
        shell.file("patch.yaml", "spec: {template: {metadata: {annotations: {restarted: today}}}}");

        rehearse("SUCCESS", release("statefulset/db", "patch: 'patch.yaml'", "manualApproval('Continue?')"));

        assertThat(shell.out()).containsPattern("pod template: .*restarted").doesNotContain("Deployment", "canary ");
    }

    @Test
    void faultThatDoesNotApplyIsReported() throws IOException {
        rehearse("SUCCESS", release("daemonset/db", "image: 'db:2'", "sh 'true'"), "--fault", "edit=pause");

        assertThat(shell.out()).contains("a fault does not apply to daemonset/db");
    }

    @ParameterizedTest
    @ValueSource(strings = {"statefulset/db", "daemonset/db"})
    void gatesCompareThePodsOfBothRevisions(String app) throws IOException {
        rehearse("SUCCESS", release(app, "image: 'db:2'", "metricGate(); logGate('ERROR')"));

        assertThat(shell.out())
                .contains("the new version is not worse", "based on measurements from earlier in this release");
    }

    @ParameterizedTest
    @CsvSource({
        "statefulset/db, metricGate(), metrics=errors", "daemonset/db, metricGate(), metrics=errors",
        "statefulset/db, logGate('ERROR'), broken-image:logs-errors",
                "daemonset/db, logGate('ERROR'), broken-image:logs-errors"
    })
    void gateRejectsAWorseVersionInTheFirstBatch(String app, String gate, String fault) throws IOException {
        rehearse("FAILURE", release(app, "image: 'db:2', onFailure: 'rollback'", gate), "--fault", fault);

        assertThat(shell.out())
                .containsPattern("Gate: .*(is worse than|more often|more matching)")
                .doesNotContain("starting batch 2", "too few");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "metricGate(preset: 'traefik') | both versions share its Services. Use per-pod metrics",
                "trafficShift(50) | trafficShift does not apply to a StatefulSet or DaemonSet",
                "podExec(app: 'db', namespace: 'shop', command: 'true') | shop/db is a StatefulSet, but this step supports only Deployments"
            })
    void stepThatDoesNotApplyIsRejectedWithTheReason(String step, String reason) throws IOException {
        rehearse("FAILURE", release("statefulset/db", "image: 'db:2', onFailure: 'rollback'", step));

        assertThat(shell.out()).contains(reason);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"", ", clusters: ['a']", ", release: done.release", ", clusters: ['a'], release: done.release"})
    void rollbackWithoutTheKindSaysWhatToWrite(String more) throws IOException {
        rehearse(
                "FAILURE",
                "def done = " + release("statefulset/db", "image: 'db:2'", "sh 'true'")
                        + "; rollback(app: 'db', namespace: 'shop'" + more + ")");

        assertThat(shell.out()).containsPattern("'app'.*statefulset/db|statefulset/db.*'app'");
    }

    @Test
    void failingRunRollsBackItsOwnRelease() throws IOException {
        rehearse(
                "FAILURE",
                "try { " + release("daemonset/db", "image: 'db:2'", "sh 'true'")
                        + "; error 'late' } catch (e) { rollback(app: 'ds/db', namespace: 'shop'); throw e }");

        assertThat(shell.out()).containsPattern("rolling back release \\w+ to db:before");
    }
}
