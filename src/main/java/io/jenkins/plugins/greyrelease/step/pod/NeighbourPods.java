package io.jenkins.plugins.greyrelease.step.pod;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.jenkins.plugins.greyrelease.kube.Cluster;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.release.state.KubeCalls;
import io.jenkins.plugins.greyrelease.release.state.TemplateHash;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import io.jenkins.plugins.greyrelease.runtime.Futures;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;

/**
 * Removes the pods of other Deployments from those that an app's selector matches. The role of {@code podExec} cannot
 * read ReplicaSets, so the Deployment of a pod is found from the name of its ReplicaSet.
 */
final class NeighbourPods {

    /** After a release, the ReplicaSet keeps the name of the deleted canary, which ends with the release's id. */
    private static final Pattern RELEASE_ID = Pattern.compile("-[a-z0-9]{5}$");

    private NeighbourPods() {}

    /** @param pods each has a ReplicaSet as its controller */
    static CompletableFuture<List<Pod>> without(Cluster cluster, Deployment app, List<Pod> pods) {
        Map<String, CompletableFuture<Boolean>> isNeighbour = new TreeMap<>();
        pods.forEach(pod -> isNeighbour.computeIfAbsent(creator(pod), name -> isNeighbour(cluster, app, name)));
        return Futures.all(isNeighbour.values()).thenApply(all -> pods.stream()
                .filter(pod -> !isNeighbour.get(creator(pod)).join())
                .toList());
    }

    /** The name of the Deployment that created the pod's ReplicaSet. */
    private static String creator(Pod pod) {
        String replicaSet =
                Workloads.controller(pod.getMetadata()).orElseThrow().getName();
        String hash = "-" + Workloads.label(pod, TemplateHash.POD_TEMPLATE_HASH);
        return replicaSet.endsWith(hash) ? replicaSet.substring(0, replicaSet.length() - hash.length()) : replicaSet;
    }

    private static CompletableFuture<Boolean> isNeighbour(Cluster cluster, Deployment app, String creator) {
        String name = app.getMetadata().getName();
        if (creator.equals(name)) {
            return CompletableFuture.completedFuture(false);
        }
        String released = RELEASE_ID.matcher(creator).replaceFirst("");
        return KubeCalls.find(cluster, Kind.DEPLOYMENT, app.getMetadata().getNamespace(), creator)
                .thenCompose(found -> {
                    if (found.isPresent()) {
                        return CompletableFuture.completedFuture(
                                !Workloads.app(found.get()).equals(name));
                    }
                    return released.equals(creator)
                            ? CompletableFuture.completedFuture(false)
                            : isNeighbour(cluster, app, released);
                });
    }
}
