package io.jenkins.plugins.greyrelease.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.jenkins.plugins.greyrelease.cli.option.ExitCodes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests {@code releaseGroup} in rehearsed pipelines, which also check the invariants of each member. */
class GroupRehearsalTest {
    private static final String STAGES =
            "[[[app: 'stock', image: 'r.example/stock:2'], [app: 'price', image: 'r.example/price:2']],"
                    + " [[app: 'cart', image: 'r.example/cart:2']]]";
    private static final String FAIL_IN_LAST_STAGE =
            "if (env.GREY_STAGE == '2' && env.GREY_CLUSTER == 'b') { error 'broken' }";

    private Shell shell;

    @BeforeEach
    void shell(@TempDir Path dir) {
        shell = new Shell(dir);
    }

    private static String group(String stages, String more, String block) {
        return "releaseGroup(name: 'checkout', namespace: 'shop', clusters: ['a', 'b'], batches: [1, 'rest'], stages: "
                + stages + more + ") {\n" + block + "\n}\n";
    }

    private String rehearse(int exitCode, String pipeline, String... options) throws IOException {
        int code = shell.rehearse(shell.file("Jenkinsfile", pipeline), options);
        String output = shell.out() + shell.err();
        assertThat(code).as(output).isEqualTo(exitCode);
        assertThat(output).doesNotContain("Invariant violated");
        return output;
    }

    private static List<String> echoes(String log) {
        return log.lines()
                .filter(line -> line.contains(">> "))
                .map(line -> line.replaceFirst(".*>> ", ""))
                .toList();
    }

