package io.jenkins.plugins.greyrelease.cli;

import io.jenkins.plugins.greyrelease.cli.option.AppArgument;
import io.jenkins.plugins.greyrelease.cli.option.TaskOptions;
import io.jenkins.plugins.greyrelease.step.release.RollbackArgs;
import java.io.IOException;
import java.util.Map;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code grey undo}: rolls back a finished release. */
@Command(
        name = "undo",
        mixinStandardHelpOptions = true,
        description = {
            "Rolls back the last finished release of an app, in the clusters where that release is still deployed. If the release belongs to a release group, the whole group is rolled back. A second 'grey undo' changes nothing.",
            "",
            "  grey undo shop/cart --dry-run          show the version that would be restored",
            "  grey undo shop/cart                    undo the last release",
            "  grey undo shop/cart --release k3x9a    undo this release",
            "  grey undo shop/cart --to cart:1.8      restore this image or revision",
            "",
            "For a release in progress, use 'grey rollback'."
        })
final class UndoCommand extends ChangeCommand {
    @Mixin
    private AppArgument app;

    @Option(
            names = "--to",
            paramLabel = "REVISION|IMAGE",
            description = "Restores this version in all selected clusters, instead of undoing one release.")
    private String to;

    @Option(
            names = "--release",
            paramLabel = "ID",
            description = "ID of the release to undo, as listed by 'grey history' (default: the last release).")
    private String release;

    @Option(
            names = "--begin",
            description = "Skips the confirmation prompt that appears when fleet.yaml sets 'confirm: true'.")
    private boolean begin;

    private final TaskOptions options =
            new TaskOptions(RollbackArgs.SPEC, Set.of("app", "namespace", "clusters", "to", "release"));

    /** Called by picocli with this command's specification. */
    @Spec
    void setOptions(CommandSpec own) {
        options.addTo(own);
    }

    @Override
    public Integer call() throws IOException {
        Map<String, Object> arguments = options.given();
        put(arguments, "to", to);
        put(arguments, "release", release);
        boolean prompts =
                StartConfirmation.shouldPrompt(spec, clusters.wholeFleet().confirm(), begin || dryRun.isSet());
        return new TerminalUndo(this, app, prompts).run(arguments);
    }

    /** An empty value, as from an unset shell variable, must not fall back to the last release. */
    private void put(Map<String, Object> arguments, String name, String value) {
        if (value != null && value.isBlank()) {
            throw usageError("--" + name + ": the value is empty. To undo the last release, omit the option");
        }
        if (value != null) {
            arguments.put(name, value);
        }
    }
}
