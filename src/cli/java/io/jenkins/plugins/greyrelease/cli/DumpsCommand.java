package io.jenkins.plugins.greyrelease.cli;

import io.jenkins.plugins.greyrelease.cli.option.AppArgument;
import io.jenkins.plugins.greyrelease.cli.option.CheckOptions;
import io.jenkins.plugins.greyrelease.cli.option.TaskOptions;
import io.jenkins.plugins.greyrelease.step.dump.DumpOnFailureArgs;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code grey dumps}: releases the hook of {@code dumpOnFailure}, and reads the dumps that it has saved. */
@Command(
        name = "dumps",
        mixinStandardHelpOptions = true,
        description = "Makes unhealthy containers save a dump before they restart. Lists and downloads these dumps.",
        synopsisSubcommandLabel = "COMMAND",
        subcommands = {
            DumpsCommand.Enable.class,
            DumpsCommand.Disable.class,
            ReadDumpsCommand.ListDumps.class,
            ReadDumpsCommand.Download.class
        })
final class DumpsCommand extends CommandWithSubcommands {
    /** A command that runs {@code dumpOnFailure}. */
    abstract static class HookRelease extends ChangeCommand {
        @Mixin
        private AppArgument app;

        @Mixin
        private CheckOptions check;

        @Option(
                names = "--begin",
                description = "Starts the release without a confirmation prompt. The prompt appears only if fleet.yaml"
                        + " sets 'confirm: true'.")
        private boolean begin;

        private final TaskOptions options;

        /** @param offered the parameters of the step that become options */
        HookRelease(List<String> offered) {
            Set<String> excluded = new HashSet<>(DumpOnFailureArgs.SPEC.names());
            offered.forEach(excluded::remove);
            options = new TaskOptions(DumpOnFailureArgs.SPEC, excluded);
        }

        /** Called by picocli with this command's specification. */
        @Spec
        void setOptions(CommandSpec own) {
            options.addTo(own);
        }

        abstract void addArguments(Map<String, Object> given);

        @Override
        public Integer call() throws IOException {
            Map<String, Object> given = options.given();
            given.put("app", app.argument());
            given.put("namespace", app.namespace());
            addArguments(given);
            return new TerminalRelease(spec, clusters, check, begin)
                    .run(DumpOnFailureArgs.from(given).release());
        }
    }

    @Command(
            name = "enable",
            mixinStandardHelpOptions = true,
            description = {
                "Releases a preStop hook that saves a dump if the container's health check fails. Replaces the settings"
                        + " of an earlier run.",
                "",
                "  grey dumps enable shop/cart --check ./smoke-test.sh"
            })
    static final class Enable extends HookRelease {
        // The generated options would split a command at its commas.
        @Option(
                names = "--command",
                paramLabel = "SHELL_COMMAND",
                description = "Shell command whose standard output is the dump (default: a thread dump of the"
                        + " container's JVMs).")
        private String command;

        @Option(
                names = "--health-check",
                paramLabel = "SHELL_COMMAND",
                description = "Shell command that fails if the container is unhealthy (default: the container's"
                        + " liveness probe).")
        private String healthCheck;

        Enable() {
            super(List.of("container", "process", "timeout", "maxSize", "keep", "mountPath", "batches"));
        }

        @Override
        void addArguments(Map<String, Object> given) {
            if (command != null) {
                given.put("command", command);
            }
            if (healthCheck != null) {
                given.put("healthCheck", healthCheck);
            }
        }
    }

    @Command(
            name = "disable",
            mixinStandardHelpOptions = true,
            description = {
                "Releases the app without the hook. The pods are replaced, so their dumps are lost.",
                "",
                "  grey dumps disable shop/cart --check ./smoke-test.sh"
            })
    static final class Disable extends HookRelease {
        Disable() {
            super(List.of("container", "batches"));
        }

        @Override
        void addArguments(Map<String, Object> given) {
            given.put("remove", true);
        }
    }
}
