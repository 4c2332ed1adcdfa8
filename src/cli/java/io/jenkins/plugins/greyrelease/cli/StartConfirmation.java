package io.jenkins.plugins.greyrelease.cli;

import io.jenkins.plugins.greyrelease.cli.live.BatchCheck;
import io.jenkins.plugins.greyrelease.cli.live.LiveSession;
import io.jenkins.plugins.greyrelease.cli.option.Consoles;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec;
import io.jenkins.plugins.greyrelease.release.fleet.ReleaseForecast;
import java.util.List;
import java.util.function.Consumer;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;

/**
 * The confirmation prompts that are shown before a release. If the new image comes from a different repository than the
 * current image, it might belong to another app. An interactive user is asked to confirm such an image, while a script
 * only gets a warning in the log. A fleet can also require confirmation of every release.
 *
 * @param needsConfirmation whether the fleet requires confirmation and no command-line option skips the prompt
 * @param confirmsLikelyMistakes whether to prompt the user about a likely mistake
 */
record StartConfirmation(
        boolean needsConfirmation, boolean confirmsLikelyMistakes, BatchCheck terminal, Consumer<String> log) {

    /**
     * Returns whether to show the confirmation prompt that the fleet requires. Throws a usage error if the prompt is
     * needed and there is no terminal.
     *
     * @param confirms whether the fleet requires confirmation
     * @param answered whether a command-line option skips the prompt
     */
    static boolean shouldPrompt(CommandSpec spec, boolean confirms, boolean answered) {
        if (confirms && !answered && !Consoles.isInteractive()) {
            throw new ParameterException(
                    spec.commandLine(),
                    "fleet.yaml sets 'confirm: true', but no terminal is available for"
                            + " the confirmation prompt. Add --begin to skip the prompt");
        }
        return confirms && !answered;
    }

    /** Whether the Jenkinsfile is allowed to start. */
    boolean confirmed(String file, List<String> clusters) throws InterruptedException {
        return !needsConfirmation
                || terminal.confirmed(
                        "Run " + file + " against the real clusters (" + String.join(", ", clusters) + ")?", log);
    }

    /** Whether the release is allowed to start. */
    boolean confirmed(LiveSession session, ReleaseSpec releaseSpec) throws InterruptedException {
        boolean checksRepository = confirmsLikelyMistakes && !releaseSpec.isRollback();
        if (!needsConfirmation && !checksRepository) {
            return true;
        }
        ReleaseForecast forecast = LiveSession.await(session.forecast(releaseSpec));
        if (checksRepository
                && !forecast.fromElsewhere().isEmpty()
                && !terminal.confirmed(String.join("\n", forecast.fromElsewhere()) + "\nRelease anyway?", log)) {
            return false;
        }
        // Skip the prompt if the release could not be planned. The release will then be rejected with a message that
        // gives the reason.
        return !needsConfirmation
                || forecast.plan().isEmpty() && !forecast.createsNamespace()
                || terminal.confirmed(question(forecast, releaseSpec), log);
    }

    private static String question(ReleaseForecast forecast, ReleaseSpec releaseSpec) {
        String what = forecast.resumedRelease().isEmpty()
                ? (forecast.createsNamespace() ? "Create the missing namespace and release " : "Release ")
                : "Resume release " + forecast.resumedRelease() + " of ";
        return String.join("\n", forecast.remarks()) + "\n" + what + releaseSpec.namespace() + "/" + releaseSpec.app()
                + " in " + String.join(", ", releaseSpec.clusters()) + "?";
    }
}
