package io.jenkins.plugins.greyrelease.step.environment;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.manifest.ObjectContent;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The desired state of an environment.
 *
 * @param labels the labels of the namespace
 * @param changed the workloads that the branch changes, such as {@code deployment/cart}
 * @param copied the other workloads
 * @param shared the names of the Services that resolve to the base
 */
record EnvironmentPlan(
        String namespace,
        Map<String, String> labels,
        List<ObjectNode> objects,
        List<String> changed,
        List<String> copied,
        List<String> shared,
        List<String> notes) {

    /** Returns the host and the first port of each Service, by its name. */
    SortedMap<String, String> addresses(String clusterDomain) {
        SortedMap<String, String> addresses = new TreeMap<>();
        for (ObjectNode each : objects) {
            if (Contents.is(each, Kind.SERVICE)) {
                JsonNode port = each.at("/spec/ports/0/port");
                String name = ObjectContent.name(each);
                addresses.put(
                        name, name + "." + namespace + ".svc." + clusterDomain + (port.isInt() ? ":" + port : ""));
            }
        }
        return addresses;
    }

    /** Omits the objects, because they include Secrets. */
    @Override
    public String toString() {
        return "plan of environment " + namespace;
    }
}
