package io.jenkins.plugins.greyrelease.cli;

import io.jenkins.plugins.greyrelease.cli.live.LiveSession;
import io.jenkins.plugins.greyrelease.cli.live.SimilarApp;
import io.jenkins.plugins.greyrelease.cli.option.AppArgument;
import io.jenkins.plugins.greyrelease.cli.option.AppOption;
import io.jenkins.plugins.greyrelease.cli.option.CheckOptions;
import io.jenkins.plugins.greyrelease.cli.option.CompletionCandidates;
import io.jenkins.plugins.greyrelease.cli.option.Consoles;
import io.jenkins.plugins.greyrelease.cli.option.ExitCodes;
import io.jenkins.plugins.greyrelease.cli.option.ResumeHint;
import io.jenkins.plugins.greyrelease.kube.KubeException;
import io.jenkins.plugins.greyrelease.manifest.WorkloadKind;
import io.jenkins.plugins.greyrelease.release.Release.Command;
import io.jenkins.plugins.greyrelease.release.remote.ReleasesInProgress;
import io.jenkins.plugins.greyrelease.release.remote.RemoteCommand;
import io.jenkins.plugins.greyrelease.release.remote.RemoteCommand.Result;
import io.jenkins.plugins.greyrelease.runtime.Causes;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletionException;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;

/**
 * A subcommand that controls a release in progress. It writes the user's instruction, such as pause, to a label in the
 * cluster, where the release's owner reads it. The owner is Jenkins or another {@code grey} process. If the release has
 * no owner, this process takes the release over.
 */
abstract class ReleaseCommand extends ChangeCommand {
    private final Command order;

    @Mixin
    private AppArgument app;

    @Option(
            names = "--without",
            split = ",",
            completionCandidates = CompletionCandidates.Clusters.class,
            paramLabel = "CLUSTER",
            description = "Clusters to exclude from the release because they are down or no longer exist."
                    + " The release continues or rolls back in the other clusters only.")
    private List<String> without = List.of();

    ReleaseCommand(Command order) {
        this.order = order;
    }

    /** Returns the check to run after each batch if this process takes over the release. */
    CheckOptions check() {
        return new CheckOptions();
    }

    /** Prompts at the terminal if confirmation is needed, and blocks until the user responds. */
    boolean confirmed(LiveSession session, ReleasesInProgress releases) throws InterruptedException {
        return true;
    }

    CommandSpec spec() {
        return spec;
    }

    AppOption app() {
        return app;
    }

    List<String> without() {
        return without;
    }

    Command order() {
        return order;
    }

    @Override
    public Integer call() throws IOException {
        check().verify(Consoles.isInteractive());
        String appName = app.qualifiedName();
        try (LiveSession session = LiveSession.open(clusters, err())) {
            ReleasesInProgress releases = LiveSession.await(ReleasesInProgress.find(
                    session.fleet(), app.namespace(), app.name(), app.kind(), session.scheduler()));
            releases.unreachable()
                    .forEach(each -> err().println("grey: skipping an unreachable cluster: " + each.getMessage()));
            if (releases.locked().isEmpty()
                    && !releases.owned().isEmpty()
                    && !releases.unreachable().isEmpty()) {
                return send(session, releases, releases.owned().get(0));
            }
            if (releases.locked().isEmpty()) {
                return releases.missed().isEmpty()
                        ? reportNoRelease(session, releases)
                        : new MissedRelease(this, session, releases).execute();
            }
            if (releases.releases().size() > 1) {
                return reportAmbiguousRelease(releases, appName);
            }
            if (!dryRun.isSet() && !confirmed(session, releases)) {
                err().println("grey: cancelled. No command was sent to the release");
                return ExitCodes.ABORTED;
            }
            return send(session, releases, releases.locked().get(0));
        } catch (InterruptedException e) {
            err().println("grey: stopped. The command may already have been sent and may still take effect");
            return ExitCodes.ABORTED;
        } catch (CompletionException e) {
            if (Causes.of(e) instanceof KubeException kube) {
                err().println("grey: " + kube.getMessage());
                return ExitCodes.OPEN;
            }
            throw e;
        }
    }

