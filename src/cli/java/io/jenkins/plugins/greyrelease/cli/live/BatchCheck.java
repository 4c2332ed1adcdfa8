package io.jenkins.plugins.greyrelease.cli.live;

import io.jenkins.plugins.greyrelease.cli.option.CheckOptions;
import io.jenkins.plugins.greyrelease.cli.option.ShutdownState;
import io.jenkins.plugins.greyrelease.cli.option.TerminalAnswer;
import io.jenkins.plugins.greyrelease.cli.option.TypedLines;
import io.jenkins.plugins.greyrelease.release.ReleaseHooks.Verdict;
import io.jenkins.plugins.greyrelease.runtime.Causes;
import io.jenkins.plugins.greyrelease.runtime.Message;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The check after a batch: an optional shell command, followed by an optional prompt.
 *
 * <p>Each run uses its own daemon thread, because commands and users can take a long time.
 */
public final class BatchCheck {
    /** Ctrl-C also reaches the check command, possibly before it reaches this process. */
    private final ShutdownState leaving = new ShutdownState(ShutdownState.SIGNAL);

    private volatile Process running;
    private final String command;
    private final boolean asks;
    private final boolean verbose;
    private final TypedLines in;
    private final String person;

    /** @param in the source of the user's answers */
    public BatchCheck(CheckOptions options, InputStream in, String person) {
        this.command = options.command();
        this.asks = options.asks();
        this.verbose = options.verbose();
        this.in = TypedLines.of(in);
        this.person = person;
    }

    /** Whether there is anything to do after a batch. */
    public boolean any() {
        return command != null || asks;
    }

    /** Whether the release log includes every write. */
    boolean verbose() {
        return verbose;
    }

    /** Kills the running check without producing a verdict, because this process is detaching from the release. */
    void stop() {
        leaving.now();
        end(running);
    }

    /** Prompts for confirmation before anything has started, and blocks until the user responds. */
    public boolean confirmed(String question, Consumer<String> log) throws InterruptedException {
        return answer(question, log, new CompletableFuture<>());
    }

    /**
     * Runs the check. Cancelling the returned future kills the command.
     *
     * @param images the image change, shown in the prompt
     */
    public CompletableFuture<Verdict> run(
            Map<String, String> environment, String label, String images, Consumer<String> log) {
        return run(environment, label, images, log, Optional::empty);
    }

    /** @param asking records the pending prompt, so that other processes can see it */
    CompletableFuture<Verdict> run(
            Map<String, String> environment,
            String label,
            String images,
            Consumer<String> log,
            Supplier<Optional<TerminalVote>> asking) {
        CompletableFuture<Verdict> verdict = new CompletableFuture<>();
        Thread thread = new Thread(
                () -> {
                    try {
                        Verdict found = verdict(environment, label, images, log, verdict, asking);
                        if (!leaving.already()) {
                            verdict.complete(found);
                        }
                    } catch (IOException e) {
                        verdict.complete(
                                new Verdict.Rejected("the check of " + label + " could not be run: " + e.getMessage()));
                    } catch (InterruptedException e) {
                        verdict.complete(new Verdict.Aborted("interrupted"));
                    }
                },
                "grey-release-check");
        thread.setDaemon(true);
        thread.start();
        return verdict;
    }

    private Verdict verdict(
            Map<String, String> environment,
            String label,
            String images,
            Consumer<String> log,
            CompletableFuture<Verdict> asked,
            Supplier<Optional<TerminalVote>> asking)
            throws IOException, InterruptedException {
        if (command != null) {
            int code = shell(environment, log, asked);
            if (code != 0) {
                return new Verdict.Rejected("the check of " + label + " ended with exit code " + code + ": " + command);
            }
        }
        if (!asks) {
            return new Verdict.Passed();
        }
        Optional<TerminalVote> vote = asking.get();
        boolean yes = answer(label + " is done" + (images.isEmpty() ? "" : ": " + images) + ". Go on?", log, asked);
        if (!leaving.already() && !asked.isDone()) {
            vote.ifPresent(note -> note.answered(yes));
        }
        if (!yes) {
            return new Verdict.Aborted(
                    Message.of("event.said-no", "{0} said no after {1}", Message.actor(person), label));
        }
        return command == null ? new Verdict.Unchecked(person + " said yes") : new Verdict.Passed();
    }

    /** End of input counts as no, unless the terminal was closed. */
    private boolean answer(String question, Consumer<String> log, CompletableFuture<?> asked)
            throws InterruptedException {
        CompletableFuture<Optional<Boolean>> typed =
                in.ask(() -> log.accept(question + " [y/n]"), line -> TerminalAnswer.of(line)
                        .filter(said -> said.comment().isEmpty())
                        .map(TerminalAnswer::yes));
        asked.whenComplete((verdict, failure) -> typed.cancel(false));
        String why = "no more input";
        try {
            Optional<Boolean> answer = typed.get();
            if (answer.isPresent()) {
                return answer.get();
            }
        } catch (CancellationException e) {
            // The verdict is no longer needed.
            return false;
        } catch (ExecutionException e) {
            why = "the answer cannot be read: " + Causes.words(e);
        }
        if (!leaving.soon()) {
            log.accept("(" + why + ": no)");
        }
        return false;
    }

    private int shell(Map<String, String> environment, Consumer<String> log, CompletableFuture<Verdict> asked)
            throws IOException, InterruptedException {
        ProcessBuilder builder = new ProcessBuilder("sh", "-c", command).redirectErrorStream(true);
        builder.environment().putAll(environment);
        Process process = builder.start();
        process.getOutputStream().close();
        running = process;
        asked.whenComplete((verdict, failure) -> {
            if (asked.isCancelled()) {
                end(process);
            }
        });
        try (BufferedReader said =
                new BufferedReader(new InputStreamReader(process.getInputStream(), StandardCharsets.UTF_8))) {
            for (String line = said.readLine(); line != null; line = said.readLine()) {
                log.accept("| " + line);
            }
        }
        int code = process.waitFor();
        boolean both = leaving.soon(ShutdownState.after(code));
        if (ShutdownState.signalled(code)) {
            log.accept("the check was stopped by a signal" + (both ? ", and so is this command" : ""));
        }
        return code;
    }

    private static void end(Process process) {
        if (process != null) {
            process.descendants().forEach(ProcessHandle::destroy);
            process.destroy();
        }
    }
}
