package io.jenkins.plugins.greyrelease.rehearsal.scene;

import static org.assertj.core.api.Assertions.assertThat;

import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.kube.fleet.ClusterSpec;
import io.jenkins.plugins.greyrelease.manifest.Manifests;
import io.jenkins.plugins.greyrelease.simulator.SimulatedCluster;
import io.jenkins.plugins.greyrelease.simulator.VirtualTime;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class AssumedGatewaysTest {
    private static final Manifests MANIFESTS = Manifests.parse("gateway.yaml", """
            apiVersion: gateway.networking.k8s.io/v1
            kind: GatewayClass
            metadata: {name: traefik}
            spec: {controllerName: traefik.io/gateway-controller}
            ---
            apiVersion: gateway.networking.k8s.io/v1
            kind: HTTPRoute
            metadata: {name: cart}
            spec: {rules: [{backendRefs: [{name: cart, port: 80}]}]}
            """, "shop");

    @Test
    void gatewayClassIsAssumedToSupportAllFeatures() {
        SimulatedCluster cluster =
                new SimulatedCluster(ClusterSpec.simulated("a"), new VirtualTime(), new SplittableRandom(1));
        cluster.apply(MANIFESTS);
        assertThat(AssumedGateways.fill(cluster)).containsExactly("all features of GatewayClass traefik");
        List<Map<String, Object>> features =
                cluster.server().get(Kind.GATEWAY_CLASS, null, "traefik").get("status", "supportedFeatures");
        assertThat(features).contains(Map.of("name", "HTTPRouteRequestMirror"));
    }

    @Test
    void routesNeedNoAssumedObjects() {
        assertThat(AssumedObjects.of(MANIFESTS, List.of()).names()).isEmpty();
    }
}
