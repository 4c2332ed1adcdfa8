package io.jenkins.plugins.greyrelease.events;

import io.fabric8.kubernetes.api.model.Pod;

/**
 * A running pod, as reported in events.
 *
 * @param app the name of its Deployment or other controller, or the pod's own name if it has no controller
 * @param image the image of its first container
 * @param own whether the pod has its own address rather than using the host network
 */
record RunningPod(
        String uid, String namespace, String name, String app, String image, String ip, String node, boolean own) {

    /** @param pod must have an address */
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

    /** Whether the pod is in a terminal phase. */
    static boolean hasEnded(Pod pod) {
        String phase = pod.getStatus() == null ? "" : pod.getStatus().getPhase();
        return "Succeeded".equals(phase) || "Failed".equals(phase);
    }

    /** Returns the qualified name, such as {@code shop/cart-5d8f-x2k4v}. */
    String key() {
        return namespace + "/" + name;
    }
}
