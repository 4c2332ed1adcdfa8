package io.jenkins.plugins.greyrelease.release.traffic;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.jenkins.plugins.greyrelease.kube.DeleteOptions;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.kube.Selector;
import io.jenkins.plugins.greyrelease.release.Release;
import io.jenkins.plugins.greyrelease.release.Release.Command;
import io.jenkins.plugins.greyrelease.release.ReleaseResult.Outcome;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec.OnFailure;
import io.jenkins.plugins.greyrelease.release.Rig;
import io.jenkins.plugins.greyrelease.release.TrafficPolicy;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests a traffic release alongside other apps, and with concurrent user edits of the same objects. */
class NeighboursTest {
    private static final String CART = TrafficRig.rule("/", "cart");
    private static final String SPLIT =
            "{backendRefs: [{name: search, port: 80, weight: 90}, {name: cart, port: 80, weight: 10}]}";
    private static final String EXPORT =
            "{matches: [{queryParams: [{name: format, value: csv}]}]," + " backendRefs: [{name: search, port: 80}]}";
    private static final String TESTERS = "header X-Canary: yes";

    private final TrafficRig shop = new TrafficRig();

    @Test
    void anAppThatSharesALabelIsNotTouched() {
        shop.route("cart", CART);
        shop.route("search", TrafficRig.rule("/search", "search"));
        JsonNode search = shop.get(Kind.HTTP_ROUTE, "search");
        var before = shop.state();

        TrafficRig.Checking release = shop.untilCheck(TrafficRig.weights());

        assertThat(shop.names(Kind.SERVICE)).containsExactlyInAnyOrder("cart", "cart-stable", "cart-canary", "search");
        release.pass();
        assertThat(shop.get(Kind.HTTP_ROUTE, "search")).isEqualTo(search);
        assertThat(shop.state()).isEqualTo(before);
    }

    private void addSecondDeploymentBehindCart() {
        shop.server.create(
                Rig.OWNER,
                Kind.DEPLOYMENT,
                TrafficRig.deployment("cart-next", Map.of("app", "cart", "site", "shop", "version", "v2")));
        shop.rig.time.advance(Duration.ofMinutes(1));
    }

    @Test
    void aServiceThatAlsoSelectsAnotherDeploymentIsRejected() {
        addSecondDeploymentBehindCart();
        assertThat(shop.rejection(TrafficRig.blueGreen()))
                .contains("service/cart also selects the pods of deployment/cart-next");

        shop.route("cart", CART);
        assertThat(shop.rejection(TrafficRig.weights()))
                .contains("HTTPRoute/cart routes to service/cart, which also selects the pods of deployment/cart-next");
    }

    @Test
    void aDeploymentThatJoinsTheServiceAfterPreflightPausesTheRelease() {
        shop.route("cart", CART);
        Release release = shop.rig.start(shop.spec("cart", TrafficRig.weights()));
        shop.rig.untilLogged("WROTE");
        release.command(Command.PAUSE, "ops");
        addSecondDeploymentBehindCart();

        release.command(Command.RESUME, "ops");
        shop.rig.untilLogged("also selects the pods of deployment/cart-next");

        assertThat(shop.rig.pods(TrafficRig.CLUSTER, "cart:v2")).isZero();
        shop.server.delete(Rig.OWNER, Kind.DEPLOYMENT, Rig.NS, "cart-next", DeleteOptions.BACKGROUND);
        shop.rig.time.advance(Duration.ofMinutes(2));
        assertThat(shop.rig.end(release).outcome()).as(shop.rig::tail).isEqualTo(Outcome.RELEASED);
    }

    @Test
    void aWorkloadWithoutTheNamedPortIsNotBehindTheService() {
        Service service = shop.server.get(Kind.SERVICE, Rig.NS, "cart");
        Service named = new ServiceBuilder(service)
                .editSpec()
                .editFirstPort()
                .withNewTargetPort("http")
                .endPort()
                .endSpec()
                .build();
        Map<String, String> labels = Map.of("app", "cart", "site", "shop");
        Neighbour worker = new Neighbour("deployment/worker", labels, Optional.of(Set.of("metrics")));

        assertThat(worker.isBehind(named, Map.of())).isFalse();
        assertThat(worker.isBehind(service, Map.of())).isTrue();
    }

