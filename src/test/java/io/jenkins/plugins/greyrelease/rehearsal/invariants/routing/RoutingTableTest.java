package io.jenkins.plugins.greyrelease.rehearsal.invariants.routing;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RoutingTableTest {
    private static final Map<String, String> REQUEST = Map.of(
            "host", "a.example",
            "path", "/api/cart",
            "method", "GET",
            "service", "shop.Cart",
            "header a", "1",
            "header b", "2",
            "query q", "1");

    private final List<ParsedRoute> routes = new ArrayList<>();

    /** Adds a route that is newer than all routes added before it. */
    private void route(String kind, String spec) {
        JsonNode json = Serialization.unmarshal("---\n" + spec, JsonNode.class);
        routes.add(new ParsedRoute(kind, "shop", "route-" + (9 - routes.size()), "time " + routes.size(), json));
    }

    private void gatewayRoute(String kind, String fields, String match, String service) {
        route(
                kind,
                "{parentRefs: [{name: web}], %s rules: [{matches: [%s], backendRefs: [{name: %s}]}]}"
                        .formatted(fields, match, service));
    }

    private List<String> selected() {
        RoutingTable table = new RoutingTable(routes);
        return table.select(new SampleRequest(table.listeners().iterator().next(), REQUEST)).stream()
                .flatMap(rule -> rule.destinations().stream())
                .map(each -> each.service() + " " + each.share())
                .toList();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            HTTPRoute | {path: {value: /api/cart}, method: GET}             | {path: {type: Exact, value: /api/cart}}
            HTTPRoute | {path: {value: /}, method: GET}                     | {path: {value: /api}}
            HTTPRoute | {path: {value: /api/ca}}                            | {path: {value: /}}
            HTTPRoute | {headers: [{name: A, value: 1}]}                    | {method: GET}
            HTTPRoute | {queryParams: [{name: q, value: 1}]}                | {headers: [{name: A, value: 1}]}
            HTTPRoute | {}                                                  | {queryParams: [{name: q, value: 1}]}
            GRPCRoute | {headers: [{name: a, value: 1}]}                    | {method: {service: shop.Cart}}
            GRPCRoute | {headers: [{name: a, value: 1}]} | {headers: [{name: a, value: 1}, {name: b, value: 2}]}
            """)
    void moreSpecificMatchWinsAcrossRoutes(String kind, String loser, String winner) {
        gatewayRoute(kind, "", loser, "loser");
        gatewayRoute(kind, "", winner, "winner");

        assertThat(selected()).containsExactly("winner 1.0");
    }

    @Test
    void hostNameRanksBeforePathAndOlderRouteWinsTies() {
        gatewayRoute("HTTPRoute", "hostnames: ['*.example'],", "{path: {value: /api}}", "wildcard");
        gatewayRoute("HTTPRoute", "hostnames: [a.example],", "{}", "older");
        gatewayRoute("HTTPRoute", "hostnames: [a.example],", "{}", "younger");

        assertThat(selected()).containsExactly("older 1.0");
    }

    @Test
    void istioTakesTheFirstMatchAndReadsAMissingWeightAsZero() {
        route("VirtualService", """
                hosts: [cart]
                http:
                - {match: [{withoutHeaders: {a: {exact: '1'}}}], route: [{destination: {host: excluded}}]}
                - match: [{uri: {prefix: /a}}]
                  route: [{destination: {host: cart.shop.svc.cluster.local}, weight: 5}, {destination: {host: standby}}]
                - {match: [{uri: {exact: /api/cart}}], route: [{destination: {host: later}}]}
                """);

        assertThat(selected()).containsExactly("cart 1.0");
    }

    @Test
    void rulesAfterAnIstioCatchAllGetNoSamplesButStillReferToTheirBackends() {
        route("VirtualService", """
                hosts: [cart]
                http:
                - {route: [{destination: {host: first}}]}
                - {match: [{uri: {prefix: /late}}], route: [{destination: {host: late}}]}
                """);
        RoutingTable table = new RoutingTable(routes);

        assertThat(SampleRequest.of(table, table, rule -> true)).hasSize(1);
        assertThat(routes.get(0).destinations())
                .extracting(Rule.Destination::service)
                .contains("late");
    }

    @Test
    void samplesCombineTheCookiesOfTwoRules() {
        String cookie = "{headers: [{name: Cookie, type: RegularExpression, value: '^(.*; *)?%s(;.*)?$'}]}";
        gatewayRoute("HTTPRoute", "", cookie.formatted("beta=1"), "one");
        gatewayRoute("HTTPRoute", "", cookie.formatted("uid=[^;]*0[0-4]"), "other");
        RoutingTable table = new RoutingTable(routes);

        assertThat(SampleRequest.of(table, table, rule -> true))
                .extracting(request -> request.attributes().get("header cookie"))
                .containsExactlyInAnyOrder("beta=1", "uid=04", "beta=1; uid=04");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"^(.*0[0-9]|[0-9])$", "(?i)v\\d{2,3}\\.\\w+?", "(?:a|b)+[^/\\]]\\+", "/api/.+/(?<id>[a-f]{8})"})
    void exampleMatchesItsExpression(String expression) {
        assertThat(RegexExample.of(expression)).matches(expression);
    }
}
