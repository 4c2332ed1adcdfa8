package io.jenkins.plugins.greyrelease.manifest;

import com.fasterxml.jackson.databind.JavaType;
import edu.umd.cs.findbugs.annotations.CheckForNull;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.EphemeralContainer;
import io.fabric8.kubernetes.api.model.NodeStatus;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.PodStatus;
import io.fabric8.kubernetes.api.model.ServiceAccount;
import io.fabric8.kubernetes.api.model.ServiceSpec;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudgetSpec;
import java.util.Map;

/**
 * Which lists a strategic merge patch merges, and by which field of their elements: the {@code patchStrategy} and
 * {@code patchMergeKey} of Kubernetes' own types. All other lists are replaced.
 */
final class MergeKeys {

    /** The key of lists whose elements are single values. */
    static final String ITSELF = "";

    private static final Map<String, String> CONTAINER =
            Map.of("env", "name", "ports", "containerPort", "volumeMounts", "mountPath", "volumeDevices", "devicePath");

    private static final Map<Class<?>, Map<String, String>> KEYS = Map.of(
            PodSpec.class,
            Map.of(
                    "containers", "name",
                    "initContainers", "name",
                    "ephemeralContainers", "name",
                    "volumes", "name",
                    "imagePullSecrets", "name",
                    "hostAliases", "ip",
                    "topologySpreadConstraints", "topologyKey",
                    "schedulingGates", "name",
                    "resourceClaims", "name"),
            Container.class,
            CONTAINER,
            EphemeralContainer.class,
            CONTAINER,
            ServiceSpec.class,
            Map.of("ports", "port"),
            ServiceAccount.class,
            Map.of("secrets", "name"),
            ObjectMeta.class,
            Map.of("ownerReferences", "uid", "finalizers", ITSELF),
            PodStatus.class,
            Map.of("podIPs", "ip", "hostIPs", "ip"),
            NodeStatus.class,
            Map.of("addresses", "type"));

    private MergeKeys() {}

    /** The field that tells the elements of the list apart; null for a list that is replaced whole. */
    static String of(JavaType owner, String field) {
        Class<?> model = owner == null ? Object.class : owner.getRawClass();
        if (field.equals("conditions") && model.getSimpleName().endsWith("Status")) {
            return "type";
        }
        return KEYS.getOrDefault(model, Map.of()).get(field);
    }

    /** Whether an object is replaced whole, as no list, but as a list without a key is. */
    static boolean replaced(JavaType owner, String field) {
        return owner != null && owner.getRawClass() == PodDisruptionBudgetSpec.class && field.equals("selector");
    }

    /** The type of what the field holds, of its elements if it is a list or a map; null where it is not known. */
    static @CheckForNull JavaType inside(JavaType owner, String field) {
        if (owner == null) {
            return null;
        }
        JavaType type = owner.isMapLikeType()
                ? owner.getContentType()
                : ModelFields.of(owner.getRawClass()).get(field);
        return type != null && type.isCollectionLikeType() ? type.getContentType() : type;
    }
}
