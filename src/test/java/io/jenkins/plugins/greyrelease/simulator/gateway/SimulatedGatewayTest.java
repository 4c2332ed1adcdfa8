package io.jenkins.plugins.greyrelease.simulator.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.jenkins.plugins.greyrelease.kube.fleet.FleetSpec;
import io.jenkins.plugins.greyrelease.manifest.Manifests;
import io.jenkins.plugins.greyrelease.simulator.SimulatedCluster;
import io.jenkins.plugins.greyrelease.simulator.VirtualTime;
import io.jenkins.plugins.greyrelease.simulator.gateway.SimulatedGateway.Share;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class SimulatedGatewayTest {
    private final VirtualTime time = new VirtualTime();
    private final SimulatedCluster cluster =
            new SimulatedCluster(FleetSpec.simulated(List.of("a")).clusters().get(0), time, new SplittableRandom(1));
    private SimulatedGateway gateway;

    @BeforeEach
    void twoVersionsBehindOneService() {
        for (String version : List.of("v1", "v2")) {
            apply("apps/v1", "Deployment", "cart-" + version, """
                    {selector: {matchLabels: {app: cart, version: %1$s}}, template: {
                      metadata: {labels: {app: cart, version: %1$s}}, spec: {containers: [{name: app, image: cart}]}}}\
                    """.formatted(version));
        }
        apply("v1", "Service", "cart", "{selector: {app: cart}, ports: [{port: 80}]}");
        time.advance(Duration.ofMinutes(1));
        gateway = new SimulatedGateway(cluster.server(), time, () -> {});
    }

    private void apply(String apiVersion, String kind, String name, String spec) {
        String yaml =
                "{apiVersion: %s, kind: %s, metadata: {name: %s}, spec: %s}".formatted(apiVersion, kind, name, spec);
        cluster.apply(Manifests.parse("test.yaml", yaml, "shop"));
        time.advance(SimulatedGateway.ROUTE_DELAY);
    }

    private void virtualService(String destinations) {
        apply(
                "networking.istio.io/v1",
                "VirtualService",
                "cart",
                "{hosts: [cart], http: [{route: " + destinations + "}]}");
    }

    @Test
    void missingIstioWeightIsZeroNextToOtherDestinations() {
        virtualService(
                "[{destination: {host: cart.shop.svc.cluster.local}, weight: 30}, {destination: {host: standby}}]");

        assertThat(gateway.shares()).extracting(Share::service, Share::share).containsExactly(tuple("cart", 1.0));
        assertThat(gateway.shares().get(0).pods()).hasSize(2);
    }

    @Test
    void subsetHasOnlyThePodsWithItsLabels() {
        virtualService("[{destination: {host: cart, subset: new}}]");
        assertThat(gateway.shares().get(0).pods()).as("undefined subset").isEmpty();

        apply(
                "networking.istio.io/v1",
                "DestinationRule",
                "cart",
                "{host: cart, subsets: [{name: new, labels: {version: v2}}]}");

        assertThat(gateway.shares().get(0).pods()).singleElement().asString().startsWith("cart-v2-");
    }

    @Test
    void routesOfDifferentKindsMayHaveTheSameName() {
        virtualService("[{destination: {host: cart}}]");
        for (String kind : List.of("HTTPRoute", "GRPCRoute")) {
            apply("gateway.networking.k8s.io/v1", kind, "cart", "{rules: [{backendRefs: [{name: cart, port: 80}]}]}");
        }

        assertThat(gateway.shares())
                .extracting(Share::route)
                .containsExactly("shop/GRPCRoute/cart", "shop/HTTPRoute/cart", "shop/VirtualService/cart");
    }
}
