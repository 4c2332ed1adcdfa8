package io.jenkins.plugins.greyrelease.release.traffic;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.release.TrafficPolicy;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the rules that the members of a traffic lane write to their routes, and the routes that preflight rejects. */
class LaneRoutesTest {
    private static final TrafficPolicy ENTRY = entry(TrafficRig.weights());
    private static final TrafficPolicy FOLLOWER = TrafficPolicy.following("checkout", List.of());

    private static final String REMOVES =
            "[{type: RequestHeaderModifier, requestHeaderModifier: {remove: [X-Grey-Lane]}}]";
    private static final String SETS =
            "[{type: RequestHeaderModifier, requestHeaderModifier: {set: [{name: X-Grey-Lane, value: checkout}]}}]";

    private final TrafficRig shop = new TrafficRig();

    private static TrafficPolicy entry(TrafficPolicy policy) {
        return policy.marking("checkout", policy.routes());
    }

    /** Returns the spec of the route {@code cart} during the first check. The release must restore the route. */
    private JsonNode duringCheck(Kind<?> kind, TrafficPolicy policy, boolean passes) {
        Map<String, List<JsonNode>> before = shop.state();
        TrafficRig.Checking checking = shop.untilCheck(policy);
        JsonNode spec = TrafficRig.yaml(
                TrafficRig.withoutId(shop.get(kind, "cart").path("spec").toString()));
        if (passes) {
            checking.pass();
        } else {
            checking.fail();
        }
        assertThat(shop.state()).isEqualTo(before);
        return spec;
    }

