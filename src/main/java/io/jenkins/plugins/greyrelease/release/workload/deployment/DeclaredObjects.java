package io.jenkins.plugins.greyrelease.release.workload.deployment;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.jenkins.plugins.greyrelease.image.ImageRef;
import io.jenkins.plugins.greyrelease.kube.Cluster;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.kube.Selector;
import io.jenkins.plugins.greyrelease.kube.WriteOptions;
import io.jenkins.plugins.greyrelease.manifest.ManifestSet;
import io.jenkins.plugins.greyrelease.manifest.ObjectContent;
import io.jenkins.plugins.greyrelease.manifest.WorkloadFields;
import io.jenkins.plugins.greyrelease.plan.Problems;
import io.jenkins.plugins.greyrelease.release.PodImages;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec.Change;
import io.jenkins.plugins.greyrelease.release.objects.ObjectPlanner;
import io.jenkins.plugins.greyrelease.release.preflight.ManifestRules;
import io.jenkins.plugins.greyrelease.release.preflight.ObjectRules;
import io.jenkins.plugins.greyrelease.release.state.KubeCalls;
import io.jenkins.plugins.greyrelease.release.state.TemplateHash;
import io.jenkins.plugins.greyrelease.release.state.WorkloadRevision;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import io.jenkins.plugins.greyrelease.release.template.RequestedTemplate;
import io.jenkins.plugins.greyrelease.runtime.Futures;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** Compares each object of a set of manifests with one cluster, using only reads and dry runs. */
record DeclaredObjects(Cluster cluster, ReleaseSpec spec, ManifestSet manifests, PreflightObjects objects) {
    /**
     * One object of the manifests.
     *
     * @param template the new pod template, if the object is an existing Deployment whose template changes
     */
    record Declared(HasMetadata file, ObjectPlanner.Planned planned, Optional<PodTemplateSpec> template) {
        boolean changes() {
            return template.isPresent() || planned.change().differs();
        }
    }

    /** @param problems receives the reasons why objects cannot be compared, which are then left out of the result */
    CompletableFuture<List<Declared>> compare(List<HasMetadata> files, Problems problems) {
        ObjectPlanner planner = new ObjectPlanner(cluster, spec.namespace());
        return Futures.all(files.stream()
                        .map(file -> {
                            // Responses arrive on several threads, so each object collects its own problems.
                            Problems own = new Problems();
                            return planner.find(ObjectContent.of(file))
                                    .thenCompose(live -> compare(planner, file, live, own))
                                    .thenApply(declared -> Map.entry(declared, own));
                        })
                        .toList())
                .thenApply(all -> {
                    all.forEach(each -> each.getValue().found().forEach(problems::add));
                    return all.stream().flatMap(each -> each.getKey().stream()).toList();
                });
    }

    private CompletableFuture<Optional<Declared>> compare(
            ObjectPlanner planner, HasMetadata file, Optional<HasMetadata> live, Problems problems) {
        ObjectNode content = ObjectContent.of(file);
        if (ManifestRules.isUnsupportedWorkload(content)) {
            if (live.filter(each -> !ObjectPlanner.differs(content, each)).isEmpty()) {
                problems.add(Workloads.named(file) + (live.isEmpty() ? " does not exist" : " differs from the cluster")
                        + ", and only Deployments can be released in batches. Apply it separately first");
            }
            return CompletableFuture.completedFuture(Optional.empty());
        }
        if (!(live.orElse(null) instanceof Deployment running)) {
            return planner.apply(content, live)
                    .thenApply(planned -> Optional.of(new Declared(file, planned, Optional.empty())));
        }
        HasMetadata wanted = withRunningImages(file, running);
        return planner.applyWorkload(ObjectContent.of(wanted), running, isScaledByOthers(running))
                .thenCombine(
                        changedTemplate(wanted, running, problems),
                        (planned, template) -> Optional.of(new Declared(wanted, planned, template)));
    }

