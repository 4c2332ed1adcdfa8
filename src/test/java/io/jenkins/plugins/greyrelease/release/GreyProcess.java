package io.jenkins.plugins.greyrelease.release;

import io.jenkins.plugins.greyrelease.cli.OwnProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Runs the command {@code grey} in a separate process. */
final class GreyProcess {
    private final Process process;
    private final Path said;
    private final List<String> words;

    /** Starts the command in this directory. */
    GreyProcess(Path folder, List<String> words) throws IOException {
        this.words = words;
        said = Files.createTempFile(folder, "grey", ".log");
        process = new ProcessBuilder(OwnProcess.grey(words.toArray(String[]::new)))
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(said.toFile())
                .start();
    }

    /** Returns stdout and stderr so far. */
    String said() {
        try {
            return Files.readString(said);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Kills the process with SIGKILL, so it cannot clean up. */
    void kill() {
        process.destroyForcibly().onExit().join();
    }

    boolean runs() {
        return process.isAlive();
    }

    int code() {
        return process.exitValue();
    }

    @Override
    public String toString() {
        return "grey " + String.join(" ", words) + "\n" + said();
    }
}
