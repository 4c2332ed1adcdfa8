package io.jenkins.plugins.greyrelease.release.fleet;

import io.jenkins.plugins.greyrelease.release.Release.Command;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec.OnFailure;
import io.jenkins.plugins.greyrelease.release.decide.FleetActions.Action;
import io.jenkins.plugins.greyrelease.release.decide.FleetState;
import io.jenkins.plugins.greyrelease.release.decide.FleetState.Intent;
import io.jenkins.plugins.greyrelease.release.decide.RemainingChecks;
import io.jenkins.plugins.greyrelease.release.decide.RolloutProgress.Stage;
import io.jenkins.plugins.greyrelease.release.decide.WaveGroup;
import io.jenkins.plugins.greyrelease.release.state.CommandLabel;
import io.jenkins.plugins.greyrelease.release.state.CommandResponse;
import io.jenkins.plugins.greyrelease.release.state.PauseReason;
import io.jenkins.plugins.greyrelease.runtime.Message;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.BiFunction;

/**
 * Executes operator commands on a started release. Each command gets a one-sentence response, or is rejected with the
 * reason and an alternative.
 *
 * <p>Confined to the release's executor.
 */
final class ReleaseCommands {
    private final FleetTracker tracker;
    private final BatchChecks checks;
    private final FrozenCommands freezes;
    private final ReleaseSpec spec;
    private final String name;

    ReleaseCommands(
            FleetTracker tracker, BatchChecks checks, ReleaseSpec spec, String release, FrozenCommands freezes) {
        this.freezes = freezes;
        this.tracker = tracker;
        this.checks = checks;
        this.spec = spec;
        this.name = spec.memberOf()
                .map(group -> "release " + group.groupId(release, spec.app()) + " of group " + group.name())
                .orElse("release " + release + " of " + spec.app());
    }

    /** A command that cannot be executed in the current state. */
    static final class Refused extends IllegalStateException {
        private static final long serialVersionUID = 1L;

        Refused(String reason) {
            super(reason);
        }
    }

    /**
     * Executes a command.
     *
     * @return a sentence that describes what will happen
     * @throws Refused with the reason and an alternative
     */
    String execute(Command command, String by) {
        return switch (command) {
            case PAUSE -> pause(by);
            case RESUME -> resume(by);
            case PROMOTE_NOW -> promote(by);
            case NEXT -> next(by);
            case ROLL_BACK_NOW -> rollBack(by);
            case ABORT -> abort(by);
        };
    }

    /**
     * Executes a command that was sent through a label in a cluster.
     *
     * @param label value of {@code ReleaseLabels.ASKED}
     * @param executor {@link #execute}, or the method that executes a command for a whole release group
     * @return what will happen, or why the command was rejected
     */
    CommandResponse executeLabel(String label, BiFunction<Command, String, String> executor) {
        Optional<CommandLabel> commandLabel = CommandLabel.read(label);
        if (commandLabel.isEmpty()) {
            return CommandResponse.unknown();
        }
        boolean blocked = tracker.state().paused() || !tracker.blockedClusters().isEmpty();
        if (CommandLabel.excludesClusters(label) && commandLabel.get().command() == Command.RESUME && !blocked) {
            return CommandResponse.done(name + " is continuing without the excluded clusters");
        }
        try {
            return CommandResponse.done(executor.apply(
                    commandLabel.get().command(), commandLabel.get().by()));
        } catch (Refused refusal) {
            return CommandResponse.refused(refusal.getMessage());
        }
    }

    /** Returns the rejection message for a command to a release that has ended. */
    static String ended(String release, Command command) {
        return "release " + release + " has already ended. "
                + (command == Command.ROLL_BACK_NOW
                        ? "To restore the previous version, run 'rollback'"
                        : "Start a new release");
    }

    private boolean rollsBack() {
        return tracker.state().intent() == Intent.BACK;
    }

    private String pause(String by) {
        if (rollsBack()) {
            throw new Refused(
                    name + " is rolling back (" + tracker.reason() + "), and a rollback cannot be paused. Wait for the"
                            + " rollback to finish, then start a new release");
        }
        if (tracker.state().paused()) {
            return name + " is already paused: " + tracker.pauseMessage();
        }
        tracker.pause(
                new PauseReason(PauseReason.Cause.PERSON, by),
                Message.of("release.paused-by", "paused by {0}", Message.actor(by)));
        boolean promoting = !isInPlace()
                && tracker.state().progressByCluster().values().stream()
                        .anyMatch(s -> s.stage() == Stage.PROMOTING && !tracker.isKept(s.cluster()));
        return name + " is paused, and stays paused even if this process exits. The app keeps its capacity"
                + (promoting ? ", and the stable Deployment will finish adopting the new pods" : "")
                + ". You can resume, promote or roll back the release";
    }

