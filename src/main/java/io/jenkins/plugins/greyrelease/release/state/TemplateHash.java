package io.jenkins.plugins.greyrelease.release.state;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.collect.MapMaker;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.PodTemplateSpecBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.jenkins.plugins.greyrelease.release.compat.FileModes;
import io.jenkins.plugins.greyrelease.runtime.Hashes;
import io.jenkins.plugins.greyrelease.runtime.Json;
import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.WeakHashMap;

/**
 * Whether two pod templates are the same, as Kubernetes' deployment controller sees it (EqualIgnoreHash in
 * deployment_util.go): the label {@code pod-template-hash} aside, absent and empty lists and maps alike, quantities by
 * their value.
 */
public final class TemplateHash {
    /** The label that the deployment controller adds to ReplicaSets and pods. */
    public static final String POD_TEMPLATE_HASH = "pod-template-hash";

    private static final Set<String> QUANTITIES = Set.of("limits", "requests", "overhead", "capacity");
    private static final Set<String> SINGLE_QUANTITIES = Set.of("sizeLimit", "divisor");

    /**
     * Caches the canonical form: every decision compares the same few templates, and writing one as JSON costs a
     * hundred times what hashing it does. Weak keys: an entry goes with its template. Templates are never changed in
     * place.
     */
    private static final Map<PodTemplateSpec, Canonical> KNOWN = Collections.synchronizedMap(new WeakHashMap<>());

    /** The same by the very object: to look up an equal one means to hash every field of the template. */
    private static final Map<PodTemplateSpec, Canonical> SEEN =
            new MapMaker().weakKeys().makeMap();

    /**
     * The canonical form of a template.
     *
     * @param before the hash that format 1 made of the same text
     * @param misread the hash that it made of the template as it had read it from a cluster
     */
    private record Canonical(String text, String hash, String before, String misread) {}

    private static final String READ_RIGHT = "\nfile modes as they are";

    private TemplateHash() {}

    /** First 16 hex digits of the SHA-256 of the template's canonical form; fit for a label value. */
    public static String of(PodTemplateSpec template) {
        return known(template).hash();
    }

    /** The hash that format 1 made of a template with the same text, such as one from a manifest. */
    static String before(PodTemplateSpec template) {
        return known(template).before();
    }

    /**
     * Whether a label holds the hash of this template. An earlier version hashed templates as it had misread them: a
     * template counts as changed only if that hash differs too.
     *
     * @param label value of {@link ReleaseLabels#TEMPLATE}, {@link ReleaseLabels#TARGET} or
     *     {@link ReleaseLabels#ORIGIN}
     */
    public static boolean is(String label, PodTemplateSpec template) {
        Canonical known = known(template);
        return label.equals(known.hash()) || label.equals(known.misread());
    }

    /** Whether both templates make the same pods. */
    public static boolean same(PodTemplateSpec one, PodTemplateSpec other) {
        return one == other || known(one).text().equals(known(other).text());
    }

    private static Canonical known(PodTemplateSpec template) {
        Canonical seen = SEEN.get(template);
        if (seen == null) {
            seen = equalOne(template);
            SEEN.put(template, seen);
        }
        return seen;
    }

    /** From the cache; two threads may compute the same entry. */
    private static Canonical equalOne(PodTemplateSpec template) {
        Canonical known = KNOWN.get(template);
        if (known == null) {
            JsonNode tree = canonical(template);
            String text = tree.toString();
            String before = sha256(text);
            // This mode may be a misread one. If its owner repairs it, the hash must differ, so that the repair is not
            // taken for our own write.
            String hash = FileModes.mayBeMisread(tree) ? sha256(text + READ_RIGHT) : before;
            known = new Canonical(
                    text, hash, before, sha256(FileModes.misread(tree).toString()));
            KNOWN.put(template, known);
        }
        return known;
    }

    private static String sha256(String text) {
        return Hashes.sha256(text).substring(0, 16);
    }

    /** The template without the label that the deployment controller added. */
    public static PodTemplateSpec withoutHash(PodTemplateSpec template) {
        if (template.getMetadata() == null || template.getMetadata().getLabels() == null) {
            return template;
        }
        return new PodTemplateSpecBuilder(template)
                .editMetadata()
                .removeFromLabels(POD_TEMPLATE_HASH)
                .endMetadata()
                .build();
    }

    private static JsonNode canonical(PodTemplateSpec template) {
        return canonical(Json.valueToTree(withoutHash(template)), "");
    }

    private static JsonNode canonical(JsonNode node, String name) {
        if (node.isObject()) {
            ObjectNode sorted = JsonNodeFactory.instance.objectNode();
            fields(node).forEach((key, value) -> {
                if (!value.isNull()) {
                    sorted.set(key, isQuantity(name, key) ? quantity(value) : canonical(value, key));
                }
            });
            return sorted;
        }
        if (node.isArray()) {
            ArrayNode array = JsonNodeFactory.instance.arrayNode();
            node.forEach(each -> array.add(canonical(each, "")));
            return array;
        }
        return node;
    }

    private static Map<String, JsonNode> fields(JsonNode node) {
        Map<String, JsonNode> sorted = new TreeMap<>();
        node.properties().forEach(field -> sorted.put(field.getKey(), field.getValue()));
        return sorted;
    }

    private static boolean isQuantity(String parent, String key) {
        return QUANTITIES.contains(parent) || SINGLE_QUANTITIES.contains(key);
    }

    private static JsonNode quantity(JsonNode value) {
        if (!value.isTextual()) {
            return canonical(value, "");
        }
        try {
            return JsonNodeFactory.instance.textNode(Quantity.getAmountInBytes(new Quantity(value.asText()))
                    .stripTrailingZeros()
                    .toPlainString());
        } catch (IllegalArgumentException e) {
            // Not a quantity after all, such as an annotation of that name: compared as it stands.
            return value;
        }
    }
}
