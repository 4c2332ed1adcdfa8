package io.jenkins.plugins.greyrelease.cli;

import io.jenkins.plugins.greyrelease.cli.option.BaseCommand;
import io.jenkins.plugins.greyrelease.cli.option.ExitCodes;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.AutoComplete;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Parameters;

/** {@code grey completion}: prints a shell completion script. */
@Command(
        name = "completion",
        mixinStandardHelpOptions = true,
        description = "Prints a shell completion script for commands and options.",
        footer = {
            "%nTo enable completion in bash or zsh, add this line to ~/.bashrc or ~/.zshrc:",
            "  source <(grey completion bash)",
            "To enable completion in fish, run:",
            "  grey completion fish > ~/.config/fish/completions/grey.fish",
            "Cluster, registry and context names are read from the files in"
                    + " $$GREY_FLEET and $$KUBECONFIG when the script is generated."
        })
final class CompletionCommand extends BaseCommand {
    /** The supported shells. zsh uses the bash script. */
    enum Shell {
        BASH,
        ZSH,
        FISH;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /**
     * A fish function that identifies the subcommand by its position. The name alone is not enough, because an option
     * value can equal the name of a command, as in {@code --on-failure pause}.
     */
    private static final String COMMAND_IN_FISH = """
            function __grey_command
                set -l words (string match -v -- --debug (commandline -opc))
                test "$words[2]" = $argv[1]; and begin
                    test (count $argv) = 1; or test "$words[3]" = $argv[2]
                end
            end
            """;

    /**
     * A bash function that identifies the subcommand by its position. It overrides a function in picocli's script,
     * which accepts the command name at any position.
     */
    private static final String COMMAND_IN_BASH = """

            function CompWordsContainsArray() {
              local words=() word
              for word in "${COMP_WORDS[@]:1}"; do
                [ "$word" = --debug ] || words+=("$word")
              done
              [ "${words[*]:0:$#}" = "$*" ]
            }
            """;

    @Parameters(paramLabel = "SHELL", description = "Shell to generate the script for: bash, zsh or fish.")
    private Shell shell;

    @Override
    public Integer call() {
        CommandLine grey = spec.root().commandLine();
        addLivePlan(grey.getSubcommands());
        String script = shell == Shell.FISH
                ? fish(grey)
                : AutoComplete.bash(grey.getCommandName(), grey) + COMMAND_IN_BASH + ListCompletion.inBash(grey);
        grey.getOut().println(script);
        return ExitCodes.OK;
    }

    /**
     * Adds the options of {@code plan --against live} to the completions of {@code plan}, because users see the two as
     * one command.
     */
    private static void addLivePlan(Map<String, CommandLine> commands) {
        CommandSpec plan = commands.get("plan").getCommandSpec();
        commands.get(LivePlanCommand.NAME).getCommandSpec().options().stream()
                .filter(option -> plan.findOption(option.longestName()) == null)
                .forEach(option -> plan.addOption(OptionSpec.builder(option).build()));
    }

    private static String fish(CommandLine grey) {
        String name = grey.getCommandName();
        String start = "complete -c " + name + " -f -n __fish_use_subcommand -a ";
        return COMMAND_IN_FISH
                + ListCompletion.IN_FISH
                + commands(grey)
                        .map(each -> start + each.getKey() + " -d " + quoted(summary(each.getValue()))
                                + options(name, each.getKey(), each.getValue())
                                + arguments(name, each.getKey(), each.getValue()))
                        .collect(Collectors.joining("\n"));
    }

    /**
     * Returns the fish completion for the word after a command. The candidates are the command's subcommands and fixed
     * argument values. After {@code help}, the candidates are all commands.
     */
    private static String arguments(String grey, String command, CommandLine line) {
        CommandLine parent = line.getCommand() instanceof CommandLine.HelpCommand ? line.getParent() : line;
        Stream<String> commands = commands(parent).map(Map.Entry::getKey);
        Stream<String> choices =
                line.getCommandSpec().positionalParameters().stream().flatMap(each -> candidates(each).stream());
        String candidates = Stream.concat(commands, choices).collect(Collectors.joining(" "));
        return candidates.isEmpty()
                ? ""
                : "\ncomplete -c " + grey + " -f -n '__grey_command " + command + "' -a " + quoted(candidates);
    }

    /** Returns the visible subcommands by name. */
    static Stream<Map.Entry<String, CommandLine>> commands(CommandLine parent) {
        return parent.getSubcommands().entrySet().stream()
                .filter(each -> !each.getValue().getCommandSpec().usageMessage().hidden());
    }

    /** Returns the known completion candidates of an argument. */
    static List<String> candidates(ArgSpec argument) {
        List<String> candidates = new ArrayList<>();
        if (argument.completionCandidates() != null) {
            argument.completionCandidates().forEach(candidates::add);
        }
        return candidates;
    }

    private static String options(String grey, String command, CommandLine line) {
        return line.getCommandSpec().options().stream()
                        .filter(option ->
                                !option.hidden() && option.longestName().startsWith("--"))
                        .map(option -> "\ncomplete -c " + grey + " -n '__grey_command " + command + "'" + names(option)
                                + value(option) + " -d " + quoted(summary(option)))
                        .collect(Collectors.joining())
                + commands(line)
                        .map(each -> options(grey, command + " " + each.getKey(), each.getValue()))
                        .collect(Collectors.joining());
    }

    private static String names(OptionSpec option) {
        return Arrays.stream(option.names())
                .map(name -> name.startsWith("--") ? " -l " + name.substring(2) : " -s " + name.substring(1))
                .collect(Collectors.joining());
    }

    /**
     * Returns the fish flags that complete an option's value. If the option has no completion candidates, fish
     * completes file names.
     */
    private static String value(OptionSpec option) {
        if (option.arity().max() == 0) {
            return "";
        }
        List<String> candidates = candidates(option);
        if (candidates.isEmpty()) {
            return " -r";
        }
        String all = String.join(" ", candidates);
        return " -x -a " + quoted(ListCompletion.isListOption(option) ? "(__grey_list " + all + ")" : all);
    }

    private static String summary(CommandLine command) {
        return sentence(command.getCommandSpec().usageMessage().description());
    }

    private static String summary(OptionSpec option) {
        return sentence(option.description());
    }

    private static String sentence(String... lines) {
        return lines.length == 0
                ? ""
                : lines[0].replace("%n", " ").replace("$$", "$").replaceFirst("(?<=\\.) .*", "");
    }

    private static String quoted(String text) {
        return "'" + text.replace("\\", "\\\\").replace("'", "\\'") + "'";
    }
}
