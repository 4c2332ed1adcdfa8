package io.jenkins.plugins.greyrelease.cli;

import io.jenkins.plugins.greyrelease.cli.live.BatchCheck;
import io.jenkins.plugins.greyrelease.cli.live.LiveHost;
import io.jenkins.plugins.greyrelease.cli.live.LiveSession;
import io.jenkins.plugins.greyrelease.cli.live.ReleaseRunner;
import io.jenkins.plugins.greyrelease.cli.option.ExitCodes;
import io.jenkins.plugins.greyrelease.cli.option.ResumeHint;
import io.jenkins.plugins.greyrelease.release.Release.Command;
import io.jenkins.plugins.greyrelease.release.ReleaseEvent;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec;
import io.jenkins.plugins.greyrelease.release.Releases;
import io.jenkins.plugins.greyrelease.release.Releases.IfBusy;
import io.jenkins.plugins.greyrelease.release.fleet.ReleaseEngine;
import io.jenkins.plugins.greyrelease.release.remote.InterruptedGroup;
import io.jenkins.plugins.greyrelease.release.remote.ReleasesInProgress;
import io.jenkins.plugins.greyrelease.release.remote.RemoteCommand;
import io.jenkins.plugins.greyrelease.runtime.Causes;
import io.jenkins.plugins.greyrelease.step.release.ReleaseRun;
import io.jenkins.plugins.greyrelease.step.release.RollbackArgs;
import java.io.PrintWriter;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/**
 * Takes over a release that no process is running, and executes the user's command, such as resume or rollback. The
 * command has already been written to the cluster.
 */
final class ReleaseTakeover {
    private final ReleaseCommand command;
    private final LiveSession session;
    private final ReleasesInProgress currentReleases;
    private final PrintWriter out;
    private final PrintWriter err;

    ReleaseTakeover(ReleaseCommand command, LiveSession session, ReleasesInProgress releases) {
        this.command = command;
        this.session = session;
        this.currentReleases = releases;
        this.out = command.out();
        this.err = command.err();
    }

    int drive(RemoteCommand remoteCommand) throws InterruptedException {
        boolean rollsBack = command.order() == Command.ROLL_BACK_NOW || command.order() == Command.ABORT;
        if (!currentReleases.locked().get(0).group().isEmpty()) {
            return driveGroup(remoteCommand, rollsBack);
        }
        Optional<ReleaseSpec> request = currentReleases.request();
        String release = "release " + currentReleases.releases().get(0) + " of "
                + command.app().qualifiedName();
        if (request.isEmpty() && !rollsBack) {
            return reject(
                    remoteCommand,
                    "no process is running " + release
                            + ", and the release record does not contain the original parameters. Rerun"
                            + " 'grey run' with the original arguments, or roll the release back");
        }
        List<String> releaseClusters =
                currentReleases.clusters(currentReleases.releases().get(0));
        List<String> missingClusters = releaseClusters.stream()
                .filter(each -> !session.fleet().names().contains(each)
                        && !command.without().contains(each))
                .toList();
        if (!missingClusters.isEmpty() && (!rollsBack || command.clusters.selectsClusters())) {
            // A rollback of the whole release can skip clusters that are no longer in the fleet. Every other command
            // needs all clusters of the release.
            return reject(
                    remoteCommand,
                    "no process is running " + release
                            + ". To take the release over, this command needs all clusters of the release ("
                            + String.join(",", releaseClusters) + "). Specify all of these clusters, or add --without "
                            + String.join(",", missingClusters) + " to exclude the missing clusters");
        }
        boolean checked = command.order() == Command.RESUME || command.order() == Command.NEXT;
        if (checked && !command.check().isSpecified()) {
            return reject(
                    remoteCommand,
                    "no process is running " + release
                            + ", and the release record does not contain the check that the release used. To take the release over,"
                            + " specify the check to run after each batch: --check COMMAND, --ask or --no-check");
        }
        if (command.order() == Command.RESUME && currentReleases.paused().isEmpty()) {
            // The release is not paused and continues as soon as it is taken over, so the resume command is not needed.
            LiveSession.await(remoteCommand.withdraw());
        }
        out.println("taking over " + release + ", because no process is running it");
        BatchCheck batchCheck = new BatchCheck(command.check(), System.in, session.person());
        boolean stopsAdvancing = rollsBack || command.order() == Command.PAUSE;
        LiveHost host = host(releaseStarter(request.isPresent()), stopsAdvancing, batchCheck);
        ReleaseSpec spec = request.orElseGet(this::rollbackSpec).without(command.without());
        if (command.order() == Command.PAUSE) {
            return pause(host, spec);
        }
        String resume = ResumeHint.resumeCommand(command.spec(), command.app().qualifiedName());
        return new ReleaseRunner(host, out, err, resume)
                .drive(
                        new ReleaseRunner.Request(spec, IfBusy.REFUSE, rollsBack ? "rolled-back" : "released"),
                        batchCheck.hasCheck());
    }

