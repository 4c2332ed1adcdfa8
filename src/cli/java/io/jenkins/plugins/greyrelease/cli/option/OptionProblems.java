package io.jenkins.plugins.greyrelease.cli.option;

import io.jenkins.plugins.greyrelease.plan.BadArgumentsException;
import io.jenkins.plugins.greyrelease.plan.Problem;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import picocli.CommandLine.Model.CommandSpec;

/** Rewrites a step's argument errors to use option names, such as {@code --batches} for {@code batches}. */
public final class OptionProblems {
    private static final String WORD_BEFORE_PARAMETER =
            "set|specify|use|check|correct|remove|lower|raise|increase|longer|for|with|without|in|to|from|and|or|because|but|if";
    /**
     * Matches a quoted parameter name in a message, as in "set 'force'" or "'from' and 'to' overlap". The pattern does
     * not match quoted values. A value either follows a noun, as in "container 'app'", or is assigned to a parameter,
     * like 'copy' in "set 'via' to 'copy'".
     */
    private static final Pattern MENTION = Pattern.compile("(?i)(?:(?<=\\b(?:" + WORD_BEFORE_PARAMETER
            + ") |', |\\. )(?<!' to |set to )|^(?='[a-z]+' and '))'([a-z]+)'");

    /** Maps advice that is written for a Jenkinsfile to its form on the command line. */
    private static final Map<Pattern, String> GROOVY = Map.of(
            Pattern.compile("traffic: \\[routes: \\['([^']+)']]"),
            "--traffic routes=$1",
            Pattern.compile("In 'match', write \\[cookie: '([^']+)']"),
            "In --traffic, write 'match=cookie $1'",
            Pattern.compile("set: \\['(image\\.repository)': '([^']+)', '(image\\.tag)': '([^']+)']"),
            "'set.$1=$2; set.$3=$4' in --helm",
            Pattern.compile("\\bto: ('[^']+' is ambiguous)"),
            "the version $1",
            Pattern.compile("\\b([Rr]un) the step again\\b"),
            "$1 the command again",
            Pattern.compile("Specify a list of strings"),
            "Specify a comma-separated list",
            Pattern.compile("Add the label with nodeLabels"),
            "Add the label with 'grey node-labels'");

    private OptionProblems() {}

    /** Replaces each step parameter name in the message with the corresponding option of the given command. */
    public static String withOptions(String message, CommandSpec command) {
        String text = message;
        for (Map.Entry<Pattern, String> each : GROOVY.entrySet()) {
            text = each.getKey().matcher(text).replaceAll(each.getValue());
        }
        return MENTION.matcher(text)
                .replaceAll(found -> option(found.group(1), command).orElse(found.group()));
    }

    /** Describes the errors in terms of this command's options. */
    public static String describe(BadArgumentsException error, CommandSpec command) {
        List<String> problems =
                error.details().stream().map(each -> inOptions(each, command)).toList();
        if (problems.equals(error.problems())) {
            // The errors are not about command-line options. For example, they might come from a fleet file.
            return error.getMessage();
        }
        return problems.size() == 1
                ? problems.get(0)
                : problems.size() + " problems\n  " + String.join("\n  ", problems);
    }

    private static String inOptions(Problem problem, CommandSpec command) {
        String detail = problem.detail(name -> option(name, command).orElse("'" + name + "'"));
        if (problem.parameter().isEmpty()) {
            return detail;
        }
        Optional<String> option = option(problem.parameter(), command);
        detail = option.isPresent() ? withOptions(detail, command) : detail;
        // Omit the colon if the option name and the description of the problem form a sentence, as in "--batches is
        // required".
        boolean isSentence = option.isPresent()
                && detail.startsWith("is ")
                && (problem.value() == null || problem.value() instanceof String);
        return option.orElse(problem.parameter()) + problem.given() + (isSentence ? " " : ": ") + detail;
    }

    private static Optional<String> option(String parameter, CommandSpec command) {
        if (parameter.equals("to") && command.name().equals("rollback")) {
            return Optional.of("grey undo --to");
        }
        // In 'grey run', the option --earlier sets the 'to' parameter of the rollback step.
        String option = parameter.equals("to") && command.findOption("--earlier") != null
                ? "--earlier"
                : ParameterOption.name(parameter);
        return Optional.of(option).filter(name -> command.findOption(name) != null);
    }
}
