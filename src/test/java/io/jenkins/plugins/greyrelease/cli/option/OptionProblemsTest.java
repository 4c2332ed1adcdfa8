package io.jenkins.plugins.greyrelease.cli.option;

import static org.assertj.core.api.Assertions.assertThat;

import io.jenkins.plugins.greyrelease.cli.Shell;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

class OptionProblemsTest {
    @TempDir
    Path dir;

    private String errorOutput(String... args) {
        Shell shell = new Shell(dir);
        assertThat(shell.grey(args)).isEqualTo(2);
        return shell.err();
    }

    @Test
    void invalidArgumentIsReportedByItsOptionName() {
        assertThat(errorOutput("run", "--app", "shop/cart", "--image", "cart:2"))
                .startsWith("grey: --batches is required. Specify a list of batch sizes");
        assertThat(errorOutput(
                        "run", "--app", "shop/cart", "--image", "cart:2", "--batches", "rest", "--max-surge", "soak"))
                .startsWith("grey: --max-surge: 'soak': ");
    }

    @Test
    void mentionedParametersAreNamedAsOptions() {
        assertThat(errorOutput("run", "--app", "shop/cart", "--batches", "rest"))
                .startsWith("grey: --image is required. Set --image to release a new"
                        + " image, --manifest to release a whole Deployment");
    }

    @Test
    void severalProblemsAreListedOnePerLine() {
        assertThat(errorOutput("failover", "--from", "gd9-a")).isEqualToNormalizingNewlines("""
                        grey: 2 problems
                          --to is required. Specify a comma-separated list
                          --namespaces is required. Specify a comma-separated list
                        """);
    }

    @Test
    void messagesOfStepsNameOptionsButKeepQuotedValues() {
        CommandSpec command = CommandSpec.create();
        for (String name : List.of("--app", "--container", "--max-surge", "--capacity", "--replace", "--earlier")) {
            command.addOption(OptionSpec.builder(name).build());
        }

        assertThat(OptionProblems.withOptions(
                        "container 'app' is unknown. Set 'container', lower 'maxSurge' or set 'capacity' to 'replace'."
                                + " Specify the version with 'to', and remove 'mirror'",
                        command))
                .isEqualTo("container 'app' is unknown. Set --container, lower --max-surge or set --capacity to"
                        + " 'replace'. Specify the version with --earlier, and remove 'mirror'");
    }

    @Test
    void adviceForAJenkinsfileIsRewrittenForTheShell() {
        CommandSpec command = CommandSpec.create();
        assertThat(Stream.of(
                                "as in traffic: [routes: ['Ingress/cart']]",
                                "In 'match', write [cookie: 'canary: always']",
                                "for example with set: ['image.repository': '{repository}', 'image.tag': '{tag}']",
                                "to: '3' is ambiguous")
                        .map(text -> OptionProblems.withOptions(text, command)))
                .containsExactly(
                        "as in --traffic routes=Ingress/cart",
                        "In --traffic, write 'match=cookie canary: always'",
                        "for example with 'set.image.repository={repository}; set.image.tag={tag}' in --helm",
                        "the version '3' is ambiguous");
    }
}
