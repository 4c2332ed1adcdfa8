package io.jenkins.plugins.greyrelease.cli;

import static io.jenkins.plugins.greyrelease.cli.CommandGroup.CONTROL;
import static io.jenkins.plugins.greyrelease.cli.CommandGroup.GETTING_STARTED;
import static io.jenkins.plugins.greyrelease.cli.CommandGroup.HIDDEN;
import static io.jenkins.plugins.greyrelease.cli.CommandGroup.INSPECT;
import static io.jenkins.plugins.greyrelease.cli.CommandGroup.OPERATE;
import static io.jenkins.plugins.greyrelease.cli.CommandGroup.OTHER;
import static io.jenkins.plugins.greyrelease.cli.CommandGroup.RELEASE;

import io.jenkins.plugins.greyrelease.cli.bench.BenchCommand;
import io.jenkins.plugins.greyrelease.cli.init.InitCommand;
import io.jenkins.plugins.greyrelease.cli.option.CommonOptions;
import io.jenkins.plugins.greyrelease.cli.option.Connections;
import io.jenkins.plugins.greyrelease.cli.option.Consoles;
import io.jenkins.plugins.greyrelease.cli.option.ExitCodes;
import io.jenkins.plugins.greyrelease.cli.option.FleetOptions;
import io.jenkins.plugins.greyrelease.cli.option.PlainOutput;
import io.jenkins.plugins.greyrelease.cli.option.ProxyUser;
import io.jenkins.plugins.greyrelease.runtime.BuildInfo;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ScopeType;
import picocli.CommandLine.Spec;

/** The {@code grey} command. */
@Command(
        name = "grey",
        mixinStandardHelpOptions = true,
        versionProvider = Grey.Version.class,
        synopsisSubcommandLabel = "COMMAND")
public final class Grey implements Runnable {

    /** All subcommands, in the order of the help. Register new subcommands here. */
    private static final List<CommandGroup.Entry> COMMANDS = List.of(
            GETTING_STARTED.with(InitCommand.class, "Set up this repository"),
            GETTING_STARTED.with(RehearseCommand.class, "Test a Jenkinsfile safely"),
            GETTING_STARTED.with(SimulateCommand.class, "Serve simulated clusters"),
            GETTING_STARTED.with(DoctorCommand.class, "Check cluster access"),
            RELEASE.with(PlanCommand.class, "Show the batches"),
            RELEASE.with(RunCommand.class, "Release a new version"),
            RELEASE.with(UndoCommand.class, "Undo a finished release"),
            RELEASE.with(GateCommand.class, "Replay a metric gate"),
            CONTROL.with(ReleaseCommandSet.Pause.class, "Pause the release"),
            CONTROL.with(ReleaseCommandSet.Resume.class, "Resume or take it over"),
            CONTROL.with(ReleaseCommandSet.Next.class, "Skip to the next batch"),
            CONTROL.with(ReleaseCommandSet.Promote.class, "Finish it without checks"),
            CONTROL.with(ReleaseCommandSet.Rollback.class, "Restore the old version"),
            CONTROL.with(ReleaseCommandSet.Abort.class, "Stop it as --on-abort set"),
            INSPECT.with(StatusCommand.class, "Show releases in progress"),
            INSPECT.with(HistoryCommand.class, "Show past releases"),
            INSPECT.with(VersionsCommand.class, "Compare running versions"),
            INSPECT.with(ImagesCommand.class, "Show base images in use"),
            OPERATE.with(FreezeCommand.class, "Block releases for a time"),
            OPERATE.with(FailoverCommand.class, "Move apps off a cluster"),
            OPERATE.with(EnvCommand.class, "Manage test environments"),
            OPERATE.with(IsolateCommand.class, "Take a pod out of service"),
            OPERATE.with(ExecCommand.class, "Run a command in all pods"),
            OPERATE.with(RebalanceCommand.class, "Relieve overloaded nodes"),
            OPERATE.with(DumpsCommand.class, "Dump before a restart"),
            OPERATE.with(NodeLabelsCommand.class, "Label nodes from a table"),
            OPERATE.with(RacksCommand.class, "Spread apps over racks"),
            OPERATE.with(CapacityCommand.class, "Recommend CPU and memory"),
            OPERATE.with(AutoscaleCommand.class, "Scale apps by metrics"),
            OPERATE.with(TrafficCommand.class, "Publish rules to proxies"),
            OTHER.with(EventsCommand.class),
            OTHER.with(VersionCommand.class),
            OTHER.with(BenchCommand.class),
            OTHER.with(CompletionCommand.class),
            OTHER.with(CommandLine.HelpCommand.class),
            HIDDEN.with(LivePlanCommand.class),
            HIDDEN.with(LoadClassesCommand.class));

    /** The arguments that need no subcommand if they are given alone. */
    private static final List<String> OWN_OPTIONS = List.of("--help", "-h", "--version", "-V");

    private static final List<String> HELP = List.of("help", "--help", "-h");

    @Spec
    private CommandSpec spec;

    @Option(
            names = "--debug",
            scope = ScopeType.INHERIT,
            description = "Prints the debug log, and stack traces for errors.")
    private boolean debug;

