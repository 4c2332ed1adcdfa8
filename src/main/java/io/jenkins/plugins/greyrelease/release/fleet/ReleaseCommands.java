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
import io.jenkins.plugins.greyrelease.release.state.CommandAnswer;
import io.jenkins.plugins.greyrelease.release.state.CommandLabel;
import io.jenkins.plugins.greyrelease.release.state.PauseReason;
import io.jenkins.plugins.greyrelease.runtime.Message;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Executes operator commands on a started release. Each command gets a one-sentence response, or is rejected with the
 * reason and an alternative.
 *
 * <p>Confined to the release's executor.
 */
final class ReleaseCommands {
    private final FleetTracker tracker;
    private final BatchChecks checks;
    private final ReleaseSpec spec;
    private final String name;

    ReleaseCommands(FleetTracker tracker, BatchChecks checks, ReleaseSpec spec, String release) {
        this.tracker = tracker;
        this.checks = checks;
        this.spec = spec;
        this.name = "release " + release + " of " + spec.app();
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
     * Executes the command in a cluster's label.
     *
     * @param label value of {@code ReleaseLabels.ASKED}
     * @return what will happen, or why the command was rejected
     */
    CommandAnswer executeLabel(String label) {
        Optional<CommandLabel> commandLabel = CommandLabel.read(label);
        if (commandLabel.isEmpty()) {
            return CommandAnswer.unknown();
        }
        boolean blocked = tracker.state().paused() || !tracker.blockedClusters().isEmpty();
        if (CommandLabel.excludesClusters(label) && commandLabel.get().command() == Command.RESUME && !blocked) {
            return CommandAnswer.done(name + " goes on without the clusters that were left out");
        }
        try {
            return CommandAnswer.done(
                    execute(commandLabel.get().command(), commandLabel.get().by()));
        } catch (Refused refusal) {
            return CommandAnswer.refused(refusal.getMessage());
        }
    }

    /** Returns the rejection message for a command to a release that has ended. */
    static String ended(String release, Command command) {
        return "release " + release + " has ended; "
                + (command == Command.ROLL_BACK_NOW
                        ? "to roll back, release the version before: step rollback"
                        : "begin a new one");
    }

    private boolean rollsBack() {
        return tracker.state().intent() == Intent.BACK;
    }

    private String pause(String by) {
        if (rollsBack()) {
            throw new Refused(name + " rolls back (" + tracker.reason()
                    + "), which is the safe way and is not paused half-way." + " Wait for its end, then release again");
        }
        if (tracker.state().paused()) {
            return name + " is paused already: " + tracker.pauseMessage();
        }
        tracker.pause(
                new PauseReason(PauseReason.Cause.PERSON, by),
                Message.of("release.paused-by", "paused by {0}", Message.actor(by)));
        boolean promoting =
                tracker.state().progressByCluster().values().stream().anyMatch(s -> s.stage() == Stage.PROMOTING);
        return name + " is paused, also when this process ends; capacity is kept"
                + (promoting ? ", and a hand-over that has begun is finished" : "")
                + ". Resume, promote now, or roll back now";
    }

    private String resume(String by) {
        boolean stuck = !tracker.blockedClusters().isEmpty();
        if (!tracker.state().paused() && !stuck) {
            throw new Refused(
                    name + " is not paused: it " + (rollsBack() ? "rolls back" : "goes on") + "; see its status");
        }
        tracker.resume(by);
        return rollsBack() ? name + " goes on rolling back: what was refused is tried again" : name + " goes on";
    }

    private String promote(String by) {
        if (rollsBack()) {
            throw new Refused(name + " rolls back (" + tracker.reason() + ") and cannot be promoted any more."
                    + " Wait for its end, then release again");
        }
        if (tracker.state().intent() == Intent.PROMOTE && !tracker.state().paused()) {
            return name + " is being promoted already";
        }
        List<String> remaining = RemainingChecks.describe(tracker.state());
        tracker.promote(by);
        return "all clusters of " + name + " go to the new version, without further checks and approvals"
                + (remaining.isEmpty() ? "" : " (" + String.join("; ", remaining) + ")")
                + "; pods that fail still lead to"
                + " onFailure: " + optionValue(spec.failures().onFailure());
    }

    private String next(String by) {
        if (rollsBack()) {
            throw new Refused(name + " rolls back (" + tracker.reason() + ") and has no next batch."
                    + " Wait for its end, then release again");
        }
        boolean paused = tracker.state().paused();
        FleetState state = tracker.state();
        Optional<WaveGroup> group = checks.running().map(Action.Check::group).or(() -> RemainingChecks.next(state));
        if (group.isEmpty() && !paused) {
            throw new Refused(name + " has no batch under way whose check could be left out. See its status, and ask"
                    + " again when the next batch has begun");
        }
        if (paused) {
            tracker.resume(by);
        }
        group.ifPresent(nextGroup -> checks.skip(nextGroup, by));
        return name
                + group.map(waits -> " does not wait for the check of " + RemainingChecks.batch(state, waits))
                        .orElse(" goes on")
                + "; the next batches are checked as agreed";
    }

    private String rollBack(String by) {
        if (rollsBack()) {
            return name + " rolls back already: " + tracker.reason();
        }
        tracker.rollBack(CommandLabel.rollbackReason(Command.ROLL_BACK_NOW, by));
        return name
                + " rolls back in every cluster that it has changed; a hand-over that has begun is finished first, then"
                + " that cluster rolls back too";
    }

    private String abort(String by) {
        if (rollsBack()) {
            return name + " rolls back already (" + tracker.reason() + "); the run ends when that is done";
        }
        if (spec.failures().onAbort() == OnFailure.PAUSE) {
            tracker.leave(by);
            return name + " stays where it is, since onAbort is pause: run it again to go on"
                    + (tracker.state()
                                    .pause()
                                    .filter(p -> p.cause() != PauseReason.Cause.ABORT)
                                    .isPresent()
                            ? " with it and then resume, as it is " + tracker.pauseMessage()
                            : "")
                    + ", or run it again and roll back";
        }
        tracker.abort(by);
        return name + " was stopped: onAbort is " + optionValue(spec.failures().onAbort());
    }

    /** Returns the policy as written in a Jenkinsfile. */
    static String optionValue(OnFailure policy) {
        return policy.name().toLowerCase(Locale.ROOT);
    }
}
