package io.jenkins.plugins.greyrelease.plan;

import edu.umd.cs.findbugs.annotations.CheckForNull;
import io.jenkins.plugins.greyrelease.runtime.Message;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * One problem with a set of arguments.
 *
 * @param parameter the parameter that it is about; empty if the template is a complete sentence
 * @param value what was given; null if it is not shown
 * @param template has a placeholder, such as <code>{0}</code>, for each mentioned parameter
 * @param mentioned the names of the parameters that the template mentions
 */
public record Problem(String parameter, @CheckForNull Object value, String template, List<String> mentioned) {

    public Problem {
        mentioned = List.copyOf(mentioned);
    }

    /** A problem as a complete sentence. */
    public static Problem of(String sentence) {
        return new Problem("", null, sentence, List.of());
    }

    /** The value with a colon before it; empty if it is not shown. */
    public String given() {
        return value == null ? "" : ": " + (value instanceof String ? "'" + value + "'" : value);
    }

    /** The template, with each mentioned parameter as the function spells it. */
    public String detail(UnaryOperator<String> spelling) {
        return Message.format(template, mentioned.stream().map(spelling).toList());
    }

    /** The complete text, with the names of the parameters. */
    public String text() {
        return (parameter.isEmpty() ? "" : parameter + given() + ": ") + detail(name -> "'" + name + "'");
    }

    static List<String> texts(List<Problem> problems) {
        return problems.stream().map(Problem::text).toList();
    }
}
