package io.jenkins.plugins.greyrelease.release.objects;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.kube.fleet.ClusterSpec;
import io.jenkins.plugins.greyrelease.manifest.KnownKinds;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * The kinds that a release is allowed to apply. The controller applies objects with its own credentials, so the default
 * list has only the ordinary namespaced kinds of an app.
 *
 * @param additional the resources that an administrator has allowed, such as {@code
 *     servicemonitors.monitoring.coreos.com}
 */
public record ObjectKinds(List<String> additional) {
    /** The default allow-list, as the resource names that {@code kubectl} uses. */
    public static final List<String> DEFAULT = List.of(
            "configmaps",
            "secrets",
            "services",
            "serviceaccounts",
            "persistentvolumeclaims",
            "deployments.apps",
            "statefulsets.apps",
            "daemonsets.apps",
            "jobs.batch",
            "cronjobs.batch",
            "horizontalpodautoscalers.autoscaling",
            "poddisruptionbudgets.policy",
            "networkpolicies.networking.k8s.io",
            "ingresses.networking.k8s.io",
            "httproutes.gateway.networking.k8s.io",
            "grpcroutes.gateway.networking.k8s.io",
            "virtualservices.networking.istio.io",
            "destinationrules.networking.istio.io",
            "ingressroutes.traefik.io",
            "ingressroutes.traefik.containo.us",
            "scaledobjects.keda.sh");

    public ObjectKinds {
        additional = List.copyOf(additional);
    }

    public static ObjectKinds of(ClusterSpec cluster) {
        return new ObjectKinds(cluster.manifestKinds());
    }

    /** Returns the kind of an object, or empty if the kind is not allowed. */
    public Optional<Kind<HasMetadata>> allowed(JsonNode object) {
        Kind<HasMetadata> kind = kindOf(object);
        return Optional.of(kind)
                .filter(Kind::namespaced)
                .filter(each -> DEFAULT.contains(resource(each)) || additional.contains(resource(each)));
    }

    /** Returns the kind of an object. For an unknown kind, the plural is derived from the kind's name. */
    public static Kind<HasMetadata> kindOf(JsonNode object) {
        String apiVersion = object.path("apiVersion").asText();
        String name = object.path("kind").asText();
        int slash = apiVersion.indexOf('/');
        Kind<?> unknown = new Kind<>(
                GenericKubernetesResource.class,
                apiVersion.substring(0, Math.max(0, slash)),
                apiVersion.substring(slash + 1),
                name,
                plural(name.toLowerCase(Locale.ROOT)),
                true);
        return KnownKinds.find(apiVersion, name).orElse(unknown).untyped();
    }

    /** Returns the name by which the allow-list refers to a kind. */
    public static String resource(Kind<?> kind) {
        return kind.plural() + (kind.group().isEmpty() ? "" : "." + kind.group());
    }

    private static String plural(String name) {
        if (name.matches(".*[^aeiou]y")) {
            return name.substring(0, name.length() - 1) + "ies";
        }
        return name.equals("endpoints") ? name : name + (name.matches(".*(s|x|ch|sh)") ? "es" : "s");
    }
}
