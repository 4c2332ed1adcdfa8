package io.jenkins.plugins.greyrelease.release.traffic;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.jenkins.plugins.greyrelease.kube.DeleteOptions;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.release.Release;
import io.jenkins.plugins.greyrelease.release.Release.Command;
import io.jenkins.plugins.greyrelease.release.ReleaseHooks.Verdict;
import io.jenkins.plugins.greyrelease.release.ReleaseResult;
import io.jenkins.plugins.greyrelease.release.ReleaseResult.Outcome;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec.Capacity;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec.OnFailure;
import io.jenkins.plugins.greyrelease.release.Rig;
import io.jenkins.plugins.greyrelease.release.TrafficPolicy;
import io.jenkins.plugins.greyrelease.release.TrafficShift;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Tests releases that set route weights. The gateway in these tests applies the weights with a delay. */
class TrafficReleaseTest {
    private static final String PLAIN = """
            [{"matches": [{"path": {"type": "PathPrefix", "value": "/"}}],
              "backendRefs": [{"name": "cart", "port": 80, "weight": 1}]}]""";

    private final Rig rig = new Rig(41, "gd9-a").app("cart", 10).settled();
    private final FakeGateway gateway = new FakeGateway(rig, "gd9-a");

    private static TrafficPolicy weights(Integer... weights) {
        return TrafficPolicy.of(true, List.of(weights), List.of());
    }

    private ReleaseSpec spec(TrafficPolicy traffic) {
        return rig.specs("cart", Rig.pods(1), Rig.pods(4), Rig.rest())
                .traffic(traffic)
                .build();
    }

    private void endsClean(GenericKubernetesResource before, String image) {
        rig.settled();
        rig.assertClean("gd9-a", "cart", image, 10);
        assertThat(gateway.route().getAdditionalProperties().get("spec"))
                .isEqualTo(before.getAdditionalProperties().get("spec"));
        assertThat(rig.servers.get("gd9-a").list(Kind.SERVICE, Rig.NS, null)).hasSize(1);
        assertThat(gateway.lost).as(rig::tail).isEmpty();
    }

    @Test
    void weightsFollowThePodCountsWithoutLostRequests() {
        GenericKubernetesResource before = gateway.route(PLAIN);
        Release release = rig.start(spec(weights()));
        assertThat(rig.end(release).outcome()).as(rig::tail).isEqualTo(Outcome.RELEASED);
        endsClean(before, "cart:v2");
        assertThat(gateway.shares).contains(10L, 50L, 100L);
    }

    @Test
    void eachBatchHasTheRequestedWeight() {
        gateway.route(PLAIN);
        Release release = rig.start(spec(weights(5, 200, 1000)));
        rig.until(() -> rig.checks.size() == 1);
        assertThat(weight("cart-canary")).isEqualTo(5);
        assertThat(weight("cart-stable")).isEqualTo(995);
        assertThat(release.picture().clusters().get(0).routed()).isEqualTo(0.005);
        assertThat(rig.end(release).outcome()).isEqualTo(Outcome.RELEASED);
        assertThat(gateway.lost).as(rig::tail).isEmpty();
    }

    private int weight(String service) {
        for (var ref : Route.of(gateway.route()).rules().path(0).path("backendRefs")) {
            if (ref.path("name").asText().startsWith(service)) {
                return ref.path("weight").asInt();
            }
        }
        throw new AssertionError("no reference to " + service + ": " + gateway.route());
    }

    @Test
    void aRollbackMovesTheRequestsBeforeThePods() {
        GenericKubernetesResource before = gateway.route(PLAIN);
        rig.judge = batch -> CompletableFuture.completedFuture(
                batch.batch() == 2 ? new Verdict.Rejected("5 % of the requests fail") : new Verdict.Passed());
        Release release = rig.start(spec(weights()));
        assertThat(rig.end(release).outcome()).as(rig::tail).isEqualTo(Outcome.ROLLED_BACK);
        endsClean(before, "cart:v1");
    }