    private LiveHost host(Releases starter, boolean stopsAdvancing, BatchCheck batchCheck) {
        return new LiveHost(session, starter, batchCheck, out) {
            @Override
            public void log(ReleaseEvent event) {
                // For a rollback or a pause, do not log the plan for rolling out the new version. That plan would
                // suggest that the release is continuing.
                if (!stopsAdvancing || event.kind() != ReleaseEvent.Kind.ATTACHED) {
                    super.log(event);
                }
            }
        };
    }

    private int reject(RemoteCommand remoteCommand, String reason) throws InterruptedException {
        LiveSession.await(remoteCommand.withdraw());
        err.println("grey: " + reason);
        return ExitCodes.BAD_INPUT;
    }

    private Releases releaseStarter(boolean known) {
        ReleaseEngine rollouts = session.newEngine();
        return known ? rollouts : (spec, hooks, ifBusy) -> rollouts.rollBack(spec, hooks);
    }

    /** Builds a minimal release specification. A rollback reads everything else from the clusters. */
    private ReleaseSpec rollbackSpec() {
        Map<String, Object> given = Map.of(
                "app", currentReleases.locked().get(0).kind().app(command.app().name()),
                "namespace", command.app().namespace());
        return RollbackArgs.from(given).spec(session.fleet().names());
    }

    /**
     * Takes over the release and pauses it. Gives up ownership again once all clusters have stored the paused state.
     */
    private int pause(LiveHost host, ReleaseSpec spec) throws InterruptedException {
        CompletableFuture<Void> received = new CompletableFuture<>();
        host.listen(event -> {
            if (event.kind() == ReleaseEvent.Kind.ASKED) {
                received.complete(null);
            }
        });
        ReleaseRun run = new ReleaseRun(host, spec, false, IfBusy.REFUSE);
        CompletableFuture<?> ended = run.start();
        ended.thenRun(() -> received.complete(null));
        LiveSession.await(received);
        try {
            String message = String.valueOf(LiveSession.await(run.release().command(Command.PAUSE, session.person())));
            out.println(message);
            session.setResult(command.result(currentReleases.releases().get(0), message));
        } catch (CompletionException e) {
            err.println("grey: " + Causes.describe(e));
            return ExitCodes.BAD_INPUT;
        } finally {
            LiveSession.await(run.release().detach());
        }
        return ExitCodes.OK;
    }

    /** Only the Jenkinsfile has the complete request of a group, so a takeover can only roll it back. */
    private int driveGroup(RemoteCommand remoteCommand, boolean rollsBack) throws InterruptedException {
        String release = "the release group " + currentReleases.locked().get(0).group();
        if (!rollsBack) {
            return reject(
                    remoteCommand,
                    "no process is running " + release + ", which "
                            + command.app().qualifiedName()
                            + " is a member of. Run its Jenkinsfile again, or roll the group back");
        }
        ReleaseSpec like = rollbackSpec().without(command.without());
        Optional<InterruptedGroup> group = LiveSession.await(InterruptedGroup.find(session.fleet(), like));
        out.println("taking over " + release + ", because no process is running it");
        if (group.isEmpty()) {
            err.println("grey: no release record lists the other members, so only "
                    + command.app().qualifiedName() + " is rolled back. Check the other apps with 'grey status'");
        }
        ReleaseEngine engine = session.newEngine();
        Releases starter = (spec, hooks, ifBusy) -> group.map(each -> engine.rollBackGroup(each.release(), spec, hooks))
                .orElseGet(() -> engine.rollBack(spec, hooks));
        LiveHost host = host(starter, true, new BatchCheck(command.check(), System.in, session.person()));
        return new ReleaseRunner(
                        host,
                        out,
                        err,
                        ResumeHint.resumeCommand(command.spec(), command.app().qualifiedName()))
                .drive(
                        new ReleaseRunner.Request(
                                group.map(InterruptedGroup::spec).orElse(like), IfBusy.REFUSE, "rolled-back"),
                        false);
    }
}
