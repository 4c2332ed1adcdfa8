package io.jenkins.plugins.greyrelease.manifest;

import io.jenkins.plugins.greyrelease.runtime.LimitedBuffer;
import io.jenkins.plugins.greyrelease.runtime.Machine;
import io.jenkins.plugins.greyrelease.runtime.Printable;
import io.jenkins.plugins.greyrelease.runtime.TextDecoder;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;

/**
 * Renders a kustomization with the first of {@code kustomize} and {@code kubectl} that is installed. The output can
 * contain Secrets, so it is kept in memory and never appears in a message.
 */
public final class Kustomize {
    /** The maximum time for one rendering, which can include the download of remote bases. */
    public static final Duration TIMEOUT = Duration.ofMinutes(5);

    /** The commands in order of preference. They run in the kustomization's directory, so no user input is passed. */
    private static final List<String> COMMANDS = List.of("kustomize build .", "kubectl kustomize .");

    private static final int NOT_INSTALLED = 127;
    private static final int MAX_ERROR_BYTES = 64 << 10;
    private static final int MAX_QUOTED_CHARACTERS = 2000;

    private Kustomize() {}

    /** The names of the programs that can render a kustomization. */
    public static List<String> programs() {
        return COMMANDS.stream().map(Kustomize::program).toList();
    }

    /**
     * Renders and parses a kustomization. This call blocks.
     *
     * @throws ManifestException if no program is installed, the program fails, or its output is invalid
     */
    public static ManifestSet render(ManifestSource source, Machine machine) throws IOException, InterruptedException {
        for (String command : COMMANDS) {
            LimitedBuffer output = new LimitedBuffer(Manifests.MAX_BYTES + 1);
            LimitedBuffer errors = new LimitedBuffer(MAX_ERROR_BYTES);
            OptionalInt exit = machine.run(onPath(command, machine.isUnix()), output, errors, TIMEOUT);
            String program = program(command);
            if (exit.isEmpty()) {
                throw failure(
                        source,
                        program + " did not finish within " + TIMEOUT.toMinutes()
                                + " minutes. Check that the remote bases of the kustomization are reachable");
            }
            if (exit.getAsInt() == 0) {
                return parse(source, program, output.bytes());
            }
            if (exit.getAsInt() != NOT_INSTALLED) {
                throw failure(source, program + " failed with exit code " + exit.getAsInt() + quoted(errors.bytes()));
            }
        }
        throw failure(
                source,
                "neither kustomize nor kubectl is on the PATH of the machine that has the workspace. Install one of"
                        + " them, or render the directory in an earlier step and set 'manifests' to the result");
    }

    /** Returns the error for a source whose path is a file. */
    public static ManifestException notADirectory(ManifestSource source) {
        return failure(source, "the path is a file. Set 'kustomize' to the directory that contains kustomization.yaml");
    }

    /**
     * Java searches for a program on the PATH of its own process. The returned command searches the PATH of the step
     * instead, and exits with {@link #NOT_INSTALLED} if the program is not found.
     */
    private static List<String> onPath(String command, boolean isUnix) {
        return isUnix
                ? List.of(("/usr/bin/env " + command).split(" "))
                : List.of(
                        "cmd", "/c", "(where /q " + program(command) + " || exit " + NOT_INSTALLED + ") & " + command);
    }

    private static String program(String command) {
        return command.substring(0, command.indexOf(' '));
    }

    private static ManifestSet parse(ManifestSource source, String program, byte[] output) {
        if (output.length > Manifests.MAX_BYTES) {
            throw failure(
                    source,
                    "the output of " + program
                            + " exceeds the limit of 8 MiB. Remove the objects that the app does not need");
        }
        try {
            return source.parse(Map.of(program + " output for " + source.path(), TextDecoder.decode(output)));
        } catch (TextDecoder.EncodingException e) {
            throw failure(source, "the output of " + program + " " + e.getMessage());
        }
    }

    /** Returns the end of the error output, because the cause follows any warnings. */
    private static String quoted(byte[] errors) {
        String text = Printable.text(new String(errors, StandardCharsets.UTF_8)).strip();
        int excess = text.length() - MAX_QUOTED_CHARACTERS;
        return text.isEmpty() ? " and printed no error" : ": " + (excess > 0 ? "…" + text.substring(excess) : text);
    }

    private static ManifestException failure(ManifestSource source, String problem) {
        return new ManifestException(List.of("cannot render '" + source.path() + "': " + problem));
    }
}
