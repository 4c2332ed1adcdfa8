package io.jenkins.plugins.greyrelease.jenkins.page;

import hudson.model.Item;
import hudson.model.Job;
import hudson.security.ACL;
import hudson.security.ACLContext;
import io.jenkins.plugins.greyrelease.jenkins.config.GreyPermissions;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import jenkins.model.Jenkins;

/** Decides whether a text from a cluster or a release may be shown, given the runs that the text names. */
final class RunVisibility {
    /** Matches the format of {@code ReleaseOrigin.ofRun}, which is also how messages name a run. */
    private static final Pattern RUN = Pattern.compile("\\brun ([^#\\n]+)#\\d");

    private final Predicate<String> mayView;
    private final Map<String, Boolean> jobs = new HashMap<>();

    /** @param mayView tests the full name of a job */
    RunVisibility(Predicate<String> mayView) {
        this.mayView = mayView;
    }

    /** Returns the visibility for the current user. Use the result for one request only. */
    static RunVisibility current() {
        if (Jenkins.get().hasPermission(Jenkins.SYSTEM_READ)) {
            return new RunVisibility(job -> true);
        }
        return new RunVisibility(name -> {
            Job<?, ?> job;
            // A lookup as the user throws if the user may discover the job but not read it.
            try (ACLContext system = ACL.as2(ACL.SYSTEM2)) {
                job = Jenkins.get().getItemByFullName(name, Job.class);
            }
            return job != null && mayView(job);
        });
    }

    /** Whether the current user may view the releases of a job, and read the job and the folders around it. */
    static boolean mayView(Job<?, ?> job) {
        Object each = job;
        while (each instanceof Item item) {
            if (!item.hasPermission(Item.READ)) {
                return false;
            }
            each = item.getParent();
        }
        return job.hasPermission(GreyPermissions.VIEW);
    }

    /** Whether the text names no run of a job that the viewer may not view. */
    boolean allows(String text) {
        return text.indexOf('#') < 0
                || RUN.matcher(text).results().allMatch(run -> jobs.computeIfAbsent(run.group(1), mayView::test));
    }
}
