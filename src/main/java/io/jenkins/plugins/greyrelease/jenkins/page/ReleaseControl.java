package io.jenkins.plugins.greyrelease.jenkins.page;

import static io.jenkins.plugins.greyrelease.runtime.Message.say;

import io.jenkins.plugins.greyrelease.release.Release.Command;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * A button that sends a command to a release.
 *
 * @param question the confirmation prompt; empty if no confirmation is needed
 * @param destructive whether the command rolls the release back
 */
record ReleaseControl(Command command, String label, String question, boolean destructive) {

    /** The form value of the command. */
    String value() {
        return command.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Parses a form value. */
    static Command command(String value) {
        for (Command command : Command.values()) {
            if (command.name().toLowerCase(Locale.ROOT).replace('_', '-').equals(value)) {
                return command;
            }
        }
        throw new IllegalArgumentException(
                "'" + value + "' is not a valid command. Use pause, resume, next, promote-now, roll-back-now or abort");
    }

    /** Returns the commands that the release currently accepts. The list is empty if the release has ended. */
    static List<ReleaseControl> of(ReleaseView view) {
        List<ReleaseControl> all = new ArrayList<>();
        switch (view.phase()) {
            case PREFLIGHT -> add(all, view, Command.PAUSE, Command.ABORT);
            case FORWARD -> {
                add(all, view, Command.PAUSE);
                resume(all, view);
                add(all, view, Command.NEXT, Command.PROMOTE_NOW, Command.ROLL_BACK_NOW, Command.ABORT);
            }
            case PAUSED ->
                add(all, view, Command.RESUME, Command.NEXT, Command.PROMOTE_NOW, Command.ROLL_BACK_NOW, Command.ABORT);
            case PROMOTING -> {
                add(all, view, Command.PAUSE);
                resume(all, view);
                add(all, view, Command.ROLL_BACK_NOW, Command.ABORT);
            }
            case BACK -> resume(all, view);
            case ENDED -> {
                // an ended release accepts no commands
            }
        }
        return all;
    }

    private static void resume(List<ReleaseControl> all, ReleaseView view) {
        if (view.stuck()) {
            all.add(new ReleaseControl(Command.RESUME, say("page.try-again", "Retry"), "", false));
        }
    }

    private static void add(List<ReleaseControl> all, ReleaseView view, Command... commands) {
        for (Command command : commands) {
            // In the hold after the last check, there is no check to skip.
            if (command != Command.NEXT || !view.checksLeft().isEmpty()) {
                all.add(of(command, view.name(), view.checksLeft()));
            }
        }
    }

    /**
     * Creates the button for a command.
     *
     * @param checksLeft the batches that have not been checked yet
     */
    static ReleaseControl of(Command command, String app, List<String> checksLeft) {
        return switch (command) {
            case PAUSE -> new ReleaseControl(command, say("page.pause", "Pause"), "", false);
            case RESUME -> new ReleaseControl(command, say("page.resume", "Resume"), "", false);
            case PROMOTE_NOW ->
                new ReleaseControl(
                        command,
                        say("page.promote-now", "Promote now"),
                        checksLeft.isEmpty()
                                ? say(
                                        "page.promote-question",
                                        "Promote {0} now? All clusters are updated to the new version,"
                                                + " skipping the remaining batches, checks and approvals.",
                                        app)
                                : say(
                                        "page.promote-unchecked-question",
                                        "Promote {0} now? All clusters are updated to the new version, skipping the"
                                                + " remaining batches, checks and approvals. Not checked yet: {1}.",
                                        app,
                                        String.join("; ", checksLeft)),
                        false);
            case NEXT ->
                new ReleaseControl(
                        command,
                        say("page.next-batch", "Next batch"),
                        say(
                                "page.next-question",
                                "Continue with the next batch of {0} without waiting for the check and"
                                        + " approval of the current batch? Later batches are checked as usual.",
                                app),
                        false);
            case ROLL_BACK_NOW ->
                new ReleaseControl(
                        command,
                        say("page.roll-back-now", "Roll back now"),
                        say(
                                "page.roll-back-question",
                                "Roll back {0} now? Every cluster that this release has"
                                        + " changed is rolled back to the previous version.",
                                app),
                        true);
            case ABORT ->
                new ReleaseControl(
                        command,
                        say("page.abort", "Abort"),
                        say(
                                "page.abort-question",
                                "Abort the release of {0}? By default, every cluster is rolled back, but the release of a StatefulSet is paused. The"
                                        + " step's 'onAbort' parameter can specify a different action.",
                                app),
                        true);
        };
    }
}
