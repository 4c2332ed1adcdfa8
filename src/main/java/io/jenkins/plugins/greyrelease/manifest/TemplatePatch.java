package io.jenkins.plugins.greyrelease.manifest;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.PodSpecBuilder;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.DeploymentSpec;
import io.jenkins.plugins.greyrelease.kube.PodResources;
import io.jenkins.plugins.greyrelease.runtime.Hashes;
import io.jenkins.plugins.greyrelease.runtime.Json;
import io.jenkins.plugins.greyrelease.runtime.NameSuggestions;
import io.jenkins.plugins.greyrelease.yaml.KubernetesValues;
import io.jenkins.plugins.greyrelease.yaml.ModelReader;
import io.jenkins.plugins.greyrelease.yaml.YamlException;
import io.jenkins.plugins.greyrelease.yaml.YamlNode;
import io.jenkins.plugins.greyrelease.yaml.YamlReader;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * A strategic merge patch of a Deployment's pod template. The input has the format of
 * {@code kubectl patch deployment --patch-file}, with all changes under {@code spec.template}.
 *
 * @param json the content of {@code spec.template} as canonical JSON
 * @param basis the {@link #sizing} hashes of the templates for which the patch was computed; empty if the patch is
 *     valid for any template
 * @param edit a change that is computed for each template. If it is present, {@code json} changes nothing
 */
public record TemplatePatch(String json, Set<String> basis, Optional<TemplateEdit> edit) {
    private static final ObjectMapper JSON = JsonMapper.builder()
            .enable(SerializationFeature.ORDER_MAP_ENTRIES_BY_KEYS)
            .build();

    private static final String SPEC = "spec";
    private static final String TEMPLATE = "template";
    private static final String IMAGE = "image";

    /** The prefix of patch directives such as {@code $patch: delete}. */
    private static final String DIRECTIVE = "$";

    public TemplatePatch {
        basis = Set.copyOf(basis);
    }

    public TemplatePatch(String json, Set<String> basis) {
        this(json, basis, Optional.empty());
    }

    public static TemplatePatch of(TemplateEdit edit) {
        return new TemplatePatch("{}", Set.of(), Optional.of(edit));
    }

    /**
     * Parses YAML or JSON.
     *
     * @param name identifies the source in errors
     * @throws ManifestException listing all problems
     */
    public static TemplatePatch read(String name, String text) {
        List<String> problems = new ArrayList<>();
        Optional<YamlNode> root = Optional.empty();
        try {
            root = YamlReader.one(text);
        } catch (YamlException e) {
            problems.add(name + ", line " + e.line() + ", column " + e.column() + ": " + e.getMessage());
        }
        root.ifPresent(node -> new ModelReader(new Findings(name, problems)).read(node, Deployment.class));
        if (!problems.isEmpty()) {
            throw new ManifestException(problems);
        }
        JsonNode patch = root.<JsonNode>map(node -> JSON.valueToTree(KubernetesValues.tree(node)))
                .orElseGet(JSON::createObjectNode);
        Set<String> others = new TreeSet<>();
        names(patch).filter(each -> !each.equals(SPEC)).forEach(others::add);
        names(patch.path(SPEC)).filter(each -> !each.equals(TEMPLATE)).forEach(each -> others.add(SPEC + "." + each));
        if (!others.isEmpty()) {
            throw new ManifestException(
                    List.of(
                            name + ": sets " + String.join(", ", others)
                                    + ", but a release can change only spec.template. Remove the fields outside spec.template from the patch and apply them separately"));
        }
        JsonNode template = patch.path(SPEC).path(TEMPLATE);
        if (isEmpty(template) || names(template).allMatch(each -> isEmpty(template.path(each)))) {
            throw new ManifestException(
                    List.of(name + ": the patch changes nothing. Specify a change under spec.template, such as"
                            + " {\"spec\": {\"template\": {\"spec\": {\"priorityClassName\": \"high\"}}}}"));
        }
        return new TemplatePatch(text(template), Set.of());
    }

    /** Collects validation errors, but allows patch directives. */
    private record Findings(String name, List<String> problems) implements ModelReader.Findings {
        private void add(YamlNode at, String problem) {
            problems.add(name + ", line " + at.line() + ": " + problem);
        }

        @Override
        public void wrong(YamlNode at, String path, String problem) {
            add(at, (path.isEmpty() ? "the patch " : path + ": ") + problem);
        }

        @Override
        public void unknown(YamlNode at, String path, Class<?> type, String field, Collection<String> known) {
            if (!field.startsWith(DIRECTIVE)) {
                boolean isPodField = type == DeploymentSpec.class
                        && ModelFields.of(PodSpec.class).containsKey(field);
                String hint = isPodField
                        ? ". Pod fields belong under spec.template.spec"
                        : NameSuggestions.hint(field, known);
                add(at, path + ": a Deployment has no such field" + hint);
            }
        }

        @Override
        public void twice(YamlNode at, String path) {
            add(at, path + " is defined twice. Remove the duplicate");
        }
    }

    private static boolean isEmpty(JsonNode node) {
        return node.isMissingNode() || node.isNull() || node.isObject() && node.isEmpty();
    }

    private static Stream<String> names(JsonNode node) {
        return node.properties().stream().map(field -> field.getKey());
    }

    private static String text(JsonNode node) {
        try {
            return JSON.writeValueAsString(JSON.treeToValue(node, Object.class));
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("cannot serialize the patch as JSON", e);
        }
    }

    ObjectNode tree() {
        try {
            return (ObjectNode) JSON.readTree(json);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("the stored patch is not valid JSON: " + e.getOriginalMessage(), e);
        }
    }

    /**
     * Returns a hash of a template's containers. It covers their names, their images, and their resource requests and
     * limits.
     */
    public static String sizing(PodTemplateSpec template) {
        StringBuilder text = new StringBuilder();
        Stream.concat(template.getSpec().getInitContainers().stream(), template.getSpec().getContainers().stream())
                .forEach(container -> {
                    PodSpec alone =
                            new PodSpecBuilder().withContainers(container).build();
                    text.append(container.getName()).append(' ').append(container.getImage());
                    for (var amounts : List.of(PodResources.requests(alone), PodResources.limits(alone))) {
                        amounts.forEach((resource, amount) -> text.append(' ')
                                .append(resource)
                                .append('=')
                                .append(amount.stripTrailingZeros().toPlainString()));
                        text.append(';');
                    }
                });
        return Hashes.sha256(text.toString()).substring(0, 16);
    }

    /**
     * Returns whether the patch is outdated for the given template. That is the case if the patch was computed for
     * other templates, and if it would also change the images or resources of the given one.
     */
    public boolean isOutdatedFor(PodTemplateSpec template) {
        return !basis.isEmpty()
                && !basis.contains(sizing(template))
                && !sizing(applied(template)).equals(sizing(template));
    }

    /** Returns a content hash of ten hexadecimal digits. */
    public String hash() {
        return Hashes.sha256(edit.map(TemplateEdit::key).orElse(json)).substring(0, 10);
    }

    /** Returns the keys of the pod labels and annotations that the patch sets or removes. */
    public Set<String> keys() {
        Set<String> keys = new TreeSet<>();
        JsonNode metadata = tree().path("metadata");
        names(metadata.path("labels")).forEach(keys::add);
        names(metadata.path("annotations")).forEach(keys::add);
        return keys;
    }

    /**
     * Returns the names of the containers that the patch changes without setting an image. These containers keep their
     * current image.
     */
    public List<String> changed() {
        return containers(tree())
                .filter(each -> !each.path(IMAGE).isTextual() && !each.has("$patch"))
                .map(each -> each.path("name").asText())
                .toList();
    }

    /** Returns the distinct images that the patch sets. */
    public List<String> images() {
        return containers(tree())
                .map(each -> each.path(IMAGE))
                .filter(JsonNode::isTextual)
                .map(JsonNode::asText)
                .distinct()
                .toList();
    }

    /** Returns a copy with the images replaced. */
    public TemplatePatch withImages(UnaryOperator<String> other) {
        ObjectNode tree = tree();
        containers(tree).filter(each -> each.path(IMAGE).isTextual()).forEach(each -> ((ObjectNode) each)
                .put(IMAGE, other.apply(each.path(IMAGE).asText())));
        return new TemplatePatch(text(tree), basis, edit);
    }

    private static Stream<JsonNode> containers(JsonNode template) {
        JsonNode spec = template.path(SPEC);
        return Stream.concat(Json.elements(spec.path("initContainers")), Json.elements(spec.path("containers")));
    }

    /**
     * Removes patch directives from the merged result. A newly added list item can still contain directives, which the
     * API server would drop as unknown fields.
     */
    private static JsonNode withoutDirectives(JsonNode node) {
        if (node instanceof ObjectNode object) {
            object.remove(
                    names(object).filter(each -> each.startsWith(DIRECTIVE)).toList());
        }
        node.forEach(TemplatePatch::withoutDirectives);
        return node;
    }

    /**
     * Applies the patch as the API server would.
     *
     * @throws ManifestException if the server would reject the patch
     */
    public PodTemplateSpec applied(PodTemplateSpec template) {
        try {
            ObjectNode merged =
                    StrategicMerge.apply(PodTemplateSpec.class, ManifestJson.MAPPER.valueToTree(template), tree());
            return ManifestJson.MAPPER.treeToValue(withoutDirectives(merged), PodTemplateSpec.class);
        } catch (StrategicMerge.BadPatch e) {
            throw new ManifestException(List.of("the API server would reject the patch: " + e.getMessage()));
        } catch (JsonProcessingException e) {
            throw new ManifestException(
                    List.of("the patched pod template would not be valid: " + e.getOriginalMessage()));
        }
    }
}
