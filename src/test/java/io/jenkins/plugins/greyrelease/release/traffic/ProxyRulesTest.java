package io.jenkins.plugins.greyrelease.release.traffic;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.jenkins.plugins.greyrelease.release.TrafficPolicy;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ProxyRulesTest {
    private static final VersionNames NAMES = new VersionNames("x7f2", Set.of("cart", "cart-admin"));
    private static final String WRITTEN = """
            {
              "search": {"endpoints": ["search.shop.svc:80"]},
              "cart" : { "endpoints":["cart.shop.svc:80"] , "timeout": 5.0},
              "admin": {"note": "\\u00e4 }{", "endpoints": ["cart-admin:8080"]}
            }
            """;

    private static final String DIVIDED = """
            {
              "search": {"endpoints": ["search.shop.svc:80"]},
              "cart" : {"release":{"id":"x7f2","stable":["cart-stable-x7f2.shop.svc:80"],\
            "canary":["cart-canary-x7f2.shop.svc:80"],"share":0.5}, "endpoints":["cart.shop.svc:80"] , "timeout": 5.0},
              "admin": {"release":{"id":"x7f2","stable":["cart-admin-stable-x7f2:8080"],\
            "canary":["cart-admin-canary-x7f2:8080"],"share":0.5},"note": "\\u00e4 }{", "endpoints": ["cart-admin:8080"]}
            }
            """;

    private static ConfigMap map(String rules) {
        return new ConfigMapBuilder()
                .withNewMetadata()
                .withName("edge-rules")
                .withNamespace("shop")
                .addToLabels(ProxyRules.FOLLOWED_WITHIN, "3s")
                .endMetadata()
                .addToData("rules.json", rules)
                .addToData("notes", "not ours")
                .build();
    }

    private static TrafficRoute<ConfigMap> read(ConfigMap map) {
        return new ProxyRules().read(map, NAMES);
    }

    private static String divided(String rules, Division division) {
        return read(map(rules)).divided(division).orElseThrow().getData().get("rules.json");
    }

    private static String joined(String rules) {
        return read(map(rules)).joined().orElseThrow().getData().get("rules.json");
    }

    @Test
    void splitAddsAReleaseMemberPerAppAndPreservesOtherText() {
        String divided = divided(WRITTEN, Division.of(5));
        assertThat(divided).isEqualTo(DIVIDED);
        assertThat(read(map(divided)).share()).hasValue(5);
        assertThat(read(map(divided)).divided(Division.of(5))).isEmpty();
        assertThat(joined(divided(divided, Division.of(1000)))).isEqualTo(WRITTEN);
    }

    @Test
    void matchesAndUsersAreWrittenAsProxiesNeedThem() {
        TrafficPolicy policy = new TrafficPolicy(
                true,
                List.of(),
                List.of(),
                List.of("cookie beta: 1"),
                "body uid",
                false,
                false,
                List.of(7),
                0,
                false,
                "",
                "");
        assertThat(divided("{\"cart\":{\"endpoints\":[\"cart:80\"]}}", Division.of(1000, policy, 1)))
                .contains("\"share\":100,\"match\":[{\"in\":\"cookie\",\"name\":\"beta\",\"value\":\"1\"}],"
                        + "\"users\":{\"in\":\"body\",\"name\":\"uid\",\"base\":10,\"below\":7}}");
    }

    /**
     * A proxy script that does not support {@code crc32Below} reads {@code below} instead. That field is 0, so such a
     * script keeps all users on the old version.
     */
    @Test
    void textIdsAreWrittenWithACrc32Threshold() {
        TrafficPolicy policy = new TrafficPolicy(
                true, List.of(), List.of(), List.of(), "cookie mail", false, true, List.of(25, 100), 0, false, "", "");
        String rules = "{\"cart\":{\"endpoints\":[\"cart:80\"]}}";
        String users = "\"users\":{\"in\":\"cookie\",\"name\":\"mail\",\"base\":10,\"below\":0,\"crc32Below\":";
        assertThat(divided(rules, Division.of(0, policy, 0))).contains(users + "0}");
        assertThat(divided(rules, Division.of(0, policy, 1))).contains(users + "1073741824}");
        assertThat(divided(rules, Division.of(0, policy, 2))).contains(users + "4294967296}");
    }

    @Test
    void concurrentEditsAreKeptWhenTheSplitIsRemoved() {
        String formatted = """
                {
                  "cart": {
                    "endpoints": ["cart:80"],
                    "release": {"id": "x7f2", "share": 5}
                  }
                }""";
        assertThat(joined(formatted)).isEqualTo("""
                {
                  "cart": {
                    "endpoints": ["cart:80"]
                  }
                }""");
        assertThat(joined("{\"cart\": {\"release\": {\"id\": \"x7f2\"}}}")).isEqualTo("{\"cart\": {}}");
        assertThat(read(map("{\"cart\": {\"release\": {\"id\": \"other\"}}}")).joined())
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "[]", "{\"cart\": 1}", "{\"cart\": {}} x", "{\"cart\": {", "{\"a\": {}, \"a\": {}}"})
    void invalidRulesAreReportedAndNotModified(String rules) {
        TrafficRoute<ConfigMap> route = read(map(rules));
        assertThat(route.unreadable().orElseThrow())
                .startsWith("cannot parse the rules in rules.json of ConfigMap/edge-rules");
        assertThat(route.problems(Division.of(0))).hasSize(1);
        assertThat(route.divided(Division.of(0))).isEmpty();
        assertThat(route.joined()).isEmpty();
    }

    @Test
    void rulesThatCannotBeSplitAreRejected() {
        String rules = "{\"cart\": {\"release\": {\"id\": \"old1\"}, \"endpoints\": [\"cart:80\", \"10.0.0.7:80\"]}}";
        ConfigMap map = map(rules);
        map.getMetadata().getLabels().put(ProxyRules.FOLLOWED_WITHIN, "soon");
        assertThat(String.join("\n", read(map).problems(Division.of(0))))
                .contains("followed-within of ConfigMap/edge-rules is 'soon', which is not a valid duration")
                .contains("include addresses other than the app's Services: cart:80, 10.0.0.7:80")
                .contains("leftover rules for 'cart' from release old1");
        assertThat(read(map(WRITTEN)).problems(new Division(0, 10, List.of(), Optional.empty())))
                .containsExactly(
                        "ConfigMap/edge-rules does not support mirroring requests to the new version. Remove 'mirror'");
    }

    @Test
    void followedWithinIsReadFromTheLabel() {
        assertThat(read(map(WRITTEN)).followedWithin()).isEqualTo(Duration.ofSeconds(3));
        assertThat(read(map(WRITTEN)).unreadable()).isEqualTo(Optional.empty());
    }
}
