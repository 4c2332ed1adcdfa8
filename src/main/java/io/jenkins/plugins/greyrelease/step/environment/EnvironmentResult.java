package io.jenkins.plugins.greyrelease.step.environment;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.JsonNode;
import io.jenkins.plugins.greyrelease.kube.fleet.EnvironmentsSpec;
import io.jenkins.plugins.greyrelease.runtime.Json;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Presents a plan as log lines, as the step's return value, and as the variables of the block. */
final class EnvironmentResult {

    private EnvironmentResult() {}

    static List<String> describe(EnvironmentPlan plan, String base) {
        List<String> lines = new ArrayList<>(List.of(
                "environment " + plan.namespace() + ", based on " + base,
                "  changed: " + listed(plan.changed()),
                "  copied:  " + listed(plan.copied()),
                "  shared:  " + listed(plan.shared())));
        plan.notes().forEach(note -> lines.add("  note: " + note));
        return lines;
    }

    private static String listed(List<String> names) {
        return names.isEmpty() ? "none" : String.join(", ", names);
    }

    static Map<String, Object> of(EnvironmentPlan plan, String cluster, EnvironmentsSpec settings) {
        Map<String, Object> result = new LinkedHashMap<>();
        result.put("cluster", cluster);
        result.put("namespace", plan.namespace());
        result.put("addresses", new LinkedHashMap<>(plan.addresses(settings.clusterDomain())));
        result.put("changed", new ArrayList<>(plan.changed()));
        result.put("copied", new ArrayList<>(plan.copied()));
        result.put("shared", new ArrayList<>(plan.shared()));
        result.put("expires", "");
        return result;
    }

    /** Parses a result that was stored as JSON. */
    static Map<String, Object> load(String json) {
        try {
            return Json.readValue(json, new TypeReference<LinkedHashMap<String, Object>>() {});
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("the stored state of testEnvironment is not valid JSON", e);
        }
    }

    static Map<String, String> variables(Map<String, Object> result) {
        JsonNode json = Json.valueToTree(result);
        Map<String, String> variables = new LinkedHashMap<>();
        variables.put("GREY_ENV_CLUSTER", json.path("cluster").asText());
        variables.put("GREY_ENV_NAMESPACE", json.path("namespace").asText());
        Json.textFields(json.path("addresses"))
                .forEach((service, address) -> variables.put(
                        "GREY_ENV_ADDRESS_" + service.toUpperCase(Locale.ROOT).replace('-', '_'), address));
        return variables;
    }
}
