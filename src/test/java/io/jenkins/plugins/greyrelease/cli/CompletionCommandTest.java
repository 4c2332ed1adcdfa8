package io.jenkins.plugins.greyrelease.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.jenkins.plugins.greyrelease.runtime.TestTimeout;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CompletionCommandTest {
    @TempDir
    Path folder;

    private String output(String... args) {
        Shell shell = new Shell(folder);
        assertThat(shell.grey(args)).isZero();
        return shell.out();
    }

    @Test
    void everyShellGetsCommandsAndOptions() {
        assertThat(output("completion", "bash")).contains("--blue-green", "function _complete_grey");
        assertThat(output("completion", "fish"))
                .contains("-a rehearse -d '", "__grey_command run' -l blue-green -d 'Runs a blue-green release");
    }

    @Test
    void shortOptionsFormatsAndNestedCommandsAreOffered() {
        assertThat(output("completion", "fish"))
                .contains(
                        "__grey_command undo' -s n -l namespace -r",
                        "__grey_command status' -s o -l output -x -a 'text json'",
                        "__grey_command freeze set' -l dry-run ");
        assertThat(output("completion", "bash")
                        .split("function _picocli_grey_undo")[1]
                        .split("\nfunction ")[0])
                .contains("'-n'", "'--dry-run'", "(\"text\" \"json\") # --output values");
    }

    @Test
    void planIncludesTheOptionsOfTheLivePlan() {
        assertThat(output("completion", "fish"))
                .contains("__grey_command plan' -l against ", "__grey_command plan' -l image ")
                .doesNotContain("plan-against");
        assertThat(output("completion", "bash")
                        .split("function _picocli_grey_plan")[1]
                        .split("\nfunction ")[0])
                .contains("'--against'", "'--kubeconfig'", "'--strict'");
    }

    @Test
    void valuesOfAChoiceAreOffered() {
        assertThat(output("completion", "bash"))
                .contains("(\"rollback\" \"pause\" \"continue\") # --on-failure values")
                .contains("(\"sequence\" \"even\" \"fill\") # --spread values")
                .contains("(\"bash\" \"zsh\" \"fish\")");
        assertThat(output("completion", "fish"))
                .contains("__grey_command run' -l on-failure -x -a 'rollback pause continue'")
                .contains("__grey_command completion' -a 'bash zsh fish'")
                .containsPattern("__grey_command help' -a '[^']*\\brollback\\b");
    }

    /**
     * The bash completion script stores the allowed values of each option in a variable. The variable's name comes from
     * the option's picocli {@code paramLabel}.
     */
    @Test
    void noTwoChoicesOfACommandShareAVariable() {
        for (String function : output("completion", "bash").split("\nfunction ")) {
            Map<String, String> values = new HashMap<>();
            Pattern.compile("local (\\w+_option_args)=(\\(.*\\))")
                    .matcher(function)
                    .results()
                    .forEach(found -> assertThat(values.merge(found.group(1), found.group(2), (old, now) -> old))
                            .as(found.group(1) + " in "
                                    + function.lines().findFirst().orElseThrow())
                            .isEqualTo(found.group(2)));
        }
    }

    /**
     * The word {@code pause} is both an option value and the name of a command. The option value must not be mistaken
     * for the command.
     */
    @Test
    void bashIdentifiesTheCommandByPosition() throws Exception {
        Path script = Files.writeString(folder.resolve("complete.sh"), output("completion", "bash") + """

                          COMP_WORDS=(grey --debug run --on-failure pause --re)
                          COMP_CWORD=5
                          COMP_LINE="${COMP_WORDS[*]}"
                          _complete_grey
                          echo "${COMPREPLY[@]}"
                          """);
        Path answer = folder.resolve("answer");
        Process bash = new ProcessBuilder("bash", script.toString())
                // bash warns on stderr that no completion is in progress.
                .redirectError(folder.resolve("errors").toFile())
                .redirectOutput(answer.toFile())
                .start();
        assertThat(bash.waitFor(TestTimeout.MINUTES, TimeUnit.MINUTES)).isTrue();
        assertThat(answer).hasContent("--report\n");
    }

    @Test
    void helpTakesACommandsName() {
        assertThat(output("help", "run")).startsWith("Usage: grey run");
    }
}
