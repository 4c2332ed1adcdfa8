package io.jenkins.plugins.greyrelease.release.traffic;

import static org.assertj.core.api.Assertions.assertThat;

import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.release.Release;
import io.jenkins.plugins.greyrelease.release.ReleaseHooks;
import io.jenkins.plugins.greyrelease.release.ReleaseResult;
import io.jenkins.plugins.greyrelease.release.TrafficPolicy;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Releases through the tcp and tls rules of a VirtualService. */
class ConnectionRulesTest {
    private static final String TO_CART = "route: [{destination: {host: cart}}]";
    private static final String TCP = "tcp: [{" + TO_CART + "}]";
    private static final String HTTP = "http: [{" + TO_CART + "}]";

    private final TrafficRig shop = new TrafficRig();

    private void virtualService(String rules) {
        shop.create(Kind.VIRTUAL_SERVICE, "cart", "{hosts: [cart], " + rules + "}");
    }

    /** The destinations of each rule for a protocol, such as {@code cart-stable=900 cart-canary=100}. */
    private List<String> rules(String protocol) {
        return JsonTrees.items(shop.get(Kind.VIRTUAL_SERVICE, "cart").at("/spec/" + protocol))
                .map(rule -> JsonTrees.items(rule.path("route"))
                        .map(each -> TrafficRig.withoutId(
                                        each.at("/destination/host").asText())
                                + (each.has("weight") ? "=" + each.get("weight") : ""))
                        .collect(Collectors.joining(" ")))
                .toList();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void tcpAndTlsRulesAreSplitAndRestored(boolean passes) {
        virtualService("tcp: [{match: [{port: 1}], route: [{destination: {host: search}}]}, {" + TO_CART + "}],"
                + " tls: [{match: [{sniHosts: [cart]}], route: [{destination: {host: cart}, weight: 3},"
                + " {destination: {host: search}, weight: 1}]}]");
        var before = shop.state();
        FakeGateway gateway = new FakeGateway(shop.rig, TrafficRig.CLUSTER);
        TrafficRig.Checking checking = shop.untilCheck(TrafficRig.weights());
        assertThat(rules("tcp")).containsExactly("search", "cart-stable=900 cart-canary=100");
        assertThat(rules("tls")).containsExactly("cart-stable=2700 cart-canary=300 search=1000");
        assertThat(shop.logged("the tls rules of VirtualService/cart split only new connections"))
                .isOne();
        if (passes) {
            checking.pass();
        } else {
            checking.fail();
        }
        assertThat(shop.state()).isEqualTo(before);
        assertThat(gateway.shares).contains(18L);
        assertThat(gateway.lost).isEmpty();
    }

    @Test
    void matchAndMirrorApplyOnlyToHttpRules() {
        virtualService(HTTP + ", tcp: [{route: [{destination: {host: cart}, weight: 1}]}]");
        var before = shop.state();
        TrafficRig.Checking checking = shop.untilCheck(new TrafficPolicy(
                true,
                List.of(),
                List.of(100, 1000),
                List.of("header X-Canary: yes"),
                "",
                false,
                false,
                List.of(),
                5,
                false,
                "",
                ""));
        assertThat(rules("http")).containsExactly("cart-canary", "cart-stable=900 cart-canary=100");
        assertThat(rules("tcp")).containsExactly("cart-stable=900 cart-canary=100");
        assertThat(shop.logged("follow only the weights, and ignore 'match' and 'mirror'"))
                .isOne();
        checking.pass();
        assertThat(shop.state()).isEqualTo(before);
    }

    @Test
    void requestOptionsAreRejectedWithoutAnHttpRule() {
        virtualService(TCP);
        assertThat(shop.rejection(TrafficRig.users())).contains("has only tcp or tls rules", "Remove 'users'");
        assertThat(shop.rejection(TrafficRig.blueGreen("header X-Canary: yes")))
                .contains("'match' requires a route", "has only tcp or tls rules");
    }

    @Test
    void aTcpRuleForASharedServiceDoesNotPreventAReleaseByHttpRules() {
        shop.create(Kind.SERVICE, "all", "{selector: {site: shop}, ports: [{port: 9000}]}");
        virtualService(HTTP + ", tcp: [{route: [{destination: {host: all}}]}]");
        TrafficRig.Checking checking = shop.untilCheck(TrafficRig.weights("header X-Canary: yes"));
        assertThat(rules("tcp")).containsExactly("all");
        assertThat(shop.logged("rules of VirtualService/cart for service/all are not split"))
                .isOne();
        checking.pass();
    }

    @Test
    void besideAnotherRouteATcpRouteIsSplitOnlyIfItIsListed() {
        shop.route("cart", TrafficRig.rule("/", "cart"));
        virtualService(TCP);
        TrafficRig.Checking unlisted = shop.untilCheck(TrafficRig.weights());
        assertThat(rules("tcp")).containsExactly("cart");
        assertThat(shop.logged("list 'VirtualService/cart' and the other routes in 'routes'"))
                .isOne();
        unlisted.fail();

        TrafficRig.Checking listed = shop.untilCheck(TrafficRig.through("HTTPRoute/cart", "VirtualService/cart"));
        assertThat(rules("tcp")).containsExactly("cart-stable=900 cart-canary=100");
        listed.pass();
    }

    @Test
    void aBlueGreenReleaseStillSwitchesTheService() {
        virtualService(TCP);
        TrafficRig.Checking checking = shop.untilCheck(TrafficRig.blueGreen());
        assertThat(rules("tcp")).containsExactly("cart");
        assertThat(shop.get(Kind.SERVICE, "cart").at("/spec/selector").has("pod-template-hash"))
                .isTrue();
        checking.pass();
    }

    /** Earlier versions of the program split only the http rules, and recorded only those rules in the annotation. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aReleaseThatHasSplitOnlyTheHttpRulesIsResumed(boolean passes) {
        virtualService(HTTP);
        TrafficPolicy policy = TrafficRig.weights("header X-Canary: yes");
        Release first = shop.untilCheck(policy).release();
        shop.rig.until(first.detach()::isDone);
        shop.edit(Kind.VIRTUAL_SERVICE, "cart", route -> route.withObject("/spec")
                .set("tcp", TrafficRig.yaml("[{" + TO_CART + "}]")));
        shop.rig.judge = batch -> CompletableFuture.completedFuture(
                passes ? new ReleaseHooks.Verdict.Passed() : new ReleaseHooks.Verdict.Rejected("errors"));
        assertThat(shop.rig.end(shop.rig.rerun(shop.spec("cart", policy))).outcome())
                .isEqualTo(passes ? ReleaseResult.Outcome.RELEASED : ReleaseResult.Outcome.ROLLED_BACK);
        assertThat(rules("http")).containsExactly("cart");
        assertThat(rules("tcp")).containsExactly("cart");
    }
}
