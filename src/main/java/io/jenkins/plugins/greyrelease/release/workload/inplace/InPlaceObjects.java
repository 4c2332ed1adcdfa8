package io.jenkins.plugins.greyrelease.release.workload.inplace;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.Service;
import io.jenkins.plugins.greyrelease.hpa.Autoscalers;
import io.jenkins.plugins.greyrelease.kube.Cluster;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.kube.Selector;
import io.jenkins.plugins.greyrelease.manifest.WorkloadFields;
import io.jenkins.plugins.greyrelease.plan.Problems;
import io.jenkins.plugins.greyrelease.release.state.KubeCalls;
import io.jenkins.plugins.greyrelease.release.state.ReleaseLabels;
import io.jenkins.plugins.greyrelease.release.state.WorkloadRevision;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import io.jenkins.plugins.greyrelease.release.workload.PreflightRequest;
import io.jenkins.plugins.greyrelease.release.workload.PreflightResult;
import io.jenkins.plugins.greyrelease.release.workload.WorkloadObjects;
import io.jenkins.plugins.greyrelease.runtime.Futures;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/**
 * The objects that preflight reads for a StatefulSet or DaemonSet.
 *
 * @param read the objects of all kinds that were listed
 */
record InPlaceObjects(InPlaceStrategy strategy, HasMetadata stable, List<HasMetadata> read, List<HasMetadata> applied)
        implements WorkloadObjects {

    static CompletableFuture<InPlaceObjects> read(InPlaceStrategy strategy, Cluster cluster, HasMetadata stable) {
        String namespace = stable.getMetadata().getNamespace();
        Stream<Kind<?>> kinds = Stream.concat(
                Stream.of(
                        strategy.kind(),
                        Kind.CONTROLLER_REVISION,
                        Kind.POD,
                        Kind.SERVICE,
                        Kind.HPA,
                        Kind.SCALED_OBJECT),
                strategy.related().stream());
        return Futures.all(kinds.map(Kind::untyped)
                        .distinct()
                        .map(kind -> KubeCalls.listIfServed(
                                cluster,
                                kind,
                                kind.namespaced() ? namespace : null,
                                kind.equals(Kind.POD) ? WorkloadFields.selector(stable) : Selector.EVERYTHING))
                        .toList())
                .thenApply(lists -> new InPlaceObjects(
                        strategy, stable, lists.stream().flatMap(List::stream).toList(), List.of()));
    }

    private <T extends HasMetadata> List<T> all(Kind<T> kind) {
        return read.stream()
                .filter(kind.type()::isInstance)
                .map(kind.type()::cast)
                .toList();
    }

    @Override
    public List<HasMetadata> siblings() {
        return all(strategy.kind());
    }

    @Override
    public List<WorkloadRevision> revisionsOf(HasMetadata workload) {
        return Revisions.of(workload, all(Kind.CONTROLLER_REVISION)).owned();
    }

    @Override
    public List<Service> services() {
        return WorkloadObjects.replaced(Kind.SERVICE, all(Kind.SERVICE), applied);
    }

    @Override
    public List<HasMetadata> autoscalers() {
        return Stream.<HasMetadata>concat(all(Kind.HPA).stream(), all(Kind.SCALED_OBJECT).stream())
                .toList();
    }

    /** The release never scales the workload, so its autoscaler keeps working. */
    Autoscalers scaler() {
        return Autoscalers.of(all(Kind.HPA), all(Kind.SCALED_OBJECT), List.of(), stable);
    }

    List<Pod> pods() {
        return all(Kind.POD).stream().filter(pod -> Workloads.owns(stable, pod)).toList();
    }

    @Override
    public InPlaceObjects after(List<HasMetadata> planned, PodTemplateSpec template) {
        return new InPlaceObjects(strategy, stable, read, planned);
    }

    @Override
    public CompletableFuture<PreflightResult> checkUpdate(
            PreflightRequest request, Optional<PodTemplateSpec> wanted, Problems problems) {
        return new InPlacePreflight(request, this).check(wanted, problems);
    }

    @Override
    public CompletableFuture<PreflightResult> checkInstall(PreflightRequest request, HasMetadata wanted) {
        return CompletableFuture.completedFuture(request.refused(
                Optional.of(stable),
                List.of(Workloads.named(stable)
                        + " is marked as an incomplete installation, but only a Deployment can be"
                        + " installed. Remove its annotation " + ReleaseLabels.INSTALLED_BY)));
    }
}
