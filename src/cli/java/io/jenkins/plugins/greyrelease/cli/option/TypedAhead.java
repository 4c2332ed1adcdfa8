package io.jenkins.plugins.greyrelease.cli.option;

import java.io.IOException;
import java.util.concurrent.TimeUnit;

/**
 * What was typed at this terminal and not read yet. A line without its Enter is out of reach while the terminal edits
 * lines, so that a shell switches that off for as long as it reads.
 */
final class TypedAhead {
    private static final String FORGET =
            "trap '' INT; was=$(stty -g) && stty -icanon min 0 time 0 && cat >/dev/null; stty \"$was\"";

    /** It takes some milliseconds; a process in the background is stopped when it touches the terminal. */
    private static final int LONGEST_SECONDS = 2;

    private TypedAhead() {}

    /** Throws it away. */
    static void forget() throws IOException {
        Process process = new ProcessBuilder("sh", "-c", FORGET)
                .redirectInput(ProcessBuilder.Redirect.INHERIT)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        try {
            if (!process.waitFor(LONGEST_SECONDS, TimeUnit.SECONDS)) {
                process.destroyForcibly();
            }
        } catch (InterruptedException e) {
            process.destroyForcibly();
            Thread.currentThread().interrupt();
        }
    }
}
