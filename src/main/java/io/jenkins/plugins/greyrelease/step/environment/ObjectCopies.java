package io.jenkins.plugins.greyrelease.step.environment;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.manifest.ObjectContent;
import io.jenkins.plugins.greyrelease.release.state.ReleaseLabels;
import io.jenkins.plugins.greyrelease.release.state.TemplateHash;
import java.util.List;

/** Adapts an object of the base or the branch to an environment. */
final class ObjectCopies {

    /** The fields with which a claim gets a volume that already has data. */
    static final List<String> EXISTING_DATA = List.of("volumeName", "dataSource", "dataSourceRef", "selector");

    /** The prefixes of the pod labels and annotations that request a cloud identity or secrets. */
    private static final List<String> IDENTITIES = List.of(
            "aadpodidbinding",
            "azure.workload.identity/",
            "eks.amazonaws.com/",
            "iam.amazonaws.com/",
            "iam.gke.io/",
            "pod-identity.alibabacloud.com/",
            "vault.hashicorp.com/");

    private ObjectCopies() {}

    /**
     * Removes almost all metadata, because it could make Helm, a GitOps controller, a release or a cloud controller act
     * on the copy.
     */
    static ObjectNode of(ObjectNode original, String base, String namespace) {
        ObjectNode copy = original.deepCopy();
        ObjectNode metadata = copy.withObjectProperty("metadata").retain("name", "labels");
        metadata.put("namespace", namespace)
                .withObjectProperty("labels")
                .retain("app", "app.kubernetes.io/name")
                .put(EnvironmentLabels.ENVIRONMENT, base);
        copy.remove(List.of("immutable", "secrets"));
        for (ObjectNode claim : Contents.claims(copy)) {
            claim.remove("status");
            claim.withObjectProperty("spec").remove(EXISTING_DATA);
            claim.withObjectProperty("metadata").retain("name", "namespace", "labels");
        }
        if (Contents.is(copy, Kind.SERVICE)) {
            adaptService(copy.withObjectProperty("spec"));
        } else if (Contents.isWorkload(copy)) {
            adaptWorkload(copy);
        }
        return copy;
    }

    /** Makes the Service reachable only inside the cluster. */
    private static void adaptService(ObjectNode spec) {
        boolean isHeadless = spec.path("clusterIP").asText().equals("None");
        if (spec.path("type").asText().equals("ExternalName")) {
            spec.retain("type", "externalName", "ports");
        } else {
            spec.retain("selector", "ports", "publishNotReadyAddresses", "sessionAffinity", "sessionAffinityConfig")
                    .put("type", "ClusterIP");
        }
        if (isHeadless) {
            spec.put("clusterIP", "None");
        }
        if (spec.get("selector") instanceof ObjectNode selector) {
            selector.remove(TemplateHash.POD_TEMPLATE_HASH);
        }
        spec.findParents("nodePort").forEach(port -> ((ObjectNode) port).remove("nodePort"));
    }

    private static void adaptWorkload(ObjectNode workload) {
        ObjectNode spec = workload.withObjectProperty("spec");
        spec.remove(List.of("paused", "minReadySeconds", "updateStrategy", "ttlSecondsAfterFinished", "suspend"));
        if (!Contents.is(workload, Kind.JOB)) {
            spec.put("replicas", 1);
        }
        if (Contents.is(workload, Kind.DEPLOYMENT)) {
            // A second pod might not fit the quota, and the tests must not reach the previous build's pod.
            spec.putObject("strategy").put("type", "Recreate");
        }
        // With the base's priority, a branch's pods could preempt other pods.
        spec.withObject("/template/spec")
                .remove(List.of("priorityClassName", "priority", "preemptionPolicy", "nodeName"));
        ObjectNode metadata = spec.withObject("/template/metadata").retain("labels", "annotations");
        metadata.forEach(map -> map.properties()
                .removeIf(entry -> entry.getKey().startsWith(ReleaseLabels.MANAGER + "/")
                        || IDENTITIES.stream().anyMatch(entry.getKey()::startsWith)));
    }

    /** Returns a Service that resolves to the base's Service. */
    static ObjectNode alias(ObjectNode service, String base, String clusterDomain) {
        String name = ObjectContent.name(service);
        ObjectNode alias = Contents.empty(Kind.SERVICE, name);
        ObjectNode spec = alias.putObject("spec")
                .put("type", "ExternalName")
                .put("externalName", name + "." + base + ".svc." + clusterDomain);
        if (service.at("/spec/ports") instanceof ArrayNode ports) {
            spec.set("ports", ports);
        }
        return alias;
    }
}
