package io.jenkins.plugins.greyrelease.cli;

import io.jenkins.plugins.greyrelease.cli.option.AppArgument;
import io.jenkins.plugins.greyrelease.cli.option.AppOption;
import io.jenkins.plugins.greyrelease.cli.option.CheckOptions;
import io.jenkins.plugins.greyrelease.cli.option.TaskOptions;
import io.jenkins.plugins.greyrelease.step.StepSpec;
import io.jenkins.plugins.greyrelease.step.StepTask;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/**
 * A command that recommends a change. With {@code --apply}, the command also starts a release that makes the change.
 */
abstract class AdviceCommand extends ChangeCommand {
    @Mixin
    private AppArgument app;

    @Option(
            names = "--apply",
            arity = "0..1",
            paramLabel = AppOption.LABEL,
            description =
                    "Releases the recommended change to this Deployment, or to the app that is given as an argument. Without --apply, an app as an argument only shows the plan of that release.")
    private String apply;

    @Mixin
    private CheckOptions check;

    @Option(
            names = "--begin",
            description =
                    "Starts the release for --apply without a confirmation prompt. The prompt appears only if fleet.yaml sets 'confirm: true'.")
    private boolean begin;

    private final TaskOptions options;

    AdviceCommand(StepSpec step) {
        options = new TaskOptions(step, Set.of("clusters", "namespace", "apply"));
    }

    /** Called by picocli with this command's specification. */
    @Spec
    void setOptions(CommandSpec own) {
        options.addTo(own);
    }

    /** Returns the arguments of the step. */
    Map<String, Object> arguments() {
        rejectDryRunWithApply(apply != null);
        if (apply != null && !apply.isEmpty()) {
            app.setArgument(apply);
        }
        Map<String, Object> given = options.given();
        app.givenNamespace().ifPresent(namespace -> given.put("namespace", namespace));
        if (apply != null || app.given()) {
            given.put("apply", app.qualifiedName());
        }
        if (apply == null && app.given()) {
            dryRun.set();
        }
        return given;
    }

    /** @param release the arguments for the {@code canaryBatch} step; present if an app is given */
    int run(StepTask advice, Optional<Map<String, Object>> release) throws IOException {
        return release.isPresent() ? new TerminalRelease(spec, clusters, check, begin).run(release.get()) : run(advice);
    }
}
