package io.jenkins.plugins.greyrelease.cli;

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
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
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
        description = "Plans, rehearses and runs grey releases, which update an app in batches across many"
                + " Kubernetes clusters. A rehearsal runs a Jenkinsfile without Jenkins or a real cluster.",
        exitCodeListHeading = "%nExit codes:%n",
        synopsisSubcommandLabel = "COMMAND")
public final class Grey implements Runnable {

    /** All subcommands. Register new subcommands here. */
    private static final List<Class<?>> COMMANDS = List.of(
            InitCommand.class,
            VersionCommand.class,
            PlanCommand.class,
            LivePlanCommand.class,
            RehearseCommand.class,
            RunCommand.class,
            UndoCommand.class,
            StatusCommand.class,
            HistoryCommand.class,
            VersionsCommand.class,
            ImagesCommand.class,
            ReleaseCommandSet.Pause.class,
            ReleaseCommandSet.Resume.class,
            ReleaseCommandSet.Next.class,
            ReleaseCommandSet.Promote.class,
            ReleaseCommandSet.Rollback.class,
            ReleaseCommandSet.Abort.class,
            SimulateCommand.class,
            DoctorCommand.class,
            GateCommand.class,
            BenchCommand.class,
            IsolateCommand.class,
            ExecCommand.class,
            NodeLabelsCommand.class,
            CapacityCommand.class,
            RacksCommand.class,
            AutoscaleCommand.class,
            EventsCommand.class,
            FailoverCommand.class,
            FreezeCommand.class,
            LoadClassesCommand.class,
            TrafficCommand.class,
            CompletionCommand.class,
            CommandLine.HelpCommand.class);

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
        return COMMANDS.stream()
                .map(each -> each.getAnnotation(Command.class).name())
                .toList();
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
        command.getCommandSpec().usageMessage().exitCodeList(codes());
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
        commandsToRegister(args).forEach(command::addSubcommand);
        return command;
    }

    /**
     * Returns the commands to register with picocli. Usually this is only the command named by the first argument.
     * Registering all commands slows down startup, because picocli inspects every option of each one. All commands are
     * registered for help, for completion and for an unknown command name.
     */
    private static List<Class<?>> commandsToRegister(String... args) {
        String first = Arrays.stream(args)
                .filter(each -> !each.equals("--debug"))
                .findFirst()
                .orElse("");
        return COMMANDS.stream()
                .filter(each -> each.getAnnotation(Command.class).name().equals(first))
                .filter(each -> each != CommandLine.HelpCommand.class && each != CompletionCommand.class)
                .findFirst()
                .<List<Class<?>>>map(List::of)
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

    private static Map<String, String> codes() {
        Map<String, String> codes = new LinkedHashMap<>();
        for (String line : ExitCodes.listed()) {
            codes.put(line.substring(0, line.indexOf(':')), line.substring(line.indexOf(':') + 1));
        }
        return codes;
    }

    /** Provides the text of {@code --version}. */
    static final class Version implements CommandLine.IVersionProvider {
        @Override
        public String[] getVersion() {
            return new String[] {"grey " + BuildInfo.current()};
        }
    }
}
