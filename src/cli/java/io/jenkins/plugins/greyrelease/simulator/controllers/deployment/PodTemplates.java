package io.jenkins.plugins.greyrelease.simulator.controllers.deployment;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.ReplicaSet;
import io.jenkins.plugins.greyrelease.manifest.ObjectShape;
import io.jenkins.plugins.greyrelease.runtime.Json;
import io.jenkins.plugins.greyrelease.simulator.controllers.TemplateText;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;

/**
 * Compares and hashes pod templates. The comparison is semantic: absent and empty values are equal, and the
 * {@code pod-template-hash} label is ignored.
 */
final class PodTemplates {
    private record Known(Long generation, PodTemplateSpec template, String text) {}

    /** Keyed by UID. Used only for lookups, so the iteration order is irrelevant. */
    private final Map<String, Known> cache = new HashMap<>();

    /** Whether the ReplicaSet's template equals the Deployment's. */
    boolean same(Deployment d, ReplicaSet rs) {
        PodTemplateSpec own = d.getSpec().getTemplate();
        String text = text(d, own);
        return text.equals(text(rs, rs.getSpec().getTemplate(), new Known(null, own, text)));
    }

    /** Computes {@code pod-template-hash} from the template and the collision count. */
    String hash(Deployment d, Integer collisions) {
        return TemplateText.hash(text(d, d.getSpec().getTemplate()), collisions);
    }

    /** Removes a deleted object from the cache. */
    void forget(HasMetadata object) {
        cache.remove(object.getMetadata().getUid());
    }

    private String text(HasMetadata owner, PodTemplateSpec template) {
        return text(owner, template, null);
    }

    /**
     * @param candidate an already serialized template, or null. If the candidate differs from {@code template} only in
     *     the hash label, the candidate's text is reused.
     */
    private String text(HasMetadata owner, PodTemplateSpec template, Known candidate) {
        String uid = owner.getMetadata().getUid();
        Long generation = owner.getMetadata().getGeneration();
        Known before = uid == null ? null : cache.get(uid);
        if (before != null
                && (before.template == template || generation != null && generation.equals(before.generation))) {
            return before.text;
        }
        // Try to reuse a serialized template. Comparing is about 100 times cheaper than serializing, and most updates
        // leave the template unchanged.
        String text;
        if (before != null && before.template.equals(template)) {
            text = before.text;
        } else {
            text = candidate != null && isSameButForHash(candidate.template, template)
                    ? candidate.text
                    : canonical(template);
        }
        if (uid != null) {
            cache.put(uid, new Known(generation, template, text));
        }
        return text;
    }

    private static boolean isSameButForHash(PodTemplateSpec one, PodTemplateSpec other) {
        return Objects.equals(one.getSpec(), other.getSpec())
                && withoutHash(one).equals(withoutHash(other));
    }

    private static ObjectMeta withoutHash(PodTemplateSpec template) {
        ObjectMeta meta = template.getMetadata() == null ? new ObjectMeta() : template.getMetadata();
        Map<String, String> labels = new HashMap<>(meta.getLabels() == null ? Map.of() : meta.getLabels());
        labels.remove(ReplicaSets.HASH);
        return ObjectShape.with(meta, "labels", labels);
    }

    static String canonical(PodTemplateSpec template) {
        JsonNode tree = Json.valueToTree(template);
        if (tree.path("metadata").path("labels") instanceof ObjectNode labels) {
            labels.remove(ReplicaSets.HASH);
        }
        return TemplateText.canonical(tree);
    }
}
