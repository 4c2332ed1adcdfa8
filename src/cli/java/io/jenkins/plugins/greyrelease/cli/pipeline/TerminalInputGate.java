package io.jenkins.plugins.greyrelease.cli.pipeline;

import io.jenkins.plugins.greyrelease.cli.option.PromptReader;
import io.jenkins.plugins.greyrelease.cli.option.TerminalAnswer;
import io.jenkins.plugins.greyrelease.pipeline.spi.InputGate;
import io.jenkins.plugins.greyrelease.rehearsal.WhenPaused;
import io.jenkins.plugins.greyrelease.release.Release;
import java.io.InputStream;
import java.io.PrintWriter;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import okhttp3.Request;

/** Prompts the user at the terminal. Virtual time is paused until the user responds. */
public final class TerminalInputGate implements InputGate, WhenPaused {
    private final PromptReader in;
    private final PrintWriter out;
    private final String person;

    public TerminalInputGate(InputStream in, PrintWriter out, String person) {
        this.in = PromptReader.of(in);
        this.out = out;
        this.person = person;
    }

    @Override
    public void ask(Request question, Consumer<Decision> answer) {
        TerminalAnswer typedAnswer = typed(Terminal.withChoices(question.message()) + " ", TerminalAnswer::of, "no")
                .orElse(TerminalAnswer.NONE);
        answer.accept(typedAnswer.decision(person, question.defaults()));
    }

    @Override
    public Optional<Release.Command> decide(String reason, int times) {
        return typed(
                        "paused: " + reason + "\n[r]esume, [p]romote now, roll [b]ack now, or [s]top here? ",
                        TerminalInputGate::parseCommand,
                        "stop")
                .flatMap(order -> order);
    }

    /** The outer optional is empty if the line is not a valid choice. The inner optional is empty for "stop". */
    private static Optional<Optional<Release.Command>> parseCommand(String line) {
        return switch (line.strip().toLowerCase(Locale.ROOT)) {
            case "r", "resume" -> Optional.of(Optional.of(Release.Command.RESUME));
            case "p", "promote" -> Optional.of(Optional.of(Release.Command.PROMOTE_NOW));
            case "b", "back", "rollback" -> Optional.of(Optional.of(Release.Command.ROLL_BACK_NOW));
            case "s", "stop" -> Optional.of(Optional.empty());
            default -> Optional.empty();
        };
    }

    /** @param defaultAnswer the answer that is assumed at the end of input */
    private <T> Optional<T> typed(String question, Function<String, Optional<T>> read, String defaultAnswer) {
        Runnable showPrompt = () -> {
            out.print(question);
            out.flush();
        };
        Optional<T> answer = in.ask(showPrompt, read).join();
        if (answer.isEmpty()) {
            out.println("(end of input, assuming '" + defaultAnswer + "')");
        }
        return answer;
    }
}
