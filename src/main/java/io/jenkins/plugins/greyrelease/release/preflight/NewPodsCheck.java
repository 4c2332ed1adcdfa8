package io.jenkins.plugins.greyrelease.release.preflight;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.PodTemplateSpecBuilder;
import io.jenkins.plugins.greyrelease.kube.Cluster;
import io.jenkins.plugins.greyrelease.manifest.WorkloadFields;
import io.jenkins.plugins.greyrelease.release.PodImages;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec;
import io.jenkins.plugins.greyrelease.release.preflight.PodNeedsCheck.Findings;
import io.jenkins.plugins.greyrelease.release.template.ImageSources;
import io.jenkins.plugins.greyrelease.release.workload.WorkloadObjects;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Checks that the new pods can start and serve: their images, the objects that they need, and their ports. */
public record NewPodsCheck(Cluster cluster, ReleaseSpec spec, ImageSources images) {
    /** Checks pods that replace running pods. A rollback is blocked only by a missing image. */
    public CompletableFuture<Findings> ofUpdate(WorkloadObjects objects, PodTemplateSpec wanted) {
        PodTemplateSpec running = WorkloadFields.template(objects.stable());
        CompletableFuture<Findings> registries = images.of(wanted, running, earlier(objects))
                .thenApply(result -> new Findings(result.lacks(), result.unproven()));
        if (spec.isRollback()) {
            return registries;
        }
        List<HasMetadata> inFile = spec.change().code().orElse(null) instanceof ReleaseSpec.Change.Manifest manifest
                ? manifest.others()
                : List.of();
        Findings ports =
                new Findings(ServicePortCheck.problems(objects.services(), inFile, running, wanted), List.of());
        return registries
                .thenCombine(
                        new PodNeedsCheck(cluster, spec, inFile, objects.applied())
                                .of(running, wanted)
                                .thenApply(this::allowingHooks),
                        Findings::and)
                .thenApply(found -> found.and(ports));
    }

    /** Checks the pods of a first installation. */
    public CompletableFuture<Findings> ofInstall(WorkloadObjects objects, PodTemplateSpec wanted) {
        PodTemplateSpec nothing =
                new PodTemplateSpecBuilder().withNewSpec().endSpec().build();
        return images.lacks(wanted)
                .thenApply(problems -> new Findings(problems, List.of()))
                .thenCombine(
                        new PodNeedsCheck(cluster, spec, List.of(), objects.applied())
                                .of(nothing, wanted)
                                .thenApply(this::allowingHooks),
                        Findings::and);
    }

    /** Returns the images in the app's revision history. Nodes might still have these images in their caches. */
    private static Set<String> earlier(WorkloadObjects objects) {
        return objects.revisions().stream()
                .flatMap(each -> PodImages.of(each.template()).stream())
                .collect(Collectors.toUnmodifiableSet());
    }

    /** A Helm hook or a script can create a missing object, so its absence causes only a warning. */
    private Findings allowingHooks(Findings needs) {
        return spec.change() instanceof ReleaseSpec.Change.Delegated
                ? new Findings(
                        List.of(),
                        Stream.concat(
                                        needs.problems().stream()
                                                .map(
                                                        problem -> problem
                                                                + ". Ignore this warning if a Helm hook or the apply command does that"),
                                        needs.warnings().stream())
                                .toList())
                : needs;
    }
}
