package io.jenkins.plugins.greyrelease.simulator.serve;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.jenkins.plugins.greyrelease.kube.Cluster;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.kube.KubeException;
import io.jenkins.plugins.greyrelease.kube.KubeException.Reason;
import io.jenkins.plugins.greyrelease.kube.Selector;
import io.jenkins.plugins.greyrelease.kube.fleet.EnvironmentsSpec;
import io.jenkins.plugins.greyrelease.runtime.Futures;
import io.jenkins.plugins.greyrelease.runtime.Json;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;

/**
 * Serves Namespace objects. In a simulated cluster, every namespace is assumed to exist. A list request returns only
 * the namespaces that are in use.
 */
final class ServedNamespaces {
    static final String PLURAL = "namespaces";
    private static final String PATH = "/api/v1/" + PLURAL;
    private static final List<Kind<? extends HasMetadata>> SCANNED_KINDS =
            List.of(Kind.DEPLOYMENT, Kind.POD, Kind.CONFIG_MAP, Kind.SERVICE);

    private ServedNamespaces() {}

    /**
     * Extracts the namespace name from a request path. The name is an empty string if the request lists all namespaces.
     * Returns an empty Optional if the path is not a request for Namespace objects.
     */
    static Optional<String> requestedName(String path) {
        if (path.equals(PATH)) {
            return Optional.of("");
        }
        String rest = path.startsWith(PATH + "/") ? path.substring(PATH.length() + 1) : "";
        return rest.isEmpty() || rest.contains("/") ? Optional.empty() : Optional.of(rest);
    }

    /** Whether this class answers the request. Test environments are stored, and are served like other objects. */
    static boolean isAssumed(String name, ListQuery query, Optional<EnvironmentsSpec> environments) {
        return environments
                .filter(settings ->
                        name.isEmpty() ? query.text("labelSelector") != null : name.startsWith(settings.prefix()))
                .isEmpty();
    }

    static CompletableFuture<JsonNode> of(Cluster cluster, String name) {
        if (!name.isEmpty()) {
            return Futures.recover(
                    cluster.get(Kind.NAMESPACE, null, name).thenApply(Json::<JsonNode>valueToTree),
                    cause -> cause instanceof KubeException kube && kube.reason() == Reason.NOT_FOUND,
                    namespace(name).put("kind", "Namespace").put("apiVersion", "v1"));
        }
        return Futures.all(
                        SCANNED_KINDS.stream().map(kind -> names(cluster, kind)).toList())
                .thenApply(all -> {
                    TreeSet<String> names = new TreeSet<>(List.of("default"));
                    all.forEach(names::addAll);
                    ObjectNode list =
                            WireFormat.empty().put("kind", "NamespaceList").put("apiVersion", "v1");
                    list.putObject("metadata").put("resourceVersion", "1");
                    var items = list.putArray("items");
                    names.forEach(each -> items.add(namespace(each)));
                    return list;
                });
    }

    private static <T extends HasMetadata> CompletableFuture<List<String>> names(Cluster cluster, Kind<T> kind) {
        return cluster.list(kind, null, Selector.EVERYTHING).thenApply(listing -> listing.items().stream()
                .map(each -> each.getMetadata().getNamespace())
                .distinct()
                .toList());
    }

    private static ObjectNode namespace(String name) {
        ObjectNode node = WireFormat.empty();
        node.putObject("metadata").put("name", name).put("uid", name);
        node.putObject("status").put("phase", "Active");
        return node;
    }
}
