package io.jenkins.plugins.greyrelease.release.objects;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Service;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.manifest.KnownKinds;
import io.jenkins.plugins.greyrelease.manifest.ObjectContent;
import io.jenkins.plugins.greyrelease.manifest.ObjectShape;
import io.jenkins.plugins.greyrelease.release.state.ReleaseLabels;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * An object in the app's namespace that Helm must not delete while pods of its version run. Stored in the {@link
 * Journal}.
 */
public record KeptObject(String type, String name) {

    private static final String POLICY = "helm.sh/resource-policy";

    /**
     * The API version of each kind that pods depend on. Kinds such as an Ingress would conflict with their successor.
     */
    private static final Map<String, String> KINDS =
            Map.of("ConfigMap", "v1", "Secret", "v1", "ServiceAccount", "v1", "Service", "v1", "Deployment", "apps/v1");

    public KeptObject {
        if (!KINDS.containsKey(type)) {
            throw new IllegalArgumentException("a release does not keep objects of kind " + type);
        }
    }

    /** Returns empty if the object cannot be kept, or if the chart has its own policy for it. */
    public static Optional<KeptObject> of(HasMetadata object, String namespace) {
        boolean canBeKept = object.getApiVersion().equals(KINDS.get(object.getKind()))
                && namespace.equals(object.getMetadata().getNamespace())
                && !hasPolicy(object)
                && !(object instanceof Service && ObjectContent.of(object).findValue("nodePort") != null);
        return canBeKept
                ? Optional.of(
                        new KeptObject(object.getKind(), object.getMetadata().getName()))
                : Optional.empty();
    }

    public Kind<HasMetadata> kind() {
        return KnownKinds.find(KINDS.get(type), type).orElseThrow().untyped();
    }

    public String named() {
        return kind().named(name);
    }

    public static boolean hasPolicy(HasMetadata object) {
        return Workloads.annotation(object, POLICY).isPresent();
    }

    /** Whether a release has set the policy. A policy that a user has set is never removed. */
    public static boolean wasKept(HasMetadata live) {
        return Workloads.annotation(live, ReleaseLabels.KEPT).isPresent();
    }

    public static boolean belongsTo(String helmRelease, HasMetadata live) {
        return Workloads.annotation(live, "meta.helm.sh/release-name")
                .filter(helmRelease::equals)
                .isPresent();
    }

    public static HasMetadata withPolicy(HasMetadata live, boolean keeps) {
        Map<String, String> annotations = new TreeMap<>(live.getMetadata().getAnnotations());
        annotations.compute(POLICY, (key, value) -> keeps ? "keep" : null);
        annotations.compute(ReleaseLabels.KEPT, (key, value) -> keeps ? "true" : null);
        return ObjectShape.with(live, "metadata", ObjectShape.with(live.getMetadata(), "annotations", annotations));
    }
}
