package io.jenkins.plugins.greyrelease.release.cluster;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.jenkins.plugins.greyrelease.kube.Cluster;
import io.jenkins.plugins.greyrelease.kube.DeleteOptions;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.kube.KubeException;
import io.jenkins.plugins.greyrelease.kube.KubeException.Reason;
import io.jenkins.plugins.greyrelease.kube.Selector;
import io.jenkins.plugins.greyrelease.manifest.WorkloadFields;
import io.jenkins.plugins.greyrelease.manifest.WorkloadKind;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec;
import io.jenkins.plugins.greyrelease.release.state.KubeCalls;
import io.jenkins.plugins.greyrelease.release.state.ReleaseLabels;
import io.jenkins.plugins.greyrelease.release.state.WorkloadRevision;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import io.jenkins.plugins.greyrelease.release.template.ConfigReferences;
import io.jenkins.plugins.greyrelease.release.workload.Strategies;
import io.jenkins.plugins.greyrelease.runtime.AdminLog;
import io.jenkins.plugins.greyrelease.runtime.Futures;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.logging.Level;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Deletes the ConfigMaps of an app's earlier configurations once they are unused. A ConfigMap is unused if no workload
 * or revision in the namespace references it, because then neither a pod nor a rollback needs it.
 *
 * <p>The role for Deployments cannot list the other kinds. The sweep then keeps the ConfigMaps that their pods use, and
 * keeps all ConfigMaps if a workload of such a kind has the app's name, because that workload can have its own
 * releases.
 *
 * <p>This is safe if a release starts concurrently. The sweep reads the ConfigMaps first and the app's lock second. A
 * release locks the app first and then labels its ConfigMap, which changes the resourceVersion. Either the sweep
 * detects the lock, or the delete fails on its resourceVersion precondition.
 */
final class ConfigSweep {
    private static final AdminLog LOG = new AdminLog(ConfigSweep.class);

    private final Strategies strategies;
    private final WorkloadKind kind;
    private final Cluster cluster;
    private final String namespace;
    private final String app;

    ConfigSweep(Strategies strategies, Cluster cluster, ReleaseSpec spec) {
        this.strategies = strategies;
        this.kind = spec.workload().kind();
        this.cluster = cluster;
        this.namespace = spec.namespace();
        this.app = spec.app();
    }

    /**
     * Deletes the unused ConfigMaps. The future never fails. If a ConfigMap cannot be deleted, the next release that
     * has a configuration tries again.
     */
    CompletableFuture<Void> run() {
        return cluster.list(Kind.CONFIG_MAP, namespace, Selector.of(Map.of(ReleaseLabels.CONFIG, app)))
                .thenCompose(maps -> cluster.list(kind.kind(), namespace, Selector.EVERYTHING)
                        .thenCompose(workloads -> strategies
                                .of(kind)
                                .revisions(cluster, namespace)
                                .thenApply(revisions -> unneeded(maps.items(), workloads.items(), revisions))))
                .thenCompose(maps -> Futures.all(Stream.of(WorkloadKind.values())
                                .filter(other -> other != kind && !maps.isEmpty())
                                .map(other -> usedBy(other, maps))
                                .toList())
                        .thenCompose(used -> delete(maps.stream()
                                .filter(map -> used.stream().noneMatch(each -> each.contains(map)))
                                .toList())))
                .exceptionally(failure -> {
                    LOG.line(
                            Level.WARNING,
                            () -> AdminLog.prefix(cluster.name(), namespace, app, "")
                                    + "failed to delete unused ConfigMaps, which remain until the next release of a configuration: "
                                    + KubeCalls.cause(cluster.name(), "clean up ConfigMaps", failure)
                                            .getMessage());
                    return null;
                });
    }

    /** Returns the unreferenced ConfigMaps; none if a release is in progress or the app is gone. */
    private List<ConfigMap> unneeded(
            List<ConfigMap> maps, List<HasMetadata> workloads, List<WorkloadRevision> revisions) {
        boolean free = workloads.stream()
                .filter(each -> each.getMetadata().getName().equals(app))
                .anyMatch(each -> Workloads.label(each, ReleaseLabels.RELEASE).isEmpty());
        if (!free) {
            return List.of();
        }
        return maps.stream()
                .filter(Predicate.not(used(maps, templates(workloads, revisions))::contains))
                .toList();
    }

