package io.jenkins.plugins.greyrelease.cli.option;

import static org.assertj.core.api.Assertions.assertThat;

import io.jenkins.plugins.greyrelease.cli.BackgroundCommand;
import io.jenkins.plugins.greyrelease.cli.ServedClusters;
import io.jenkins.plugins.greyrelease.cli.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** Tests commands against clusters that are served over HTTP, like real clusters. Each test has its own app. */
@Order(1)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class LiveCommandsTest {
    private static ServedClusters clusters;

    @TempDir
    private static Path dir;

    private Shell shell;

    @BeforeAll
    static void serve() throws IOException {
        clusters = ServedClusters.of(
                List.of("gd9-a", "gd9-b"),
                List.of(
                        "shop/cart",
                        "shop/search",
                        "shop/pay",
                        "shop/mail",
                        "shop/ads",
                        "shop/tax",
                        "shop/bill",
                        "shop/gift",
                        "shop/toys",
                        "shop/stop",
                        "shop/halt"));
        Files.writeString(dir.resolve("kubeconfig"), clusters.kubeconfig());
    }

    @AfterAll
    static void close() {
        clusters.close();
    }

    @BeforeEach
    void shell() {
        shell = new Shell(dir);
    }

    private static String[] args(String line) {
        List<String> args = new ArrayList<>(List.of(line.split(" +")));
        args.addAll(List.of("--context", "gd9-a,gd9-b"));
        args.addAll(List.of("--kubeconfig", dir.resolve("kubeconfig").toString()));
        return args.toArray(String[]::new);
    }

    private int grey(String line) {
        return shell.grey(args(line));
    }

    private BackgroundCommand startRelease(String app, String... more) throws Exception {
        List<String> args =
                new ArrayList<>(List.of(args("run --app shop/" + app + " --image " + app + ":2 --batches 1,rest")));
        args.addAll(List.of("--check", "echo it runs; exec sleep 300"));
        args.addAll(List.of(more));
        return new BackgroundCommand("| it runs", args.toArray(String[]::new));
    }

    /** Runs first, because it expects an idle fleet and other tests leave releases in progress. */
    @Test
    @Order(1)
    void releaseMatchesItsPlanAndPassesBatchesToItsCheck() {
        assertThat(grey("plan --against live --app shop/cart --image cart:2 --batches 1,rest"))
                .as(shell.err())
                .isEqualTo(ExitCodes.OK);
        String planned = shell.out();
        assertThat(planned).contains("gd9-a    +1 = 1 of 10").contains("plan hash ");
        String hash = planned.replaceFirst("(?s).*plan hash (\\w{16}).*", "$1");
        assertThat(grey("status")).as(shell.err()).isEqualTo(ExitCodes.OK);
        assertThat(shell.out()).contains("nothing is in progress");

        List<String> args = new ArrayList<>(List.of(args("run --app shop/cart --image cart:2 --batches 1,rest")));
        // The check prints the ANSI escape sequence for bold text.
        args.addAll(List.of(
                "--check", "printf \"\\033[1m$GREY_CLUSTER\\033[0m has batch $GREY_BATCH of $GREY_BATCHES\\n\""));
        assertThat(shell.grey(args.toArray(String[]::new)))
                .as(shell.out() + shell.err())
                .isEqualTo(ExitCodes.OK);
        assertThat(shell.out())
                .contains("plan " + hash)
                .contains("| gd9-a has batch 1 of 2", "| gd9-b has batch 2 of 2")
                .contains("gd9-b: new, 10 pods")
                .endsWith("released\n");
        assertThat(grey("run --app shop/cart --image cart:2 --batches 1,rest")).isEqualTo(ExitCodes.OK);
        assertThat(shell.out()).contains("nothing to release: every cluster was already running the new version");
        assertThat(grey("status --app shop/cart")).isEqualTo(ExitCodes.OK);
        assertThat(shell.out()).contains("no release").contains("10/10 ready").contains("cart:2");
    }

    @Test
    void savedPlanRunsOrReportsWhatHasChanged() throws IOException {
        String plan = dir.resolve("plan.json").toString();
        assertThat(grey("plan --against live --app shop/gift --image gift:2 --batches 1,rest --out " + plan))
                .as(shell.err())
                .isEqualTo(ExitCodes.OK);
        assertThat(shell.grey("plan", "--read", plan)).as(shell.err()).isEqualTo(ExitCodes.OK);
        assertRejected(
                "run --plan " + plan + " --image gift:3", "--plan cannot be combined with other release options");
        assertThat(grey("run --plan " + plan + " --no-check")).as(shell.err()).isEqualTo(ExitCodes.OK);
        assertThat(shell.out()).endsWith("released\n");
        assertRejected("run --plan " + plan, "gd9-a: the running image has changed from gift:before to gift:2");
        String edited =
                shell.file("edited.json", Files.readString(Path.of(plan)).replace("gift:2", "gift:3"));
        assertRejected("run --plan " + edited, "the plan was modified after it was saved");
    }

    @Test
    void ownerOfAnAbortedReleaseExitsAsAborted() throws Exception {
        BackgroundCommand run = startRelease("stop");
        assertThat(grey("abort --app shop/stop")).as(shell.err()).isEqualTo(ExitCodes.OK);
        assertThat(run.end()).as(run::output).isEqualTo(ExitCodes.ABORTED);
    }

    @Test
    void pausedClusterIsListedWithoutAPodCount() throws Exception {
        BackgroundCommand run = startRelease("halt", "--on-abort", "pause");
        assertThat(grey("abort --app shop/halt")).as(shell.err()).isEqualTo(ExitCodes.OK);
        assertThat(run.end()).as(run::output).isEqualTo(ExitCodes.ABORTED);
        assertThat(run.output()).contains("gd9-a: paused: stopped by ", "gd9-b: untouched, 10 pods");
    }

    @Test
    void fleetConfirmationIsSkippedOnlyByBegin() throws IOException {
        String fleet = shell.file("confirm.yaml", """
                confirm: true
                clusters: [{name: gd9-a, context: gd9-a}]
                """);
        String config = dir.resolve("kubeconfig").toString();
        List<String> args = new ArrayList<>(List.of("run", "--fleet", fleet, "--kubeconfig", config));
        args.addAll(List.of("--app", "shop/toys", "--image", "toys:9", "--batches", "rest", "--no-check", "--yes"));
        assertThat(shell.grey(args.toArray(String[]::new))).isEqualTo(ExitCodes.BAD_INPUT);
        assertThat(shell.err()).contains("'confirm: true'", "Add --begin");
        args.add("--begin");
        assertThat(shell.grey(args.toArray(String[]::new))).as(shell.err()).isEqualTo(ExitCodes.OK);
    }

    @Test
    void failingCheckRollsBackAndExitsWithFailure() {
        assertThat(grey("run --app shop/search --image search:2 --batches 1,rest --check false"))
                .as(shell.err())
                .isEqualTo(ExitCodes.FAILED);
        assertThat(shell.out()).contains("failed with exit code 1: false").contains("rolled-back");
    }

    @Test
    void nextAndPromoteWorkFromAnotherTerminal() throws Exception {
        BackgroundCommand run = startRelease("bill");
        assertThat(grey("next --app shop/bill")).as(shell.err()).isEqualTo(ExitCodes.OK);
        assertThat(shell.out()).contains("is skipping the check of batch 1 of 2 in gd9-a", "release owner: grey/");
        assertThat(grey("promote --app shop/bill --yes")).as(shell.err()).isEqualTo(ExitCodes.OK);
        assertThat(shell.out()).contains("(gd9-a: batch 2 of 2; gd9-b: batches 1 to 2 of 2)");
        assertThat(run.end()).isEqualTo(ExitCodes.OK);
        assertThat(run.output()).contains("batch 1 was not checked: ", "skipped to the next batch");
    }

    @Test
    void ctrlCLeavesAReleaseThatIsPausedAndResumedAfterwards() throws Exception {
        BackgroundCommand run = startRelease("pay");
        assertThat(run.ctrlC()).isEqualTo(ExitCodes.ABORTED);
        assertThat(run.output())
                .contains("remains in its current state")
                .contains("grey resume --app shop/pay ")
                .contains("--check 'echo it runs; exec sleep 300'");

        assertThat(grey("status --app shop/pay")).isEqualTo(ExitCodes.OPEN);
        assertThat(shell.out()).contains("batch 1").contains("1/1 ready").contains("no process is running the release");
        assertThat(grey("resume --app shop/pay")).isEqualTo(ExitCodes.BAD_INPUT);
        assertThat(shell.err())
                .contains("no process is running release")
                .contains("specify the check to run after each batch: --check COMMAND, --ask or --no-check");
        assertThat(grey("pause --app shop/pay")).as(shell.err()).isEqualTo(ExitCodes.OK);
        assertThat(shell.out()).contains("is paused").doesNotContain("resuming release");
        assertThat(grey("status --app shop/pay")).isEqualTo(ExitCodes.OPEN);
        assertThat(shell.out()).contains("batch 1/2", "paused by ");

        assertThat(grey("resume --app shop/pay --no-check")).as(shell.err()).isEqualTo(ExitCodes.OK);
        assertThat(shell.out()).contains("resuming release").endsWith("released\n");
    }

    @Test
    void releaseOwnedByAnotherProcessCanBePausedAndRolledBack() throws Exception {
        BackgroundCommand run = startRelease("mail");
        assertThat(grey("pause --app shop/mail")).as(shell.err()).isEqualTo(ExitCodes.OK);
        assertThat(shell.out()).contains("is paused").contains("release owner: grey/");
        assertThat(grey("status")).isEqualTo(ExitCodes.OPEN);
        assertThat(shell.out())
                .contains("shop/mail")
                .contains("batch 1/2", "paused by ")
                .contains("owned by grey/");
        assertThat(grey("rollback --app shop/mail")).as(shell.err()).isEqualTo(ExitCodes.OK);
        assertThat(shell.out()).contains("rolling back");
        assertThat(run.end()).as(run::output).isEqualTo(ExitCodes.FAILED);
        assertThat(grey("rollback --app shop/mail")).isEqualTo(ExitCodes.BAD_INPUT);
        assertThat(shell.err())
                .contains("no release of shop/mail is in progress in gd9-a, gd9-b")
                .contains("grey undo --app shop/mail");
    }

    @Test
    void commandSelectsOneOfTwoReleasesByItsClusters() throws Exception {
        BackgroundCommand production = startRelease("tax", "--clusters", "gd9-a");
        BackgroundCommand staging = startRelease("tax", "--clusters", "gd9-b");
        assertThat(grey("rollback --app shop/tax")).isEqualTo(ExitCodes.BAD_INPUT);
        assertThat(shell.err())
                .contains("several releases of shop/tax are in progress")
                .containsPattern("release \\w{5}: --clusters gd9-a\n")
                .containsPattern("release \\w{5}: --clusters gd9-b\n");

        assertThat(grey("rollback --app shop/tax --clusters gd9-b")).isEqualTo(ExitCodes.OK);
        assertThat(staging.end()).as(staging::output).isEqualTo(ExitCodes.FAILED);
        assertThat(production.ended()).isFalse();
        assertThat(grey("run --app shop/tax --image tax:3 --batches rest --no-check --clusters gd9-a"))
                .isEqualTo(ExitCodes.BAD_INPUT);
        assertThat(shell.err())
                .contains("started by " + System.getProperty("user.name") + " (grey on ")
                .contains("--supersede");
        assertThat(production.ctrlC()).isEqualTo(ExitCodes.ABORTED);
        assertThat(grey("run --app shop/tax --image tax:3 --batches rest --no-check --clusters gd9-a --supersede"))
                .as(shell.err())
                .isEqualTo(ExitCodes.OK);
        assertThat(shell.out())
                .contains("rolling it back before the new release starts")
                .endsWith("released\n");
    }

    @Test
    void statusIsShownAgainWheneverSomethingChanges() throws Exception {
        BackgroundCommand watch = new BackgroundCommand("no release", args("status --app shop/ads --watch"));
        BackgroundCommand run = startRelease("ads");
        watch.until("check of batch 1 of 2");
        assertThat(grey("promote --app shop/ads --yes")).as(shell.err()).isEqualTo(ExitCodes.OK);
        assertThat(run.end()).as(run::output).isEqualTo(ExitCodes.OK);
        watch.until("gd9-b  no release  10/10 ready  ads:2");
        assertThat(watch.ctrlC()).isEqualTo(ExitCodes.OK);
    }

    @Test
    void invalidRequestsGetClearErrors() throws IOException {
        assertRejected("pause", "--app is required. Specify the app as NAMESPACE/NAME");
        assertRejected("pause --app shop/nothing", "Deployment shop/nothing does not exist in any cluster");
        assertRejected(
                "resume --app cart --no-check",
                "Deployment default/cart does not exist in any cluster. Did you mean shop/cart?");
        assertRejected("history cart", "Deployment default/cart does not exist", "Did you mean shop/cart?");
        assertRejected(
                "run --app shop/nothing --image x:2 --batches rest",
                "Deployment shop/nothing does not exist in any cluster");
        assertRejected(
                "run --app cart --image cart:2 --batches rest",
                "Deployment default/cart does not exist",
                "Did you mean shop/cart?");
        assertRejected("run --app Shop!", "--app: 'Shop!' is not in the form NAMESPACE/NAME");
        assertRejected("run --app shop/cart --batches 1", "--image is required");
        assertRejected(
                "run --app shop/cart --image cart:2 --batches rest --ask", "no terminal is available for the prompt");
        assertRejected(
                "run --app shop/cart --image cart:2 --batches rest --check ./not-there.sh",
                "--check: file './not-there.sh' not found (working directory: ");
        assertRejected(
                "resume --app shop/cart --check not-there-either", "--check: command 'not-there-either' not found");
        assertRejected("run plan.json", "grey run --plan plan.json");
        assertRejected(
                "versions shop/crat", "Deployment shop/crat does not exist in any cluster. Did you mean shop/cart?");
        assertRejected("history shop/cart --app shop/pay", "the app is specified twice");
        assertThat(grey("versions --app shop/cart")).as(shell.err()).isEqualTo(ExitCodes.OK);
        assertThat(shell.out()).contains("shop/cart").doesNotContain("shop/pay");
        assertThat(grey("versions shop/cart --json")).isEqualTo(ExitCodes.OK);
        assertThat(shell.out()).startsWith("{\"apps\":[{\"namespace\":\"shop\",\"app\":\"cart\"");
        assertRejected("run no-such-Jenkinsfile", "no-such-Jenkinsfile: no such file");
        assertRejected(
                "status --app shop/crat",
                "Deployment shop/crat does not exist in any cluster. Did you mean shop/cart?");
        assertRejected(
                "status --app cart --watch",
                "Deployment default/cart does not exist in any cluster. Did you mean shop/cart?");

        String config = dir.resolve("kubeconfig").toString();
        assertThat(shell.grey("status", "--context", "gd9-x", "--kubeconfig", config))
                .isEqualTo(ExitCodes.BAD_INPUT);
        assertThat(shell.err()).contains("gd9-x").doesNotContain("Exception");
        assertThat(shell.grey(
                        "status",
                        "--context",
                        "gd9-a",
                        "--kubeconfig",
                        dir.resolve("none").toString()))
                .isEqualTo(ExitCodes.BAD_INPUT);
        assertThat(shell.err()).contains("none").doesNotContain("Exception");
        String expired = shell.file("expired", clusters.kubeconfig().replace(ServedClusters.TOKEN, "expired"));
        assertThat(shell.grey("status", "--context", "gd9-a", "--kubeconfig", expired))
                .isEqualTo(ExitCodes.OPEN);
        assertThat(shell.out()).contains("gd9-a: unreachable").contains("401").doesNotContain("expired");
        assertThat(shell.grey("pause", "--app", "shop/cart", "--context", "gd9-a", "--kubeconfig", expired))
                .isEqualTo(ExitCodes.OPEN);
        assertThat(shell.err()).contains("401");
    }

    private void assertRejected(String line, String... args) {
        assertThat(grey(line)).as(line).isEqualTo(ExitCodes.BAD_INPUT);
        assertThat(shell.err()).as(line).contains(args).doesNotContain("Exception");
    }
}
