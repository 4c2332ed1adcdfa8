package io.jenkins.plugins.greyrelease.cli.option;

import static org.assertj.core.api.Assertions.assertThat;

import io.jenkins.plugins.greyrelease.cli.Running;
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
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests commands against clusters that are served over HTTP, like real clusters. Each test has its own app. */
@Order(1)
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

    private static String[] words(String line) {
        List<String> words = new ArrayList<>(List.of(line.split(" +")));
        words.addAll(List.of("--context", "gd9-a,gd9-b"));
        words.addAll(List.of("--kubeconfig", dir.resolve("kubeconfig").toString()));
        return words.toArray(String[]::new);
    }

    private int grey(String line) {
        return shell.grey(words(line));
    }

    private Running begun(String app, String... more) throws Exception {
        List<String> words =
                new ArrayList<>(List.of(words("run --app shop/" + app + " --image " + app + ":2 --batches 1,rest")));
        words.addAll(List.of("--check", "echo it runs; exec sleep 300"));
        words.addAll(List.of(more));
        return new Running("| it runs", words.toArray(String[]::new));
    }

    @Test
    void aReleaseIsPlannedAsItThenRunsAndItsCheckSeesItsBatches() {
        assertThat(grey("plan --against live --app shop/cart --image cart:2 --batches 1,rest"))
                .as(shell.err())
                .isEqualTo(ExitCodes.OK);
        String planned = shell.out();
        assertThat(planned).contains("gd9-a    +1 = 1 of 10").contains("plan hash ");
        String hash = planned.replaceFirst("(?s).*plan hash (\\w{16}).*", "$1");
        assertThat(grey("status")).as(shell.err()).isEqualTo(ExitCodes.OK);
        assertThat(shell.out()).contains("nothing is under way");

        List<String> words = new ArrayList<>(List.of(words("run --app shop/cart --image cart:2 --batches 1,rest")));
        // The check prints bold escape sequences.
        words.addAll(List.of(
                "--check", "printf \"\\033[1m$GREY_CLUSTER\\033[0m has batch $GREY_BATCH of $GREY_BATCHES\\n\""));
        assertThat(shell.grey(words.toArray(String[]::new)))
                .as(shell.out() + shell.err())
                .isEqualTo(ExitCodes.OK);
        assertThat(shell.out())
                .contains("plan " + hash)
                .contains("| gd9-a has batch 1 of 2", "| gd9-b has batch 2 of 2")
                .contains("gd9-b: new, 10 pods")
                .endsWith("released\n");
        assertThat(grey("run --app shop/cart --image cart:2 --batches 1,rest")).isEqualTo(ExitCodes.OK);
        assertThat(shell.out()).contains("nothing to release: the new version ran already");
        assertThat(grey("status --app shop/cart")).isEqualTo(ExitCodes.OK);
        assertThat(shell.out()).contains("no release").contains("10/10 ready").contains("cart:2");
    }

    @Test
    void aSavedPlanIsCarriedOutOrSaysWhatHasChanged() throws IOException {
        String plan = dir.resolve("plan.json").toString();
        assertThat(grey("plan --against live --app shop/gift --image gift:2 --batches 1,rest --out " + plan))
                .as(shell.err())
                .isEqualTo(ExitCodes.OK);
        assertThat(shell.grey("plan", "--read", plan)).as(shell.err()).isEqualTo(ExitCodes.OK);
        refused("run --plan " + plan + " --image gift:3", "leave out the other options of the release");
        assertThat(grey("run --plan " + plan + " --no-check")).as(shell.err()).isEqualTo(ExitCodes.OK);
        assertThat(shell.out()).endsWith("released\n");
        refused("run --plan " + plan, "gd9-a: runs gift:2, and gift:before when it was planned");
        String edited =
                shell.file("edited.json", Files.readString(Path.of(plan)).replace("gift:2", "gift:3"));
        refused("run --plan " + edited, "was changed after it was written");
    }

    @Test
    void whoeverDrivesAReleaseThatIsAbortedEndsAsAborted() throws Exception {
        Running run = begun("stop");
        assertThat(grey("abort --app shop/stop")).as(shell.err()).isEqualTo(ExitCodes.OK);
        assertThat(run.end()).as(run::said).isEqualTo(ExitCodes.ABORTED);
    }

    @Test
    void whatIsLeftHalfWayHasNoNumberOfPods() throws Exception {
        Running run = begun("halt", "--on-abort", "pause");
        assertThat(grey("abort --app shop/halt")).as(shell.err()).isEqualTo(ExitCodes.OK);
        assertThat(run.end()).as(run::said).isEqualTo(ExitCodes.ABORTED);
        assertThat(run.said()).contains("gd9-a: paused: stopped by ", "gd9-b: untouched, 10 pods");
    }

    @Test
    void aFleetMayWantAQuestionThatOnlyBeginAnswers() throws IOException {
        String fleet = shell.file("confirm.yaml", """
                confirm: true
                clusters: [{name: gd9-a, context: gd9-a}]
                """);
        String config = dir.resolve("kubeconfig").toString();
        List<String> words = new ArrayList<>(List.of("run", "--fleet", fleet, "--kubeconfig", config));
        words.addAll(List.of("--app", "shop/toys", "--image", "toys:9", "--batches", "rest", "--no-check", "--yes"));
        assertThat(shell.grey(words.toArray(String[]::new))).isEqualTo(ExitCodes.BAD_INPUT);
        assertThat(shell.err()).contains("'confirm: true'", "add --begin");
        words.add("--begin");
        assertThat(shell.grey(words.toArray(String[]::new))).as(shell.err()).isEqualTo(ExitCodes.OK);
    }

    @Test
    void aFailingCheckTakesItBackAndTheExitCodeSaysSo() {
        assertThat(grey("run --app shop/search --image search:2 --batches 1,rest --check false"))
                .as(shell.err())
                .isEqualTo(ExitCodes.FAILED);
        assertThat(shell.out()).contains("ended with exit code 1: false").contains("rolled-back");
    }

    @Test
    void anotherTerminalGoesOnWithOneBatchAndThenWithAll() throws Exception {
        Running run = begun("bill");
        assertThat(grey("next --app shop/bill")).as(shell.err()).isEqualTo(ExitCodes.OK);
        assertThat(shell.out()).contains("does not wait for the check of batch 1 of 2 in gd9-a", "driven by grey/");
        assertThat(grey("promote --app shop/bill --yes")).as(shell.err()).isEqualTo(ExitCodes.OK);
        assertThat(shell.out()).contains("(gd9-a: batch 2 of 2; gd9-b: batches 1 to 2 of 2)");
        assertThat(run.end()).isEqualTo(ExitCodes.OK);
        assertThat(run.said()).contains("batch 1 was not checked: ", "asked for the next batch");
    }

    @Test
    void ctrlCLeavesAReleaseThatIsPausedAndResumedAfterwards() throws Exception {
        Running run = begun("pay");
        assertThat(run.ctrlC()).isEqualTo(ExitCodes.ABORTED);
        assertThat(run.said())
                .contains("left as it is")
                .contains("grey resume --app shop/pay ")
                .contains("--check 'echo it runs; exec sleep 300'");

        assertThat(grey("status --app shop/pay")).isEqualTo(ExitCodes.OPEN);
        assertThat(shell.out()).contains("batch 1").contains("1/1 ready").contains("nobody");
        assertThat(grey("resume --app shop/pay")).isEqualTo(ExitCodes.BAD_INPUT);
        assertThat(shell.err()).contains("nobody drives release").contains("say --check COMMAND, --ask or --no-check");
        assertThat(grey("pause --app shop/pay")).as(shell.err()).isEqualTo(ExitCodes.OK);
        assertThat(shell.out()).contains("is paused").doesNotContain("goes on with release");
        assertThat(grey("status --app shop/pay")).isEqualTo(ExitCodes.OPEN);
        assertThat(shell.out()).contains("batch 1/2", "paused by ");

        assertThat(grey("resume --app shop/pay --no-check")).as(shell.err()).isEqualTo(ExitCodes.OK);
        assertThat(shell.out()).contains("goes on with release").endsWith("released\n");
    }

    @Test
    void whatAnotherProcessDrivesIsPausedAndTakenBackThroughTheCluster() throws Exception {
        Running run = begun("mail");
        assertThat(grey("pause --app shop/mail")).as(shell.err()).isEqualTo(ExitCodes.OK);
        assertThat(shell.out()).contains("is paused").contains("driven by grey/");
        assertThat(grey("status")).isEqualTo(ExitCodes.OPEN);
        assertThat(shell.out())
                .contains("shop/mail")
                .contains("batch 1/2", "paused by ")
                .contains("driven by grey/");
        assertThat(grey("rollback --app shop/mail")).as(shell.err()).isEqualTo(ExitCodes.OK);
        assertThat(shell.out()).contains("rolls back");
        assertThat(run.end()).as(run::said).isEqualTo(ExitCodes.FAILED);
        assertThat(grey("rollback --app shop/mail")).isEqualTo(ExitCodes.BAD_INPUT);
        assertThat(shell.err())
                .contains("no release of shop/mail is under way in gd9-a, gd9-b")
                .contains("--earlier");
    }

    @Test
    void ofTwoReleasesSideBySideAnOrderNamesItsOwnByItsClusters() throws Exception {
        Running production = begun("tax", "--clusters", "gd9-a");
        Running staging = begun("tax", "--clusters", "gd9-b");
        assertThat(grey("rollback --app shop/tax")).isEqualTo(ExitCodes.BAD_INPUT);
        assertThat(shell.err())
                .contains("several releases of shop/tax are under way")
                .containsPattern("release \\w{5}: --clusters gd9-a\n")
                .containsPattern("release \\w{5}: --clusters gd9-b\n");

        assertThat(grey("rollback --app shop/tax --clusters gd9-b")).isEqualTo(ExitCodes.OK);
        assertThat(staging.end()).as(staging::said).isEqualTo(ExitCodes.FAILED);
        assertThat(production.ended()).isFalse();
        assertThat(grey("run --app shop/tax --image tax:3 --batches rest --no-check --clusters gd9-a"))
                .isEqualTo(ExitCodes.BAD_INPUT);
        assertThat(shell.err())
                .contains("begun by " + System.getProperty("user.name") + " (grey on ")
                .contains("--supersede");
        assertThat(production.ctrlC()).isEqualTo(ExitCodes.ABORTED);
        assertThat(grey("run --app shop/tax --image tax:3 --batches rest --no-check --clusters gd9-a --supersede"))
                .as(shell.err())
                .isEqualTo(ExitCodes.OK);
        assertThat(shell.out()).contains("rolled back first").endsWith("released\n");
    }

    @Test
    void statusIsShownAgainWheneverSomethingChanges() throws Exception {
        Running watch = new Running("no release", words("status --app shop/ads --watch"));
        Running run = begun("ads");
        watch.until("check of batch 1 of 2");
        assertThat(grey("promote --app shop/ads --yes")).as(shell.err()).isEqualTo(ExitCodes.OK);
        assertThat(run.end()).as(run::said).isEqualTo(ExitCodes.OK);
        watch.until("gd9-b  no release  10/10 ready  ads:2");
        assertThat(watch.ctrlC()).isEqualTo(ExitCodes.OK);
    }

    @Test
    void whatCannotBeIsOneClearLine() throws IOException {
        refused("pause", "say which app: --app NAMESPACE/NAME");
        refused("pause --app shop/nothing", "no cluster has deployment shop/nothing");
        refused("resume --app cart --no-check", "no cluster has deployment default/cart. Did you mean shop/cart?");
        refused("history cart", "in namespace default", "Did you mean shop/cart?");
        refused("run --app shop/nothing --image x:2 --batches rest", "runs deployment/nothing in namespace shop");
        refused("run --app cart --image cart:2 --batches rest", "in namespace default", "Did you mean shop/cart?");
        refused("run --app Shop!", "--app: 'Shop!' is not NAMESPACE/NAME");
        refused("run --app shop/cart --batches 1", "--image is missing");
        refused("run --app shop/cart --image cart:2 --batches rest --ask", "there is no terminal to ask at");
        refused(
                "run --app shop/cart --image cart:2 --batches rest --check ./not-there.sh",
                "--check: there is no file './not-there.sh' in ");
        refused("resume --app shop/cart --check not-there-either", "--check: there is no command 'not-there-either'");
        refused("run plan.json", "grey run --plan plan.json");
        refused("versions shop/crat", "no cluster has deployment shop/crat. Did you mean shop/cart?");
        refused("history shop/cart --app shop/pay", "two apps");
        assertThat(grey("versions --app shop/cart")).as(shell.err()).isEqualTo(ExitCodes.OK);
        assertThat(shell.out()).contains("shop/cart").doesNotContain("shop/pay");
        assertThat(grey("versions shop/cart --json")).isEqualTo(ExitCodes.OK);
        assertThat(shell.out()).startsWith("{\"apps\":[{\"namespace\":\"shop\",\"app\":\"cart\"");
        refused("run no-such-Jenkinsfile", "no-such-Jenkinsfile: no such file");
        refused("status --app shop/crat", "no cluster has deployment shop/crat. Did you mean shop/cart?");
        refused("status --app cart --watch", "no cluster has deployment default/cart. Did you mean shop/cart?");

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
        assertThat(shell.out()).contains("gd9-a: not reachable").contains("401").doesNotContain("expired");
        assertThat(shell.grey("pause", "--app", "shop/cart", "--context", "gd9-a", "--kubeconfig", expired))
                .isEqualTo(ExitCodes.OPEN);
        assertThat(shell.err()).contains("401");
    }

    private void refused(String line, String... words) {
        assertThat(grey(line)).as(line).isEqualTo(ExitCodes.BAD_INPUT);
        assertThat(shell.err()).as(line).contains(words).doesNotContain("Exception");
    }
}
