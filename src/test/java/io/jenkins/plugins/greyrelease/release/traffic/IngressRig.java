package io.jenkins.plugins.greyrelease.release.traffic;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Sets;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.release.Rig;
import io.jenkins.plugins.greyrelease.release.TrafficPolicy;
import io.jenkins.plugins.greyrelease.release.state.ReleaseLabels;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import io.jenkins.plugins.greyrelease.runtime.Json;
import io.jenkins.plugins.greyrelease.simulator.apiserver.StoredChange;
import io.jenkins.plugins.greyrelease.simulator.gateway.IngressRules;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Creates Ingresses in a {@link TrafficRig}, and checks these rules in addition to the rig's invariants:
 *
 * <ul>
 *   <li>No request reaches a Service without endpoints, although the controller applies changes late.
 *   <li>When a release changes a backend of an ingress-nginx Ingress, the old and the new Service are both in the
 *       controller's list of backends for some time before and after the change.
 *   <li>No Ingress of a release adds a path to the controller's catch-all server.
 *   <li>A target group receives its first requests only after it has existed and had endpoints for some time.
 * </ul>
 */
final class IngressRig {
    static final String NGINX = "nginx.ingress.kubernetes.io/";
    static final String ALB = "alb.ingress.kubernetes.io/";

    private static final Duration RELOAD = Duration.ofSeconds(5);
    private static final Duration REGISTRATION = Duration.ofSeconds(40);
    private static final Pattern SERVICE_NAME = Pattern.compile("(?:\"name|serviceName\\\\)\":\\\\?\"([a-z0-9-]+)");

    final TrafficRig shop = new TrafficRig();
    final Rig rig = shop.rig;
    final FakeGateway gateway = new FakeGateway(rig, TrafficRig.CLUSTER);

    private final List<String> faults = new ArrayList<>();
    private final Map<String, Duration> loadedSince = new HashMap<>();
    private final Map<String, Duration> servingSince = new HashMap<>();
    private final Map<String, Duration> replacedAt = new HashMap<>();

    IngressRig() {
        for (IngressController each : IngressController.values()) {
            ingressClass(className(each), each.id());
        }
        shop.server.observe(this::stored);
    }

    static String className(IngressController controller) {
        return controller.name().toLowerCase(Locale.ROOT);
    }

    void ingressClass(String name, String controller) {
        shop.server.create(
                Rig.OWNER,
                Kind.INGRESS_CLASS,
                object(Kind.INGRESS_CLASS, "{name: " + name + "}", "{controller: " + controller + "}"));
    }

    /** Creates an Ingress for the host {@code NAME.example}. */
    void ingress(String name, String className, Map<String, String> annotations, String... paths) {
        GenericKubernetesResource ingress = object(
                Kind.INGRESS,
                "{name: " + name + ", namespace: " + Rig.NS + "}",
                "{ingressClassName: " + className + ", rules: [{host: " + name + ".example, http: {paths: ["
                        + String.join(", ", paths) + "]}}]}");
        ingress.getMetadata().setAnnotations(new TreeMap<>(annotations));
        shop.server.create(Rig.OWNER, Kind.INGRESS, ingress);
    }

    /** Creates the Ingress {@code shop}, which leads to both apps. */
    IngressRig with(IngressController controller) {
        Map<String, String> annotations = controller == IngressController.ALB
                ? Map.of(ALB + "target-type", "ip", ALB + "conditions.cart", "[{\"field\": \"source-ip\"}]")
                : Map.of(NGINX + "load-balance", "ewma", "cert-manager.io/issuer", "acme");
        ingress("shop", className(controller), annotations, path("/cart", "cart"), path("/search", "search"));
        return this;
    }

    static String path(String path, String service) {
        return "{path: " + path + ", pathType: Prefix, backend: {service: {name: " + service
                + ", port: {number: 80}}}}";
    }

    /** A policy for the Ingress {@code shop}. The weights are in tenths of a percent. */
    static TrafficPolicy traffic(List<Integer> weights, String... match) {
        return traffic(List.of("Ingress/shop"), weights, match);
    }

    static TrafficPolicy traffic(List<String> routes, List<Integer> weights, String... match) {
        return new TrafficPolicy(true, routes, weights, List.of(match), "", false, false, List.of(), 0, false, "", "");
    }

    private static GenericKubernetesResource object(Kind<?> kind, String metadata, String spec) {
        return Json.convertValue(
                TrafficRig.yaml("{apiVersion: " + kind.apiVersion() + ", kind: " + kind.kind() + ", metadata: "
                        + metadata + ", spec: " + spec + "}"),
                GenericKubernetesResource.class);
    }

