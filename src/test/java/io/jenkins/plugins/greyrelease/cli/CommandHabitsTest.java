package io.jenkins.plugins.greyrelease.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.jenkins.plugins.greyrelease.cli.option.CommonOptions;
import io.jenkins.plugins.greyrelease.cli.option.Connections;
import io.jenkins.plugins.greyrelease.cli.option.DryRunOption;
import io.jenkins.plugins.greyrelease.cli.option.ExitCodes;
import io.jenkins.plugins.greyrelease.cli.option.OutputOption;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import picocli.CommandLine.Model.CommandSpec;

/** Checks that every command has the options that users of kubectl and helm expect, or is listed with a reason. */
class CommandHabitsTest {
    private static final String READS = "changes no cluster";
    private static final String BENCH = "measures with its own apps, and prints a table for the manual";
    private static final String TEXT = "prints text for a person or a shell, and contacts no cluster";
    private static final String WHOLE_CLUSTER = "concerns whole clusters";
    private static final String FROM_FILE = "reads its apps and namespaces from files";

    /** The commands that have none of the habits. An entry also covers the subcommands. */
    private static final Map<String, String> WITHOUT_HABITS = Map.of(
            "bench",
            BENCH,
            "version",
            "concerns no app and no cluster",
            "completion",
            TEXT,
            "help",
            TEXT,
            "load-classes",
            "is run only by the launcher");

    @TempDir
    Path directory;

