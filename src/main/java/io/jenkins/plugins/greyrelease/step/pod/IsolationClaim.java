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
 * An annotation, called a claim, that marks a ready pod as about to be isolated. Without claims, two concurrent
 * isolations could each assume that the other's pod remains available.
 *
 * <p>A step first claims its pod. It then lists the pods and treats all claimed pods as unavailable. Finally, it
 * isolates its pod, using the resourceVersion from that list. If another client removes the claim, the resourceVersion
 * changes, so the step gets a conflict and starts again. Any claim can therefore be removed safely. For the same
 * reason, claims need no expiry time, even though a killed process can leave one behind.
 */
public final class IsolationClaim {
    private static final String KEY = ReleaseLabels.MANAGER + "/isolating";

    private IsolationClaim() {}

    public static boolean isOn(Pod pod) {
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

    /** Removes the claim regardless of the pod's resourceVersion. Also succeeds if the pod no longer exists. */
    static CompletableFuture<Void> remove(Cluster cluster, String namespace, String pod) {
        Patch removal = Patch.merge("{\"metadata\":{\"annotations\":{\"" + KEY + "\":null}}}");
        return KubeCalls.orElse(
                cluster.patch(Kind.POD, namespace, pod, removal, WriteOptions.FOR_REAL)
                        .thenAccept(patched -> {}),
                null);
    }
}
