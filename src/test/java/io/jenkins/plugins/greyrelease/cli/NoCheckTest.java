package io.jenkins.plugins.greyrelease.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.jenkins.plugins.greyrelease.cli.option.ExitCodes;
import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests the parameter {@code noCheck} of the release steps. */
class NoCheckTest {
    @TempDir
    Path directory;

    static Stream<String> calls() {
        return Stream.of(
                "canaryBatch(app: 'cart', image: 'cart:2', batches: [1, 'rest'], clusters: ['a']%s)",
                "blueGreen(app: 'cart', image: 'cart:2', clusters: ['a']%s)",
                "releaseGroup(name: 'all', stages: [[[app: 'cart', image: 'cart:2']]], batches: ['rest'], clusters: ['a']%s)");
    }

    private String rehearse(int code, String pipeline) throws IOException {
        Shell shell = new Shell(directory);
        assertThat(shell.rehearse(shell.file("Jenkinsfile", pipeline)))
                .as(shell.out() + shell.err())
                .isEqualTo(code);
        return shell.out();
    }

    @ParameterizedTest
    @MethodSource("calls")
    void aStepNeedsNoBlockIfItSaysSo(String call) throws IOException {
        String unchecked = call.formatted(", noCheck: true");

        assertThat(rehearse(ExitCodes.OK, unchecked)).contains("no check is defined", "RELEASED");
        assertThat(rehearse(
                        ExitCodes.OK,
                        "pipeline { agent any; stages { stage('Release') { steps { " + unchecked + " } } } }"))
                .contains("RELEASED");
    }

    @ParameterizedTest
    @MethodSource("calls")
    void aMissingOrUnusedBlockIsRejected(String call) throws IOException {
        assertThat(rehearse(ExitCodes.BAD_INPUT, call.formatted(""))).contains("requires a block", "set noCheck: true");
        assertThat(rehearse(ExitCodes.BAD_INPUT, call.formatted(", noCheck: false")))
                .contains("requires a block");
        assertThat(rehearse(ExitCodes.BAD_INPUT, call.formatted(", noCheck: true") + " { echo 'check' }"))
                .contains("the block would never run");
    }
}