    @Test
    void onlyTheSubsetOfTheAppIsDivided() {
        addSecondDeploymentBehindCart();
        shop.create(
                Kind.DESTINATION_RULE,
                "cart",
                "{host: cart, subsets: [{name: v1, labels: {version: v1}}, {name: v2, labels: {version: v2}}]}");
        shop.virtualService("{route: [{destination: {host: cart, subset: v1}, weight: 75},"
                + " {destination: {host: cart, subset: v2}, weight: 25}]}");
        var before = shop.state();

        TrafficRig.Checking release = shop.untilCheck(TrafficRig.weights());

        assertThat(TrafficRig.yaml(TrafficRig.withoutId(shop.get(Kind.VIRTUAL_SERVICE, "cart")
                        .at("/spec/http/0/route")
                        .toString())))
                .isEqualTo(TrafficRig.yaml("[{destination: {host: cart-stable, subset: v1}, weight: 67500},"
                        + " {destination: {host: cart-canary, subset: v1}, weight: 7500},"
                        + " {destination: {host: cart, subset: v2}, weight: 25000}]"));
        assertThat(shop.names(Kind.DESTINATION_RULE)).containsExactlyInAnyOrder("cart", "cart-stable", "cart-canary");
        release.pass();
        assertThat(shop.state()).isEqualTo(before);
    }

    @Test
    void dividedProxyRulesDoNotMakeASharedServiceDivisible() {
        addSecondDeploymentBehindCart();
        shop.create(Kind.SERVICE, "cart-v1", "{selector: {app: cart, version: v1}, ports: [{port: 80}]}");
        shop.create(Kind.DESTINATION_RULE, "cart", "{host: cart, subsets: [{name: v1, labels: {version: v1}}]}");
        shop.virtualService("{route: [{destination: {host: cart, subset: v1}}]}");
        shop.server.create(
                Rig.OWNER,
                Kind.CONFIG_MAP,
                new ConfigMapBuilder()
                        .withNewMetadata()
                        .withNamespace(Rig.NS)
                        .withName("edge")
                        .addToLabels(PropagationDelayLabel.LABEL, "5s")
                        .endMetadata()
                        .addToData(ProxyRules.KEY, "{\"cart\": {\"endpoints\": [\"cart-v1:80\"]}}")
                        .build());
        List<String> routes = List.of("VirtualService/cart", "ConfigMap/edge");
        TrafficRig.Checking release = shop.untilCheck(new TrafficPolicy(
                true, routes, List.of(100, 1000), List.of(), "", false, false, List.of(), 0, false, "", ""));

        JsonNode toBoth = TrafficRig.yaml("{match: [{uri: {prefix: /all}}], route: [{destination: {host: cart}}]}");
        shop.edit(Kind.VIRTUAL_SERVICE, "cart", route -> route.withArray("/spec/http")
                .insert(0, toBoth));
        shop.rig.time.advance(Duration.ofSeconds(30));

        assertThat(shop.get(Kind.VIRTUAL_SERVICE, "cart").at("/spec/http/0")).isEqualTo(toBoth);
        release.pass();
    }

    @Test
    void rulesForUsersKeepTheShareOfAnotherApp() {
        shop.route("cart", SPLIT);

        shop.untilCheck(TrafficRig.users());

        assertThat(shop.backends("cart", 1)).containsExactly("search=90", "cart-canary=10");
        assertThat(shop.backends("cart", 2)).containsExactly("search=90", "cart-stable=10");
    }

