package io.jenkins.plugins.greyrelease.jenkins.release;

import hudson.model.Cause;
import hudson.model.Run;
import hudson.model.User;
import hudson.security.ACL;
import hudson.security.ACLContext;
import hudson.security.Permission;
import io.jenkins.plugins.greyrelease.jenkins.config.GreyPermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.logging.Level;
import java.util.logging.Logger;
import jenkins.model.Jenkins;
import org.springframework.security.core.AuthenticationException;

/**
 * Decides whether a run may execute commands in pods. The decision is based on the permissions of the users who started
 * the run. The run's own identity is not used, because most runs execute as SYSTEM, which has every permission.
 */
public final class PodExecPermission {
    private static final Logger LOGGER = Logger.getLogger(PodExecPermission.class.getName());

    /**
     * The class is referenced by name, because the plugin that provides the {@code build} step might not be installed.
     */
    static final String BUILD_STEP = "org.jenkinsci.plugins.workflow.support.steps.build.BuildUpstreamCause";

    /** Jenkins' own limit for chains of upstream runs. */
    private static final int MAX_DEPTH = 10;

    /**
     * A cause of a run.
     *
     * @param type the class name of the cause
     * @param user the user who started the run manually; null for other causes
     * @param upstream the causes of the upstream run, if this is an upstream cause
     */
    record Origin(String type, String user, Supplier<List<Origin>> upstream) {}

    private PodExecPermission() {}

    /** Returns the reason why the run is not allowed to execute commands, or empty if it is allowed. */
    public static Optional<String> problem(Run<?, ?> run) {
        if (!Jenkins.get().isUseSecurity()) {
            return Optional.empty();
        }
        return problem(startingUsers(run), userId -> has(run, userId, GreyPermissions.EXEC));
    }

    /** Every user who started the run must have the permission. */
    static Optional<String> problem(List<String> users, Predicate<String> mayExec) {
        String needed = "running commands in pods requires the Grey Release/Exec permission on this job";
        if (users.isEmpty()) {
            return Optional.of(needed + ", but this run was not started by a user. No command was run. Start the job"
                    + " manually, or trigger it with the 'build' step from a manually started run");
        }
        return users.stream()
                .filter(userId -> !mayExec.test(userId))
                .findFirst()
                .map(triggeringUser -> needed + ". User " + triggeringUser
                        + " started this run but does not have that permission. No command was run");
    }

    /**
     * Returns the users who started a run, either manually or through the {@code build} step. Other upstream causes are
     * ignored, because anyone who configures a job can have it triggered by any other job. The user who started the
     * triggering job has therefore not consented to this run.
     */
    static List<String> startingUsers(List<Origin> origins, int depth) {
        List<String> users = new ArrayList<>();
        for (Origin origin : origins) {
            if (origin.user() != null) {
                users.add(origin.user());
            } else if (origin.type().equals(BUILD_STEP) && depth > 0) {
                users.addAll(startingUsers(origin.upstream().get(), depth - 1));
            }
        }
        return users;
    }

    static List<String> startingUsers(Run<?, ?> run) {
        return startingUsers(origins(run.getCauses()), MAX_DEPTH);
    }

    private static List<Origin> origins(List<Cause> causes) {
        return causes.stream()
                .map(cause -> new Origin(
                        cause.getClass().getName(),
                        cause instanceof Cause.UserIdCause user ? user.getUserId() : null,
                        () -> cause instanceof Cause.UpstreamCause upstream ? origins(causesOf(upstream)) : List.of()))
                .toList();
    }

    /**
     * Returns the causes of the upstream run. Jenkins keeps copies of those causes, but a copy of a nested upstream
     * cause loses its subclass. In that case the originals are read from the upstream run, if it still exists.
     */
    private static List<Cause> causesOf(Cause.UpstreamCause upstream) {
        List<Cause> copies = upstream.getUpstreamCauses();
        if (copies.stream().noneMatch(Cause.UpstreamCause.class::isInstance)) {
            return copies;
        }
        try (ACLContext system = ACL.as2(ACL.SYSTEM2)) {
            Run<?, ?> run = upstream.getUpstreamRun();
            return run == null ? copies : run.getCauses();
        }
    }

    static boolean has(Run<?, ?> run, String userId, Permission permission) {
        User user = User.getById(userId, false);
        try {
            return user != null && run.getParent().hasPermission2(user.impersonate2(), permission);
        } catch (AuthenticationException e) {
            LOGGER.log(
                    Level.INFO,
                    e,
                    () -> "User " + userId + ", who started " + run + ", was not found in the security realm");
            return false;
        }
    }
}