    private Grey() {}

    /** Runs the command and exits with its exit code. */
    public static void main(String[] args) {
        PrintWriter out = new PrintWriter(System.out, true, StandardCharsets.UTF_8);
        PrintWriter err = new PrintWriter(System.err, true, StandardCharsets.UTF_8);
        TerminalLog.install(err, args);
        ProxyUser.allow(System.getenv());
        int code = hasUndecodableArguments(err, args) ? ExitCodes.BAD_INPUT : run(out, err, args);
        out.flush();
        err.flush();
        System.exit(code);
    }

    /**
     * Detects arguments that Java could not decode. The {@code grey} script sets a suitable locale, but other launchers
     * might not.
     */
    private static boolean hasUndecodableArguments(PrintWriter err, String... args) {
        boolean lost = Arrays.stream(args).anyMatch(each -> each.indexOf('\uFFFD') >= 0);
        if (lost) {
            err.println("grey: Java cannot decode the arguments in the current locale: " + String.join(" ", args)
                    + "\nUse the ./grey launcher script, or set LC_ALL=C.UTF-8.");
        }
        return lost;
    }

    /**
     * Runs the command.
     *
     * @param out receives the requested output
     * @param err receives progress and errors
     * @return one of {@link ExitCodes}
     */
    public static int run(PrintWriter out, PrintWriter err, String... args) {
        return run(Connections.Factory.LIVE, out, err, args);
    }

    /** The names of all subcommands, including the hidden ones. */
    static List<String> commandNames() {
        return COMMANDS.stream().map(CommandGroup.Entry::name).toList();
    }

    /** Runs the command with the given clock and clients. */
    static int run(Connections.Factory connections, PrintWriter out, PrintWriter err, String... args) {
        PrintWriter plainErr = new PlainOutput(err);
        String[] routed = LivePlanCommand.routed(args);
        CommandLine command = commandLine(connections, routed);
        Grey grey = command.getCommand();
        command.setOut(out)
                .setErr(err)
                .setCaseInsensitiveEnumValuesAllowed(true)
                .setParameterExceptionHandler(CommandFailures::usage)
                .setExecutionStrategy(parsed -> {
                    Integer helpExitCode = CommandLine.executeHelpRequest(parsed);
                    if (helpExitCode != null) {
                        // Print the help before PlainOutput is installed, so that the help keeps its colours.
                        return helpExitCode;
                    }
                    return CommonOptions.execute(parsed, new PlainOutput(out), plainErr);
                })
                .setExecutionExceptionHandler(
                        (failure, where, parsed) -> CommandFailures.report(failure, where, plainErr, grey.debug));
        if (HELP.stream().anyMatch(List.of(routed)::contains)) {
            command.setUsageHelpWidth(Consoles.helpWidth());
        }
        try {
            return command.execute(routed);
        } catch (Error e) {
            // picocli does not handle an Error, which a faulty Jenkinsfile can cause.
            return CommandFailures.report(e, plainErr, grey.debug);
        }
    }

    /** Creates the parser for these arguments. Without arguments, the parser has all subcommands. */
    static CommandLine commandLine(Connections.Factory connections, String... args) {
        // Without this property, picocli initializes Groovy just to check whether fields contain closures.
        System.setProperty("picocli.disable.closures", "true");
        CommandLine command = new CommandLine(new Grey(), new CommandLine.IFactory() {
            @Override
            public <K> K create(Class<K> type) throws Exception {
                return type == FleetOptions.class
                        ? type.cast(new FleetOptions(connections))
                        : CommandLine.defaultFactory().create(type);
            }
        });
        commandsToRegister(args).forEach(each -> command.addSubcommand(each.type()));
        HelpLayout.install(command, COMMANDS);
        return command;
    }

    /**
     * Returns the commands to register with picocli. Usually this is only the command named by the first argument.
     * Registering all commands slows down startup, because picocli inspects every option of each one. All commands are
     * registered for {@code grey help}, for completion and for an unknown command name.
     */
    private static List<CommandGroup.Entry> commandsToRegister(String... args) {
        if (args.length == 1 && OWN_OPTIONS.contains(args[0])) {
            return List.of();
        }
        String first = Arrays.stream(args)
                .filter(each -> !each.equals("--debug"))
                .findFirst()
                .orElse("");
        return COMMANDS.stream()
                .filter(each -> each.name().equals(first))
                .filter(each -> each.type() != CommandLine.HelpCommand.class && each.type() != CompletionCommand.class)
                .findFirst()
                .map(List::of)
                .orElse(COMMANDS);
    }

    @Override
    public void run() {
        throw new ParameterException(
                spec.commandLine(),
                "missing command. Specify one of: "
                        + spec.subcommands().values().stream()
                                .filter(each ->
                                        !each.getCommandSpec().usageMessage().hidden())
                                .map(CommandLine::getCommandName)
                                .collect(Collectors.joining(", ")));
    }

    /** Provides the text of {@code --version}. */
    static final class Version implements CommandLine.IVersionProvider {
        @Override
        public String[] getVersion() {
            return new String[] {"grey " + BuildInfo.current()};
        }
    }
}
