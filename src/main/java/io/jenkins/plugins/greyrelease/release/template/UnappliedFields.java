package io.jenkins.plugins.greyrelease.release.template;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.jenkins.plugins.greyrelease.hpa.Autoscalers;
import io.jenkins.plugins.greyrelease.manifest.ObjectContent;
import io.jenkins.plugins.greyrelease.manifest.ObjectShape;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec.Change;
import io.jenkins.plugins.greyrelease.release.state.ReleaseLabels;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import io.jenkins.plugins.greyrelease.runtime.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Fields outside the pod template that differ between a manifest and a cluster's Deployment. A release does not change
 * these fields, because a rollback could not restore them. Default values are ignored, as are fields that the manifest
 * omits.
 *
 * @param differences a description of each difference. Annotation values are omitted, because they can contain secrets
 * @param commands shell commands that apply these fields
 * @param objects a description of each other object in the manifest that differs from the cluster
 */
public record UnappliedFields(List<String> differences, List<String> commands, List<String> objects) {
    public static final UnappliedFields NOTHING = new UnappliedFields(List.of(), List.of(), List.of());

    /**
     * Annotations that controllers and kubectl generate. They are ignored, because a manifest that was exported from a
     * cluster contains them.
     */
    private static final Set<String> GENERATED_ANNOTATIONS = Set.of(
            ObjectContent.LAST_APPLIED,
            "deployment.kubernetes.io/revision",
            "deprecated.daemonset.template.generation");

    public UnappliedFields {
        differences = List.copyOf(differences);
        commands = List.copyOf(commands);
        objects = List.copyOf(objects);
    }

    public UnappliedFields withObjects(List<String> differing) {
        return new UnappliedFields(differences, commands, differing);
    }

    /**
     * Compares the manifest with the live Deployment.
     *
     * @param pods the app's desired replica count, even during a release
     * @param autoscalers the app's autoscalers; if there are any, the manifest's replica count is ignored
     */
    public static UnappliedFields of(Change change, HasMetadata stable, int pods, Autoscalers autoscalers) {
        if (change instanceof Change.Apply || !(change.code().orElse(null) instanceof Change.Manifest manifest)) {
            return NOTHING;
        }
        ObjectNode file = Json.valueToTree(ObjectShape.get(manifest.workload(), "spec"));
        ObjectNode live = Json.valueToTree(ObjectShape.get(stable, "spec"));
        live.put("replicas", pods);
        List<String> differences = new ArrayList<>();
        JsonNode selector = file.path("selector");
        if (!selector.isMissingNode() && !selector.equals(live.path("selector"))) {
            differences.add("selector (immutable, so kubectl apply would also reject the manifest)");
        }
        file.remove(List.of("template", "selector"));
        if (!(autoscalers instanceof Autoscalers.None)) {
            file.remove("replicas");
        }
        if (Workloads.label(stable, ReleaseLabels.RELEASE).length() > 0) {
            // Ignore spec.paused, because the release in progress sets that field itself.
            file.remove("paused");
        }
        ObjectNode patch = Json.createObjectNode();
        ObjectNode spec = differing("", file, live, differences);
        if (spec.path("strategy").has("type")) {
            // Remove the settings of the previous strategy type.
            live.path("strategy").fieldNames().forEachRemaining(name -> {
                if (!file.path("strategy").has(name)) {
                    spec.withObjectProperty("strategy").putNull(name);
                }
            });
        }
        ObjectNode labels = differing(
                "label ",
                Json.valueToTree(sortedCopy(manifest.workload().getMetadata().getLabels())),
                Json.valueToTree(sortedCopy(stable.getMetadata().getLabels())),
                differences);
        if (!spec.isEmpty()) {
            patch.set("spec", spec);
        }
        if (!labels.isEmpty()) {
            patch.putObject("metadata").set("labels", labels);
        }
        List<String> commands = new ArrayList<>();
        String target = stable.getKind().toLowerCase(Locale.ROOT) + " "
                + stable.getMetadata().getName() + " --namespace "
                + stable.getMetadata().getNamespace();
        if (!patch.isEmpty()) {
            commands.add("kubectl patch " + target + " --type merge --patch " + quoted(patch.toString()));
        }
        List<String> annotations = annotations(manifest.workload(), stable);
        if (!annotations.isEmpty()) {
            annotations.forEach(name -> differences.add("annotation " + name));
            commands.add("kubectl annotate " + target + " --overwrite"
                    + annotations.stream().map(name -> fromFile(manifest, name)).reduce("", String::concat));
        }
        return new UnappliedFields(differences, commands, List.of());
    }

    /** Returns a merge patch with the manifest fields that differ from the live object. */
    private static ObjectNode differing(String path, JsonNode file, JsonNode live, List<String> differences) {
        ObjectNode patch = Json.createObjectNode();
        file.properties().forEach(field -> {
            JsonNode wanted = field.getValue();
            JsonNode liveValue = live.path(field.getKey());
            String name = path + field.getKey();
            if (wanted.isObject()) {
                ObjectNode inner = differing(name + ".", wanted, liveValue, differences);
                if (!inner.isEmpty()) {
                    patch.set(field.getKey(), inner);
                }
            } else if (!wanted.equals(liveValue) && !(liveValue.isMissingNode() && isDefault(wanted))) {
                patch.set(field.getKey(), wanted);
                differences.add(name + " " + wanted.asText()
                        + (liveValue.isMissingNode() ? "" : " instead of " + liveValue.asText()));
            }
        });
        return patch;
    }

    /** Whether the API server omits this value from its responses, as it does for false, 0 and empty values. */
    private static boolean isDefault(JsonNode value) {
        return value.isNull() || value.asText().isEmpty() || !value.asBoolean(true);
    }

    private static List<String> annotations(HasMetadata file, HasMetadata live) {
        Map<String, String> liveValue = sortedCopy(live.getMetadata().getAnnotations());
        return sortedCopy(file.getMetadata().getAnnotations()).entrySet().stream()
                .filter(each -> !GENERATED_ANNOTATIONS.contains(each.getKey())
                        && !each.getValue().equals(liveValue.get(each.getKey())))
                .map(Map.Entry::getKey)
                .toList();
    }

    private static Map<String, String> sortedCopy(Map<String, String> map) {
        return map == null ? new TreeMap<>() : new TreeMap<>(map);
    }

    /**
     * Builds an argument such as {@code team="$(kubectl create …)"}. The shell reads the value from the file, so the
     * value is never displayed.
     */
    private static String fromFile(Change.Manifest manifest, String annotation) {
        String template = "{{if eq .kind \"" + manifest.workload().getKind() + "\"}}{{if eq .metadata.name \""
                + manifest.workload().getMetadata().getName() + "\"}}{{index .metadata.annotations \"" + annotation
                + "\"}}{{end}}{{end}}";
        return " " + annotation + "=\"$(kubectl create --dry-run=client --filename " + quoted(manifest.file())
                + " --output go-template=" + quoted(template) + ")\"";
    }

    /** Quotes the text as one word for a POSIX shell. */
    private static String quoted(String text) {
        return text.matches("[\\w./:-]+") ? text : "'" + text.replace("'", "'\\''") + "'";
    }
}
