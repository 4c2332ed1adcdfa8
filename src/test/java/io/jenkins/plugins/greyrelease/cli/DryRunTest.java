package io.jenkins.plugins.greyrelease.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.jenkins.plugins.greyrelease.cli.option.ExitCodes;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Counts the writes that reach the clusters with and without {@code --dry-run}. */
class DryRunTest {
    private static final String RUN = "run shop/cart" + TwoClusters.RELEASE;
    private static final String INTERRUPTED = "an interrupted release";
    private static final String DUMPS = "dumps enable shop/cart --health-check true --no-check";
    private static final String EXPIRED = "an expired test environment";
    private static final String FREEZE = "freeze set sale --reason Sale";

    @TempDir
    Path directory;

    /**
     * @param before a command to run first, {@link #INTERRUPTED} or {@link #EXPIRED}
     * @param shown text that the dry run must print
     */
    record Case(String before, String line, String shown) {
        /** The command line of the dry run. A command that needs {@code --apply} loses it. */
        String dry(String more) {
            return (line.replace(" --apply", "") + " ")
                    .replaceFirst(" -- | $", " --dry-run" + more + "$0")
                    .strip();
        }
    }

    static Stream<Case> cases() {
        return Stream.of(
                new Case("", RUN, "+1 = 1 of 3"),
                new Case(INTERRUPTED, RUN + " --soak 40m", "would be resumed"),
                new Case(
                        INTERRUPTED,
                        RUN.replace("cart:2", "cart:3") + " --supersede",
                        "would first roll back the release in progress"),
                new Case(RUN, "run shop/cart --earlier", "rollback to"),
                new Case(RUN, "undo shop/cart", "would roll back release"),
                new Case(RUN, "undo shop/cart --to 1", "rollback to"),
                new Case(INTERRUPTED, "pause shop/cart", "would send 'pause'"),
                new Case(INTERRUPTED, "resume shop/cart --no-check", "would send 'resume'"),
                new Case(INTERRUPTED, "next shop/cart --no-check", "would send 'next'"),
                new Case(INTERRUPTED, "promote shop/cart", "These checks would be skipped"),
                new Case(INTERRUPTED, "rollback shop/cart", "would send 'rollback'"),
                new Case(INTERRUPTED, "abort shop/cart", "would send 'abort'"),
                new Case("", "failover shop/cart --from east --to west", "east -> west"),
                new Case("", FREEZE, "would set sale in east, west"),
                new Case(FREEZE, "freeze lift sale", "would lift sale in east, west"),
                new Case(FREEZE, "freeze override shop/cart --reason INC-42", "would be overridden"),
                new Case(EXPIRED, "env delete --expired", "would delete env-main-"),
                new Case("", "isolate shop/cart --pod worst", "would be isolated"),
                new Case("", "exec shop/cart -- true", "would run the command in west/cart-"),
                new Case("", DUMPS, "dumpOnFailure"),
                new Case(DUMPS, "dumps disable shop/cart --no-check", "dumpOnFailure"),
                new Case(DUMPS, "dumps list shop/cart", "would read the dumps of pod cart-"),
                new Case(DUMPS, "dumps download shop/cart --dir DIR/dumps", "would read the dumps of pod cart-"),
                new Case("", "rebalance --cluster west", "overloaded nodes: 0 of 3"),
                new Case("", "node-labels --file DIR/nodes.csv --apply", "1 node would be changed"),
                new Case("", "capacity shop/cart --apply --no-check", "resources.requests"),
                new Case("", "racks shop/cart --apply --no-check", "topologySpreadConstraints"),
                new Case("", "autoscale DIR/autoscale.yaml", "shop/cart"));
    }

    @ParameterizedTest
    @MethodSource("cases")
    void onlyTheRealCommandWrites(Case test) throws Exception {
        TwoClusters clusters = new TwoClusters(directory);
        clusters.shell.file("nodes.csv", "node,example.com/rack\neast-node-1,r1\n");
        clusters.shell.file(
                "autoscale.yaml", "apps: [{app: cart, namespace: shop, min: 4, max: 6, policies: [{cpu: 60%}]}]");
        if (test.before().equals(INTERRUPTED)) {
            clusters.interruptRelease();
        } else if (test.before().equals(EXPIRED)) {
            clusters.expiredEnvironment();
        } else if (!test.before().isEmpty()) {
            clusters.grey(ExitCodes.OK, test.before());
        }
        List<String> before = clusters.fleet.writes();

        assertThat(clusters.grey(ExitCodes.OK, test.dry("")))
                .contains(test.shown())
                .doesNotContain("a dry run tried");
        JsonNode json = clusters.json(test.dry(" -o json"));
        assertThat(json.path("dryRun").asBoolean()).isTrue();
        assertThat(json.size()).as("keys besides dryRun and exitCode").isGreaterThan(2);
        assertThat(clusters.fleet.writes()).isEqualTo(before);

        clusters.grey(test.line());
        assertThat(clusters.fleet.writes()).hasSizeGreaterThan(before.size());
    }

    @Test
    void everyCommandWithTheOptionHasACase() {
        CommandHabitsTest.commands()
                .filter(command -> command.findOption("--dry-run") != null)
                .map(CommandHabitsTest::name)
                // This command writes only files. InitCommandTest covers its dry run.
                .filter(name -> !name.equals("init"))
                .forEach(name -> assertThat(cases()).as(name).anyMatch(each -> each.line()
                        .startsWith(name + " ")));
    }

    @Test
    void runsNeitherTheDeployCommandNorTheCheck() throws Exception {
        TwoClusters clusters = new TwoClusters(directory);
        Path script = Path.of(clusters.shell.file("touch.sh", "#!/bin/sh\ntouch \"$0.ran\"\n"));
        assertThat(script.toFile().setExecutable(true)).isTrue();

        clusters.grey(
                ExitCodes.OK,
                "run shop/cart --batches rest --dry-run --check DIR/touch.sh --deploy apply=DIR/touch.sh;undo=DIR/touch.sh");

        assertThat(directory.resolve("touch.sh.ran")).doesNotExist();
        assertThat(clusters.fleet.writes()).isEmpty();
    }

    @Test
    void reportsWhatWouldRejectTheRelease() throws Exception {
        TwoClusters clusters = new TwoClusters(directory);
        clusters.grey(
                ExitCodes.OK,
                "plan --against live shop/cart --image reg.example/shop/cart:3 --batches rest --out DIR/plan.json");
        clusters.grey(ExitCodes.OK, "run --plan DIR/plan.json --dry-run");
        clusters.grey(ExitCodes.OK, RUN);
        assertThat(clusters.grey(ExitCodes.BAD_INPUT, "run --plan DIR/plan.json --dry-run"))
                .contains("no longer matches the saved plan");

        clusters.grey(ExitCodes.OK, FREEZE);
        assertThat(clusters.grey(ExitCodes.BAD_INPUT, RUN.replace("cart:2", "cart:3") + " --dry-run"))
                .contains("would be rejected", "freeze sale");
    }
}