    @Test
    void noPodIsRemovedUntilTheGatewayHasObservedTheRoute() {
        GenericKubernetesResource before = gateway.route(PLAIN);
        Release release = rig.start(spec(weights()));
        rig.until(() -> rig.checks.size() == 1);
        gateway.setControllerDown(true);
        rig.untilLogged("PAUSED");
        assertThat(rig.tail()).contains("gateway/web has not observed the release's change to HTTPRoute/cart");
        assertThat(rig.servers
                        .get("gd9-a")
                        .get(Kind.DEPLOYMENT, Rig.NS, "cart")
                        .getSpec()
                        .getReplicas())
                .isEqualTo(9);
        gateway.setControllerDown(false);
        assertThat(rig.end(release).outcome()).as(rig::tail).isEqualTo(Outcome.RELEASED);
        endsClean(before, "cart:v2");
    }

    @Test
    void requestsThatMatchGoToTheNewVersionAsSoonAsItServes() {
        GenericKubernetesResource before = gateway.route(PLAIN);
        TrafficPolicy testers = TrafficPolicy.of(true, List.of(0, 0, 1000), List.of("header X-Canary: yes"));
        Release release = rig.start(spec(testers));
        rig.until(() -> rig.checks.size() == 1);
        JsonNode testersOnly = Route.of(gateway.route()).rules().get(1);
        assertThat(testersOnly.at("/matches/0/headers/0/name").asText()).isEqualTo("X-Canary");
        assertThat(testersOnly.at("/backendRefs/0/name").asText()).startsWith("cart-canary-");
        assertThat(rig.end(release).outcome()).isEqualTo(Outcome.RELEASED);
        endsClean(before, "cart:v2");
    }

    @Test
    void aShareOfUsersIsOnTheNewVersionAndOthersAreNot() {
        GenericKubernetesResource before = gateway.route(PLAIN);
        TrafficPolicy users = new TrafficPolicy(
                true,
                List.of(),
                List.of(),
                List.of(),
                "cookie uid",
                false,
                false,
                List.of(1, 10, 50),
                0,
                false,
                "",
                "");
        Release release = rig.start(spec(users));
        rig.until(() -> rig.checks.size() == 3);
        ArrayNode rules = Route.of(gateway.route()).rules();
        assertThat(rules).as("including the rule that probes the gateways").hasSize(4);
        assertThat(rules.at("/1/matches/0/headers/0/value").asText()).contains("[01234][0123456789]");
        assertThat(rules.at("/2/backendRefs/0/name").asText()).startsWith("cart-stable-");
        assertThat(rig.end(release).outcome()).as(rig::tail).isEqualTo(Outcome.RELEASED);
        endsClean(before, "cart:v2");
    }

    @Test
    void aGatewayWithoutRegexSupportCausesARollback() {
        GenericKubernetesResource before = gateway.route(PLAIN);
        gateway.rejectsRegex = true;
        Release release = rig.start(spec(TrafficPolicy.of(true, List.of(0, 0, 1000), List.of("cookie canary: 1"))));
        ReleaseResult result = rig.end(release);
        assertThat(result.outcome()).as(rig::tail).isEqualTo(Outcome.ROLLED_BACK);
        assertThat(result.reason())
                .contains("cannot use the rules for 'match' and 'users' in HTTPRoute/cart:"
                        + " gateway/web reports an unsupported value: no regular expressions");
        assertThat(rig.checks).isEmpty();
        endsClean(before, "cart:v1");
    }

    @Test
    void requestedWeightsApplyInSurgeMode() {
        GenericKubernetesResource before = gateway.route(PLAIN);
        Release release = rig.start(rig.specs("cart", Rig.pods(2), Rig.rest())
                .capacity(Capacity.SURGE)
                .traffic(weights(50, 500))
                .build());
        rig.until(() -> rig.checks.size() == 2);
        assertThat(weight("cart-canary")).isEqualTo(500);
        assertThat(rig.end(release).outcome()).as(rig::tail).isEqualTo(Outcome.RELEASED);
        endsClean(before, "cart:v2");
    }

