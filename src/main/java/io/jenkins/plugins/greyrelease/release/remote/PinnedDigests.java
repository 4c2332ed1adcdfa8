package io.jenkins.plugins.greyrelease.release.remote;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.jenkins.plugins.greyrelease.image.ImageRef;
import io.jenkins.plugins.greyrelease.kube.Cluster;
import io.jenkins.plugins.greyrelease.kube.fleet.Fleet;
import io.jenkins.plugins.greyrelease.manifest.WorkloadFields;
import io.jenkins.plugins.greyrelease.release.PodImages;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec;
import io.jenkins.plugins.greyrelease.release.state.KubeCalls;
import io.jenkins.plugins.greyrelease.release.state.PlanBinding;
import io.jenkins.plugins.greyrelease.release.state.ReleaseLabels;
import io.jenkins.plugins.greyrelease.release.state.ReleaseRecord;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import io.jenkins.plugins.greyrelease.runtime.Futures;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Finds the image digests with which an in-progress release was started. A run that resumes the release uses those
 * digests, even if the tags now point to other images.
 */
public final class PinnedDigests {
    private PinnedDigests() {}

    /** The data of one cluster: the plan label of its release, if any, and the images of each pod template. */
    private record ClusterData(String plan, List<List<String>> images) {
        static final ClusterData NOTHING = new ClusterData("", List.of());
    }

    /**
     * Looks for an in-progress release that matches the requested one. Digests are accepted only if they produce the
     * plan hash in the labels. Never fails with a {@link io.jenkins.plugins.greyrelease.kube.KubeException}.
     *
     * @param requested the requested release, whose images are specified by tag
     * @return the specification with the digests that the tags had when the release started; empty if no reachable
     *     cluster has such a release
     */
    public static CompletableFuture<Optional<ReleaseSpec>> inProgress(Fleet fleet, ReleaseSpec requested) {
        List<CompletableFuture<ClusterData>> shown = requested.clusters().stream()
                .flatMap(name -> fleet.member(name).stream())
                .filter(member -> member.allows(requested.namespace()))
                .map(member -> read(member.cluster(), requested))
                .toList();
        return Futures.all(shown).thenApply(all -> match(requested, all));
    }

    private static Optional<ReleaseSpec> match(ReleaseSpec requested, List<ClusterData> shown) {
        List<String> plans = shown.stream()
                .map(ClusterData::plan)
                .filter(plan -> !plan.isEmpty())
                .toList();
        return shown.stream()
                .flatMap(each -> each.images().stream())
                .map(images -> requested.with(requested.change().withImages(image -> pinned(image, images))))
                .filter(pinned -> plans.stream()
                        .anyMatch(plan -> PlanBinding.matching(plan, pinned).isPresent()))
                .findFirst();
    }

    /**
     * Looks in {@code candidates} for an image with the same path and tag as the given image, and pins the given image
     * to that digest. The registry is ignored, because a cluster may pull the image from a different registry.
     */
    private static String pinned(String image, List<String> candidates) {
        return ImageRef.parse(image)
                .filter(tag -> tag.digest().isEmpty())
                .flatMap(tag -> candidates.stream()
                        .flatMap(candidate -> ImageRef.parse(candidate).stream())
                        .filter(other -> other.repository().equals(tag.repository())
                                && other.tag().equals(tag.tag()))
                        .flatMap(other -> other.digest().stream())
                        .map(digest -> tag.at(digest).toString())
                        .findFirst())
                .orElse(image);
    }

    private static CompletableFuture<ClusterData> read(Cluster cluster, ReleaseSpec requested) {
        String namespace = requested.namespace();
        return KubeCalls.find(cluster, requested.kind(), namespace, requested.app())
                .thenCompose(stable -> stable.isEmpty()
                        ? CompletableFuture.completedFuture(ClusterData.NOTHING)
                        : read(cluster, requested, stable.get()))
                // Ignore the failure here. Preflight queries this cluster again and reports the problem.
                .exceptionally(failure -> ClusterData.NOTHING);
    }

    private static CompletableFuture<ClusterData> read(Cluster cluster, ReleaseSpec requested, HasMetadata stable) {
        String release = Workloads.label(stable, ReleaseLabels.RELEASE);
        List<List<String>> images = new ArrayList<>();
        images.add(PodImages.of(WorkloadFields.template(stable)));
        if (release.isEmpty()) {
            return CompletableFuture.completedFuture(new ClusterData("", images));
        }
        String plan = Workloads.label(stable, ReleaseLabels.PLAN);
        CompletableFuture<Optional<HasMetadata>> canaryRead =
                requested.workload().kind().updatesInPlace()
                        ? CompletableFuture.completedFuture(Optional.empty())
                        : KubeCalls.find(
                                cluster, requested.kind(), requested.namespace(), requested.app() + "-" + release);
        return canaryRead.thenCombine(
                ReleaseRecord.request(cluster, requested.namespace(), requested.app(), plan), (canary, request) -> {
                    canary.ifPresent(each -> images.add(0, PodImages.of(WorkloadFields.template(each))));
                    request.ifPresent(each -> images.add(each.change().images()));
                    return new ClusterData(plan, images);
                });
    }
}
