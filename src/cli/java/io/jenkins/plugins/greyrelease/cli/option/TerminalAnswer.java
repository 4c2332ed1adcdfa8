package io.jenkins.plugins.greyrelease.cli.option;

import io.jenkins.plugins.greyrelease.pipeline.spi.InputGate.Decision;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * A line that answers a question: yes or no, and after it a comment, such as {@code n wrong day}.
 *
 * @param yes or no
 * @param comment may be empty
 */
public record TerminalAnswer(boolean yes, String comment) {
    /** There is no more input. */
    public static final TerminalAnswer NONE = new TerminalAnswer(false, "");

    /** Empty: the line is neither a yes nor a no. */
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