    private static Stream<PodTemplateSpec> templates(List<HasMetadata> workloads, List<WorkloadRevision> revisions) {
        return Stream.concat(
                workloads.stream().map(WorkloadFields::template),
                revisions.stream().map(WorkloadRevision::template));
    }

    private static List<ConfigMap> used(List<ConfigMap> maps, Stream<PodTemplateSpec> templates) {
        Set<String> referenced = templates
                .flatMap(template -> ConfigReferences.names(template).stream())
                .collect(Collectors.toSet());
        return maps.stream()
                .filter(map -> referenced.contains(map.getMetadata().getName()))
                .toList();
    }

    /** Returns the ConfigMaps that the workloads of another kind need, or might need. */
    private CompletableFuture<List<ConfigMap>> usedBy(WorkloadKind other, List<ConfigMap> maps) {
        return KubeCalls.ifPermitted(KubeCalls.listIfServed(cluster, other.kind(), namespace, Selector.EVERYTHING))
                .thenCompose(workloads -> {
                    if (workloads.isEmpty()) {
                        return usedByUnlisted(other, maps, List.of());
                    }
                    if (workloads.get().stream()
                            .anyMatch(each -> each.getMetadata().getName().equals(app)
                                    && !Workloads.label(each, ReleaseLabels.RELEASE)
                                            .isEmpty())) {
                        return CompletableFuture.completedFuture(maps);
                    }
                    return KubeCalls.ifPermitted(strategies.of(other).revisions(cluster, namespace))
                            .thenCompose(revisions -> revisions
                                    .map(all -> CompletableFuture.completedFuture(
                                            used(maps, templates(workloads.get(), all))))
                                    .orElseGet(() -> usedByUnlisted(other, maps, workloads.get())));
                });
    }

    /** @param known the workloads that could be listed, although their revisions could not */
    private CompletableFuture<List<ConfigMap>> usedByUnlisted(
            WorkloadKind other, List<ConfigMap> maps, List<HasMetadata> known) {
        return KubeCalls.ifPermitted(KubeCalls.find(cluster, other.kind(), namespace, app))
                .thenCombine(
                        cluster.list(Kind.POD, namespace, Selector.EVERYTHING),
                        (namesake, pods) -> namesake.flatMap(Function.identity())
                                        .isPresent()
                                ? maps
                                : used(
                                        maps,
                                        Stream.concat(
                                                templates(known, List.of()),
                                                pods.items().stream()
                                                        .filter(pod -> Workloads.controller(pod.getMetadata())
                                                                .filter(owner -> owner.getKind()
                                                                        .equals(other.title()))
                                                                .isPresent())
                                                        .map(pod -> new PodTemplateSpec(null, pod.getSpec())))));
    }

    private CompletableFuture<Void> delete(List<ConfigMap> maps) {
        return Futures.all(maps.stream().map(this::delete).toList()).thenApply(done -> null);
    }

    private CompletableFuture<Void> delete(ConfigMap map) {
        DeleteOptions preconditions = DeleteOptions.of(
                        DeleteOptions.Propagation.BACKGROUND, map.getMetadata().getUid())
                .at(map.getMetadata().getResourceVersion());
        return cluster.delete(Kind.CONFIG_MAP, namespace, map.getMetadata().getName(), preconditions)
                .exceptionally(failure -> {
                    KubeException cause = KubeCalls.cause(
                            cluster.name(),
                            "delete configmap/" + map.getMetadata().getName(),
                            failure);
                    if (cause.reason() == Reason.NOT_FOUND || cause.reason() == Reason.CONFLICT) {
                        // Either the ConfigMap is already deleted, or a new release needs it. Such a release started
                        // after the ConfigMap was read.
                        return null;
                    }
                    throw cause;
                });
    }
}
