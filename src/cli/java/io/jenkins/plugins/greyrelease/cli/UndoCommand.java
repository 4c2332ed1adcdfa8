package io.jenkins.plugins.greyrelease.cli;

import io.jenkins.plugins.greyrelease.cli.live.BatchCheck;
import io.jenkins.plugins.greyrelease.cli.live.LiveHost;
import io.jenkins.plugins.greyrelease.cli.live.LiveSession;
import io.jenkins.plugins.greyrelease.cli.live.ReleaseRunner;
import io.jenkins.plugins.greyrelease.cli.live.SimilarApp;
import io.jenkins.plugins.greyrelease.cli.option.ExitCodes;
import io.jenkins.plugins.greyrelease.cli.option.ResumeHint;
import io.jenkins.plugins.greyrelease.step.StepOutcome;
import io.jenkins.plugins.greyrelease.step.catalog.StepCatalog;
import io.jenkins.plugins.greyrelease.step.release.ReleaseRequest;
import io.jenkins.plugins.greyrelease.step.release.ReleaseRun;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** {@code grey rollback --release}: undoes one release in the clusters where it is still deployed. */
record UndoCommand(ReleaseCommand command, String release) {

    /**
     * Undoes the release and returns the exit code. If there is nothing to undo, the exit code is not 0, which is
     * consistent with {@code grey rollback} when no release is in progress.
     */
    int run() throws IOException {
        return command.app().withKind(this::undo);
    }

    private int undo() throws IOException {
        ReleaseRequest request = ReleaseRequest.of(StepCatalog.ROLLBACK, arguments());
        try (LiveSession session = LiveSession.open(command.clusters, command.err())) {
            LiveHost host = new LiveHost(
                    session,
                    session.newEngine(),
                    new BatchCheck(command.check(), System.in, session.person()),
                    command.out());
            ReleaseRun run = SimilarApp.await(session, command.app().key(), request.run(host, false));
            Optional<StepOutcome> unchanged = run.unchanged();
            if (unchanged.isPresent()) {
                command.err()
                        .println("grey: " + session.withOptions(unchanged.get().message()));
                return unchanged.get().status() == StepOutcome.Status.OPEN ? ExitCodes.OPEN : ExitCodes.BAD_INPUT;
            }
            String resume = ResumeHint.resumeAlone(
                    command.spec(), command.app().qualifiedName(), run.spec().clusters());
            return new ReleaseRunner(host, command.out(), command.err(), resume).drive(run, "released");
        } catch (InterruptedException e) {
            command.err().println("grey: stopped before anything was changed");
            return ExitCodes.ABORTED;
        }
    }

    private Map<String, Object> arguments() {
        Map<String, Object> arguments = new LinkedHashMap<>();
        arguments.put("app", command.app().argument());
        arguments.put("namespace", command.app().namespace());
        arguments.put("release", release);
        if (!command.without().isEmpty()) {
            arguments.put("without", command.without());
        }
        return arguments;
    }
}
