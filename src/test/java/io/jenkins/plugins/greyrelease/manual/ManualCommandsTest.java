package io.jenkins.plugins.greyrelease.manual;

import static org.assertj.core.api.Assertions.assertThat;

import io.jenkins.plugins.greyrelease.cli.Shell;
import io.jenkins.plugins.greyrelease.cli.option.ExitCodes;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Runs the commands that appear in the manual. Each command must either be runnable by {@link ReaderTerminal}, or be
 * listed in {@link #RUN_ELSEWHERE} with the file that runs it. Only the build and benchmark commands in
 * {@code docs/dev} are exempt. {@code testbed/tutorials} runs the tutorials.
 */
class ManualCommandsTest {
    /** The test that needs a real Prometheus. It is run by {@code testbed/prometheus/capacity}. */
    private static final Path CAPACITY_TEST =
            Path.of("src/test/java/io/jenkins/plugins/greyrelease/cli/RealCapacityTest.java");

    /** The clock of the reader's clusters runs fast, so {@code grey rebalance} would reject their metrics. */
    private static final Path REBALANCE_TEST =
            Path.of("src/test/java/io/jenkins/plugins/greyrelease/release/RealRebalanceTest.java");

    private static final Map<String, Path> RUN_ELSEWHERE = Map.of(
            "mvn verify", Path.of(".ci/run"),
            "./grey capacity --fleet fleet.yaml --report capacity.html,capacity.csv", CAPACITY_TEST,
            "./grey capacity --fleet fleet.yaml --apply shop/cart --no-check", CAPACITY_TEST,
            "./grey rebalance --cluster gd9-a --dry-run", REBALANCE_TEST,
            "./grey rebalance --cluster gd9-a", REBALANCE_TEST);

    private static final Pattern BUILD_OR_BENCHMARK = Pattern.compile(
            "(mvn |bash \\.ci/run|([A-Z_]+=(\\w+|'[^']*') )*testbed/|export KUBECONFIG=\\$\\(testbed/|\\./grey bench (release|fleet) ).*");
    /**
     * These commands create their own clusters, so each needs to run only once, even if it appears on several pages.
     */
    private static final Pattern SELF_CONTAINED = Pattern.compile("\\./grey (rehearse|bench) .*");

    @TempDir
    private Path dir;

    static Stream<Arguments> commandsByPage() {
        Set<String> seen = new HashSet<>();
        return Manual.pages().stream()
                .filter(page -> !page.startsWith("docs/tutorials"))
                .flatMap(page -> {
                    List<String> commands = Manual.commands(page).stream()
                            .filter(command -> !RUN_ELSEWHERE.containsKey(command) && !isExempt(page, command))
                            .filter(command -> !SELF_CONTAINED.matcher(command).matches() || seen.add(command))
                            .toList();
                    return commands.isEmpty() ? Stream.empty() : Stream.of(Arguments.of(page, commands));
                });
    }

    private static boolean isExempt(Path page, String command) {
        return page.startsWith("docs/dev")
                && BUILD_OR_BENCHMARK.matcher(command).matches();
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("commandsByPage")
    void commandsOfAPageWorkInTheirOrder(Path page, List<String> commands) throws Exception {
        try (ReaderTerminal terminal = new ReaderTerminal(dir)) {
            for (String command : commands) {
                terminal.run(command);
            }
        }
    }

    @Test
    void commandsThatRunElsewhereArePrintedAndHaveTheSameOptionsThere() {
        assertThat(Manual.commands()).containsAll(RUN_ELSEWHERE.keySet());
        RUN_ELSEWHERE.forEach((command, file) -> {
            List<String> subcommandAndOptions = Manual.matches("((?<=^mvn |^\\./grey )\\w+|--[\\w-]+)", command);
            assertThat(Manual.read(file)).as(command).contains(subcommandAndOptions);
        });
    }

    /**
     * Commands are run only from {@code sh} blocks. They would be missed in a block that is unlabelled or is labelled
     * with another shell.
     */
    @Test
    void shellBlocksAreLabelledSh() {
        assertThat(Manual.pages()).allSatisfy(page -> assertThat(Manual.languages(page))
                .as("languages of the blocks in %s", page)
                .doesNotContain("", "bash", "shell", "console", "zsh"));
    }

    /**
     * These pages have complete Jenkinsfiles. {@code testbed/jenkins-examples} also runs the other pages' fragments.
     */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "README.md",
                "README.zh-CN.md",
                "docs/releases.md",
                "docs/rollback.md",
                "docs/multi-cluster.md",
                "docs/migrate.md",
                "docs/helm.md",
                "docs/deploy-command.md",
                "docs/gitops.md"
            })
    void jenkinsfilesCanBeRehearsed(Path page) throws IOException {
        Shell shell = new Shell(dir);
        List<String> pipelines = Manual.blocks(page, "groovy");

        assertThat(pipelines).isNotEmpty();
        for (String pipeline : pipelines) {
            int code = shell.rehearse(shell.file("Jenkinsfile", pipeline));
            assertThat(code).as(pipeline + shell.out() + shell.err()).isEqualTo(ExitCodes.OK);
            // A rehearsal does not run the shell scripts in a release's check. It only assumes their results.
            assertThat(shell.out()).contains(pipeline.contains("canaryBatch") ? "Flow only." : "Rehearsed.");
        }
        assertThat(Manual.blocks(page, "yaml")).as("YAML that no test reads").isEmpty();
    }
}
