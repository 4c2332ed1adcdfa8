package io.jenkins.plugins.greyrelease.release.traffic;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.release.Release;
import io.jenkins.plugins.greyrelease.release.ReleaseHooks.Verdict;
import io.jenkins.plugins.greyrelease.release.ReleaseResult;
import io.jenkins.plugins.greyrelease.release.ReleaseResult.Outcome;
import io.jenkins.plugins.greyrelease.release.Rig;
import io.jenkins.plugins.greyrelease.release.TrafficPolicy;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Tests releases that split the traffic by weight and also mirror requests to the new version. */
class MirrorTest {
    private static final String MIRROR = "HTTPRouteRequestMirror";
    private static final String PERCENT = "HTTPRouteRequestPercentageMirror";
    private static final String PLAIN = "[{\"backendRefs\": [{\"name\": \"cart\", \"port\": 80, \"weight\": 1}]}]";

    private final Rig rig = new Rig(43, "gd9-a").app("cart", 4).settled();
    private final FakeGateway gateway = new FakeGateway(rig, "gd9-a");

    private Release started(int mirror, String... match) {
        TrafficPolicy traffic = new TrafficPolicy(
                true,
                List.of(),
                List.of(0, 500, 1000),
                List.of(match),
                "",
                false,
                false,
                List.of(),
                mirror,
                false,
                "",
                "");
        return rig.start(rig.specs("cart", Rig.pods(1), Rig.pods(1), Rig.rest())
                .traffic(traffic)
                .build());
    }

    private String rejection(int mirror, String... match) {
        ReleaseResult result = rig.end(started(mirror, match));
        assertThat(result.outcome()).as(rig::tail).isEqualTo(Outcome.REFUSED);
        return result.reason();
    }

    private JsonNode mirrorFilter() {
        return Route.of(gateway.route()).rules().at("/0/filters/0/requestMirror");
    }

    @Test
    void requestsAreMirroredUntilTheNewVersionGetsAllTraffic() {
        gateway.supports("HTTPRoute", MIRROR, PERCENT);
        GenericKubernetesResource before = gateway.route(PLAIN);
        Release release = started(5);
        rig.until(() -> rig.checks.size() == 1);
        assertThat(mirrorFilter().at("/backendRef/name").asText()).startsWith("cart-canary-");
        assertThat(mirrorFilter().path("percent").asInt()).isEqualTo(5);
        rig.until(() -> rig.checks.size() == 3);
        assertThat(mirrorFilter().isMissingNode()).isTrue();
        assertThat(rig.end(release).outcome()).as(rig::tail).isEqualTo(Outcome.RELEASED);
        assertThat(gateway.route().get("spec").toString())
                .isEqualTo(before.get("spec").toString());
    }

    @Test
    void aRollbackRemovesTheMirrorAndRestoresTheWeights() {
        gateway.supports(MIRROR, PERCENT);
        GenericKubernetesResource before = gateway.route(PLAIN);
        rig.judge = batch -> CompletableFuture.completedFuture(
                batch.batch() == 2 ? new Verdict.Rejected("errors") : new Verdict.Passed());
        Release release = started(5);
        rig.untilLogged("routing 0 % of the traffic of HTTPRoute/cart to the new version");
        rig.until(() -> rig.checks.size() == 2);
        assertThat(mirrorFilter().isMissingNode()).isFalse();
        assertThat(rig.end(release).outcome()).as(rig::tail).isEqualTo(Outcome.ROLLED_BACK);
        assertThat(gateway.route().get("spec").toString())
                .isEqualTo(before.get("spec").toString());
    }

    @Test
    void aGatewayWithoutMirrorSupportIsRejectedWithAdvice() {
        gateway.supports("HTTPRoute", "HTTPRouteQueryParamMatching");
        gateway.route(PLAIN);
        assertThat(rejection(100))
                .contains("HTTPRoute/cart is attached to gateway/web, which does not support HTTPRouteRequestMirror"
                        + " according to status.supportedFeatures of GatewayClass traefik. Remove 'mirror'");
    }

    @Test
    void featuresThatGatewayApi11ListsAsStringsAreRead() {
        gateway.supports();
        var server = rig.servers.get("gd9-a");
        GenericKubernetesResource listed = Serialization.clone(server.get(Kind.GATEWAY_CLASS, null, "traefik"));
        listed.setAdditionalProperty("status", Map.of("supportedFeatures", List.of("HTTPRoute", MIRROR)));
        server.updateStatus("gateway-controller", Kind.GATEWAY_CLASS, listed);
        gateway.route(PLAIN);
        assertThat(rejection(5)).contains("does not support " + PERCENT + " according to");
    }

    @Test
    void aMirrorPercentageIsRejectedIfTheGatewayDoesNotSupportIt() {
        gateway.supports(MIRROR);
        gateway.route(PLAIN);
        assertThat(rejection(5)).contains("does not support " + PERCENT).contains("Set 'mirror' to 100, or remove it");
        assertThat(rig.end(started(100)).outcome()).as(rig::tail).isEqualTo(Outcome.RELEASED);
    }

    @Test
    void aQueryMatchIsRejectedIfTheGatewayDoesNotSupportIt() {
        gateway.supports("HTTPRoute");
        gateway.route(PLAIN);
        assertThat(rejection(0, "query canary: 1"))
                .contains("HTTPRouteQueryParamMatching")
                .contains("Use a header");
        assertThat(rig.end(started(0, "header X-Canary: yes")).outcome())
                .as(rig::tail)
                .isEqualTo(Outcome.RELEASED);
    }
}