    enum Habit {
        NAMESPACE(
                command -> command.findOption("-n") != null
                        && command.findOption("-n") == command.findOption("--namespace"),
                Map.of(
                        "rehearse",
                        FROM_FILE,
                        "simulate",
                        FROM_FILE,
                        "autoscale",
                        FROM_FILE,
                        "rebalance",
                        WHOLE_CLUSTER,
                        "node-labels",
                        WHOLE_CLUSTER,
                        "freeze set",
                        WHOLE_CLUSTER,
                        "freeze lift",
                        WHOLE_CLUSTER,
                        "freeze list",
                        WHOLE_CLUSTER)),
        APP_ARGUMENT(
                command -> command.positionalParameters().stream()
                        .anyMatch(each -> each.paramLabel().contains("APP")),
                Map.ofEntries(
                        Map.entry("rehearse", FROM_FILE),
                        Map.entry("simulate", FROM_FILE),
                        Map.entry("autoscale", FROM_FILE),
                        Map.entry("rebalance", WHOLE_CLUSTER),
                        Map.entry("node-labels", WHOLE_CLUSTER),
                        Map.entry("freeze set", WHOLE_CLUSTER),
                        Map.entry("freeze lift", WHOLE_CLUSTER),
                        Map.entry("freeze list", WHOLE_CLUSTER),
                        Map.entry("events", WHOLE_CLUSTER),
                        Map.entry("doctor", "checks namespaces, before any app exists"),
                        Map.entry("traffic", "takes a ConfigMap as NAMESPACE/NAME"),
                        Map.entry("env list", "concerns namespaces"),
                        Map.entry("env delete", "concerns namespaces"))),
        JSON(
                command -> CommonOptions.find(command, OutputOption.class).isPresent(),
                Map.of(
                        "simulate",
                        "prints a kubeconfig, and runs until it is stopped",
                        "events",
                        "always prints JSON",
                        "traffic",
                        "publishes JSON to a file or a port, and runs until it is stopped")),
        DRY_RUN(
                command -> CommonOptions.find(command, DryRunOption.class).isPresent(),
                Stream.concat(
                                Stream.of(
                                                "rehearse",
                                                "simulate",
                                                "doctor",
                                                "plan",
                                                "plan-against",
                                                "gate",
                                                "status",
                                                "history",
                                                "versions",
                                                "images",
                                                "freeze list",
                                                "env list",
                                                "traffic")
                                        .map(name -> Map.entry(name, READS)),
                                Stream.of(Map.entry(
                                        "events", "in a terminal, only displays events unless a destination is given")))
                        .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue)));

        private final Predicate<CommandSpec> isPresent;
        private final Map<String, String> reasons;

        Habit(Predicate<CommandSpec> isPresent, Map<String, String> reasons) {
            this.isPresent = isPresent;
            this.reasons = reasons;
        }
    }

    /** All commands that have no subcommands. */
    static Stream<CommandSpec> commands() {
        return leaves(Grey.commandLine(Connections.Factory.LIVE).getCommandSpec());
    }

    private static Stream<CommandSpec> leaves(CommandSpec command) {
        return command.subcommands().isEmpty()
                ? Stream.of(command)
                : command.subcommands().values().stream().flatMap(each -> leaves(each.getCommandSpec()));
    }

    static String name(CommandSpec command) {
        return command.qualifiedName().substring("grey ".length());
    }

    @ParameterizedTest
    @EnumSource
    void aCommandLacksAHabitOnlyForAListedReason(Habit habit) {
        assertThat(commands()
                        .filter(habit.isPresent.negate())
                        .map(CommandHabitsTest::name)
                        .filter(name -> !WITHOUT_HABITS.containsKey(name.split(" ")[0])))
                .containsExactlyInAnyOrderElementsOf(habit.reasons.keySet());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            run shop/cart -n pay --image cart:2 --batches rest     | is in namespace shop, but --namespace is pay
            run --app shop/cart -n pay --image cart:2 --batches 1  | is in namespace shop, but --namespace is pay
            undo shop/cart -n pay                                  | is in namespace shop, but --namespace is pay
            rollback shop/cart -n pay                              | is in namespace shop, but --namespace is pay
            status shop/cart -n pay                                | is in namespace shop, but --namespace is pay
            exec shop/cart -n pay -- true                          | is in namespace shop, but --namespace is pay
            isolate shop/cart -n pay --pod worst                   | is in namespace shop, but --namespace is pay
            capacity --apply shop/cart -n pay                      | is in namespace shop, but --namespace is pay
            traffic shop/rules -n pay --write DIR/rules            | is in namespace shop, but --namespace is pay
            failover shop/cart -n pay --from east --to west        | is in namespace shop, but --namespace is pay
            pause shop/cart --app shop/tax                         | the app is specified twice
            racks shop/cart --apply shop/tax                       | the app is specified twice
            racks --apply shop/cart --dry-run                      | --dry-run and --apply cannot be combined
            capacity shop/cart --apply --dry-run                   | --dry-run and --apply cannot be combined
            node-labels --apply --dry-run                          | --dry-run and --apply cannot be combined
            capacity --apply                                       | --app is required
            exec -n shop -- cart true                              | --app is required
            exec shop/cart                                         | the command is missing
            run DIR/fleet.yaml --dry-run                           | grey rehearse
            run DIR/fleet.yaml -o json                             | cannot be combined with a Jenkinsfile
            run shop/cart                                          | To release an app with this name
            freeze set sale --reason Sale -o yaml                  | Use text or json
            versions --json -o text                                | --json and --output text cannot be combined
            autoscale DIR/fleet.yaml -o json                       | -o json requires --dry-run
            versions -n Shop                                       | --namespace: 'Shop'
            status -n shpo                                         | no apps found in namespace shpo
            history -n shpo                                        | no apps found in namespace shpo
            versions -n shpo                                       | no apps found in namespace shpo
            images -n shpo                                         | no apps found in namespace shpo
            isolate --list -n shpo                                 | no apps found in namespace shpo
            """)
    void wrongInputIsRejectedBeforeAnyWrite(String line, String message) throws Exception {
        TwoClusters clusters = new TwoClusters(directory);

        assertThat(clusters.grey(ExitCodes.BAD_INPUT, line)).contains(message);

        assertThat(clusters.fleet.writes()).isEmpty();
    }

    @Test
    void allSpellingsOfAnAppAreEquivalent() throws Exception {
        TwoClusters clusters = new TwoClusters(directory);
        for (String app : List.of(
                "shop/cart",
                "cart -n shop",
                "--app shop/cart",
                "--app cart --namespace shop",
                "shop/cart -n shop",
                "deployment/cart -n shop",
                "shop/deployment/cart")) {
            assertThat(clusters.json("run " + app + TwoClusters.RELEASE + " --dry-run -o json")
                            .path("app")
                            .asText())
                    .as(app)
                    .isEqualTo("shop/cart");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "shop/cart, cart",
        "cart -n shop, cart",
        "--app shop/cart, cart",
        "--app statefulset/db --namespace shop, statefulset/db",
        "shop/statefulset/db, statefulset/db"
    })
    void aPlanWithoutClustersAcceptsTheSameSpellings(String app, String name) throws IOException {
        Shell shell = new Shell(directory);

        assertThat(shell.grey(("plan --batches rest --clusters a=2 -o json " + app).split(" ")))
                .isZero();

        assertThat(shell.json().path("namespace").asText()).isEqualTo("shop");
        assertThat(shell.json().path("app").asText()).isEqualTo(name);
    }

    @Test
    void aNamespaceLimitsEveryListing() throws Exception {
        TwoClusters clusters = new TwoClusters(directory);
        String pod = clusters.json("isolate tax -n shop --pod worst -o json")
                .path("pod")
                .asText();
        clusters.interruptRelease();

        assertThat(clusters.json("isolate --list --json -n shop")
                        .at("/pods/0/pod")
                        .asText())
                .isEqualTo(pod);
        assertThat(clusters.grey(ExitCodes.OPEN, "status -n shop")).contains("shop/cart");
        for (String listing : List.of("status", "history", "versions", "images", "isolate --list")) {
            assertThat(clusters.json(listing + " -n pay -o json").toString())
                    .as(listing)
                    .startsWith("{")
                    .doesNotContain("shop");
        }
        assertThat(clusters.json("images shop/tax -o json").findValuesAsText("app"))
                .containsOnly("tax");
    }

    @Test
    void jsonIsTheOnlyStandardOutputOfACommandThatChangesClusters() throws Exception {
        TwoClusters clusters = new TwoClusters(directory);
        clusters.interruptRelease();

        assertThat(clusters.json("pause shop/cart -o json").path("command").asText())
                .isEqualTo("pause");
        assertThat(clusters.json("rollback shop/cart -o json").path("outcome").asText())
                .isEqualTo("rolled-back");
        assertThat(clusters.json("exec shop/cart -o json -- true").path("pods").asInt())
                .isEqualTo(6);
        assertThat(clusters.json("failover pay/bank --from east --to west -o json")
                        .at("/moved/0")
                        .asText())
                .isEqualTo("pay/bank");
        assertThat(clusters.json("freeze set sale --reason Sale -o json").path("changed"))
                .hasSize(2);
        assertThat(clusters.json("freeze list -o json").at("/freezes/0/name").asText())
                .isEqualTo("sale");
    }
}
