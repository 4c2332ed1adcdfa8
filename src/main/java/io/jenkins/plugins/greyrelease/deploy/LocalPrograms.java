package io.jenkins.plugins.greyrelease.deploy;

import io.jenkins.plugins.greyrelease.runtime.Causes;
import io.jenkins.plugins.greyrelease.runtime.LocalMachine;
import io.jenkins.plugins.greyrelease.runtime.Machine;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Runs programs as child processes of this process.
 *
 * @param variables overrides the environment of this process. An empty value removes a variable
 * @param log receives the output of scripts, line by line and on any thread
 */
public record LocalPrograms(Path workspace, Map<String, String> variables, Consumer<String> log)
        implements Programs, ProgramHost {

    @Override
    public CompletableFuture<Exit> run(Call call) {
        return CompletableFuture.supplyAsync(
                () -> {
                    try {
                        return ProgramRun.run(call, this, log);
                    } catch (IOException | InterruptedException e) {
                        throw DeployException.failed("the command could not start: " + Causes.describe(e));
                    }
                },
                LocalMachine::startThread);
    }

    @Override
    public Machine machine(Map<String, String> additions) {
        Map<String, String> all = new HashMap<>(variables);
        all.putAll(additions);
        return new LocalMachine(workspace.toAbsolutePath(), all);
    }

    @Override
    public String createDirectory() throws IOException {
        return Files.createTempDirectory("grey-program").toAbsolutePath().toString();
    }

    @Override
    public void write(String path, String text) throws IOException {
        Files.createDirectories(Path.of(path, "..").normalize());
        Files.writeString(Path.of(path), text);
    }

    @Override
    public void delete(String directory) throws IOException {
        if (!Files.exists(Path.of(directory))) {
            return;
        }
        try (Stream<Path> files = Files.walk(Path.of(directory))) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.deleteIfExists(file);
            }
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }
}
