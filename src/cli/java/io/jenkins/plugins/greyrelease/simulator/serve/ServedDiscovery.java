package io.jenkins.plugins.greyrelease.simulator.serve;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.manifest.KnownKinds;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Serves the API discovery documents, which are the first thing that a client such as {@code kubectl} requests. The
 * documents are APIVersions, APIGroupList, APIGroup and APIResourceList of {@code meta/v1}. The short names come from
 * {@code kube-apiserver} ({@code ShortNames} in {@code pkg/registry}).
 */
final class ServedDiscovery {
    private static final Map<String, String> SHORT_NAMES = Map.ofEntries(
            Map.entry("deployments", "deploy"),
            Map.entry("replicasets", "rs"),
            Map.entry("statefulsets", "sts"),
            Map.entry("daemonsets", "ds"),
            Map.entry("pods", "po"),
            Map.entry("nodes", "no"),
            Map.entry("services", "svc"),
            Map.entry("configmaps", "cm"),
            Map.entry("persistentvolumeclaims", "pvc"),
            Map.entry("serviceaccounts", "sa"),
            Map.entry("priorityclasses", "pc"),
            Map.entry("storageclasses", "sc"),
            Map.entry("cronjobs", "cj"),
            Map.entry("events", "ev"),
            Map.entry("resourcequotas", "quota"),
            Map.entry("limitranges", "limits"),
            Map.entry("horizontalpodautoscalers", "hpa"),
            Map.entry("poddisruptionbudgets", "pdb"),
            Map.entry("networkpolicies", "netpol"),
            Map.entry("namespaces", "ns"));
    private static final List<String> STORED_KIND_VERBS =
            List.of("create", "delete", "get", "list", "patch", "update", "watch");

    private ServedDiscovery() {}

    /** Returns the document for a path, or empty if the path is not a discovery path. */
    static Optional<JsonNode> of(String path) {
        String[] parts = path.replaceFirst("^/", "").replaceFirst("/$", "").split("/");
        boolean core = parts[0].equals("api");
        if (!core && !parts[0].equals("apis") || parts.length > (core ? 2 : 3)) {
            return Optional.empty();
        }
        if (parts.length == 1) {
            return Optional.of(core ? versions() : groups());
        }
        if (!core && parts.length == 2) {
            return Optional.ofNullable(byGroup().get(parts[1]))
                    .map(versions ->
                            group(parts[1], versions).put("kind", "APIGroup").put("apiVersion", "v1"));
        }
        return resources(core ? "" : parts[1], parts[parts.length - 1]);
    }

    private static JsonNode versions() {
        ObjectNode node = WireFormat.empty().put("kind", "APIVersions");
        node.putArray("versions").add("v1");
        node.putArray("serverAddressByClientCIDRs");
        return node;
    }

    private static Map<String, TreeSet<String>> byGroup() {
        Map<String, TreeSet<String>> groups = new TreeMap<>();
        KnownKinds.served().stream().filter(kind -> !kind.group().isEmpty()).forEach(kind -> groups.computeIfAbsent(
                        kind.group(), none -> new TreeSet<>())
                .add(kind.version()));
        return groups;
    }

    private static JsonNode groups() {
        ObjectNode node = WireFormat.empty().put("kind", "APIGroupList").put("apiVersion", "v1");
        ArrayNode groups = node.putArray("groups");
        byGroup().forEach((name, versions) -> groups.add(group(name, versions)));
        return node;
    }

    private static ObjectNode group(String name, TreeSet<String> versions) {
        ObjectNode group = WireFormat.empty().put("name", name);
        ArrayNode all = group.putArray("versions");
        versions.forEach(version -> version(all.addObject(), name, version));
        version(group.putObject("preferredVersion"), name, versions.first());
        return group;
    }

    private static void version(ObjectNode node, String group, String version) {
        node.put("groupVersion", group + "/" + version).put("version", version);
    }

    private static Optional<JsonNode> resources(String group, String version) {
        List<Kind<?>> kinds = KnownKinds.served().stream()
                .filter(kind -> kind.group().equals(group) && kind.version().equals(version))
                .toList();
        if (kinds.isEmpty()) {
            return Optional.empty();
        }
        ObjectNode node = WireFormat.empty()
                .put("kind", "APIResourceList")
                .put("apiVersion", "v1")
                .put("groupVersion", kinds.get(0).apiVersion());
        ArrayNode resources = node.putArray("resources");
        kinds.forEach(kind -> resource(resources.addObject(), kind.plural(), kind.kind(), kind.namespaced())
                .set("verbs", verbs(KnownKinds.stored().contains(kind) ? STORED_KIND_VERBS : virtualKindVerbs(kind))));
        if (group.isEmpty()) {
            resource(resources.addObject(), ServedNamespaces.PLURAL, "Namespace", false)
                    .set("verbs", verbs(List.of("get", "list")));
        }
        return Optional.of(node);
    }

    private static List<String> virtualKindVerbs(Kind<?> kind) {
        return kind.group().equals(Kind.POD_METRICS.group()) ? List.of("get", "list") : List.of("create");
    }

    private static ObjectNode resource(ObjectNode node, String plural, String kind, boolean namespaced) {
        node.put("name", plural)
                .put("singularName", kind.toLowerCase(Locale.ROOT))
                .put("namespaced", namespaced)
                .put("kind", kind);
        if (SHORT_NAMES.containsKey(plural)
                && !List.of(Kind.POD_METRICS.kind(), Kind.NODE_METRICS.kind()).contains(kind)) {
            node.putArray("shortNames").add(SHORT_NAMES.get(plural));
        }
        return node;
    }

    private static ArrayNode verbs(List<String> verbs) {
        ArrayNode array = WireFormat.empty().putArray("verbs");
        verbs.forEach(array::add);
        return array;
    }
}
