package io.jenkins.plugins.greyrelease.release.preflight;

import io.jenkins.plugins.greyrelease.release.workload.RolloutContext;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Finds the clusters in which all new pods start at once. Further batches would only repeat the check there. */
final class WholeClusters {
    private WholeClusters() {}

    static Set<String> of(List<RolloutContext> contexts) {
        return contexts.stream()
                .filter(WholeClusters::installsChart)
                .map(RolloutContext::name)
                .collect(Collectors.toSet());
    }

    /** Helm creates a Deployment with all its replicas. An installation of manifests scales it up in batches. */
    private static boolean installsChart(RolloutContext context) {
        return context.journal()
                .filter(journal -> journal.installs() && journal.helmPlan().isPresent())
                .isPresent();
    }
}