    /**
     * Does not pin an image of another Deployment that already runs that tag. Pinning alone would restart its pods,
     * although its manifest has not changed.
     */
    private HasMetadata withRunningImages(HasMetadata file, Deployment running) {
        if (running.getMetadata().getName().equals(spec.app())) {
            return file;
        }
        List<String> appImages = PodImages.of(
                WorkloadFields.template(manifests.deployment(spec.app()).orElseThrow()));
        List<String> unpinned = PodImages.of(running.getSpec().getTemplate()).stream()
                .filter(image -> !image.contains("@"))
                .toList();
        return WorkloadFields.withTemplate(
                file, PodImages.replaced(WorkloadFields.template(file), image -> unpinned.stream()
                        .filter(each -> !appImages.contains(image) && hasSameTag(each, image))
                        .findFirst()
                        .orElse(image)));
    }

    /** The registry is ignored, because a cluster pulls pinned images from the registry of its own data centre. */
    private static boolean hasSameTag(String running, String pinned) {
        Optional<ImageRef> one = ImageRef.parse(running);
        return ImageRef.parse(pinned)
                .filter(other -> other.digest().isPresent() && one.isPresent())
                .filter(other -> other.repository().equals(one.get().repository())
                        && other.tag().equals(one.get().tag()))
                .isPresent();
    }

    /** Whether an autoscaler, a failover or a node drain decides the replica count at the moment. */
    private boolean isScaledByOthers(Deployment running) {
        return ManifestRules.isInternal(ObjectContent.of(running))
                || Stream.of(objects.hpas(), objects.scaledObjects(), manifests.objects())
                        .flatMap(List::stream)
                        .filter(each -> Set.of(Kind.HPA.kind(), Kind.SCALED_OBJECT.kind())
                                .contains(each.getKind()))
                        .anyMatch(each ->
                                ObjectRules.scaleTarget(ObjectContent.of(each)).equals(Workloads.named(running)));
    }

    /** Returns the new template as the API server admits it, or empty if it equals the running template. */
    private CompletableFuture<Optional<PodTemplateSpec>> changedTemplate(
            HasMetadata file, Deployment running, Problems problems) {
        PodTemplateSpec now = running.getSpec().getTemplate();
        List<WorkloadRevision> revisions =
                Deployments.asRevisions(PreflightObjects.owned(running, objects.replicaSets()));
        Deployment seen = running.edit()
                .editMetadata()
                .withResourceVersion(null)
                .endMetadata()
                .build();
        return RequestedTemplate.of(cluster, Kind.DEPLOYMENT, change(file), running, revisions, problems)
                .thenCompose(wanted -> wanted.filter(each -> !TemplateHash.same(each, now))
                        .map(each -> cluster.update(
                                        Kind.DEPLOYMENT,
                                        seen,
                                        WorkloadFields.withTemplate(seen, each),
                                        WriteOptions.DRY_RUN)
                                .thenApply(admitted ->
                                        Optional.of(admitted.getSpec().getTemplate())))
                        .orElseGet(() -> CompletableFuture.completedFuture(Optional.empty())))
                .thenApply(admitted -> admitted.filter(each -> !TemplateHash.same(each, now)));
    }

    /** Returns one Deployment's part of the release. */
    Change change(HasMetadata deployment) {
        return new Change.Manifest(manifests.source(), deployment, Optional.empty());
    }

    /** Returns the rules for changing objects, based on the workloads that run in the namespace. */
    CompletableFuture<ObjectRules> rules(List<Declared> compared) {
        Map<String, PodTemplateSpec> updated = new TreeMap<>();
        compared.forEach(
                each -> each.template().ifPresent(template -> updated.put(Workloads.named(each.file()), template)));
        return workloads(cluster, spec.namespace())
                .thenApply(all -> ObjectRules.of(spec, manifests.objects(), updated, all));
    }

    /** Lists the Deployments, StatefulSets and DaemonSets of a namespace. */
    static CompletableFuture<List<HasMetadata>> workloads(Cluster cluster, String namespace) {
        return Futures.all(Stream.of(Kind.DEPLOYMENT, Kind.STATEFUL_SET, Kind.DAEMON_SET)
                        .map(kind -> KubeCalls.listIfServed(cluster, kind.untyped(), namespace, Selector.EVERYTHING))
                        .toList())
                .thenApply(lists -> lists.stream().flatMap(List::stream).toList());
    }
}
