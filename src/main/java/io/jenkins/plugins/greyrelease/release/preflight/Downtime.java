package io.jenkins.plugins.greyrelease.release.preflight;

import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.jenkins.plugins.greyrelease.release.workload.RolloutContext;
import io.jenkins.plugins.greyrelease.runtime.CountText;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** States the downtime of the Deployments that cannot run two versions. */
final class Downtime {
    private static final long DEFAULT_GRACE_SECONDS = 30;

    private Downtime() {}

    /** Returns one line for each such Deployment in one cluster. */
    static List<String> of(String app, RolloutContext context) {
        if (context.alreadyReleased()) {
            return List.of();
        }
        Stream<String> own = context.oldTemplate().stream()
                .filter(template -> context.limits().surgeLimits().recreates()
                        && context.limits().desired() > 0)
                .map(template -> line("deployment/" + app, context.limits().desired(), template));
        Stream<String> followers = context.journal().stream()
                .flatMap(journal -> journal.mayReplace().stream())
                .filter(each ->
                        each.limits().surgeLimits().recreates() && each.limits().desired() > 0)
                .map(each -> line(each.fields().named(), each.limits().desired(), each.oldTemplate()));
        return Stream.concat(own, followers).toList();
    }

    private static String line(String workload, int pods, PodTemplateSpec running) {
        return "downtime: " + workload + " (" + CountText.of(pods, "pod")
                + ") cannot run two versions. In the first batch, it is unavailable while its pods stop (up to "
                + Objects.requireNonNullElse(
                        running.getSpec().getTerminationGracePeriodSeconds(), DEFAULT_GRACE_SECONDS)
                + " s) and until the new pods are ready. A rollback causes a second downtime";
    }
}
