package io.jenkins.plugins.greyrelease.deploy;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Secret;
import io.jenkins.plugins.greyrelease.manifest.ObjectContent;
import io.jenkins.plugins.greyrelease.runtime.Hashes;
import io.jenkins.plugins.greyrelease.runtime.Json;
import java.io.IOException;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** One revision of a Helm release, in the JSON format that Helm 3 and Helm 4 both store and print. */
public record HelmRevision(JsonNode json) {

    /** A shorter value could occur in a random password by chance. */
    private static final int MIN_SECRET_LENGTH = 6;

    /** Parses the output of {@code --output=json}. Helm prints notices about downloads and installations before it. */
    static HelmRevision parse(String output) {
        try {
            return new HelmRevision(Json.readTree(output.lines()
                    .filter(line -> line.startsWith("{"))
                    .findFirst()
                    .orElse("{")));
        } catch (JsonProcessingException e) {
            // Do not pass on the parser's message, which can quote a secret.
            throw DeployException.failed("the output of Helm is not a release in JSON format. Use Helm 3.13 or later");
        }
    }

    /**
     * Decodes a Secret in which Helm stores a revision. Returns empty if the Secret is corrupted; Helm skips it too.
     */
    static Optional<HelmRevision> of(Secret secret) {
        Base64.Decoder base64 = Base64.getDecoder();
        try {
            JsonNode json =
                    Json.gunzip(base64.decode(base64.decode(secret.getData().getOrDefault("release", ""))));
            return Optional.of(new HelmRevision(json));
        } catch (IOException | IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /** Returns the Secret with this revision as its content. */
    Secret storedIn(Secret secret) {
        Base64.Encoder base64 = Base64.getEncoder();
        return secret.edit()
                .addToData("release", base64.encodeToString(base64.encode(Json.gzip(json))))
                .build();
    }

    String manifest() {
        return json.path("manifest").asText();
    }

    HelmRevision withManifest(String manifest) {
        return new HelmRevision(json.<ObjectNode>deepCopy().put("manifest", manifest));
    }

    public String description() {
        return json.at("/info/description").asText();
    }

    public String chartVersion() {
        return json.at("/chart/metadata/version").asText();
    }

    /** Returns the chart as {@code helm list} shows it, such as {@code cart-1.2.0}. */
    public String chart() {
        return json.at("/chart/metadata/name").asText() + "-" + chartVersion();
    }

    /** Parses the manifest, which does not include the hooks. */
    public List<HasMetadata> objects() {
        return ChartObjects.parse(manifest(), json.path("namespace").asText());
    }

    /** Returns the names of the hooks for an event such as {@code pre-upgrade}, starting with those that run code. */
    public List<String> hooks(String event) {
        return hooksFor(event)
                .sorted(Comparator.comparing(hook -> !hook.path("kind").asText().matches("Job|Pod")))
                .map(hook -> hook.path("kind").asText().toLowerCase(Locale.ROOT) + "/"
                        + hook.path("name").asText())
                .toList();
    }

    /**
     * Whether Helm had applied all objects and had started its last hook. Helm stores the revision before each hook.
     */
    public boolean hasStartedLastHook() {
        List<JsonNode> hooks = hooksFor("post-upgrade").toList();
        return !hooks.isEmpty()
                && hooks.stream()
                        .noneMatch(hook -> hook.at("/last_run/phase").asText().isEmpty());
    }

    /** Returns the names of the hooks of one kind that Helm has started, but has not seen succeed. */
    public List<String> unfinishedHooks(String kind) {
        return Json.elements(json.path("hooks"))
                .filter(hook -> hook.path("kind").asText().equals(kind))
                .filter(hook -> !hook.at("/last_run/phase").asText().matches("|Succeeded"))
                .map(hook -> hook.path("name").asText())
                .toList();
    }

    private Stream<JsonNode> hooksFor(String event) {
        return Json.elements(json.path("hooks")).filter(hook -> Json.elements(hook.path("events"))
                .anyMatch(each -> each.asText().equals(event)));
    }

    /** Whether both revisions come from the same chart and values. */
    public boolean hasInputsOf(HelmRevision other) {
        return chartContent().equals(other.chartContent())
                && json.path("config").equals(other.json.path("config"));
    }

    /**
     * Returns a hash of the chart and its values. The rendered objects are unsuitable, because they can contain random
     * values and timestamps. Secret values are left out, because the hash is published. Plan hashes include this hash,
     * so never change how it is computed.
     *
     * @param imageKeys values to omit because they hold the step's image, which is pinned after the first rendering
     */
    public String fingerprint(List<String> imageKeys) {
        List<String> secrets = objects().stream()
                .map(ObjectContent::of)
                .flatMap(ObjectContent::secretValues)
                .toList();
        SortedMap<String, String> values = new TreeMap<>();
        flatten("", json.path("config"), values);
        imageKeys.forEach(key -> values.remove("." + key.replace("\\", "")));
        values.replaceAll((key, value) -> secrets.stream()
                        .anyMatch(secret ->
                                secret.equals(value) || value.length() >= MIN_SECRET_LENGTH && secret.contains(value))
                ? ""
                : value);
        return Hashes.sha256(chartContent() + values).substring(0, 16);
    }

    /** Leaves out the modification times that Helm 4 adds, which differ in each checkout. */
    private String chartContent() {
        SortedMap<String, String> content = new TreeMap<>();
        JsonNode chart = json.path("chart");
        flatten("values", chart.path("values"), content);
        Json.elements(chart.path("templates"))
                .forEach(file -> content.put(
                        file.path("name").asText(), file.path("data").asText()));
        Json.elements(chart.path("files"))
                .filter(file -> !file.path("name").asText().startsWith(".git/"))
                .forEach(file -> content.put(
                        file.path("name").asText(), file.path("data").asText()));
        return chart() + chart.at("/metadata/appVersion") + chart.at("/lock/digest") + content;
    }

    private static void flatten(String path, JsonNode node, Map<String, String> values) {
        if (node.isValueNode()) {
            values.put(path, node.asText());
        }
        node.properties().forEach(field -> flatten(path + "." + field.getKey(), field.getValue(), values));
        for (int i = 0; node.isArray() && i < node.size(); i++) {
            flatten(path + "[" + i + "]", node.get(i), values);
        }
    }

    /** Omits the content, because it can be secret. */
    @Override
    public String toString() {
        return chart();
    }
}
