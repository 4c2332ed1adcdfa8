package io.jenkins.plugins.greyrelease.step.release;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Node;
import io.jenkins.plugins.greyrelease.kube.Cluster;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.kube.NodeFit;
import io.jenkins.plugins.greyrelease.kube.Selector;
import io.jenkins.plugins.greyrelease.manifest.SpreadPatch;
import io.jenkins.plugins.greyrelease.manifest.WorkloadFields;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec;
import io.jenkins.plugins.greyrelease.release.state.ReleaseLabels;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import io.jenkins.plugins.greyrelease.runtime.Causes;
import io.jenkins.plugins.greyrelease.runtime.CountText;
import io.jenkins.plugins.greyrelease.runtime.Futures;
import io.jenkins.plugins.greyrelease.step.RefusedException;
import io.jenkins.plugins.greyrelease.step.StepEnvironment;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Checks that the nodes have the topology label that a {@link SpreadPatch} uses. The patch's topology spread constraint
 * replaces the cluster's default spreading, and the scheduler then avoids nodes without the label. If too few nodes
 * have the label, the pods would be concentrated on those nodes instead of being spread.
 */
final class SpreadCheck {
    private final StepEnvironment host;
    private final String label;

    /** The result of checking one cluster. */
    private record Finding(boolean releasing, Optional<String> problem) {
        static final Finding NONE = new Finding(false, Optional.empty());
    }

    private SpreadCheck(StepEnvironment host, String label) {
        this.host = host;
        this.label = label;
    }

    /**
     * Returns {@code spec} unchanged if the check passes, and otherwise fails with a {@link RefusedException}. A
     * release without a {@link SpreadPatch} always passes.
     */
    static CompletableFuture<ReleaseSpec> of(StepEnvironment host, ReleaseSpec spec) {
        Optional<String> label = spec.change().patch().flatMap(SpreadPatch::label);
        // Skip the check in a rehearsal, because the labels of simulated nodes do not reflect the real cluster.
        if (label.isEmpty() || host.hasStartedRelease() || !host.hasPlannedClusters()) {
            return CompletableFuture.completedFuture(spec);
        }
        SpreadCheck check = new SpreadCheck(host, label.get());
        return Futures.all(spec.clusters().stream()
                        .flatMap(name -> host.fleet().member(name).stream())
                        .filter(member -> member.allows(spec.namespace()))
                        .map(member -> check.read(member.cluster(), spec))
                        .toList())
                .thenApply(findings -> {
                    List<String> problems = findings.stream()
                            .flatMap(each -> each.problem().stream())
                            .toList();
                    // Do not reject a release that is already in progress. It must be able to resume after its process
                    // was killed.
                    if (!problems.isEmpty() && findings.stream().noneMatch(Finding::releasing)) {
                        throw new RefusedException(String.join("\n", problems));
                    }
                    return spec;
                });
    }

    private CompletableFuture<Finding> read(Cluster cluster, ReleaseSpec spec) {
        return cluster.get(spec.kind(), spec.namespace(), spec.app())
                .thenCompose(app -> Workloads.label(app, ReleaseLabels.RELEASE).isEmpty()
                        ? cluster.list(Kind.NODE, null, Selector.EVERYTHING)
                                .thenApply(nodes -> new Finding(false, problem(cluster.name(), app, nodes.items())))
                        : CompletableFuture.completedFuture(new Finding(true, Optional.empty())))
                .exceptionally(failure -> {
                    // Only log a warning about this failure, because the permission to list nodes is optional. If the
                    // app is missing or the cluster is unreachable, preflight reports that later.
                    host.log("[" + cluster.name() + "] warning: cannot check that the nodes have the label " + label
                            + ": " + Causes.describe(failure));
                    return Finding.NONE;
                });
    }

    private Optional<String> problem(String cluster, HasMetadata app, List<Node> nodes) {
        List<Node> usable = nodes.stream()
                .filter(NodeFit.of(WorkloadFields.template(app).getSpec())::allows)
                .toList();
        long missing = usable.stream()
                .map(node -> node.getMetadata().getLabels())
                .filter(labels -> labels == null || !labels.containsKey(label))
                .count();
        String finding =
                "the label " + label + " is missing on " + missing + " of the " + CountText.of(usable.size(), "node")
                        + " that " + app.getMetadata().getName() + " can run on";
        if (missing * 2 > usable.size()) {
            return Optional.of("cluster " + cluster + ": " + finding
                    + ". The topology spread constraint would not spread the pods. Check"
                    + " the label key, or add the label with nodeLabels first");
        }
        if (missing > 0) {
            host.log("[" + cluster + "] warning: " + finding + ". The scheduler will avoid these nodes");
        }
        return Optional.empty();
    }
}