    /** The stored Ingress with this name, which is given without the release ID. */
    Ingress get(String name) {
        return shop.server.list(Kind.INGRESS, Rig.NS, null).stream()
                .map(Ingress::new)
                .filter(each -> each.name().matches(name + "(-[a-z0-9]{5})?"))
                .findFirst()
                .orElseThrow();
    }

    /** Where the requests for a path go, without release IDs: {@code cart-canary=10.0}. */
    List<String> shares(String ingress, String path) {
        return IngressRules.of(shop.server.list(Kind.INGRESS, Rig.NS, null)).stream()
                .filter(each ->
                        each.ingress().equals(ingress) && each.condition().isEmpty())
                .filter(each -> each.entry().path("path").asText().equals(path))
                .flatMap(each -> each.backends().stream())
                .map(each -> TrafficRig.withoutId(each.service()) + "=" + Math.round(each.share() * 1000) / 10.0)
                .toList();
    }

    private void stored(StoredChange<?> change) {
        Duration now = rig.time.elapsed();
        if (change.object() instanceof EndpointSlice slice) {
            boolean serves = change.after() != null
                    && slice.getEndpoints().stream()
                            .anyMatch(each -> each.getConditions().getReady());
            servingSince.compute(
                    Workloads.label(slice, "kubernetes.io/service-name"),
                    (name, since) -> serves ? Objects.requireNonNullElse(since, now) : null);
        } else if (change.kind().equals(Kind.INGRESS)) {
            if (ReleaseLabels.MANAGER.equals(change.who())
                    && change.before() instanceof GenericKubernetesResource before
                    && change.after() instanceof GenericKubernetesResource after
                    && !VersionServices.isGenerated(after)) {
                checkChange(before, after, now);
            }
            trackLoadedServices(now, ReleaseLabels.MANAGER.equals(change.who()));
            IngressRules.of(shop.server.list(Kind.INGRESS, Rig.NS, null)).stream()
                    .filter(path -> path.ingress().contains("-standby-"))
                    .forEach(path -> faults.add(now + ": " + path.ingress() + " serves " + path.entry()));
        }
    }

    private void checkChange(GenericKubernetesResource before, GenericKubernetesResource after, Duration now) {
        boolean isAlb = IngressController.className(after).equals("alb");
        for (String service : Sets.difference(receiving(after), receiving(before))) {
            boolean isReady = isAlb
                    ? isOlder(loadedSince.get(service), REGISTRATION)
                            && (!service.contains("-") || isOlder(servingSince.get(service), REGISTRATION))
                    : isOlder(loadedSince.get(service), RELOAD);
            if (!isReady) {
                faults.add(now + ": " + service + " receives requests before the controller has loaded it");
            }
        }
        Sets.difference(receiving(before), receiving(after)).forEach(service -> replacedAt.put(service, now));
        if (isAlb) {
            replacedAt.clear();
        }
    }

    private boolean isOlder(Duration since, Duration age) {
        return since != null && rig.time.elapsed().minus(since).compareTo(age) >= 0;
    }

    private static Set<String> receiving(GenericKubernetesResource ingress) {
        return IngressRules.backends(ingress).stream()
                .map(IngressRules.Backend::service)
                .collect(Collectors.toSet());
    }

    private void trackLoadedServices(Duration now, boolean byRelease) {
        Set<String> loaded = shop.server.list(Kind.INGRESS, Rig.NS, null).stream()
                .flatMap(each ->
                        SERVICE_NAME.matcher(Json.valueToTree(each).toString()).results())
                .map(result -> result.group(1))
                .collect(Collectors.toSet());
        replacedAt.forEach((service, at) -> {
            if (byRelease && loadedSince.containsKey(service) && !loaded.contains(service) && !isOlder(at, RELOAD)) {
                faults.add(now + ": " + service + " is unloaded before the controller has reloaded");
            }
        });
        loadedSince.keySet().retainAll(loaded);
        loaded.forEach(service -> loadedSince.putIfAbsent(service, now));
    }

    /** Asserts that no rule was broken, and that the release has left no Ingress or Service behind. */
    void assertClean(String context) {
        rig.settled();
        gateway.follow();
        Supplier<String> description = () -> context + "\n" + rig.tail();
        assertThat(faults).as(description).isEmpty();
        assertThat(gateway.lost).as(description).isEmpty();
        assertThat(Json.valueToTree(shop.server.list(Kind.INGRESS, Rig.NS, null))
                        .findValues("spec")
                        .toString())
                .as(description)
                .doesNotContain("-stable-", "-canary-", "grey-");
        assertThat(shop.names(Kind.SERVICE)).as(description).containsExactly("cart", "search");
    }
}
