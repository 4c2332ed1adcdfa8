package io.jenkins.plugins.greyrelease.step.pod;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.jenkins.plugins.greyrelease.kube.Cluster;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.kube.Patch;
import io.jenkins.plugins.greyrelease.kube.WriteOptions;
import io.jenkins.plugins.greyrelease.release.state.KubeCalls;
import io.jenkins.plugins.greyrelease.release.state.ReleaseLabels;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import java.util.concurrent.CompletableFuture;

/**
 * An annotation that announces the isolation of a ready pod, so that two isolations cannot each count the other's pod
 * as serving.
 *
 * <p>An isolation claims its pod, lists the pods, counts all claimed ones as gone, and then isolates its pod under the
 * resourceVersion from that list. Removing a claim changes the resourceVersion, so the isolation that relied on it gets
 * a conflict and starts again. Any claim can therefore be removed safely, and a claim left by a killed process needs no
 * expiry.
 */
final class IsolationClaim {
    private static final String KEY = ReleaseLabels.MANAGER + "/isolating";

    private IsolationClaim() {}

    static boolean isOn(Pod pod) {
        return Workloads.annotation(pod, KEY).isPresent();
    }

    static Pod with(Pod pod, String by) {
        return new PodBuilder(pod)
                .editMetadata()
                .addToAnnotations(KEY, by)
                .endMetadata()
                .build();
    }

    static Pod without(Pod pod) {
        return new PodBuilder(pod)
                .editMetadata()
                .removeFromAnnotations(KEY)
                .endMetadata()
                .build();
    }

    /** Removes the claim regardless of the pod's resourceVersion. Succeeds if the pod is gone. */
    static CompletableFuture<Void> remove(Cluster cluster, String namespace, String pod) {
        Patch removal = Patch.merge("{\"metadata\":{\"annotations\":{\"" + KEY + "\":null}}}");
        return KubeCalls.orElse(
                cluster.patch(Kind.POD, namespace, pod, removal, WriteOptions.FOR_REAL)
                        .thenAccept(patched -> {}),
                null);
    }
}
