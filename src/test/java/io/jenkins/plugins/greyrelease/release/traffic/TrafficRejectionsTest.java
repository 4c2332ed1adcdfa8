package io.jenkins.plugins.greyrelease.release.traffic;

import static org.assertj.core.api.Assertions.assertThat;

import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.release.TrafficPolicy;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Preflight rejects traffic settings that cannot take effect, and reports the actual cause. */
class TrafficRejectionsTest {
    private final TrafficRig shop = new TrafficRig();

    @Test
    void rejectsASecondConditionOnTheSameHeader() {
        shop.route("cart", "{matches: [{headers: [{name: cookie, value: a}]}], backendRefs: [{name: cart, port: 80}]}");
        shop.virtualService("{match: [{headers: {cookie: {regex: b}}}], route: [{destination: {host: cart}}]}");

        assertThat(shop.rejection(TrafficRig.users()))
                .contains("HTTPRoute/cart already has a condition on the header Cookie")
                .contains("VirtualService/cart already has a condition on the header Cookie");
    }

    @Test
    void rejectsAQueryParameterInAGrpcRoute() {
        shop.create(Kind.GRPC_ROUTE, "cart", "{rules: [{backendRefs: [{name: cart, port: 80}]}]}");

        assertThat(shop.rejection(TrafficRig.weights("query canary: 1")))
                .contains("GRPCRoute/cart cannot match a query parameter");
    }

    @Test
    void rejectsARouteThatExceedsAnApiServerLimit() {
        String refs = IntStream.rangeClosed(1, 9)
                .mapToObj(port -> "{name: cart, port: " + port + "}")
                .collect(Collectors.joining(", "));
        shop.route("cart", "{backendRefs: [" + refs + "]}");

        assertThat(shop.rejection(TrafficRig.weights()))
                .contains("rejected the request to update HTTPRoute/cart", "backendRefs");
    }

    @Test
    void rejectsAMirrorThatWouldCopyAnotherAppsRequests() {
        shop.virtualService(
                "{route: [{destination: {host: cart}, weight: 50}, {destination: {host: search}, weight: 50}]}");

        assertThat(shop.rejection(new TrafficPolicy(
                        true, List.of(), List.of(), List.of(), "", false, false, List.of(), 5, false, "", "")))
                .contains(
                        "also routes to service/search, and 'mirror' would also send this app copies of the requests for those backends");
    }

    @Test
    void rejectsASpecifiedRouteOfAnotherApp() {
        shop.route("cart", TrafficRig.rule("/", "cart"));
        shop.route("search", TrafficRig.rule("/search", "search"));
        List<String> both = List.of("HTTPRoute/cart", "HTTPRoute/search");

        assertThat(shop.rejection(new TrafficPolicy(
                        true, both, List.of(), List.of(), "", false, false, List.of(), 0, false, "", "")))
                .contains("route HTTPRoute/search sends no requests to a Service of the app");
    }

    @Test
    void rejectsRoutesThatCannotBeSplit() {
        shop.create(Kind.INGRESS, "web", "{defaultBackend: {service: {name: cart, port: {number: 80}}}}");
        shop.route("cart", "{backendRefs: [{name: cart, port: 80, weight: 0}, {name: search, port: 80}]}");
        shop.create(
                Kind.VIRTUAL_SERVICE,
                "cart",
                "{hosts: [cart], tcp: [{route: [{destination: {host: cart, subset: v8}}]}],"
                        + " http: [{route: [{destination: {host: cart, subset: v9}}]}]}");

        assertThat(shop.rejection(TrafficRig.weights()))
                .contains(
                        "Ingress/web, which routes to the app, is used only if",
                        "HTTPRoute/cart gives service/cart a weight of 0",
                        "routes to subset v8 of service/cart, but no DestinationRule",
                        "routes to subset v9 of service/cart, but no DestinationRule");
    }

    @Test
    void rejectsAMatchInABlueGreenReleaseWithoutARoute() {
        assertThat(shop.rejection(TrafficRig.blueGreen("header X-Canary: yes"))).contains("'match' requires a route");
    }

    @Test
    void rejectsAnInvalidFollowedWithinLabel() {
        shop.route("cart", TrafficRig.rule("/", "cart"));
        shop.edit(Kind.HTTP_ROUTE, "cart", route -> route.withObject("/metadata/labels")
                .put(PropagationDelayLabel.LABEL, "slow"));

        assertThat(shop.rejection(TrafficRig.weights()))
                .contains("of HTTPRoute/cart is 'slow', which is not a valid duration");
    }
}
