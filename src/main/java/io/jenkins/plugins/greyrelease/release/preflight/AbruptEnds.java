package io.jenkins.plugins.greyrelease.release.preflight;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.jenkins.plugins.greyrelease.release.PodImages;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec;
import io.jenkins.plugins.greyrelease.runtime.Json;
import java.util.List;

/**
 * Warns of pods that may end as soon as they are told to. Gateways learn that a pod goes some seconds later, and what
 * they send to it until then is lost: 64 of 15,287 requests in one release behind Traefik.
 */
final class AbruptEnds {
    /** How long a pod has to serve after it was told to end: Traefik followed endpoints within 2.7 s. */
    private static final int SECONDS = 5;

    /** What Kubernetes sets where {@code terminationGracePeriodSeconds} is not said. */
    private static final int USUAL_GRACE = 30;

    private AbruptEnds() {}

    /**
     * The warning and what to do; empty where a hook delays the end, or where pods go only after their requests have
     * gone elsewhere.
     *
     * @param template of the new version: who has read the warning and added a hook brings it with this release
     */
    static List<String> of(ReleaseSpec spec, PodTemplateSpec template) {
        boolean delayed = template.getSpec().getContainers().stream()
                .anyMatch(each ->
                        each.getLifecycle() != null && each.getLifecycle().getPreStop() != null);
        if (delayed || !spec.traffic().setsRoutes() || spec.traffic().isApart()) {
            return List.of();
        }
        return List.of(
                "pods of " + spec.app() + " have no preStop hook: where they end as soon as they are told to, the"
                        + " requests that gateways still send to them are lost. To let them serve for " + SECONDS
                        + " seconds more, after the release: kubectl patch deployment/" + spec.app() + " -n "
                        + spec.namespace() + " -p '" + patch(spec.app(), template) + "'");
    }

    /** A strategic merge patch: it finds the container by its name. Kubernetes wants a grace period above the sleep. */
    private static ObjectNode patch(String app, PodTemplateSpec template) {
        Container own = PodImages.ownFirst(app, template).get(0);
        ObjectNode patch = Json.createObjectNode();
        ObjectNode pod = patch.putObject("spec").putObject("template").putObject("spec");
        Long grace = template.getSpec().getTerminationGracePeriodSeconds();
        if (grace != null && grace <= SECONDS) {
            pod.put("terminationGracePeriodSeconds", USUAL_GRACE);
        }
        pod.putArray("containers")
                .addObject()
                .put("name", own.getName())
                .putObject("lifecycle")
                .putObject("preStop")
                .putObject("sleep")
                .put("seconds", SECONDS);
        return patch;
    }
}
