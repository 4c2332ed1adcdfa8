package io.jenkins.plugins.greyrelease.release.overview;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.jenkins.plugins.greyrelease.kube.fleet.Fleet;
import io.jenkins.plugins.greyrelease.kube.fleet.FleetMember;
import io.jenkins.plugins.greyrelease.manifest.WorkloadFields;
import io.jenkins.plugins.greyrelease.manifest.WorkloadKind;
import io.jenkins.plugins.greyrelease.release.PodImages;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/**
 * The version that an app runs in the clusters where a release has finished. If another cluster was excluded from that
 * release, it can be updated to this version.
 *
 * @param image the image of the app's main container; empty if the clusters run different images
 * @param description a human-readable list of each cluster's image
 */
public record PeerClusterVersion(Optional<String> image, String description) {

    /**
     * Reads the app's image from the given clusters. The future fails with a
     * {@link io.jenkins.plugins.greyrelease.kube.KubeException} if a cluster cannot be read.
     */
    public static CompletableFuture<PeerClusterVersion> of(
            Fleet fleet, List<String> clusters, String namespace, String app, WorkloadKind kind) {
        Map<String, CompletableFuture<HasMetadata>> requests = new LinkedHashMap<>();
        for (String name : clusters) {
            fleet.member(name)
                    .map(FleetMember::cluster)
                    .ifPresent(cluster -> requests.put(
                            name,
                            cluster.get(kind.kind(), namespace, app)
                                    .thenCompose(found -> HeldOrigin.asRunning(cluster, found))));
        }
        return CompletableFuture.allOf(requests.values().toArray(new CompletableFuture<?>[0]))
                .thenApply(done -> {
                    Map<String, String> images = new LinkedHashMap<>();
                    requests.forEach((name, answer) -> images.put(
                            name,
                            PodImages.mainContainerFirst(app, WorkloadFields.template(answer.join()))
                                    .get(0)
                                    .getImage()));
                    TreeSet<String> all = new TreeSet<>(images.values());
                    return new PeerClusterVersion(
                            all.size() == 1 ? Optional.of(all.first()) : Optional.empty(),
                            images.entrySet().stream()
                                    .map(each -> each.getKey() + ": " + each.getValue())
                                    .collect(Collectors.joining(", ")));
                });
    }
}