    @Test
    void istioWeightsAndHeadersAreRestoredExactly() {
        shop.virtualService(
                "{match: [{headers: {x-tenant: {exact: a}}}], route: [{destination: {host: cart}, weight: 1}]}",
                "{route: [{destination: {host: cart}, weight: 100}, {destination: {host: search}}]}");
        var before = shop.state();

        TrafficRig.Checking release = shop.untilCheck(TrafficRig.weights(TESTERS));

        JsonNode rules = shop.get(Kind.VIRTUAL_SERVICE, "cart").at("/spec/http");
        assertThat(rules).hasSize(4);
        assertThat(rules.at("/3/route/2")).isEqualTo(TrafficRig.yaml("{destination: {host: search}}"));
        release.fail();
        assertThat(shop.state()).isEqualTo(before);
    }

    @Test
    void aRuleThatWouldLoseRequestsIsReportedInTheRejection() {
        shop.route("cart", CART);
        shop.route("export", EXPORT);

        assertThat(shop.rejection(TrafficRig.users()))
                .contains("the header Cookie. The new rule would take precedence over rule 1 of"
                        + " HTTPRoute/export (to service/search) and receive some of that rule's requests");
    }

    @Test
    void copiesInOneRouteMustNotOutrankADifferentRuleOfTheAppInAnotherRoute() {
        shop.route("first", CART);
        shop.route("second", SPLIT);

        assertThat(shop.rejection(TrafficRig.users()))
                .contains("HTTPRoute/second needs an additional rule that matches the header Cookie")
                .contains("would take precedence over rule 1 of HTTPRoute/first");
    }

    @Test
    void equalRulesOfTheAppInTwoRoutesDoNotConflict() {
        shop.route("first", CART);
        shop.route("second", CART);

        shop.untilCheck(TrafficRig.users()).pass();
    }

    @Test
    void aRuleWithAnotherPathOrHostDoesNotConflict() {
        shop.create(
                Kind.HTTP_ROUTE,
                "cart",
                "{parentRefs: [{name: web}], hostnames: [a.test], rules: [" + CART + ", "
                        + EXPORT.replace("{queryParams", "{path: {value: /export}, queryParams") + "]}");
        shop.create(
                Kind.HTTP_ROUTE, "export", "{parentRefs: [{name: web}], hostnames: [b.test], rules: [" + EXPORT + "]}");

        shop.untilCheck(TrafficRig.users()).pass();
    }

    @Test
    void aCopyOfAnIstioCatchAllMustNotPrecedeAMergedVirtualService() {
        String hosts = "{hosts: [a.test], gateways: [web], http: ";
        shop.create(Kind.VIRTUAL_SERVICE, "cart", hosts + "[{route: [{destination: {host: cart}}]}]}");
        shop.create(
                Kind.VIRTUAL_SERVICE,
                "search",
                hosts + "[{match: [{uri: {prefix: /s}}], route: [{destination: {host: search}}]}]}");

        assertThat(shop.rejection(TrafficRig.weights(TESTERS))).contains("over rule 1 of VirtualService/search");
    }

    @Test
    void aConflictingRuleThatIsAddedLaterGetsItsRequestsAndPausesTheRelease() {
        shop.route("cart", CART);
        TrafficRig.Checking release = shop.untilCheck(TrafficRig.users());

        shop.route("export", EXPORT);
        shop.rig.untilLogged("PAUSED");

        assertThat(shop.rig.tail()).contains("rule 1 of HTTPRoute/export");
        assertThat(shop.get(Kind.HTTP_ROUTE, "cart").toString()).doesNotContain("Cookie");
        shop.server.delete(Rig.OWNER, Kind.HTTP_ROUTE, Rig.NS, "export", DeleteOptions.BACKGROUND);
        release.pass();
    }

