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
 * Carries out operators' commands on a release that has begun. Each is answered in a sentence, or refused with the
 * reason and what to do instead.
 *
 * <p>Threads: everything happens on the release's own executor.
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

    /** A command that cannot be carried out now. */
    static final class Refused extends IllegalStateException {
        private static final long serialVersionUID = 1L;

        Refused(String why) {
            super(why);
        }
    }

    /**
     * Carries a command out.
     *
     * @return what will happen, in a sentence
     * @throws Refused with the reason and what to do instead
     */
    String give(Command command, String by) {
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
     * Carries out the command in a cluster's label.
     *
     * @param label value of {@code ReleaseLabels.ASKED}
     * @return what will happen, or why nothing does
     */
    CommandAnswer byLabel(String label) {
        Optional<CommandLabel> order = CommandLabel.read(label);
        if (order.isEmpty()) {
            return CommandAnswer.unknown();
        }
        boolean still = tracker.state().paused() || !tracker.troubled().isEmpty();
        if (CommandLabel.leavesOut(label) && order.get().command() == Command.RESUME && !still) {
            return CommandAnswer.done(name + " goes on without the clusters that were left out");
        }
        try {
            return CommandAnswer.done(give(order.get().command(), order.get().by()));
        } catch (Refused refusal) {
            return CommandAnswer.refused(refusal.getMessage());
        }
    }

    /** Why a release that has ended takes no commands. */
    static String ended(String release, Command command) {
        return "release " + release + " has ended; "
                + (command == Command.ROLL_BACK_NOW
                        ? "to roll back, release the version before: step rollback"
                        : "begin a new one");
    }

    private boolean goesBack() {
        return tracker.state().intent() == Intent.BACK;
    }

    private String pause(String by) {
        if (goesBack()) {
            throw new Refused(name + " rolls back (" + tracker.reason()
                    + "), which is the safe way and is not paused half-way." + " Wait for its end, then release again");
        }
        if (tracker.state().paused()) {
            return name + " is paused already: " + tracker.pausedFor();
        }
        tracker.pause(
                new PauseReason(PauseReason.Cause.PERSON, by),
                Message.of("release.paused-by", "paused by {0}", Message.actor(by)));
        boolean promoting = tracker.state().standings().values().stream().anyMatch(s -> s.stage() == Stage.PROMOTING);
        return name + " is paused, also when this process ends; capacity is kept"
                + (promoting ? ", and a hand-over that has begun is finished" : "")
                + ". Resume, promote now, or roll back now";
    }

    private String resume(String by) {
        boolean stuck = !tracker.troubled().isEmpty();
        if (!tracker.state().paused() && !stuck) {
            throw new Refused(
                    name + " is not paused: it " + (goesBack() ? "rolls back" : "goes on") + "; see its status");
        }
        tracker.resume(by);
        return goesBack() ? name + " goes on rolling back: what was refused is tried again" : name + " goes on";
    }

    private String promote(String by) {
        if (goesBack()) {
            throw new Refused(name + " rolls back (" + tracker.reason() + ") and cannot be promoted any more."
                    + " Wait for its end, then release again");
        }
        if (tracker.state().intent() == Intent.PROMOTE && !tracker.state().paused()) {
            return name + " is being promoted already";
        }
        List<String> left = RemainingChecks.words(tracker.state());
        tracker.promote(by);
        return "all clusters of " + name + " go to the new version, without further checks and approvals"
                + (left.isEmpty() ? "" : " (" + String.join("; ", left) + ")") + "; pods that fail still lead to"
                + " onFailure: " + word(spec.failures().onFailure());
    }

    private String next(String by) {
        if (goesBack()) {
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
        group.ifPresent(waits -> checks.leaveOut(waits, by));
        return name
                + group.map(waits -> " does not wait for the check of " + RemainingChecks.batch(state, waits))
                        .orElse(" goes on")
                + "; the next batches are checked as agreed";
    }

    private String rollBack(String by) {
        if (goesBack()) {
            return name + " rolls back already: " + tracker.reason();
        }
        tracker.back(CommandLabel.rollbackReason(Command.ROLL_BACK_NOW, by));
        return name
                + " rolls back in every cluster that it has changed; a hand-over that has begun is finished first, then"
                + " that cluster rolls back too";
    }

    private String abort(String by) {
        if (goesBack()) {
            return name + " rolls back already (" + tracker.reason() + "); the run ends when that is done";
        }
        if (spec.failures().onAbort() == OnFailure.PAUSE) {
            tracker.leave(by);
            return name + " stays where it is, since onAbort is pause: run it again to go on"
                    + (tracker.state()
                                    .pause()
                                    .filter(p -> p.cause() != PauseReason.Cause.ABORT)
                                    .isPresent()
                            ? " with it and then resume, as it is " + tracker.pausedFor()
                            : "")
                    + ", or run it again and roll back";
        }
        tracker.abort(by);
        return name + " was stopped: onAbort is " + word(spec.failures().onAbort());
    }

    /** As a Jenkinsfile has it. */
    static String word(OnFailure policy) {
        return policy.name().toLowerCase(Locale.ROOT);
    }
}
