package io.jenkins.plugins.greyrelease.cli;

import io.jenkins.plugins.greyrelease.cli.option.ExitCodes;
import io.jenkins.plugins.greyrelease.plan.TextTables;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.IHelpSectionRenderer;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.UsageMessageSpec;

/** Formats the help. Lines break only at spaces, because picocli's own layout also breaks inside paths. */
final class HelpLayout {
    private static final String OVERVIEW = "overview";
    private static final int NAME_WIDTH = 12;
    private static final int COLUMN_WIDTH = 40;
    private static final String DESCRIPTION_INDENT = " ".repeat(6);

    /** An example, and the optional comment that follows it after several spaces. */
    private static final Pattern EXAMPLE = Pattern.compile("(?s) +(.+?)(?: {2,}(.+))?");

    /** A shell word, or an option with its value. An example stays valid if it is split between these. */
    private static final Pattern SHELL_WORD = Pattern.compile("(?:--?[a-z][a-z-]* (?![-|]))?(?:'[^']*'|\\S)+");

    private HelpLayout() {}

    /** Sets the layout of {@code grey} and of its registered subcommands. */
    static void install(CommandLine grey, List<CommandGroup.Entry> commands) {
        grey.getSubcommands().values().forEach(HelpLayout::install);
        UsageMessageSpec usage = grey.getCommandSpec().usageMessage();
        usage.sectionMap(Map.of(OVERVIEW, help -> overview(help, commands)));
        usage.sectionKeys(List.of(OVERVIEW));
    }

    private static void install(CommandLine command) {
        command.getSubcommands().values().forEach(HelpLayout::install);
        UsageMessageSpec usage = command.getCommandSpec().usageMessage().abbreviateSynopsis(true);
        Map<String, IHelpSectionRenderer> sections = usage.sectionMap();
        sections.put(
                UsageMessageSpec.SECTION_KEY_DESCRIPTION,
                help -> description(usage.description(), usage.width()) + "\n");
        sections.put(
                UsageMessageSpec.SECTION_KEY_PARAMETER_LIST,
                help -> arguments(help, help.commandSpec().positionalParameters()));
        sections.put(
                UsageMessageSpec.SECTION_KEY_OPTION_LIST,
                help -> arguments(
                        help,
                        help.commandSpec().options().stream()
                                .sorted(Comparator.comparing(OptionSpec::longestName))
                                .toList()));
    }

    private static String overview(Help help, List<CommandGroup.Entry> commands) {
        int width = help.commandSpec().usageMessage().width();
        List<String> lines = new ArrayList<>(List.of("Usage: grey COMMAND [NAMESPACE/APP] [OPTIONS]"));
        for (CommandGroup group : EnumSet.complementOf(EnumSet.of(CommandGroup.HIDDEN))) {
            List<CommandGroup.Entry> members =
                    commands.stream().filter(each -> each.group() == group).toList();
            String title = help.ansi().string("@|bold " + group.title() + ":|@");
            if (group == CommandGroup.OTHER) {
                lines.add(title + " "
                        + members.stream().map(CommandGroup.Entry::name).collect(Collectors.joining(", ")));
            } else {
                lines.add(title);
                lines.addAll(columns(members, width >= 2 * COLUMN_WIDTH ? 2 : 1));
            }
        }
        Stream.of("Options: -n NAMESPACE, -o json, --dry-run, --debug. More: grey help COMMAND", ExitCodes.SUMMARY)
                .forEach(line -> lines.add(TextTables.wrapped(line, width, "  ")));
        return String.join("\n", lines) + "\n";
    }

    private static List<String> columns(List<CommandGroup.Entry> commands, int count) {
        List<String> lines = new ArrayList<>();
        for (int first = 0; first < commands.size(); first += count) {
            lines.add(commands.subList(first, Math.min(first + count, commands.size())).stream()
                    .map(each -> padded("  " + padded(each.name(), NAME_WIDTH) + each.summary(), COLUMN_WIDTH))
                    .collect(Collectors.joining())
                    .stripTrailing());
        }
        return lines;
    }

    private static String padded(String text, int width) {
        return text + " ".repeat(Math.max(1, width - text.length()));
    }

    /** A line that starts with a space is an example. */
    private static String description(String[] paragraphs, int width) {
        StringBuilder text = new StringBuilder();
        for (String plain : String.join("\n", paragraphs).formatted().lines().toList()) {
            Matcher example = EXAMPLE.matcher(plain);
            if (example.matches()) {
                Optional.ofNullable(example.group(2))
                        .ifPresent(comment -> text.append(TextTables.wrapped("  # " + comment, width, "  # "))
                                .append('\n'));
                text.append(command(example.group(1), width));
            } else {
                text.append(TextTables.wrapped(plain, width, ""));
            }
            text.append('\n');
        }
        return text.toString();
    }

    /** Wraps a command with backslashes, so that it can be pasted into a shell. */
    private static String command(String command, int width) {
        String continued = " \\";
        StringBuilder text = new StringBuilder(" ");
        for (String word :
                SHELL_WORD.matcher(command).results().map(MatchResult::group).toList()) {
            int used = text.length() - text.lastIndexOf("\n") - 1;
            if (used + 1 + word.length() + continued.length() > width) {
                text.append(continued).append("\n   ");
            }
            text.append(' ').append(word);
        }
        return text.toString();
    }

    private static String arguments(Help help, List<? extends ArgSpec> arguments) {
        int width = help.commandSpec().usageMessage().width();
        StringBuilder text = new StringBuilder();
        arguments.stream().filter(each -> !each.hidden()).forEach(each -> {
            String description =
                    (each.isOption() && each.required() ? "Required. " : "") + String.join(" ", each.description());
            text.append("  ")
                    .append(help.colorScheme().optionText(synopsis(each)))
                    .append('\n')
                    .append(TextTables.wrapped(DESCRIPTION_INDENT + description, width, DESCRIPTION_INDENT))
                    .append('\n');
        });
        return text.toString();
    }

    private static String synopsis(ArgSpec argument) {
        if (!(argument instanceof OptionSpec option)) {
            return argument.paramLabel();
        }
        String names = String.join(", ", option.names());
        if (option.arity().max() == 0) {
            return names;
        }
        String value = option.paramLabel()
                + (ListCompletion.isListOption(option) && !option.paramLabel().contains(",") ? ",..." : "");
        return names + (option.arity().min() == 0 ? " [" + value + "]" : " " + value);
    }
}
