package io.jenkins.plugins.greyrelease.release.fleet;

import io.jenkins.plugins.greyrelease.release.Release;
import io.jenkins.plugins.greyrelease.release.Release.Command;
import io.jenkins.plugins.greyrelease.release.cluster.FreezeWaits;
import java.util.Optional;

/** What a member's release leaves to its group. All calls are made on the group's executor. */
interface GroupControl {

    /** Called when the member's state has changed. The group then decides for all members. */
    void changed();

    /** Returns where the members wait for a freeze. */
    FreezeWaits freezeWaits();

    /** Called when another release has locked the member. */
    void onConflict(String description);

    /** Executes a command for all members. See {@link ReleaseCommands#execute}. */
    String execute(Release.Command command, String by);

    /** Runs {@code execute} once all members have read the freezes that the command depends on. */
    void submit(Optional<Command> command, Runnable execute);
}
