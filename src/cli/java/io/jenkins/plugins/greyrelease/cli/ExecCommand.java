package io.jenkins.plugins.greyrelease.cli;

import io.jenkins.plugins.greyrelease.cli.option.AppOption;
import io.jenkins.plugins.greyrelease.cli.option.TaskOptions;
import io.jenkins.plugins.greyrelease.step.pod.PodExecArgs;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code grey exec}: runs a command in all pods of an app. */
@Command(
        name = "exec",
        mixinStandardHelpOptions = true,
        description = {
            "Runs a command in all pods of an app, or of one version of the app, in all"
                    + " clusters. Identical output is shown once, with the names of the pods. Exits with"
                    + " code 1 if the command fails in any pod, and 3 if a cluster is unreachable.",
            "",
            "  grey exec shop/cart -- cat /etc/resolv.conf",
            "  grey exec shop/cart --image 2.0 --as-user app 'jcmd 1 VM.flags | head'"
        })
final class ExecCommand extends ChangeCommand {

    @Mixin
    private AppOption app;

    private final TaskOptions options =
            new TaskOptions(PodExecArgs.SPEC, Set.of("app", "namespace", "clusters", "command"));

    @Parameters(
            arity = "1..*",
            paramLabel = "[APP] COMMAND",
            description =
                    "The app as [NAMESPACE/]NAME, unless --app is set. Then the program to run and its arguments, after '--'. If the command is given as a single string, the container's sh runs it as a shell command.")
    private List<String> command;

    /** Called by picocli with this command's specification. */
    @Spec
    void setOptions(CommandSpec own) {
        options.addTo(own);
    }

    @Override
    public Integer call() throws IOException {
        List<String> words = command;
        if (!app.given() && startsWithApp()) {
            app.setArgument(command.get(0));
            words = command.subList(1, command.size());
        }
        Map<String, Object> given = options.given();
        given.put("app", app.argument());
        given.put("namespace", app.namespace());
        if (words.isEmpty()) {
            throw usageError(
                    "the command is missing. Add it after '--', as in: grey exec " + app.qualifiedName() + " -- date");
        }
        given.put("command", words.size() == 1 ? words.get(0) : words);
        PodExecArgs args = PodExecArgs.from(given);
        return run(args);
    }

    /** A word after {@code --} is never the app. Otherwise, a forgotten app would turn the program into an app. */
    private boolean startsWithApp() {
        List<String> all = spec.commandLine().getParseResult().expandedArgs();
        return !all.contains("--") || command.size() > all.size() - all.indexOf("--") - 1;
    }
}
