package io.jenkins.plugins.greyrelease.cli.option;

import io.jenkins.plugins.greyrelease.pipeline.spi.InputGate.Decision;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** The answer to a prompt: yes or no, followed by an optional comment, as in {@code n wrong day}. */
public record TerminalAnswer(boolean yes, String comment) {
    /** The answer assumed at the end of input. */
    public static final TerminalAnswer NONE = new TerminalAnswer(false, "");

    /** Returns empty if the line is neither yes nor no. */
    public static Optional<TerminalAnswer> of(String line) {
        String[] words = line.strip().split("\\s+", 2);
        String comment = words.length > 1 ? words[1] : "";
        return switch (words[0].toLowerCase(Locale.ROOT)) {
            case "y", "yes" -> Optional.of(new TerminalAnswer(true, comment));
            case "n", "no" -> Optional.of(new TerminalAnswer(false, comment));
            default -> Optional.empty();
        };
    }

    public Decision decision(String person, Map<String, Object> defaults) {
        return (yes ? Decision.yes(person, defaults) : Decision.no(person)).saying(comment);
    }
}
