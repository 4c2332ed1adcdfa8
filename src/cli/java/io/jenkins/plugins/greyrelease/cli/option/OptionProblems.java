package io.jenkins.plugins.greyrelease.cli.option;

import io.jenkins.plugins.greyrelease.plan.BadArgumentsException;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.Model.CommandSpec;

/** Wrong arguments of a step in the words of a command that does the same: {@code batches} is an option here. */
public final class OptionProblems {
    /** The parameter, with the value that was given: {@code batches: 'all': }. */
    private static final Pattern SUBJECT = Pattern.compile("(\\w+): (?:'.*?': )?");

    private static final Pattern QUOTED = Pattern.compile("'(\\w+)'");

    private OptionProblems() {}

    /** What is wrong, with the options that this command has. */
    public static String words(BadArgumentsException wrong, CommandSpec command) {
        List<String> problems =
                wrong.problems().stream().map(each -> inOptions(each, command)).toList();
        if (problems.equals(wrong.problems())) {
            // not about options, such as a file with clusters
            return wrong.getMessage();
        }
        return problems.size() == 1
                ? problems.get(0)
                : problems.size() + " problems\n  " + String.join("\n  ", problems);
    }

    private static String inOptions(String problem, CommandSpec command) {
        Matcher subject = SUBJECT.matcher(problem);
        int told = subject.lookingAt() ? subject.end() : 0;
        String before = told == 0
                ? ""
                : option(subject.group(1), command).orElse(subject.group(1)) + problem.substring(subject.end(1), told);
        // "batches: is missing" reads on as a sentence
        return before.replaceFirst(": $", problem.startsWith("is ", told) ? " " : ": ")
                + QUOTED.matcher(problem.substring(told))
                        .replaceAll((MatchResult found) -> Matcher.quoteReplacement(
                                option(found.group(1), command).orElse(found.group())));
    }

    private static Optional<String> option(String parameter, CommandSpec command) {
        return Optional.of(ParameterOption.name(parameter)).filter(name -> command.findOption(name) != null);
    }
}
