package io.jenkins.plugins.greyrelease.cli;

import io.jenkins.plugins.greyrelease.cli.live.BatchCheck;
import io.jenkins.plugins.greyrelease.cli.live.LiveHost;
import io.jenkins.plugins.greyrelease.cli.live.LiveSession;
import io.jenkins.plugins.greyrelease.cli.live.ReleaseRunner;
import io.jenkins.plugins.greyrelease.cli.live.SimilarApp;
import io.jenkins.plugins.greyrelease.cli.option.AppOption;
import io.jenkins.plugins.greyrelease.cli.option.CheckOptions;
import io.jenkins.plugins.greyrelease.cli.option.ExitCodes;
import io.jenkins.plugins.greyrelease.cli.option.ResumeHint;
import io.jenkins.plugins.greyrelease.step.StepOutcome;
import io.jenkins.plugins.greyrelease.step.catalog.StepCatalog;
import io.jenkins.plugins.greyrelease.step.release.ReleaseRequest;
import io.jenkins.plugins.greyrelease.step.release.ReleaseRun;
import io.jenkins.plugins.greyrelease.step.release.RollbackArgs;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Runs the {@code rollback} step from the command line.
 *
 * @param needsConfirmation whether to prompt before the rollback starts
 */
record TerminalUndo(ChangeCommand command, AppOption app, boolean needsConfirmation) {
    /**
     * Rolls back and returns the exit code. If there is nothing to undo, the exit code is not 0, which is consistent
     * with {@code grey rollback} when no release is in progress.
     *
     * @param arguments the step's arguments without the app. If they name no release and no version, the app's last
     *     release is undone
     */
    int run(Map<String, Object> arguments) throws IOException {
        return app.withKind(() -> undo(new LinkedHashMap<>(arguments)));
    }

    private int undo(Map<String, Object> arguments) throws IOException {
        arguments.put("app", app.argument());
        arguments.put("namespace", app.namespace());
        RollbackArgs args = RollbackArgs.from(arguments);
        try (LiveSession session = LiveSession.open(command.clusters, command.err())) {
            if (args.to().isEmpty() && args.release().isEmpty()) {
                arguments.put("release", LastRelease.find(session, app, args.without()));
            }
            BatchCheck terminal = new BatchCheck(new CheckOptions(), System.in, session.person());
            LiveHost host = new LiveHost(session, session.newEngine(), terminal, command.out());
            ReleaseRun run = SimilarApp.await(
                    session,
                    app.key(),
                    ReleaseRequest.of(StepCatalog.ROLLBACK, arguments).run(host, false));
            Optional<StepOutcome> unchanged = run.unchanged();
            if (unchanged.isPresent()) {
                command.err()
                        .println("grey: " + session.withOptions(unchanged.get().message()));
                return unchanged.get().status() == StepOutcome.Status.OPEN ? ExitCodes.OPEN : ExitCodes.BAD_INPUT;
            }
            if (session.isDryRun()) {
                return new ReleasePreview(session, command.out(), command.err())
                        .dryRun(run.spec(), run.ifBusy(), Optional.empty());
            }
            String question = "Roll back "
                    + (run.spec().isGroup() ? "the release group " + run.spec().app() : app.qualifiedName())
                    + args.to().map(version -> " to " + version).orElse("") + " in "
                    + String.join(", ", run.spec().clusters()) + "?";
            if (needsConfirmation && !terminal.confirmed(question, host::log)) {
                command.err().println("grey: nothing was changed");
                return ExitCodes.ABORTED;
            }
            String resume = ResumeHint.resumeAlone(
                    command.clusters.command(), app.qualifiedName(), run.spec().clusters());
            return new ReleaseRunner(host, command.out(), command.err(), resume).drive(run, "released");
        } catch (InterruptedException e) {
            command.err().println("grey: stopped before anything was changed");
            return ExitCodes.ABORTED;
        }
    }
}
