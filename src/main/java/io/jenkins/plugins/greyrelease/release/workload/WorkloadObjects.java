package io.jenkins.plugins.greyrelease.release.workload;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.Service;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.plan.Problems;
import io.jenkins.plugins.greyrelease.release.state.WorkloadRevision;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** The objects that preflight has read for one workload, and the checks that depend on the workload's kind. */
public interface WorkloadObjects {

    HasMetadata stable();

    /** All workloads of the same kind in the namespace. */
    List<? extends HasMetadata> siblings();

    /** Returns the revisions of one of the {@link #siblings}. */
    List<WorkloadRevision> revisionsOf(HasMetadata workload);

    default List<WorkloadRevision> revisions() {
        return revisionsOf(stable());
    }

    List<Service> services();

    /** The HorizontalPodAutoscalers and ScaledObjects of the namespace. */
    List<HasMetadata> autoscalers();

    /** The objects that the release applies before it starts a pod. */
    List<HasMetadata> applied();

    /** Returns the objects as they will be after the release has applied the given ones. */
    WorkloadObjects after(List<HasMetadata> planned, PodTemplateSpec template);

    /**
     * Checks the release of a pod template, using only reads and dry runs.
     *
     * @param wanted empty if the template could not be determined
     * @param problems the problems that have been found so far
     */
    CompletableFuture<PreflightResult> checkUpdate(
            PreflightRequest request, Optional<PodTemplateSpec> wanted, Problems problems);

    /** @param wanted the workload as the API server would admit it */
    CompletableFuture<PreflightResult> checkInstall(PreflightRequest request, HasMetadata wanted);

    /** Returns the live objects of one kind after the planned objects have been applied. */
    static <T extends HasMetadata> List<T> replaced(Kind<T> kind, List<T> live, List<HasMetadata> planned) {
        Map<String, T> byName = new LinkedHashMap<>();
        live.forEach(each -> byName.put(each.getMetadata().getName(), each));
        planned.stream()
                .filter(each ->
                        each.getKind().equals(kind.kind()) && kind.type().isInstance(each))
                .forEach(each ->
                        byName.put(each.getMetadata().getName(), kind.type().cast(each)));
        return List.copyOf(byName.values());
    }
}
