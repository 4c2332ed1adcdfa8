package io.jenkins.plugins.greyrelease.events;

import io.fabric8.kubernetes.api.model.Pod;

/**
 * A pod that runs, as others are told of it.
 *
 * @param app the Deployment that it belongs to, or whatever else its controller is; its own name if it has none
 * @param image of its first container
 * @param own whether the address is its own, and not that of its node
 */
record RunningPod(
        String uid, String namespace, String name, String app, String image, String ip, String node, boolean own) {

    /** @param pod has an address */
    static RunningPod of(Pod pod, String app) {
        return new RunningPod(
                pod.getMetadata().getUid(),
                pod.getMetadata().getNamespace(),
                pod.getMetadata().getName(),
                app,
                pod.getSpec().getContainers().get(0).getImage(),
                pod.getStatus().getPodIP(),
                String.valueOf(pod.getSpec().getNodeName()),
                !Boolean.TRUE.equals(pod.getSpec().getHostNetwork()));
    }

    static boolean runs(Pod pod) {
        return hasAddress(pod) && "Running".equals(pod.getStatus().getPhase());
    }

    static boolean hasAddress(Pod pod) {
        return pod.getStatus() != null && pod.getStatus().getPodIP() != null;
    }

    /** Whether the pod is in a phase that it never leaves. */
    static boolean hasEnded(Pod pod) {
        String phase = pod.getStatus() == null ? "" : pod.getStatus().getPhase();
        return "Succeeded".equals(phase) || "Failed".equals(phase);
    }

    /** For messages: {@code shop/cart-5d8f-x2k4v}. */
    String key() {
        return namespace + "/" + name;
    }
}
