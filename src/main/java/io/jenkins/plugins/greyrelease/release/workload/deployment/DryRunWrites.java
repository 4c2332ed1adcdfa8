package io.jenkins.plugins.greyrelease.release.workload.deployment;

import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.ReplicaSet;
import io.fabric8.kubernetes.api.model.apps.ReplicaSetBuilder;
import io.jenkins.plugins.greyrelease.kube.Cluster;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.kube.KubeException;
import io.jenkins.plugins.greyrelease.kube.WriteOptions;
import io.jenkins.plugins.greyrelease.release.preflight.DryRuns;
import io.jenkins.plugins.greyrelease.release.preflight.TemplateChanges;
import io.jenkins.plugins.greyrelease.release.state.ReleaseLabels;
import io.jenkins.plugins.greyrelease.release.state.RolloutSettings;
import io.jenkins.plugins.greyrelease.release.state.TemplateHash;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Runs server-side dry runs for two writes that an ordinary rollout does not make: creating the canary Deployment, and
 * changing a ReplicaSet's labels to detach it from the stable Deployment. An admission policy can reject or mutate
 * these writes, and that must be detected before the app is locked.
 */
final class DryRunWrites {
    private final Cluster cluster;

    DryRunWrites(Cluster cluster) {
        this.cluster = cluster;
    }

    /**
     * Returns a message for each problem. Fails with a {@link KubeException} if the cluster is unreachable.
     *
     * @param settings the settings of the planned release
     * @param owned the stable Deployment's ReplicaSets
     */
    CompletableFuture<List<String>> problems(
            Deployment stable, RolloutSettings settings, int desired, List<ReplicaSet> owned) {
        if (settings.surgeLimits().recreates()) {
            return CompletableFuture.completedFuture(List.of());
        }
        Deployment canary = CanaryDeployment.build(stable, owned, settings, desired);
        CompletableFuture<List<String>> created = cluster.create(Kind.DEPLOYMENT, canary, WriteOptions.DRY_RUN)
                .handle((response, failure) -> failure == null
                        ? changed(settings, response.getSpec().getTemplate())
                        : DryRuns.refused(cluster, "create a canary Deployment for " + settings.app(), failure));
        CompletableFuture<List<String>> parked = owned.stream()
                .max(Comparator.comparingLong(Deployments::revision))
                .map(newest -> park(stable, newest))
                .orElseGet(() -> CompletableFuture.completedFuture(List.of()));
        return created.thenCombine(parked, (createProblems, parkProblems) -> {
            List<String> all = new ArrayList<>(createProblems);
            all.addAll(parkProblems);
            return all;
        });
    }

    private CompletableFuture<List<String>> park(Deployment stable, ReplicaSet set) {
        // Omit the resourceVersion, so that the dry run does not conflict with frequent status updates.
        ReplicaSet unversioned = new ReplicaSetBuilder(set)
                .editMetadata()
                .withResourceVersion(null)
                .endMetadata()
                .build();
        ReplicaSet parked =
                ReplicaSetWrites.parked(unversioned, stable.getSpec().getSelector());
        return cluster.update(Kind.REPLICA_SET, unversioned, parked, WriteOptions.DRY_RUN)
                .handle((response, failure) -> failure == null
                        ? List.of()
                        : DryRuns.refused(
                                cluster,
                                "change the labels of " + Workloads.named(set)
                                        + " so that the stable Deployment can adopt the new pods",
                                failure));
    }

    private static List<String> changed(RolloutSettings settings, PodTemplateSpec response) {
        return TemplateHash.same(response, settings.template())
                ? List.of()
                : List.of("an admission policy mutates the canary's pod template differently from the template of "
                        + settings.app() + " ("
                        + String.join("; ", TemplateChanges.of(settings.app(), settings.template(), response))
                        + "), so the stable Deployment could not adopt the canary's pods. Change the policy"
                        + " to treat both Deployments alike, or exempt Deployments with the label "
                        + ReleaseLabels.TRACK
                        + "=canary, for example with this webhook objectSelector: {matchExpressions: [{key: "
                        + ReleaseLabels.TRACK + ", operator: NotIn, values: [canary]}]}");
    }
}
