package io.jenkins.plugins.greyrelease.release.preflight;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.jenkins.plugins.greyrelease.image.ImageRef;
import io.jenkins.plugins.greyrelease.kube.Cluster;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.kube.WriteOptions;
import io.jenkins.plugins.greyrelease.manifest.ManifestSet;
import io.jenkins.plugins.greyrelease.manifest.ObjectContent;
import io.jenkins.plugins.greyrelease.manifest.ObjectShape;
import io.jenkins.plugins.greyrelease.manifest.WorkloadFields;
import io.jenkins.plugins.greyrelease.manifest.WorkloadKind;
import io.jenkins.plugins.greyrelease.plan.Problems;
import io.jenkins.plugins.greyrelease.release.PodImages;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec.Change;
import io.jenkins.plugins.greyrelease.release.objects.ObjectPlanner;
import io.jenkins.plugins.greyrelease.release.state.KubeCalls;
import io.jenkins.plugins.greyrelease.release.state.TemplateHash;
import io.jenkins.plugins.greyrelease.release.state.WorkloadRevision;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import io.jenkins.plugins.greyrelease.release.template.RequestedTemplate;
import io.jenkins.plugins.greyrelease.release.workload.Strategies;
import io.jenkins.plugins.greyrelease.release.workload.WorkloadObjects;
import io.jenkins.plugins.greyrelease.runtime.Futures;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** Compares each object of a set of manifests with one cluster, using only reads and dry runs. */
record DeclaredObjects(
        Cluster cluster, ReleaseSpec spec, Strategies strategies, ManifestSet manifests, WorkloadObjects objects) {
    /**
     * One object of the manifests.
     *
     * @param template the new pod template, if the object is an existing workload whose template changes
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
        if (live.flatMap(WorkloadKind::of).isEmpty()) {
            return planner.apply(content, live)
                    .thenApply(planned -> Optional.of(new Declared(file, planned, Optional.empty())));
        }
        HasMetadata running = live.orElseThrow();
        HasMetadata wanted = withRunningImages(file, running);
        return planner.applyWorkload(ObjectContent.of(wanted), running, isScaledByOthers(running))
                .thenCombine(
                        changedTemplate(wanted, running, problems),
                        (planned, template) -> Optional.of(new Declared(wanted, planned, template)));
    }

    /**
     * Does not pin an image of another workload that already runs that tag. Pinning alone would restart its pods,
     * although its manifest has not changed.
     */
    private HasMetadata withRunningImages(HasMetadata file, HasMetadata running) {
        if (Workloads.named(running).equals(spec.kind().named(spec.app()))) {
            return file;
        }
        List<String> appImages =
                PodImages.of(WorkloadFields.template(manifests.app(spec.app()).orElseThrow()));
        List<String> unpinned = PodImages.of(WorkloadFields.template(running)).stream()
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
    private boolean isScaledByOthers(HasMetadata running) {
        return ManifestRules.isInternal(ObjectContent.of(running))
                || Stream.of(objects.autoscalers(), manifests.objects())
                        .flatMap(List::stream)
                        .filter(each -> Set.of(Kind.HPA.kind(), Kind.SCALED_OBJECT.kind())
                                .contains(each.getKind()))
                        .anyMatch(each ->
                                ObjectRules.scaleTarget(ObjectContent.of(each)).equals(Workloads.named(running)));
    }

    /** Returns the new template as the API server admits it, or empty if it equals the running template. */
    private CompletableFuture<Optional<PodTemplateSpec>> changedTemplate(
            HasMetadata file, HasMetadata running, Problems problems) {
        PodTemplateSpec now = WorkloadFields.template(running);
        Kind<HasMetadata> kind = strategies.of(running).kind();
        HasMetadata seen =
                ObjectShape.with(running, "metadata", ObjectShape.with(running.getMetadata(), "resourceVersion", null));
        return revisions(running)
                .thenCompose(
                        revisions -> RequestedTemplate.of(cluster, kind, change(file), running, revisions, problems))
                .thenCompose(wanted -> wanted.filter(each -> !TemplateHash.same(each, now))
                        .map(each -> cluster.update(
                                        kind, seen, WorkloadFields.withTemplate(seen, each), WriteOptions.DRY_RUN)
                                .thenApply(admitted -> Optional.of(WorkloadFields.template(admitted))))
                        .orElseGet(() -> CompletableFuture.completedFuture(Optional.empty())))
                .thenApply(admitted -> admitted.filter(each -> !TemplateHash.same(each, now)));
    }

    private CompletableFuture<List<WorkloadRevision>> revisions(HasMetadata workload) {
        return spec.kind().type().isInstance(workload)
                ? CompletableFuture.completedFuture(objects.revisionsOf(workload))
                : strategies
                        .of(workload)
                        .revisions(cluster, spec.namespace())
                        .thenApply(all -> WorkloadRevision.ownedBy(workload, all));
    }

    /** Returns one workload's part of the release. */
    Change change(HasMetadata workload) {
        return new Change.Manifest(manifests.source(), workload, Optional.empty());
    }

    /** Returns the rules for changing objects, based on the workloads that run in the namespace. */
    CompletableFuture<ObjectRules> rules(List<Declared> compared) {
        Map<String, PodTemplateSpec> updated = new TreeMap<>();
        compared.forEach(
                each -> each.template().ifPresent(template -> updated.put(Workloads.named(each.file()), template)));
        return KubeCalls.workloads(cluster, spec.namespace())
                .thenApply(all -> ObjectRules.of(spec, manifests.objects(), updated, all));
    }
}