    @Test
    void addedRulesFollowAnEditOfTheirOriginalAndAreRemoved() {
        shop.route("cart", CART);
        TrafficRig.Checking release = shop.untilCheck(TrafficRig.weights(TESTERS));

        shop.edit(Kind.HTTP_ROUTE, "cart", route -> route.withObject("/spec/rules/0/matches/0/path")
                .put("value", "/v2"));
        shop.rig.until(() -> shop.get(Kind.HTTP_ROUTE, "cart")
                .at("/spec/rules/1/matches/0/path/value")
                .asText()
                .equals("/v2"));

        release.pass();
        assertThat(shop.get(Kind.HTTP_ROUTE, "cart").at("/spec/rules")).hasSize(1);
        assertThat(shop.backends("cart", 0)).containsExactly("cart=1");
    }

    @Test
    void aWeightThatAUserEditsKeepsItsRatio() {
        shop.route("cart", SPLIT);
        TrafficRig.Checking release = shop.untilCheck(TrafficRig.weights());

        shop.edit(Kind.HTTP_ROUTE, "cart", route -> route.withObject("/spec/rules/0/backendRefs/0")
                .put("weight", 500));

        release.pass();
        assertThat(shop.backends("cart", 0)).containsExactly("search=500", "cart=10000");
    }

    @Test
    void twoReleasesShareARouteWithFewWrites() {
        shop.route("shop", TrafficRig.rule("/cart", "cart"), TrafficRig.rule("/search", "search"));
        var before = shop.state();

        List<Release> releases = Stream.of("cart", "search")
                .map(app -> shop.rig.start(shop.spec(app, TrafficRig.weights(TESTERS))))
                .toList();

        assertThat(releases).extracting(each -> shop.rig.end(each).outcome()).containsOnly(Outcome.RELEASED);
        assertThat(shop.logged("of the traffic of HTTPRoute/shop")).isEqualTo(6);
        assertThat(shop.state()).isEqualTo(before);
    }

    @Test
    void twoReleasesDivideASharedRuleOneAfterTheOther() {
        shop.route("shop", SPLIT);
        var before = shop.state();

        List<Release> releases = Stream.of("cart", "search")
                .map(app -> shop.rig.start(shop.spec(app, TrafficRig.weights())))
                .toList();

        assertThat(releases).extracting(each -> shop.rig.end(each).outcome()).containsOnly(Outcome.RELEASED);
        assertThat(shop.state()).isEqualTo(before);
    }

    @Test
    void theStableServiceFollowsARestartOfTheStableDeployment() {
        shop.route("cart", CART);
        TrafficRig.Checking release = shop.untilCheck(TrafficRig.weights());
        String stable = "cart-stable-" + shop.rig.checks.get(0).release();
        JsonNode before = shop.get(Kind.SERVICE, stable).at("/spec/selector/pod-template-hash");

        shop.edit(Kind.DEPLOYMENT, "cart", cart -> cart.withObject("/spec/template/metadata/annotations")
                .put("restartedAt", "now"));
        shop.rig.time.advance(Duration.ofMinutes(5));

        JsonNode selector = shop.get(Kind.SERVICE, stable).at("/spec/selector");
        assertThat(selector.path("pod-template-hash")).isNotEqualTo(before);
        assertThat(shop.server.list(Kind.POD, Rig.NS, Selector.of(JsonTrees.strings(selector))))
                .hasSize(2);
        assertThat(release.release().result()).isNotDone();
    }

    @Test
    void usersLeaveANewVersionThatStopsServingEvenAtWeightZero() {
        shop.route("cart", CART);
        shop.rig.judge = batch -> new CompletableFuture<>();
        shop.rig.start(shop.rig
                .specs("cart", Rig.pods(1), Rig.rest())
                .onFailure(OnFailure.PAUSE)
                .traffic(TrafficPolicy.of(true, List.of(0, 1000), List.of(TESTERS)))
                .build());
        shop.rig.until(() -> shop.rig.checks.size() == 1);

        shop.rig.breakImage(TrafficRig.CLUSTER, "cart:v2");
        shop.rig.replacePods(TrafficRig.CLUSTER, "cart:v2");
        shop.rig.untilLogged("no pod of the new version is serving");

        assertThat(shop.get(Kind.HTTP_ROUTE, "cart").toString()).doesNotContain("X-Canary");
    }
}
