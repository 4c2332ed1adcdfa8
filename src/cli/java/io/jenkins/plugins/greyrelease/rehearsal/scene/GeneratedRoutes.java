package io.jenkins.plugins.greyrelease.rehearsal.scene;

import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.manifest.KnownKinds;
import io.jenkins.plugins.greyrelease.release.RouteName;
import io.jenkins.plugins.greyrelease.release.traffic.IngressController;
import io.jenkins.plugins.greyrelease.release.traffic.ProxyRules;
import io.jenkins.plugins.greyrelease.simulator.SimulatedCluster;
import io.jenkins.plugins.greyrelease.simulator.apiserver.ApiServer;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Generates routes that point to the Service of a {@link GeneratedApp}. A release that sets traffic weights needs such
 * routes.
 */
final class GeneratedRoutes {
    private GeneratedRoutes() {}

    /**
     * Creates missing routes. A route of an unknown kind is skipped, and the release later reports it as missing.
     *
     * @param routes the routes, each in the form {@code HTTPRoute/cart}
     */
    static void create(ApiServer server, GeneratedApp app, List<String> routes) {
        for (String route : routes) {
            RouteName parsed = RouteName.of(route);
            boolean isElsewhere = !parsed.namespace().isEmpty();
            ObjectMeta name = new ObjectMetaBuilder()
                    .withNamespace(isElsewhere ? parsed.namespace() : app.namespace())
                    .withName(parsed.name())
                    .build();
            if (KnownKinds.stored().stream()
                    .anyMatch(kind -> kind.kind().equals(parsed.kind())
                            && server.find(kind, name.getNamespace(), name.getName())
                                    .isPresent())) {
                continue;
            }
            Map<String, Object> service = new HashMap<>(Map.of("name", app.service(), "port", 80, "weight", 1));
            String host = app.service();
            if (isElsewhere) {
                service.put("namespace", app.namespace());
                host += "." + app.namespace() + ".svc.cluster.local";
                grant(server, app, parsed);
            }
            Map<String, Object> rules = Map.of("rules", List.of(Map.of("backendRefs", List.of(service))));
            Map<String, Object> destination = Map.of("destination", Map.of("host", host));
            switch (parsed.kind()) {
                case "HTTPRoute" -> create(server, Kind.HTTP_ROUTE, name, rules);
                case "GRPCRoute" -> create(server, Kind.GRPC_ROUTE, name, rules);
                case "VirtualService" ->
                    create(
                            server,
                            Kind.VIRTUAL_SERVICE,
                            name,
                            Map.of("http", List.of(Map.of("route", List.of(destination)))));
                case "Ingress" -> createIngress(server, name, app);
                case "ConfigMap" -> createRules(server, name, app);
                default -> {}
            }
        }
    }

    private static void create(
            ApiServer server, Kind<GenericKubernetesResource> kind, ObjectMeta name, Map<String, Object> spec) {
        GenericKubernetesResource route = new GenericKubernetesResource();
        route.setApiVersion(kind.apiVersion());
        route.setKind(kind.kind());
        route.setMetadata(name);
        route.setAdditionalProperty("spec", spec);
        server.create(SimulatedCluster.OWNER, kind, route);
    }

    private static void createIngress(ApiServer server, ObjectMeta name, GeneratedApp app) {
        Map<String, Object> backend = Map.of("service", Map.of("name", app.service(), "port", Map.of("number", 80)));
        Map<String, Object> path = Map.of("path", "/", "pathType", "Prefix", "backend", backend);
        Map<String, Object> rule = Map.of("host", name.getName() + ".example", "http", Map.of("paths", List.of(path)));
        name.setLabels(Map.of(IngressController.LABEL, IngressController.NGINX.word()));
        create(server, Kind.INGRESS, name, Map.of("rules", List.of(rule)));
    }

    /** Allows a Gateway API route in another namespace to point to the Services of the app's namespace. */
    private static void grant(ApiServer server, GeneratedApp app, RouteName route) {
        String name = route.namespace() + "." + route.kind().toLowerCase(Locale.ROOT);
        if (route.kind().endsWith("Route")
                && server.find(Kind.REFERENCE_GRANT, app.namespace(), name).isEmpty()) {
            Map<String, String> from =
                    Map.of("group", Kind.REFERENCE_GRANT.group(), "kind", route.kind(), "namespace", route.namespace());
            create(
                    server,
                    Kind.REFERENCE_GRANT,
                    new ObjectMetaBuilder()
                            .withNamespace(app.namespace())
                            .withName(name)
                            .build(),
                    Map.of("from", List.of(from), "to", List.of(Map.of("group", "", "kind", "Service"))));
        }
    }

    private static void createRules(ApiServer server, ObjectMeta name, GeneratedApp app) {
        server.create(
                SimulatedCluster.OWNER,
                Kind.CONFIG_MAP,
                new ConfigMapBuilder()
                        .withMetadata(name)
                        .editMetadata()
                        .addToLabels(ProxyRules.FOLLOWED_WITHIN, "10s")
                        .endMetadata()
                        .addToData(
                                ProxyRules.KEY,
                                "{\"" + app.name() + "\": {\"" + ProxyRules.ENDPOINTS + "\": [\"" + app.service()
                                        + ":80\"]}}")
                        .build());
    }
}
