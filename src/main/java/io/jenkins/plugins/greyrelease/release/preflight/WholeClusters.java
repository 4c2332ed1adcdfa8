package io.jenkins.plugins.greyrelease.release.preflight;

import io.jenkins.plugins.greyrelease.release.ReleaseSpec;
import io.jenkins.plugins.greyrelease.release.workload.RolloutContext;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Finds the clusters in which all new pods start at once. Further batches would only repeat the check there. */
final class WholeClusters {
    private WholeClusters() {}

    static Set<String> of(ReleaseSpec spec, List<RolloutContext> contexts) {
        return contexts.stream()
                .filter(context -> installsChart(context) || recreatesAll(spec, context))
                .map(RolloutContext::name)
                .collect(Collectors.toSet());
    }

    /** Helm creates a Deployment with all its replicas. An installation of manifests scales it up in batches. */
    private static boolean installsChart(RolloutContext context) {
        return context.journal()
                .filter(journal -> journal.installs() && journal.helmPlan().isPresent())
                .isPresent();
    }

    /** If the journal of a resumed release could not be read, its other Deployments might still need their batches. */
    private static boolean recreatesAll(ReleaseSpec spec, RolloutContext context) {
        ReleaseSpec.Change change = spec.change().in(context.name());
        return context.limits().surgeLimits().recreates()
                && context.journal()
                        .map(journal -> journal.mayReplace().stream()
                                .allMatch(each -> each.limits().surgeLimits().recreates()))
                        .orElse(!(change instanceof ReleaseSpec.Change.Apply
                                || change instanceof ReleaseSpec.Change.Delegated));
    }
}
