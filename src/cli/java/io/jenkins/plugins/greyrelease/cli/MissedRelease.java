package io.jenkins.plugins.greyrelease.cli;

import io.jenkins.plugins.greyrelease.cli.live.BatchCheck;
import io.jenkins.plugins.greyrelease.cli.live.LiveHost;
import io.jenkins.plugins.greyrelease.cli.live.LiveSession;
import io.jenkins.plugins.greyrelease.cli.live.ReleaseRunner;
import io.jenkins.plugins.greyrelease.cli.option.ExitCodes;
import io.jenkins.plugins.greyrelease.cli.option.ResumeHint;
import io.jenkins.plugins.greyrelease.release.Release.Command;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec.Change;
import io.jenkins.plugins.greyrelease.release.Releases.IfBusy;
import io.jenkins.plugins.greyrelease.release.fleet.ReleaseEngine;
import io.jenkins.plugins.greyrelease.release.overview.PeerClusterVersion;
import io.jenkins.plugins.greyrelease.release.remote.ReleasesInProgress;
import io.jenkins.plugins.greyrelease.step.release.CanaryBatchArgs;
import java.io.PrintWriter;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Handles a user's command when some clusters were excluded from a release and still contain unfinished changes from
 * that release. Those changes are always rolled back, never continued. {@code grey resume} then upgrades the excluded
 * clusters, batch by batch, to the version that is running in the other clusters.
 */
final class MissedRelease {
    private final ReleaseCommand command;
    private final LiveSession session;
    private final ReleasesInProgress releases;
    private final List<String> clusters;
    private final PrintWriter out;
    private final PrintWriter err;

    MissedRelease(ReleaseCommand command, LiveSession session, ReleasesInProgress releases) {
        this.command = command;
        this.session = session;
        this.releases = releases;
        this.clusters =
                releases.missed().stream().map(each -> each.member().name()).toList();
        this.out = command.out();
        this.err = command.err();
    }

    int execute() throws InterruptedException {
        boolean resumes = command.order() == Command.RESUME;
        boolean rollsBack = command.order() == Command.ROLL_BACK_NOW || command.order() == Command.ABORT;
        String where = String.join(", ", clusters);
        if (!resumes && !rollsBack) {
            err.println("grey: release " + releases.missed().get(0).release() + " of "
                    + command.app().qualifiedName() + " has ended and cannot be continued. The release excluded "
                    + where + ". Run 'grey resume' to update " + where + " to the version that the other clusters run");
            return ExitCodes.BAD_INPUT;
        }
        if (resumes && !command.check().isSpecified()) {
            err.println("grey: a previous release excluded " + where + ". This command would update " + where
                    + " to the version that the other clusters run. Specify the check to run"
                    + " after each batch: --check COMMAND, --ask or --no-check");
            return ExitCodes.BAD_INPUT;
        }
        if (session.isDryRun()) {
            String release = releases.missed().get(0).release();
            return command.reportDryRun(
                    release,
                    "would roll back the leftover changes of release " + release + " in " + where
                            + (resumes ? ", and then release the version that the other clusters run" : ""));
        }
        out.println(where + ": rolling back the leftover changes of release "
                + releases.missed().get(0).release() + ", which excluded " + where + " and has ended");
        ReleaseEngine rollouts = session.newEngine();
        LiveHost host = new LiveHost(
                session, (spec, hooks, ifBusy) -> rollouts.rollBackExcludedClusters(spec, hooks), batchCheck(), out);
        int code = runner(host).drive(wanted(new Change.Image(Optional.empty(), "unknown"), "rolled-back"), false);
        return code != ExitCodes.OK || !resumes ? code : catchUp();
    }

    private int catchUp() throws InterruptedException {
        PeerClusterVersion version = LiveSession.await(PeerClusterVersion.of(
                session.fleet(),
                releases.others(),
                command.app().namespace(),
                command.app().name(),
                releases.missed().get(0).kind()));
        if (version.image().isEmpty()) {
            err.println("grey: the other clusters do not all run the same version (" + version.description()
                    + "). Release the intended version with: grey run --clusters " + String.join(",", clusters)
                    + " --image IMAGE");
            return ExitCodes.BAD_INPUT;
        }
        BatchCheck batchCheck = batchCheck();
        LiveHost host = new LiveHost(session, session.newEngine(), batchCheck, out);
        Change change = new Change.Image(Optional.empty(), version.image().get());
        return runner(host).drive(wanted(change, "released"), batchCheck.hasCheck());
    }

    private ReleaseRunner.Request wanted(Change change, String outcome) {
        return new ReleaseRunner.Request(releaseSpec(change), IfBusy.REFUSE, outcome);
    }

    private BatchCheck batchCheck() {
        return new BatchCheck(command.check(), System.in, session.person());
    }

    private ReleaseRunner runner(LiveHost host) {
        return new ReleaseRunner(
                host,
                out,
                err,
                ResumeHint.resumeCommand(command.spec(), command.app().qualifiedName()));
    }

    /**
     * Reuses the settings of the earlier release that excluded these clusters. If those settings are unknown, the new
     * release has two batches.
     */
    private ReleaseSpec releaseSpec(Change change) {
        return releases.missed()
                .get(0)
                .request()
                .map(request -> request.with(change))
                .orElseGet(() -> CanaryBatchArgs.from(Map.of(
                                "app",
                                        releases.missed()
                                                .get(0)
                                                .kind()
                                                .app(command.app().name()),
                                "namespace", command.app().namespace(),
                                "image", change.images().get(0),
                                "batches", "1, rest"))
                        .spec(clusters, change))
                .in(clusters);
    }
}
