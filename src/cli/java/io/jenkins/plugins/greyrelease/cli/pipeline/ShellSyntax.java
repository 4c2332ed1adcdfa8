package io.jenkins.plugins.greyrelease.cli.pipeline;

import io.jenkins.plugins.greyrelease.pipeline.spi.StepAnswer;
import io.jenkins.plugins.greyrelease.pipeline.spi.StepAnswers;
import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Lets {@code sh} fail where no shell can run the script, such as one with an open quote. The shells of this machine
 * are asked with {@code -n}, so that they run nothing. Where there are none, or another program reads the script, every
 * script is taken to be well formed.
 */
public final class ShellSyntax implements StepAnswers {
    private static final Pattern INTERPRETER = Pattern.compile("#!\\s*(?:\\S*/env\\s+)?(?:\\S*/)?(\\S+)");
    private static final Set<String> ANY_SHELL = Set.of("sh", "dash", "ash");
    private static final int MISUSE = 2;

    private final StepAnswers known;
    private final Map<String, StepAnswer> found;

    private ShellSyntax(StepAnswers known, Map<String, StepAnswer> found) {
        this.known = known;
        this.found = found;
    }

    /** With no answers of anybody's own. */
    public ShellSyntax() {
        this(NONE, new HashMap<>());
    }

    /** Answers of somebody go before what shells say; what they have said is kept. */
    public ShellSyntax after(StepAnswers answers) {
        return new ShellSyntax(answers, found);
    }

    @Override
    public Set<String> steps() {
        return known.steps();
    }

    @Override
    public StepAnswer find(String step, String text) {
        StepAnswer given = known.find(step, text);
        return given.assumed() && step.equals("sh") ? found.computeIfAbsent(text, ShellSyntax::ask) : given;
    }

    private static StepAnswer ask(String script) {
        Matcher interpreter = INTERPRETER.matcher(script);
        String shell = interpreter.lookingAt() ? interpreter.group(1) : "sh";
        boolean any = ANY_SHELL.contains(shell);
        if (File.separatorChar != '/' || (!any && !shell.equals("bash"))) {
            return StepAnswer.ASSUMED;
        }
        Optional<String> refusal = any ? refusal(script, "sh", "-n") : Optional.of("");
        // what only a plain sh refuses may still run: on many machines sh is bash; a script can switch extglob on
        // itself
        Optional<String> also = refusal.isEmpty() ? refusal : refusal(script, "bash", "-O", "extglob", "-n");
        if (also.isPresent()) {
            return new StepAnswer(MISUSE, also.get(), Duration.ZERO, null, "bash -n", false);
        }
        return CertainEnd.of(script)
                .map(end -> new StepAnswer(
                        end.status().orElse(any ? MISUSE : 1), end.why(), Duration.ZERO, null, "the script", false))
                .orElseGet(() -> any && refusal.isPresent() ? inBash(refusal.get()) : StepAnswer.ASSUMED);
    }

    private static StepAnswer inBash(String refusal) {
        String why = "assumed: sh is bash on the agent; a plain sh refuses this script: "
                + refusal.lines().findFirst().orElse("");
        return new StepAnswer(0, "", Duration.ZERO, null, why, true);
    }

    /** What a shell has against a script; empty if nothing, or if there is no such shell. */
    private static Optional<String> refusal(String script, String... command) {
        Process shell;
        try {
            ProcessBuilder builder = new ProcessBuilder(List.of(command)).redirectErrorStream(true);
            builder.environment().keySet().removeIf(name -> !name.equals("PATH"));
            shell = builder.start();
        } catch (IOException e) {
            return Optional.empty();
        }
        try (OutputStream in = shell.getOutputStream()) {
            in.write((script + "\n").getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            // it has read enough to refuse the rest
        }
        try {
            String said = new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
            return shell.waitFor() == 0 ? Optional.empty() : Optional.of(said);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read what " + command[0] + " says of a script", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        }
    }
}