    @Test
    void blockRunsOnceForEachBatchOfAStage() throws IOException {
        String log = rehearse(
                ExitCodes.OK,
                group(STAGES, "", "echo \">> $GREY_GROUP $GREY_STAGE $GREY_CLUSTER $GREY_BATCH $GREY_APP\""));

        assertThat(echoes(log))
                .containsExactly(
                        "checkout 1 a 1 stock price",
                        "checkout 1 a 2 stock price",
                        "checkout 1 b 1 stock price",
                        "checkout 1 b 2 stock price",
                        "checkout 2 a 1 cart",
                        "checkout 2 a 2 cart",
                        "checkout 2 b 1 cart",
                        "checkout 2 b 2 cart");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "metricGate(measure: '2m') | metrics=errors",
                "logGate(pattern: 'ERROR', measure: '2m') | broken-image:logs-errors"
            })
    void gateNamesTheMemberThatFails(String gate, String fault) throws IOException {
        String stages =
                "[[[app: 'stock', patch: [spec: [template: [metadata: [annotations: [a: 'b']]]]]], [app: 'price', image: 'r.example/price:2']]]";

        assertThat(rehearse(ExitCodes.FAILED, group(stages, "", gate), "--fault", fault))
                .contains(
                        "check of batch 1 in a failed: price: ",
                        "Batch 1 in a was the last batch",
                        "Every cluster is running its previous version");
    }

    @Test
    void oneApprovalCoversAllMembers() throws IOException {
        String block =
                "if (env.GREY_STAGE == '1' && env.GREY_CLUSTER == 'a' && env.GREY_BATCH == '1') { manualApproval 'Continue?' }";

        assertThat(rehearse(ExitCodes.OK, group(STAGES, "", block), "--vote", "alice=yes"))
                .containsOnlyOnce("approved by alice");
    }

    @Test
    void finishedGroupIsUndoneInReverseOrder() throws IOException {
        String log = rehearse(
                ExitCodes.OK,
                "def done = " + group(STAGES, "", "") + "rollback(release: done.release, namespace: 'shop')\n"
                        + "rollback(release: done.release, namespace: 'shop')");

        assertThat(log)
                .containsSubsequence(
                        "rolling back release",
                        "cart → stock, price",
                        "cart: creating canary",
                        "stock: creating canary",
                        "has already been rolled back",
                        "Finished: SUCCESS");
    }

    @Test
    void undoIsRejectedIfAMemberHasBeenReleasedSince() throws IOException {
        String log = rehearse(
                ExitCodes.FAILED,
                "def done = " + group(STAGES, "", "")
                        + "canaryBatch(app: 'price', namespace: 'shop', clusters: ['b'], image: 'r.example/price:3', batches: ['rest']) {}\n"
                        + "echo '>> undo'; rollback(release: done.release, namespace: 'shop')");

        assertThat(log.substring(log.indexOf(">> undo")))
                .contains("because of its member price: cluster b", "has been replaced by release")
                .doesNotContain("locking");
    }

    @ParameterizedTest
    @CsvSource({"'', 0", "fail, 1"})
    void membersOfEveryKindAreReleasedOrRolledBackTogether(String failure, int exitCode) throws IOException {
        shell.file("conf/cart.properties", "size=2");
        shell.file("orders/app.yaml", Files.readString(Path.of("examples/pipelines/manifests/app.yaml")));
        shell.file("orders/settings.yaml", Files.readString(Path.of("examples/pipelines/manifests/settings.yaml")));
        shell.file("orders/worker.yaml", Files.readString(Path.of("examples/pipelines/manifests/worker.yaml")));
        String stages =
                "[[[app: 'statefulset/db', image: 'r.example/db:2'], [app: 'daemonset/agent', image: 'r.example/agent:2'],"
                        + " [app: 'orders', manifests: 'orders', image: 'harbor.test.example/shop/orders:2.0']],"
                        + " [[app: 'cart', config: [from: 'conf', mountPath: '/etc/cart']]]]";

        assertThat(rehearse(
                        exitCode,
                        "node { "
                                + group(stages, ", onFailure: 'rollback'", failure.isEmpty() ? "" : FAIL_IN_LAST_STAGE)
                                + " }"))
                .contains("Every cluster is running its " + (failure.isEmpty() ? "target" : "previous") + " version");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "load=x3",
                "edit=scale=5",
                "errors=500@batch:1",
                "slow-writes=12s",
                "cluster-down=b@batch:2+10m",
                "operator=pause@batch:2+10m"
            })
    void groupWithAnAutoscalerSurvivesAFault(String fault) throws IOException {
        String pipeline =
                "hpaPolicy(app: 'stock', namespace: 'shop', clusters: ['a', 'b'], min: 4, max: 80, cpu: '60%')\n"
                        + group(STAGES, "", "sleep 120");

        assertThat(rehearse(ExitCodes.OK, pipeline, "--fault", fault))
                .contains("Every cluster is running its target version");
    }

    @Test
    void lostCanaryPodOfOneMemberRollsBackTheGroup() throws IOException {
        assertThat(rehearse(ExitCodes.FAILED, group(STAGES, "", "sleep 120"), "--fault", "node-loss=3"))
                .contains("was ready but is no longer ready", "Every cluster is running its previous version");
    }

    @Test
    void memberWithAGeneratedFileIsRehearsedWithAPlaceholder() throws IOException {
        String stages = "[[[app: 'stock', image: 'r.example/stock:2']], [[app: 'cart', manifest: 'cart.yaml']]]";

        assertThat(rehearse(ExitCodes.OK, "node { sh './render > cart.yaml'; " + group(stages, "", "") + " }"))
                .contains("placeholder change");
    }

    @Test
    void laneIsRehearsed() throws IOException {
        assertThat(rehearse(
                        ExitCodes.FAILED,
                        group(
                                STAGES,
                                ", traffic: [weights: [10, 100]]",
                                "metricGate(measure: '2m'); " + FAIL_IN_LAST_STAGE)))
                .contains("X-Grey-Lane: checkout", "Every cluster is running its previous version");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "[[app: 'cart', image: 'cart:2']] | must be a list of stages",
                "[[]] | must be a list of stages",
                "'[[{app: cart' | is not valid YAML",
                "[[[app: 'cart', image: 'cart:2']], [[app: 'cart', image: 'cart:3']]] | lists the app cart more than once",
                "[[[app: 'cart', imge: 'cart:2']]] | the member cart has the unknown key 'imge'",
                "[[[app: 'cart']]] | the member cart: ",
                "[[[image: 'cart:2']]] | has a member without 'app'",
                "[[[app: 'cart', image: 'cart:2', routes: ['web']]]] | only valid if the group has 'traffic'",
                "[[[app: 'cart', image: 'cart:2', gitops: [apply: 'true']]]] | can only set 'gitops' to 'handled' or 'refuse'"
            })
    void invalidStagesAreRejected(String stages, String problem) throws IOException {
        assertThat(rehearse(ExitCodes.BAD_INPUT, group(stages, "", "")))
                .contains(problem)
                .doesNotContain("locking");
    }
}
