package io.jenkins.plugins.greyrelease.cli.option;

import java.io.PrintWriter;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/** Runs a command so that {@link OutputOption} and {@link DryRunOption} have the same effect in every command. */
public final class CommonOptions {
    private CommonOptions() {}

    /** Runs the parsed command and returns its exit code. */
    public static int execute(CommandLine.ParseResult parsed, PrintWriter out, PrintWriter err) {
        List<CommandLine> commands = parsed.asCommandLineList();
        CommandSpec command = commands.get(commands.size() - 1).getCommandSpec();
        Optional<OutputOption> output = find(command, OutputOption.class);
        output.ifPresent(each -> each.setStandardOutput(out));
        commands.get(0)
                .setOut(output.filter(OutputOption::isJson).isPresent() ? err : out)
                .setErr(err);

        int code = new CommandLine.RunLast().execute(parsed);

        Map<String, Object> common = new LinkedHashMap<>();
        find(command, DryRunOption.class).ifPresent(each -> common.put("dryRun", each.isSet()));
        common.put("exitCode", code);
        output.ifPresent(each -> each.printResult(common));

        return code;
    }

    /** Returns the command's mixin of this type. */
    public static <T> Optional<T> find(CommandSpec command, Class<T> mixin) {
        return command.mixins().values().stream()
                .map(CommandSpec::userObject)
                .filter(mixin::isInstance)
                .map(mixin::cast)
                .findFirst();
    }
}