    private static void assertYaml(JsonNode actual, String expected) {
        assertThat(actual).isEqualTo(TrafficRig.yaml(expected));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void httpRouteOfTheEntryMarksOnlyRequestsForTheNewVersion(boolean passes) {
        shop.route("cart", TrafficRig.rule("/", "cart"));

        JsonNode refs = duringCheck(Kind.HTTP_ROUTE, ENTRY, passes).at("/rules/0/backendRefs");

        assertThat(refs.at("/0/name").asText()).isEqualTo("cart-stable");
        assertYaml(refs.at("/0/filters"), REMOVES);
        assertThat(refs.at("/1/name").asText()).isEqualTo("cart-canary");
        assertYaml(refs.at("/1/filters"), SETS);
    }

    @Test
    void httpRouteKeepsTheHeaderChangesOfItsBackend() {
        shop.route(
                "cart",
                "{backendRefs: [{name: cart, port: 80, filters: [{type: RequestHeaderModifier,"
                        + " requestHeaderModifier: {set: [{name: A, value: b}], remove: [C]}}]}]}");

        JsonNode refs = duringCheck(Kind.HTTP_ROUTE, ENTRY, true).at("/rules/0/backendRefs");

        assertThat(refs).allSatisfy(ref -> assertThat(ref.path("filters")).hasSize(1));
        assertYaml(
                refs.at("/0/filters/0/requestHeaderModifier"),
                "{set: [{name: A, value: b}], remove: [C, X-Grey-Lane]}");
        assertYaml(
                refs.at("/1/filters/0/requestHeaderModifier"),
                "{set: [{name: A, value: b}, {name: X-Grey-Lane, value: checkout}], remove: [C]}");
    }

    @Test
    void rulesForUsersMarkLikeTheWeights() {
        shop.route("cart", TrafficRig.rule("/", "cart"));

        JsonNode spec = duringCheck(Kind.HTTP_ROUTE, entry(TrafficRig.users()), true);

        assertThat(spec.findValues("backendRefs").stream().flatMap(JsonTrees::items))
                .hasSizeGreaterThan(2)
                .allSatisfy(ref -> assertYaml(
                        ref.path("filters"), ref.path("name").asText().equals("cart-canary") ? SETS : REMOVES));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void httpRouteOfAFollowerSendsOnlyMarkedRequestsToTheNewVersion(boolean passes) {
        shop.route("cart", TrafficRig.rule("/", "cart"));

        JsonNode rules = duringCheck(Kind.HTTP_ROUTE, FOLLOWER, passes).path("rules");

        assertThat(rules.at("/0/backendRefs").findValuesAsText("weight")).containsExactly("1000", "0");
        assertYaml(rules.at("/1/matches/0/headers"), "[{type: Exact, name: X-Grey-Lane, value: checkout}]");
        assertThat(rules.at("/1/backendRefs").findValuesAsText("name")).containsExactly("cart-canary");
        assertThat(rules.findValues("requestHeaderModifier")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void virtualServiceOfTheEntryMarksOnlyRequestsForTheNewVersion(boolean passes) {
        shop.virtualService("{route: [{destination: {host: cart}}]}");

        assertYaml(
                duringCheck(Kind.VIRTUAL_SERVICE, ENTRY, passes).at("/http/0/route"),
                "[{destination: {host: cart-stable}, weight: 900, headers: {request: {remove: [x-grey-lane]}}},"
                        + " {destination: {host: cart-canary}, weight: 100,"
                        + " headers: {request: {set: {x-grey-lane: checkout}}}}]");
    }

    @ParameterizedTest
    @ValueSource(strings = {"{request: {set: {a: b}, remove: [c]}}", "{response: {set: {a: b}}}"})
    void virtualServiceKeepsTheHeaderChangesOfItsDestination(String headers) {
        shop.virtualService("{route: [{destination: {host: cart}, headers: " + headers + "}]}");

        assertThat(duringCheck(Kind.VIRTUAL_SERVICE, ENTRY, true).at("/http/0/route"))
                .hasSize(2)
                .allSatisfy(ref -> assertThat(ref.toString()).contains("\"a\":\"b\"", "x-grey-lane"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void virtualServiceOfAFollowerMatchesTheMarkFirst(boolean passes) {
        shop.virtualService("{route: [{destination: {host: cart}}]}");

        assertYaml(
                duringCheck(Kind.VIRTUAL_SERVICE, FOLLOWER, passes).path("http"),
                "[{match: [{headers: {x-grey-lane: {exact: checkout}}}], route: [{destination: {host: cart-canary}}]},"
                        + " {route: [{destination: {host: cart-stable}, weight: 1000},"
                        + " {destination: {host: cart-canary}, weight: 0}]}]");
    }

    @Test
    void rejectsAnIngressAsTheEntry() {
        IngressRig ingress = new IngressRig().with(IngressController.NGINX);

        assertThat(ingress.shop.rejection(entry(IngressRig.traffic(List.of(100, 1000)))))
                .contains("Ingress/shop cannot be the entry of a traffic lane");
    }

    @Test
    void rejectsAGrpcRouteAsTheEntry() {
        shop.create(Kind.GRPC_ROUTE, "cart", "{rules: [{backendRefs: [{name: cart, port: 80}]}]}");

        assertThat(shop.rejection(ENTRY)).contains("GRPCRoute/cart cannot be the entry of a traffic lane");
    }

    @Test
    void rejectsTcpRulesForAllMembers() {
        shop.create(Kind.VIRTUAL_SERVICE, "cart", "{hosts: [cart], tcp: [{route: [{destination: {host: cart}}]}]}");

        assertThat(shop.rejection(ENTRY)).contains("VirtualService/cart cannot be the entry of a traffic lane");
        assertThat(shop.rejection(FOLLOWER)).contains("VirtualService/cart");
    }

    @Test
    void onlyTheEntryNeedsAGatewayThatSetsHeadersForOneBackend() {
        new FakeGateway(shop.rig, TrafficRig.CLUSTER).supports(GatewayFeatures.QUERY);
        shop.route("cart", TrafficRig.rule("/", "cart"));

        assertThat(shop.rejection(ENTRY)).contains(GatewayFeatures.BACKEND_HEADERS);
        shop.untilCheck(FOLLOWER).pass();
    }

    @Test
    void rejectsAnEntryWhoseRuleChangesTheHeader() {
        shop.route("cart", "{filters: " + REMOVES + ", backendRefs: [{name: cart, port: 80}]}");

        assertThat(shop.rejection(ENTRY)).contains("HTTPRoute/cart already uses the header X-Grey-Lane");
    }

    /** The next member would not get the mark. */
    @Test
    void rejectsAFollowerWhoseRuleChangesTheHeader() {
        shop.route("cart", "{filters: " + REMOVES + ", backendRefs: [{name: cart, port: 80}]}");

        assertThat(shop.rejection(FOLLOWER)).contains("HTTPRoute/cart already uses the header X-Grey-Lane");
    }

    /** The release would take the user's filter for a mark, and remove it when it restores the route. */
    @Test
    void rejectsABackendThatChangesTheHeaderEvenWithoutALane() {
        shop.route("cart", "{backendRefs: [{name: cart, port: 80, filters: " + REMOVES + "}]}");

        assertThat(shop.rejection(TrafficRig.weights())).contains("HTTPRoute/cart already uses the header X-Grey-Lane");
    }

    @Test
    void aRuleCanChangeTheHeaderWithoutALane() {
        shop.route("cart", "{filters: " + REMOVES + ", backendRefs: [{name: cart, port: 80}]}");

        assertYaml(duringCheck(Kind.HTTP_ROUTE, TrafficRig.weights(), true).at("/rules/0/filters"), REMOVES);
    }
}
