package io.jenkins.plugins.greyrelease.cli.pipeline;

import io.jenkins.plugins.greyrelease.cli.option.PromptReader;
import io.jenkins.plugins.greyrelease.cli.option.ShutdownState;
import io.jenkins.plugins.greyrelease.cli.option.TerminalAnswer;
import io.jenkins.plugins.greyrelease.pipeline.spi.InputGate;
import java.io.InputStream;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import okhttp3.Request;

/**
 * Prompts the user at the terminal, one prompt at a time. The end of input counts as "no", unless the terminal was
 * closed and this process is shutting down.
 *
 * <p>May be called from any thread. Answers are delivered on the executor.
 */
final class Terminal implements InputGate {
    private final PromptReader in;
    private final Consumer<String> output;
    private final String person;
    private final Executor answers;
    private final ShutdownState shutdown;

    /** @param answers the executor on which answers are delivered */
    Terminal(InputStream in, Consumer<String> output, String person, Executor answers, ShutdownState shutdown) {
        this.in = PromptReader.of(in);
        this.output = output;
        this.person = person;
        this.answers = answers;
        this.shutdown = shutdown;
    }

    @Override
    public void ask(Request question, Consumer<Decision> answer) {
        String submitters = question.submitters().isEmpty() ? "" : " (approvers: " + question.submitters() + ")";
        in.ask(() -> output.accept(withChoices(question.message() + submitters)), TerminalAnswer::of)
                .whenComplete((typed, failure) -> {
                    boolean none = failure != null || typed.isEmpty();
                    if (none && stopped()) {
                        return;
                    }
                    if (none) {
                        output.accept(
                                failure == null
                                        ? "(end of input, assuming 'no')"
                                        : "(cannot read the response: " + failure.getMessage() + ", assuming 'no')");
                    }
                    Decision decision =
                            (none ? TerminalAnswer.NONE : typed.get()).decision(person, question.defaults());
                    answers.execute(() -> answer.accept(decision));
                });
    }

    /**
     * Waits briefly and returns whether this process is shutting down. The wait is needed because, when the terminal is
     * closed, the input can end before this process receives SIGHUP.
     */
    private boolean stopped() {
        try {
            return shutdown.awaitStart();
        } catch (InterruptedException e) {
            // This thread is interrupted only during shutdown.
            return true;
        }
    }

    /** Gives the choices their own line after a summary, where they would look like a part of its last line. */
    static String withChoices(String question) {
        return question + (question.contains("\n") ? "\nApprove? [y/n]" : " [y/n]");
    }
}
