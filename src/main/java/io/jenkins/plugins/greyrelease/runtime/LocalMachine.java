package io.jenkins.plugins.greyrelease.runtime;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Runs programs as child processes.
 *
 * @param variables overrides the environment of this process. An empty value removes a variable
 */
public record LocalMachine(Path directory, Map<String, String> variables) implements Machine {
    /** How long to wait for the output after the program has exited. A child process can keep a stream open. */
    private static final Duration DRAIN_TIMEOUT = Duration.ofSeconds(30);

    /** Runs a blocking task on a thread that does not keep the JVM alive. */
    public static void startThread(Runnable task) {
        Thread thread = new Thread(task, "grey-program");
        thread.setDaemon(true);
        thread.start();
    }

    @Override
    public boolean isUnix() {
        return File.pathSeparatorChar == ':';
    }

    @Override
    public OptionalInt run(List<String> command, OutputStream output, OutputStream errors, Duration timeout)
            throws IOException, InterruptedException {
        ProcessBuilder builder = new ProcessBuilder(command).directory(directory.toFile());
        variables.forEach(
                (name, value) -> builder.environment().compute(name, (same, old) -> value.isEmpty() ? null : value));
        Process process = builder.start();
        try {
            process.getOutputStream().close();
            CompletableFuture<Void> copied = CompletableFuture.allOf(
                    copy(process.getInputStream(), output), copy(process.getErrorStream(), errors));
            if (!process.waitFor(timeout.toMillis(), TimeUnit.MILLISECONDS)) {
                return OptionalInt.empty();
            }
            // Incomplete output must not be mistaken for a shorter list of objects.
            copied.get(DRAIN_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
            return OptionalInt.of(process.exitValue());
        } catch (ExecutionException | TimeoutException e) {
            throw new IOException("the output of '" + command.get(0) + "' is incomplete", e);
        } finally {
            List<ProcessHandle> children = process.descendants().toList();
            process.destroyForcibly();
            children.forEach(ProcessHandle::destroyForcibly);
        }
    }

    private static CompletableFuture<Void> copy(InputStream from, OutputStream to) {
        return CompletableFuture.runAsync(
                () -> {
                    try (from) {
                        from.transferTo(to);
                    } catch (IOException e) {
                        throw new UncheckedIOException(e);
                    }
                },
                LocalMachine::startThread);
    }
}
