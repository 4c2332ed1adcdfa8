package io.jenkins.plugins.greyrelease.step.environment;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.jenkins.plugins.greyrelease.manifest.ObjectContent;
import io.jenkins.plugins.greyrelease.runtime.Json;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Finds the ways in which a pod could leave its environment. The rules also apply to copies, because a branch can call
 * them or replace their images. Pod Security admission enforces more, but the base can have the level {@code
 * privileged}.
 */
final class PodRules {

    /** The fields of a volume that refers to no data outside the namespace. */
    private static final Set<String> LOCAL_VOLUME = Set.of(
            "name",
            "configMap",
            "downwardAPI",
            "emptyDir",
            "ephemeral",
            "image",
            "persistentVolumeClaim",
            "projected",
            "secret");

    /** The capabilities that the Pod Security level {@code baseline} allows. */
    private static final Set<String> BASELINE_CAPABILITIES = Set.of(
            "AUDIT_WRITE",
            "CHOWN",
            "DAC_OVERRIDE",
            "FOWNER",
            "FSETID",
            "KILL",
            "MKNOD",
            "NET_BIND_SERVICE",
            "SETFCAP",
            "SETGID",
            "SETPCAP",
            "SETUID",
            "SYS_CHROOT");

    private PodRules() {}

    static void check(ObjectNode workload, PlanRemarks remarks) {
        String name = ObjectContent.named(workload);
        JsonNode pod = workload.at("/spec/template/spec");
        Set<String> hostAccess = new TreeSet<>();
        for (JsonNode volume : pod.path("volumes")) {
            volume.fieldNames().forEachRemaining(type -> {
                if (type.equals("hostPath")) {
                    hostAccess.add(type);
                } else if (!LOCAL_VOLUME.contains(type)) {
                    remarks.problem(name + " has a volume of type " + type + ", which can hold the base's data."
                            + " Supply a manifest that uses an emptyDir or a PersistentVolumeClaim instead");
                }
            });
        }
        Stream.of("hostNetwork", "hostPID", "hostIPC")
                .filter(field -> pod.path(field).asBoolean())
                .forEach(hostAccess::add);
        Stream.of("privileged", "hostProcess")
                .filter(field -> pod.findValues(field).stream().anyMatch(JsonNode::asBoolean))
                .forEach(hostAccess::add);
        if (pod.findValues("hostPort").stream().anyMatch(port -> port.asInt() != 0)) {
            hostAccess.add("hostPort");
        }
        Contents.containers(workload).stream()
                .flatMap(each -> Json.elements(each.at("/securityContext/capabilities/add")))
                .map(JsonNode::asText)
                .filter(each -> !BASELINE_CAPABILITIES.contains(each))
                .forEach(each -> hostAccess.add("capability " + each));
        if (!hostAccess.isEmpty()) {
            remarks.problem(
                    name + " uses " + String.join(", ", hostAccess) + ". Supply a manifest without host access");
        }
    }
}
