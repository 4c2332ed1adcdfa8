package io.jenkins.plugins.greyrelease.release.fleet;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.release.ReleaseResult.Outcome;
import io.jenkins.plugins.greyrelease.release.Rig;
import io.jenkins.plugins.greyrelease.simulator.apiserver.ApiServer;
import io.jenkins.plugins.greyrelease.simulator.controllers.node.ImageBehaviour;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.StreamSupport;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Checks {@link LaneInvariant} with gateways that can be probed. A release then continues as soon as the gateways have
 * a route, so no fixed delay protects the requests in flight.
 */
class LaneTimingTest {

    private static final Duration SLOW_REQUEST = Duration.ofSeconds(9);

    private final GroupRig group = new GroupRig(
                    1,
                    List.of(GroupRig.A),
                    List.of(List.of("web", "stock"), List.of("orders", "pricing")),
                    Map.of("web", 3, "stock", 2, "orders", 2, "pricing", 1, "gateway", 1))
            .withLane();
    private final Rig rig = group.rig;

    @ParameterizedTest
    @ValueSource(ints = {100, 8000})
    void slowRequestsKeepTheirVersionInARelease(int gatewayMillis) {
        probedGateway(gatewayMillis);

        assertThat(rig.end(rig.start(group.spec())).outcome()).isEqualTo(Outcome.RELEASED);
        group.assertAll("v2");
    }

    /** The second stage rolls back first. Its entry must not change the header when the first stage follows. */
    @ParameterizedTest
    @ValueSource(ints = {100, 8000})
    void slowRequestsKeepTheirVersionWhenAFinishedStageRollsBack(int gatewayMillis) {
        probedGateway(gatewayMillis);
        group.failIf(batch -> GroupRig.stage(batch) == 2);

        assertThat(rig.end(rig.start(group.spec())).outcome()).isEqualTo(Outcome.ROLLED_BACK);
        group.assertAll("v1");
    }

    private void probedGateway(int gatewayMillis) {
        ApiServer server = rig.servers.get(GroupRig.A);
        String gateway =
                "--- {apiVersion: gateway.networking.k8s.io/v1, kind: Gateway, metadata: {name: web, namespace: shop},"
                        + " spec: {gatewayClassName: any, listeners: [{name: web, protocol: HTTP, port: 80}]}}";
        server.create(
                Rig.OWNER,
                Kind.GATEWAY,
                new KubernetesSerialization().unmarshal(gateway, GenericKubernetesResource.class));
        server.update(
                Rig.OWNER,
                Kind.SERVICE,
                new ServiceBuilder(server.get(Kind.SERVICE, Rig.NS, "gateway"))
                        .editMetadata()
                        .addToLabels("gateway.networking.k8s.io/gateway-name", "web")
                        .endMetadata()
                        .build());
        ImageBehaviour fast = ImageBehaviour.NORMAL.pullsIn(Duration.ZERO).startsIn(Duration.ZERO);
        group.members().forEach(app -> List.of(":v1", ":v2")
                .forEach(tag -> rig.images.get(GroupRig.A).set(app + tag, fast)));
        LaneInvariant invariant = new LaneInvariant(
                server,
                rig.time,
                group.stages,
                new LaneInvariant.Delays(Duration.ofMillis(gatewayMillis), SLOW_REQUEST),
                group.violations::add);
        server.observe(invariant);
        server.podAnswers(
                request -> redirect(invariant.oldestRules(), request.headers().get("X-Grey-Probe")));
    }

    private static Optional<String> redirect(JsonNode rules, String release) {
        return StreamSupport.stream(rules.spliterator(), false)
                .filter(rule -> rule.at("/matches/0/headers/0/value").asText().equals(release))
                .map(rule -> "//" + rule.findPath("hostname").asText())
                .findFirst();
    }
}
