package io.jenkins.plugins.greyrelease.cli;

import io.jenkins.plugins.greyrelease.cli.live.LiveSession;
import io.jenkins.plugins.greyrelease.cli.option.CheckOptions;
import io.jenkins.plugins.greyrelease.cli.option.Consoles;
import io.jenkins.plugins.greyrelease.cli.option.ExitCodes;
import io.jenkins.plugins.greyrelease.cli.option.FileOptions;
import io.jenkins.plugins.greyrelease.cli.option.ReleaseOptions;
import io.jenkins.plugins.greyrelease.cli.option.ResumeHint;
import io.jenkins.plugins.greyrelease.cli.option.TextFiles;
import io.jenkins.plugins.greyrelease.cli.pipeline.FileRun;
import io.jenkins.plugins.greyrelease.step.release.ReleaseRequest;
import io.jenkins.plugins.greyrelease.step.release.SavedRelease;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code grey run}: runs a release or a whole Jenkinsfile against real clusters. */
@Command(
        name = "run",
        mixinStandardHelpOptions = true,
        description = {
            "Releases an app to real clusters in batches and waits until the release ends. Can also run a whole Jenkinsfile. Rerun the same command to resume a release in progress.",
            "",
            "  grey run --fleet fleet.yaml shop/cart --image cart:2.0 --batches 1,4,rest --check './smoke.sh'",
            "  grey run --context gd9-a,gd9-b shop/cart --image cart:2.0 --batches 1,rest --ask",
            "  grey run cart -n shop --image cart:2.0 --batches 1,rest --dry-run",
            "  grey run Jenkinsfile --fleet fleet.yaml --param TAG=2.0 --skip junit,archiveArtifacts"
        })
final class RunCommand extends ChangeCommand {

    @Mixin
    private FileOptions file;

    @Mixin
    private ReleaseOptions release;

    @Mixin
    private CheckOptions check;

    @Option(
            names = "--begin",
            description =
                    "Skips the confirmation prompt that appears when fleet.yaml sets 'confirm: true'. Other prompts are not affected.")
    private boolean begin;

    @Option(
            names = "--plan",
            paramLabel = "FILE",
            description = "Runs a release plan that was saved with 'grey plan --against live --out FILE'. If the"
                    + " clusters have changed since the plan was saved, rejects the plan and lists the changes.")
    private Path plan;

    @Option(
            names = "--report",
            paramLabel = "FILE",
            description = "Writes an HTML report to this file, in the same format as the report of 'grey rehearse'. The"
                    + " report is also written if the release fails or is stopped.")
    private Path report;

    @Override
    public Integer call() throws IOException {
        if (file.given() && file.name().endsWith(".json")) {
            throw usageError(
                    file.name() + " is not a Jenkinsfile. To run a saved plan, use: grey run --plan " + file.name());
        }
        if (!release.app().given() && (release.given() || plan != null)) {
            file.takeApp().ifPresent(release.app()::setArgument);
        }
        if (file.given() && dryRun.isSet()) {
            throw usageError(
                    "--dry-run cannot be combined with a Jenkinsfile, because its sh steps can change anything. To run it on simulated clusters, use: grey rehearse "
                            + ResumeHint.quoted(file.name()));
        }
        if (report != null && dryRun.isSet()) {
            throw usageError("--report cannot be combined with --dry-run, which runs no release to report on");
        }
        file.verify();
        TextFiles.mustBeWritable(report);
        return file.given() ? pipeline() : release.app().withKind(this::release);
    }

    private int pipeline() throws IOException {
        try (LiveSession session = LiveSession.open(clusters, err())) {
            TerminalRelease terminal = terminal();
            if (!terminal.question(session, err()::println)
                    .confirmed(file.name(), session.fleet().names())) {
                err().println("grey: nothing was changed");
                return ExitCodes.ABORTED;
            }
            return new FileRun(spec, file, session, check, terminal.page(session, file.name(), report)).run();
        } catch (InterruptedException e) {
            err().println("grey: stopped before anything was changed");
            return ExitCodes.ABORTED;
        }
    }

    private Optional<SavedRelease> saved() throws IOException {
        if (plan == null) {
            return Optional.empty();
        }
        if (release.given()) {
            throw usageError("--plan cannot be combined with other release options, because the plan file already"
                    + " contains the app, the version and all parameters. Remove the other options");
        }
        return Optional.of(SavedRelease.read(plan.toString(), TextFiles.read(plan)));
    }

    private int release() throws IOException {
        check.verify(Consoles.isInteractive());
        Optional<SavedRelease> saved = saved();
        ReleaseRequest request =
                saved.map(SavedRelease::request).orElseGet(() -> release.request(clusters.selectors()));
        return terminal().run(request, saved, report);
    }

    private TerminalRelease terminal() {
        return new TerminalRelease(spec, clusters, check, begin);
    }
}