    private int reportNoRelease(LiveSession session, ReleasesInProgress releases) throws InterruptedException {
        String appName = app.qualifiedName();
        if (!releases.unreachable().isEmpty()) {
            err().println("grey: no release of " + appName + " was found, but some clusters are unreachable"
                    + (order == Command.ROLL_BACK_NOW
                            ? ". To roll back to the previous version in the reachable clusters, run: "
                                    + earlierVersionHint()
                            : ""));
            return ExitCodes.OPEN;
        }
        err().println(
                        releases.others().isEmpty()
                                ? "grey: "
                                        + app.kind()
                                                .orElse(WorkloadKind.DEPLOYMENT)
                                                .title() + " " + app.key().describe() + " does not exist in any cluster"
                                        + SimilarApp.suggestion(session, app.key())
                                : "grey: no release of " + appName + " is in progress in "
                                        + String.join(", ", releases.others())
                                        + (order == Command.ROLL_BACK_NOW
                                                ? ". To undo the last finished release, run: "
                                                        + ResumeHint.undo(spec, appName)
                                                : ""));
        return ExitCodes.BAD_INPUT;
    }

    private String earlierVersionHint() {
        return ResumeHint.earlier(spec, app.qualifiedName());
    }

    private int reportAmbiguousRelease(ReleasesInProgress releases, String appName) {
        err().println("grey: several releases of " + appName + " are in progress. Select a release with --clusters:");
        releases.releases().forEach(release -> err().println(
                        "  release " + release + ": --clusters " + String.join(",", releases.clusters(release))));
        return ExitCodes.BAD_INPUT;
    }

    /** Returns the keys that the JSON has unless this process runs the release to its end. */
    Map<String, Object> result(String release, String message) {
        return new TreeMap<>(
                Map.of("app", app.qualifiedName(), "release", release, "command", spec.name(), "message", message));
    }

    /** Prints what a dry run would do, and returns the exit code. */
    int reportDryRun(String release, String message) {
        out().println(message);
        output.setResult(result(release, message));
        return ExitCodes.OK;
    }

    private int preview(LiveSession session, ReleasesInProgress releases, ReleasesInProgress.Locked first)
            throws InterruptedException {
        List<String> names = releases.clusters(first.release());
        String state = releases.rollsBack() ? "rolling back" : releases.paused().isEmpty() ? "not paused" : "paused";
        return reportDryRun(
                first.release(),
                "would send '" + spec.name() + "' to release " + first.release() + " of " + app.qualifiedName()
                        + (names.isEmpty() ? "" : " in " + String.join(", ", names))
                        + (without.isEmpty() ? "" : ", excluding " + String.join(", ", without))
                        + ". The release is " + state
                        + (order == Command.PROMOTE_NOW
                                ? ". " + new PromotionConfirmation(this, session).unchecked(releases)
                                : ""));
    }

    private int send(LiveSession session, ReleasesInProgress releases, ReleasesInProgress.Locked first)
            throws InterruptedException {
        if (dryRun.isSet()) {
            return preview(session, releases, first);
        }
        RemoteCommand remoteCommand = new RemoteCommand(
                first,
                app.namespace(),
                app.name(),
                new RemoteCommand.Request(order, session.person(), without),
                session.scheduler(),
                session.ids());
        Result result = LiveSession.await(remoteCommand.sendCommand(session.proof()));
        if (result instanceof Result.Acknowledged acknowledged) {
            String message = acknowledged.responseText().orElse("the command was received by " + acknowledged.holder());
            out().println(message);
            out().println("release owner: " + acknowledged.holder());
            Map<String, Object> json = result(first.release(), message);
            json.put("owner", acknowledged.holder());
            output.setResult(json);
            return acknowledged.refused() ? ExitCodes.BAD_INPUT : ExitCodes.OK;
        }
        if (result instanceof Result.NotAcknowledged unheard) {
            err().println("grey: release " + first.release() + " of " + app.qualifiedName() + " is run by "
                    + unheard.holder() + ", which did not pick up the command. Nothing was"
                    + " changed. Control the release from that Jenkins build or terminal instead");
            return ExitCodes.FAILED;
        }
        if (result instanceof Result.Ended) {
            err().println("grey: release " + first.release() + " of " + app.qualifiedName() + " has already ended");
            return ExitCodes.BAD_INPUT;
        }
        if (first.ended()) {
            LiveSession.await(remoteCommand.withdraw());
            return reportNoRelease(session, releases);
        }
        return new ReleaseTakeover(this, session, releases).drive(remoteCommand);
    }
}
