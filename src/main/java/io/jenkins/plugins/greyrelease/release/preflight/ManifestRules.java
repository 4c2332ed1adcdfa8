package io.jenkins.plugins.greyrelease.release.preflight;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.manifest.ObjectContent;
import io.jenkins.plugins.greyrelease.manifest.WorkloadKind;
import io.jenkins.plugins.greyrelease.release.objects.ObjectKinds;
import io.jenkins.plugins.greyrelease.release.objects.ObjectPlanner;
import io.jenkins.plugins.greyrelease.release.state.ReleaseLabels;
import io.jenkins.plugins.greyrelease.runtime.Json;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The rules for the objects of a set of manifests that need no cluster. */
public final class ManifestRules {
    private static final String OWN_PREFIX = ReleaseLabels.MANAGER + "/";

    /** The labels that users set on their own objects. All other labels of this product hold its state. */
    private static final Set<String> USER_LABELS =
            Set.of(OWN_PREFIX + "followed-within", OWN_PREFIX + "ingress-controller");

    /** The annotations that stay after a release has ended. */
    private static final Set<String> LASTING =
            Set.of(ReleaseLabels.APPLIED_BY, ReleaseLabels.INSTALLED_BY, ReleaseLabels.KEPT);

    private ManifestRules() {}

    /** Whether the object is the app's Namespace. An installation can create it, but nothing changes it. */
    public static boolean isOwnNamespace(JsonNode file, String namespace) {
        return ObjectContent.named(file).equals("namespace/" + namespace);
    }

    /** Returns a problem for each DaemonSet that an update would create. Its pods would start on all nodes at once. */
    static List<String> newDaemonSets(List<ObjectPlanner.Planned> planned) {
        return planned.stream()
                .map(ObjectPlanner.Planned::change)
                .filter(change -> change.creates() && change.kind().equals(WorkloadKind.DAEMON_SET.kind()))
                .map(
                        change -> change.named()
                                + " does not exist, and would start on all nodes at once, without batches. Create it separately first")
                .toList();
    }

    /** Returns why an object must not be applied, if there is a reason. */
    public static Optional<String> problem(ObjectNode file, String namespace, ObjectKinds kinds) {
        String named = ObjectContent.named(file);
        Kind<?> kind = ObjectKinds.kindOf(file);
        if (kinds.allowed(file).isEmpty()) {
            boolean isClusterWide = !kind.namespaced()
                    || kind.kind().matches("Cluster.+|Namespace|CustomResourceDefinition|PersistentVolume");
            return Optional.of(named
                    + (isClusterWide
                            ? " is cluster-scoped, and a release applies only objects in the app's namespace. Apply it separately"
                            : " is of a kind that releases are not allowed to apply. Apply it separately, or ask an administrator to add "
                                    + ObjectKinds.resource(kind) + " to the cluster's 'manifestKinds'"));
        }
        String own = file.at("/metadata/namespace").asText();
        if (!own.equals(namespace)) {
            return Optional.of(named + " is in namespace " + own + ", but the app is in namespace " + namespace
                    + ". Apply it separately");
        }
        if (file.path("type").asText().equals("kubernetes.io/service-account-token")) {
            return Optional.of(
                    named
                            + " would hold the token of a service account, which releases are not allowed to request. Apply it separately");
        }
        if (isInternal(file)) {
            return Optional.of(
                    named
                            + " has a name, label or annotation that Grey Release reserves for its own state. Remove it from the manifests");
        }
        return file.at("/spec/paused").asBoolean() && kind.kind().equals("Deployment")
                ? Optional.of(named + " sets spec.paused, so its pods would never be updated. Remove that field")
                : Optional.empty();
    }

    /** Whether this product created the object, or has changed it for an operation in progress. */
    public static boolean isInternal(JsonNode object) {
        Stream<String> keys = Stream.of("labels", "annotations")
                .flatMap(map -> Json.textFields(object.path("metadata").path(map)).keySet().stream());
        return ObjectContent.name(object).startsWith(ReleaseLabels.objectName(""))
                        && Set.of("ConfigMap", "Secret", "Lease", "PodDisruptionBudget")
                                .contains(object.path("kind").asText())
                || keys.anyMatch(
                        key -> key.contains(OWN_PREFIX) && !USER_LABELS.contains(key) && !LASTING.contains(key));
    }
}
