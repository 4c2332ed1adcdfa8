package io.jenkins.plugins.greyrelease.jenkins.release;

import hudson.model.Cause;
import hudson.model.Run;
import hudson.model.User;
import hudson.security.ACL;
import hudson.security.ACLContext;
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
 * Whether a run may run commands in pods. Runs themselves mostly act as SYSTEM, which may do everything; so the people
 * count who started it.
 */
public final class CommandRight {
    private static final Logger LOGGER = Logger.getLogger(CommandRight.class.getName());

    /** By name, because the plugin with the step {@code build} need not be installed. */
    static final String BUILD_STEP = "org.jenkinsci.plugins.workflow.support.steps.build.BuildUpstreamCause";

    /** Jenkins' own limit for chains of upstream runs. */
    private static final int MAX_DEPTH = 10;

    /**
     * A cause of a run.
     *
     * @param type the name of its class
     * @param user who started the run by hand; null: this cause is not a user
     * @param upstream the causes of the upstream run, if this cause is one
     */
    record Origin(String type, String user, Supplier<List<Origin>> upstream) {}

    private CommandRight() {}

    /** Why it may not; empty: it may. */
    public static Optional<String> problem(Run<?, ?> run) {
        if (!Jenkins.get().isUseSecurity()) {
            return Optional.empty();
        }
        return problem(people(origins(run.getCauses()), MAX_DEPTH), person -> mayExec(run, person));
    }

    /** Everybody who started it must have the permission. */
    static Optional<String> problem(List<String> people, Predicate<String> mayExec) {
        String needed = "the permission Grey Release / Exec on this job is needed to run commands in pods";
        if (people.isEmpty()) {
            return Optional.of(
                    needed
                            + ", and no person started this run; start it by hand, or with the step 'build' from a run that a person started. Nothing was run");
        }
        return people.stream()
                .filter(person -> !mayExec.test(person))
                .findFirst()
                .map(person ->
                        needed + ", and " + person + ", who started this run, does not have it. Nothing was run");
    }

    /**
     * The people who started a run, by hand or through the step {@code build}. Other upstream causes do not count: the
     * author of a job can subscribe it to any other job with an upstream trigger, without the starter's consent.
     */
    static List<String> people(List<Origin> origins, int depth) {
        List<String> people = new ArrayList<>();
        for (Origin origin : origins) {
            if (origin.user() != null) {
                people.add(origin.user());
            } else if (origin.type().equals(BUILD_STEP) && depth > 0) {
                people.addAll(people(origin.upstream().get(), depth - 1));
            }
        }
        return people;
    }

    private static List<Origin> origins(List<Cause> causes) {
        return causes.stream()
                .map(cause -> new Origin(
                        cause.getClass().getName(),
                        cause instanceof Cause.UserIdCause user ? user.getUserId() : null,
                        () -> cause instanceof Cause.UpstreamCause upstream ? origins(causesOf(upstream)) : List.of()))
                .toList();
    }

    /** A cause has copies of the upstream run's causes, but Jenkins drops the subclass of nested upstream causes. */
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

    private static boolean mayExec(Run<?, ?> run, String person) {
        User user = User.getById(person, false);
        try {
            return user != null && run.getParent().hasPermission2(user.impersonate2(), GreyPermissions.EXEC);
        } catch (AuthenticationException e) {
            LOGGER.log(Level.INFO, e, () -> "The realm does not know " + person + ", who started " + run);
            return false;
        }
    }
}
