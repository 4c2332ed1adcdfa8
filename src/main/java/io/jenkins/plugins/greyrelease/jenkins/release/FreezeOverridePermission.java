package io.jenkins.plugins.greyrelease.jenkins.release;

import hudson.model.Run;
import io.jenkins.plugins.greyrelease.jenkins.config.GreyPermissions;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import jenkins.model.Jenkins;

/** Decides whether a run may override freezes. As in {@link PodExecPermission}, the users who started it count. */
public final class FreezeOverridePermission {

    private FreezeOverridePermission() {}

    /** Returns the reason why the run is not allowed to override freezes, or empty if it is allowed. */
    public static Optional<String> problem(Run<?, ?> run) {
        if (!Jenkins.get().isUseSecurity()) {
            return Optional.empty();
        }
        return problem(
                PodExecPermission.startingUsers(run),
                userId -> PodExecPermission.has(run, userId, GreyPermissions.OVERRIDE_FREEZE));
    }

    /** Every user who started the run must have the permission. */
    static Optional<String> problem(List<String> users, Predicate<String> mayOverride) {
        String needed = "overriding a freeze requires the Grey Release/OverrideFreeze permission on this job";
        if (users.isEmpty()) {
            return Optional.of(
                    needed + ", but this run was not started by a user. Start the job manually, or trigger it"
                            + " with the 'build' step from a manually started run");
        }
        return users.stream()
                .filter(mayOverride.negate())
                .findFirst()
                .map(
                        user -> needed + ". User " + user
                                + " started this run but does not have that permission. Ask a user who has it to start the run");
    }
}
