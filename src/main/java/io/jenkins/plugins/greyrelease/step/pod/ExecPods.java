package io.jenkins.plugins.greyrelease.step.pod;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.jenkins.plugins.greyrelease.kube.Cluster;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** Finds the pods of an app in which commands can run. Needs only the RBAC role of {@code podExec}. */
public final class ExecPods {
    private ExecPods() {}

    /** Lists the app's non-terminated pods, without the pods of other apps that have the same labels. */
    public static CompletableFuture<List<Pod>> of(Cluster cluster, Deployment app) {
        return PodContext.pods(cluster, app).thenCompose(pods -> NeighbourPods.without(cluster, app, pods));
    }

    /** Whether the container is running in the pod. */
    public static boolean runs(Pod pod, String container) {
        return pod.getStatus() != null
                && Stream.concat(
                                pod.getStatus().getContainerStatuses().stream(),
                                pod.getStatus().getInitContainerStatuses().stream())
                        .anyMatch(each -> each.getName().equals(container)
                                && each.getState() != null
                                && each.getState().getRunning() != null);
    }
}