    @Test
    void aFailingNewVersionGetsNoRequestsWhileTheReleaseIsPaused() {
        gateway.route(PLAIN);
        Release release = rig.start(rig.specs("cart", Rig.pods(3), Rig.rest())
                .onFailure(OnFailure.PAUSE)
                .traffic(weights())
                .build());
        rig.untilLogged("CHECK_PASSED");
        rig.breakImage("gd9-a", "cart:v2");
        rig.untilLogged("PAUSED");
        rig.until(() -> weight("cart-canary") == 0);
        release.command(Command.ROLL_BACK_NOW, "ops");
        assertThat(rig.end(release).outcome()).isEqualTo(Outcome.ROLLED_BACK);
    }

    @Test
    void concurrentRouteEditsAreKept() {
        gateway.route(PLAIN);
        Release release = rig.start(spec(weights()));
        rig.until(() -> rig.checks.size() == 1);
        Route now = Route.of(gateway.route());
        ArrayNode more = now.rules().deepCopy();
        more.addObject()
                .putArray("backendRefs")
                .addObject()
                .put("name", "search")
                .put("port", 80)
                .put("weight", 7);
        rig.servers.get("gd9-a").create(Rig.OWNER, Kind.SERVICE, service("search"));
        rig.servers.get("gd9-a").update(Rig.OWNER, Kind.HTTP_ROUTE, now.with(more));
        assertThat(rig.end(release).outcome()).as(rig::tail).isEqualTo(Outcome.RELEASED);
        assertThat(Route.of(gateway.route()).rules()).hasSize(2);
        assertThat(Route.of(gateway.route())
                        .rules()
                        .at("/1/backendRefs/0/weight")
                        .asInt())
                .isEqualTo(7);
    }

    private static Service service(String name) {
        return new ServiceBuilder()
                .withNewMetadata()
                .withName(name)
                .withNamespace(Rig.NS)
                .endMetadata()
                .withNewSpec()
                .addToSelector("app", name)
                .addNewPort()
                .withPort(80)
                .endPort()
                .endSpec()
                .build();
    }

    @Test
    void aRevertedOrDeletedRouteDoesNotBlockTheRelease() {
        GenericKubernetesResource before = gateway.route(PLAIN);
        Release release = rig.start(spec(weights()));
        rig.until(() -> rig.checks.size() == 1);
        Route now = Route.of(gateway.route());
        rig.servers
                .get("gd9-a")
                .update("argocd", Kind.HTTP_ROUTE, now.with(Route.of(before).rules()));
        rig.until(() -> rig.checks.size() == 2);
        assertThat(weight("cart-canary")).isEqualTo(500);
        rig.servers.get("gd9-a").delete(Rig.OWNER, Kind.HTTP_ROUTE, Rig.NS, "cart", DeleteOptions.BACKGROUND);
        assertThat(rig.end(release).outcome()).as(rig::tail).isEqualTo(Outcome.RELEASED);
        assertThat(rig.servers.get("gd9-a").list(Kind.SERVICE, Rig.NS, null)).hasSize(1);
    }

    @Test
    void aQueryMatchIsRejectedIfTheUsersRuleWouldOutrankIt() {
        gateway.route(PLAIN);
        ReleaseResult result = rig.end(rig.start(spec(new TrafficPolicy(
                true,
                List.of(),
                List.of(),
                List.of("query canary: 1"),
                "header X-User-Id",
                false,
                false,
                List.of(1, 10, 50),
                0,
                false,
                "",
                ""))));
        assertThat(result.outcome()).isEqualTo(Outcome.REFUSED);
        assertThat(result.reason()).contains("Use a header or a cookie in 'match', or remove 'users'");
    }

    @Test
    void anAppWithoutARouteIsRejected() {
        ReleaseResult result = rig.end(rig.start(spec(weights())));
        assertThat(result.outcome()).isEqualTo(Outcome.REFUSED);
        assertThat(result.reason())
                .contains("no HTTPRoute, GRPCRoute or VirtualService in the"
                        + " namespace routes to a Service of the app (cart)");
    }

