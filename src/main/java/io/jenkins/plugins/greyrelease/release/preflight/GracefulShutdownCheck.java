package io.jenkins.plugins.greyrelease.release.preflight;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.jenkins.plugins.greyrelease.kube.KubernetesFeature;
import io.jenkins.plugins.greyrelease.manifest.dump.DumpHook;
import io.jenkins.plugins.greyrelease.release.PodImages;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec;
import io.jenkins.plugins.greyrelease.runtime.Json;
import java.util.List;

/**
 * Warns about pods that might exit immediately on SIGTERM. Gateways keep sending requests to a terminating pod for a
 * few seconds, and those requests are lost if the pod has exited. In one release behind Traefik, 64 of 15,287 requests
 * were lost.
 */
final class GracefulShutdownCheck {
    /** How long a terminating pod must keep serving. Traefik applied endpoint changes within 2.7 s. */
    private static final int PRE_STOP_SECONDS = 5;

    /** The Kubernetes default for {@code terminationGracePeriodSeconds}. */
    private static final int DEFAULT_GRACE_SECONDS = 30;

    /** The hook for clusters without the sleep action. The warning covers the whole fleet, so it has both hooks. */
    private static final String EXEC_HOOK = "{\"exec\":{\"command\":[\"sleep\",\"" + PRE_STOP_SECONDS + "\"]}}";

    private GracefulShutdownCheck() {}

    /**
     * Returns a warning that requests can be lost, together with advice on how to prevent that. Returns nothing if a
     * preStop hook delays termination, or if pods are removed only after traffic has moved away.
     *
     * @param template the new version's template. A release that adds the hook therefore gets no warning
     */
    static List<String> of(ReleaseSpec spec, PodTemplateSpec template) {
        boolean delayed = template.getSpec().getContainers().stream()
                .anyMatch(each -> DumpHook.ownHook(each).isPresent());
        if (delayed || !spec.traffic().setsRoutes() || spec.traffic().isApart()) {
            return List.of();
        }
        boolean hasDumpHook = template.getSpec().getContainers().stream()
                .anyMatch(each -> DumpHook.of(each).isPresent());
        return List.of("the pods of " + spec.app()
                + " have no preStop hook. If they exit immediately on SIGTERM, they will drop any requests that gateways still send to them. To let each terminating pod serve requests for another "
                + PRE_STOP_SECONDS
                + " seconds, run this after the release (before Kubernetes " + KubernetesFeature.SLEEP_HOOK.enabledIn()
                + ", use " + EXEC_HOOK + " as the preStop hook): kubectl patch deployment/" + spec.app() + " -n "
                + spec.namespace() + " -p '" + patch(spec.app(), template) + "'"
                + (hasDumpHook ? ". Remove the hook of dumpOnFailure before that, and add it again afterwards" : ""));
    }

    /**
     * Builds a strategic merge patch that adds a preStop sleep to the main container. If the grace period is too short,
     * the patch also extends it, because Kubernetes requires the grace period to be longer than the sleep.
     */
    private static ObjectNode patch(String app, PodTemplateSpec template) {
        Container own = PodImages.mainContainerFirst(app, template).get(0);
        ObjectNode patch = Json.createObjectNode();
        ObjectNode pod = patch.putObject("spec").putObject("template").putObject("spec");
        Long grace = template.getSpec().getTerminationGracePeriodSeconds();
        if (grace != null && grace <= PRE_STOP_SECONDS) {
            pod.put("terminationGracePeriodSeconds", DEFAULT_GRACE_SECONDS);
        }
        pod.putArray("containers")
                .addObject()
                .put("name", own.getName())
                .putObject("lifecycle")
                .putObject("preStop")
                .putObject("sleep")
                .put("seconds", PRE_STOP_SECONDS);
        return patch;
    }
}
