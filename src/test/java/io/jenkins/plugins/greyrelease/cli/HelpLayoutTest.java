package io.jenkins.plugins.greyrelease.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.jenkins.plugins.greyrelease.cli.option.Connections;
import java.nio.file.Path;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HelpLayoutTest {
    @TempDir
    Path directory;

    private String help(String line) {
        Shell shell = new Shell(directory);
        assertThat(shell.grey(line.split(" "))).isZero();
        return shell.out();
    }

    @Test
    void theOverviewFitsOneScreenAndNamesEveryCommand() {
        String overview = help("--help");

        assertThat(overview.lines()).hasSizeLessThanOrEqualTo(24).allSatisfy(line -> assertThat(line)
                .hasSizeLessThan(80));
        Grey.commandLine(Connections.Factory.LIVE).getSubcommands().forEach((name, command) -> assertThat(
                        Pattern.compile("(?m)(  |, |: )" + name + "( |,|$)")
                                .matcher(overview)
                                .find())
                .as(name)
                .isNotEqualTo(command.getCommandSpec().usageMessage().hidden()));
        assertThat(help("help")).isEqualTo(overview);
    }

    @Test
    void linesFitAndBreakOnlyBetweenWords() {
        CommandHabitsTest.commands().forEach(command -> {
            String help = help(CommandHabitsTest.name(command) + " --help");
            assertThat(help.lines()).allSatisfy(line -> assertThat(line).hasSizeLessThanOrEqualTo(80));
            assertThat(help).doesNotContain("%%", "%n", "$$", "${");
            Stream.of(command.usageMessage().description())
                    .flatMap(text -> Stream.of(text.formatted().split("\\s+")))
                    .forEach(word -> assertThat(help).contains(word));
        });
    }

    @Test
    void aLongExampleCanBePastedIntoAShell() {
        assertThat(help("run --help")).contains("--batches 1,4,rest \\\n    --check './smoke.sh'\n");
    }

    @Test
    void aPlaceholderSaysMoreThanTheNameOfItsOption() {
        Set<String> nouns =
                Set.of("NAMESPACE", "FILE", "NAME", "TOKEN", "IMAGE", "FAULT", "VOTE", "STEP", "TYPE", "ZONE");
        CommandHabitsTest.commands()
                .flatMap(command -> command.options().stream())
                .filter(option -> option.arity().max() > 0 && !nouns.contains(option.paramLabel()))
                .forEach(option -> assertThat(option.paramLabel())
                        .doesNotStartWith("<")
                        .isNotEqualToIgnoringCase(option.longestName().replace("-", "")));
    }
}