    @Test
    void aRunningCheckCanRaiseTheTrafficShare() {
        GenericKubernetesResource before = gateway.route(PLAIN);
        List<CompletableFuture<Verdict>> verdicts = new ArrayList<>();
        rig.judge = batch -> {
            verdicts.add(new CompletableFuture<>());
            return verdicts.get(verdicts.size() - 1);
        };
        Release release = rig.start(spec(weights(5, 200, 1000)));
        rig.until(() -> verdicts.size() == 1);
        CompletableFuture<String> shift = release.shift(new TrafficShift("gd9-a", 1, 100, false));
        rig.until(shift::isDone);
        assertThat(shift.join()).isEqualTo("the new version receives 10.0 % of the traffic");
        assertThat(weight("cart-canary")).isEqualTo(100);
        verdicts.get(0).complete(new Verdict.Passed());
        rig.until(() -> verdicts.size() == 2);
        assertThat(weight("cart-canary")).isEqualTo(200);
        rig.judge = batch -> CompletableFuture.completedFuture(new Verdict.Passed());
        rig.invariants.permit("gd9-a", "cart", 3);
        verdicts.get(1).complete(new Verdict.Passed());
        assertThat(rig.end(release).outcome()).as(rig::tail).isEqualTo(Outcome.RELEASED);
        endsClean(before, "cart:v2");
        CompletableFuture<String> late = release.shift(new TrafficShift("gd9-a", 1, 10, false));
        rig.until(late::isDone);
        assertThat(late).isCompletedExceptionally();
    }

    private ReleaseSpec blueGreen() {
        return rig.specs("cart", Rig.rest())
                .soak(Duration.ofMinutes(10))
                .traffic(TrafficPolicy.of(true, List.of(), List.of()).switching())
                .build();
    }

    @Test
    void blueGreenSwitchesAfterTheCheckAndKeepsOldPodsDuringTheSoak() {
        GenericKubernetesResource before = gateway.route(PLAIN);
        rig.judge = batch -> {
            assertThat(weight("cart-canary")).isZero();
            assertThat(batch.places().get(0).preview()).matches("cart-canary-\\w+\\.shop:80");
            return CompletableFuture.completedFuture(new Verdict.Passed());
        };
        Release release = rig.start(blueGreen());
        rig.untilLogged("routing 100 % of the traffic");
        rig.time.advance(Duration.ofMinutes(9));
        assertThat(rig.pods("gd9-a", "cart:v1")).isEqualTo(10);
        assertThat(rig.end(release).outcome()).as(rig::tail).isEqualTo(Outcome.RELEASED);
        assertThat(rig.checks).hasSize(1);
        endsClean(before, "cart:v2");
    }

    @Test
    void aBlueGreenReleaseWithoutARouteSwitchesTheServiceAndBackInOneWrite() {
        Map<String, String> selector = selector();
        Release release = rig.start(blueGreen());
        rig.untilLogged("routing all traffic of service/cart to the new version");
        rig.time.advance(Duration.ofMinutes(1));
        assertThat(selector()).hasSize(2);
        int written = rig.log.size();
        release.command(Command.ROLL_BACK_NOW, "ops");
        rig.untilLogged("routing all traffic of service/cart to the old version");
        assertThat(rig.log.subList(written, rig.log.size()))
                .filteredOn(line -> line.contains(" WROTE "))
                .hasSizeLessThanOrEqualTo(2);
        assertThat(rig.end(release).outcome()).isEqualTo(Outcome.ROLLED_BACK);
        rig.settled();
        rig.assertClean("gd9-a", "cart", "cart:v1", 10);
        assertThat(selector()).isEqualTo(selector);
    }

    private Map<String, String> selector() {
        return rig.servers
                .get("gd9-a")
                .get(Kind.SERVICE, Rig.NS, "cart")
                .getSpec()
                .getSelector();
    }
}
