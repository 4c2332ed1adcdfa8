package io.jenkins.plugins.greyrelease.manual;

import static org.assertj.core.api.Assertions.assertThat;

import io.jenkins.plugins.greyrelease.cli.option.ExitCodes;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Compares the reference pages for exit codes and environment variables with the code. */
class ReferencePagesTest {
    private static String page(String name) {
        return Manual.read(Path.of("docs/reference", name));
    }

    @Test
    void exitCodesMatchTheHelp() {
        assertThat(Manual.matches("(?m)^\\| (\\d+) \\|", page("exit-codes.md")))
                .isEqualTo(Manual.matches("(\\d+)", ExitCodes.SUMMARY));
    }

    @Test
    void variablesMatchTheCode() {
        List<String> used = StringLiterals.ofProduct().stream()
                .filter(literal -> literal.matches("GREY_[A-Z_]+"))
                .toList();

        assertThat(Manual.matches("(?m)^\\| `(GREY_[A-Z_]+)` \\|", page("variables.md")))
                .isNotEmpty()
                .hasSameElementsAs(used);
    }
}
