package io.jenkins.plugins.greyrelease.cli;

import io.jenkins.plugins.greyrelease.cli.live.BatchCheck;
import io.jenkins.plugins.greyrelease.cli.live.LiveHost;
import io.jenkins.plugins.greyrelease.cli.live.LiveReport;
import io.jenkins.plugins.greyrelease.cli.live.LiveSession;
import io.jenkins.plugins.greyrelease.cli.live.ReleaseRunner;
import io.jenkins.plugins.greyrelease.cli.live.SimilarApp;
import io.jenkins.plugins.greyrelease.cli.option.CheckOptions;
import io.jenkins.plugins.greyrelease.cli.option.Consoles;
import io.jenkins.plugins.greyrelease.cli.option.ExitCodes;
import io.jenkins.plugins.greyrelease.cli.option.FleetOptions;
import io.jenkins.plugins.greyrelease.cli.option.ResumeHint;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec;
import io.jenkins.plugins.greyrelease.release.overview.AppKey;
import io.jenkins.plugins.greyrelease.step.catalog.StepCatalog;
import io.jenkins.plugins.greyrelease.step.release.ReleaseRequest;
import io.jenkins.plugins.greyrelease.step.release.SavedRelease;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import picocli.CommandLine.Model.CommandSpec;

/**
 * Runs one release from the command line, including its confirmation prompt, log and result.
 *
 * @param skipsConfirmation whether to skip the fleet's confirmation prompt
 */
record TerminalRelease(CommandSpec spec, FleetOptions clusters, CheckOptions check, boolean skipsConfirmation) {

    StartConfirmation question(LiveSession session, Consumer<String> log) {
        return new StartConfirmation(
                StartConfirmation.shouldPrompt(spec, clusters.requiresConfirmation(), skipsConfirmation),
                Consoles.isInteractive() && !check.yes(),
                new BatchCheck(check, System.in, session.person()),
                log);
    }

    /** Creates the report that is updated while the release runs, if a report file was specified. */
    Optional<LiveReport> page(LiveSession session, String title, Path file) {
        return Optional.ofNullable(file)
                .map(path -> new LiveReport(
                        path, title, session.scheduler(), spec.commandLine().getErr()));
    }

    /**
     * Runs a release that a command such as {@code grey capacity} has recommended.
     *
     * @param canaryBatch the arguments of the {@code canaryBatch} step
     * @return the exit code
     */
    int run(Map<String, Object> canaryBatch) throws IOException {
        check.verify(Consoles.isInteractive());
        return run(ReleaseRequest.of(StepCatalog.CANARY_BATCH, canaryBatch), Optional.empty(), null);
    }

    /**
     * Runs the release.
     *
     * @param saved the saved plan that the release must match
     * @param report the report file, or null
     * @return the exit code
     */
    int run(ReleaseRequest request, Optional<SavedRelease> saved, Path report) throws IOException {
        PrintWriter out = spec.commandLine().getOut();
        PrintWriter err = spec.commandLine().getErr();
        try (LiveSession session = LiveSession.open(clusters, err)) {
            BatchCheck batchCheck = new BatchCheck(check, System.in, session.person());
            String app = request.namespace() + "/" + request.app();
            Optional<LiveReport> page = page(session, app, report);
            LiveHost host = new LiveHost(session, LiveReport.over(session.newEngine(), page), batchCheck, out);
            ReleaseSpec releaseSpec =
                    SimilarApp.await(session, new AppKey(request.namespace(), request.app()), request.spec(host));
            if (session.isDryRun()) {
                return new ReleasePreview(session, out, err).dryRun(releaseSpec, request.ifBusy(), saved);
            }
            if (!question(session, host::log).confirmed(session, releaseSpec)) {
                err.println("grey: nothing was changed");
                return ExitCodes.ABORTED;
            }
            return new ReleaseRunner(host, out, err, ResumeHint.resumeCommand(spec, app, releaseSpec))
                    .asPlanned(saved)
                    .reporting(page)
                    .drive(new ReleaseRunner.Request(releaseSpec, request.ifBusy(), "released"), batchCheck.hasCheck());
        } catch (InterruptedException e) {
            err.println("grey: stopped before anything was changed");
            return ExitCodes.ABORTED;
        }
    }
}
