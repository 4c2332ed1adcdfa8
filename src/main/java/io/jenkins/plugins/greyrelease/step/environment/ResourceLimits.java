package io.jenkins.plugins.greyrelease.step.environment;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.kube.fleet.EnvironmentsSpec;
import java.util.List;
import java.util.Map;

/** Builds the ResourceQuota and the LimitRange of an environment. */
final class ResourceLimits {

    private static final String NAME = "test-environment";
    private static final Map<String, String> REQUESTS = Map.of("cpu", "50m", "memory", "64Mi");
    private static final Map<String, String> LIMITS = Map.of("cpu", "1", "memory", "1Gi");

    private ResourceLimits() {}

    /** A quota rejects pods that do not specify a resource that it limits, so the LimitRange supplies defaults. */
    static List<ObjectNode> of(EnvironmentsSpec settings) {
        ObjectNode quota = Contents.empty(Kind.RESOURCE_QUOTA, NAME);
        settings.quota().forEach(quota.withObject("/spec/hard")::put);

        ObjectNode range = Contents.empty(Kind.LIMIT_RANGE, NAME);
        ObjectNode defaults =
                range.putObject("spec").putArray("limits").addObject().put("type", "Container");
        for (String resource : List.of("cpu", "memory")) {
            defaults.withObjectProperty("defaultRequest").put(resource, REQUESTS.get(resource));
            if (settings.quota().containsKey("limits." + resource)) {
                defaults.withObjectProperty("default").put(resource, LIMITS.get(resource));
            }
        }
        return List.of(quota, range);
    }
}