    private String resume(String by) {
        boolean stuck = !tracker.blockedClusters().isEmpty();
        if (!tracker.state().paused() && !stuck) {
            throw new Refused(name + " is not paused: it is " + (rollsBack() ? "rolling back" : "in progress")
                    + ". Check its status");
        }
        tracker.resume(by);
        return rollsBack()
                ? "resuming the rollback of " + name + " and retrying any API requests that were rejected"
                : "resuming " + name;
    }

    private String promote(String by) {
        if (rollsBack()) {
            throw new Refused(name + " is rolling back (" + tracker.reason()
                    + ") and can no longer be promoted. Wait for the rollback to finish, then start a new release");
        }
        if (tracker.state().intent() == Intent.PROMOTE && !tracker.state().paused()) {
            return name + " is already being promoted";
        }
        freezes.require("promote " + name, tracker.state().progressByCluster().keySet());
        List<String> remaining = RemainingChecks.describe(tracker.state());
        tracker.promote(by);
        return "promoting " + name
                + ": updating all clusters to the new version and skipping the remaining checks and approvals"
                + (remaining.isEmpty() ? "" : " (" + String.join("; ", remaining) + ")")
                + ". If pods fail, 'onFailure' (" + optionValue(spec.failures().onFailure()) + ") still applies";
    }

    private String next(String by) {
        if (rollsBack()) {
            throw new Refused(name + " is rolling back (" + tracker.reason()
                    + ") and has no next batch. Wait for the rollback to finish, then start a new release");
        }
        boolean paused = tracker.state().paused();
        FleetState state = tracker.state();
        Optional<WaveGroup> group = checks.running().map(Action.Check::group).or(() -> RemainingChecks.next(state));
        if (group.isEmpty() && !paused) {
            throw new Refused("cannot skip a check, because " + name
                    + " has no batch in progress. Check its status, and try again when the next batch has started");
        }
        group.ifPresent(skipped -> freezes.require("skip the check of " + name, skipped.clusters()));
        if (paused) {
            tracker.resume(by);
        }
        group.ifPresent(nextGroup -> checks.skip(nextGroup, by));
        return name
                + group.map(waitingGroup -> " is skipping the check of " + RemainingChecks.batch(state, waitingGroup))
                        .orElse(" is resuming")
                + ". Later batches will be checked as planned";
    }

    private String rollBack(String by) {
        if (rollsBack()) {
            return name + " is already rolling back: " + tracker.reason();
        }
        tracker.rollBack(CommandLabel.rollbackReason(Command.ROLL_BACK_NOW, by));
        return "rolling back " + name + " in every cluster that the release has changed"
                + (isInPlace()
                        ? ""
                        : ". If a stable Deployment is already adopting the new pods, the adoption finishes first, and then its cluster rolls back");
    }

    private boolean isInPlace() {
        return tracker.state().spec().workload().kind().updatesInPlace();
    }

    private String abort(String by) {
        if (rollsBack()) {
            return name + " is already rolling back (" + tracker.reason()
                    + "). The run ends when the rollback has finished";
        }
        if (spec.failures().onAbort() == OnFailure.PAUSE) {
            tracker.leave(by);
            return name
                    + " is left in its current state, because 'onAbort' is 'pause'. To continue, run the release again"
                    + (tracker.state()
                                    .pause()
                                    .filter(p -> p.cause() != PauseReason.Cause.ABORT)
                                    .isPresent()
                            ? " and then resume it (" + tracker.pauseMessage() + ")"
                            : "")
                    + ". To undo the release, run it again and then roll back";
        }
        tracker.abort(by);
        return name + " was stopped ('onAbort' is "
                + optionValue(spec.failures().onAbort()) + ")";
    }

    /** Returns the policy as written in a Jenkinsfile. */
    static String optionValue(OnFailure policy) {
        return policy.name().toLowerCase(Locale.ROOT);
    }
}
