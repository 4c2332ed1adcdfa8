package io.jenkins.plugins.greyrelease.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.kube.fleet.ClusterSpec;
import io.jenkins.plugins.greyrelease.picture.PodSample;
import io.jenkins.plugins.greyrelease.rehearsal.AppWatch;
import io.jenkins.plugins.greyrelease.rehearsal.scene.GeneratedApp;
import io.jenkins.plugins.greyrelease.simulator.apiserver.ApiServer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class SimulatedFleetTest {
    private static final GeneratedApp CART = new GeneratedApp("shop", "cart", "cart", "registry/shop/cart:before");

    private final VirtualTime time = new VirtualTime();
    private final SimulatedFleet fleet = new SimulatedFleet(
            List.of(ClusterSpec.simulated("a"), ClusterSpec.simulated("b")), time, new SplittableRandom(1));

    private void settle() {
        fleet.clusters().forEach(cluster -> CART.createIn(cluster.server()));
        assertThat(fleet.settle(time, Duration.ofMinutes(5))).isTrue();
    }

    @Test
    void aGeneratedAppStartsWithTenServingPodsInEveryCluster() {
        settle();
        assertThat(fleet.fleet().names()).containsExactly("a", "b");
        for (SimulatedCluster cluster : fleet.clusters()) {
            AppWatch watch =
                    AppWatch.of(cluster.server(), "shop", "cart", "cart", time).orElseThrow();
            assertThat(watch.sample(Duration.ZERO))
                    .contains(new PodSample(Duration.ZERO, cluster.name(), "cart", 10, 0, 10, 0, 10, null));
            assertThat(watch.sample(Duration.ZERO)).isEmpty();
            assertThat(watch.images()).isEqualTo("registry/shop/cart:before");
        }
    }

    @Test
    void aNewTemplateIsCountedAsNewWhileItRolls() {
        settle();
        SimulatedCluster cluster = fleet.cluster("a");
        AppWatch watch =
                AppWatch.of(cluster.server(), "shop", "cart", "cart", time).orElseThrow();
        List<PodSample> samples = new ArrayList<>();
        time.afterEach(() -> watch.sample(time.elapsed()).ifPresent(samples::add));
        CART.moveTo(cluster.server(), "registry/shop/cart:2.0");
        assertThat(cluster.settled()).isFalse();
        assertThat(fleet.settle(time, Duration.ofMinutes(5))).isTrue();
        time.advance(Duration.ofMinutes(1));
        assertThat(samples).anyMatch(sample -> sample.oldReady() > 0 && sample.newReady() > 0);
        PodSample last = samples.get(samples.size() - 1);
        assertThat(last.sameNumbersAs(new PodSample(last.at(), "a", "cart", 0, 10, 0, 10, 10, null)))
                .isTrue();
    }

    @Test
    void anotherAppsRouteDoesNotAffectTheRoutedShare() {
        settle();
        ApiServer server = fleet.cluster("a").server();
        new GeneratedApp("shop", "search", "search", "registry/shop/search:before").createIn(server);
        server.create(SimulatedCluster.OWNER, Kind.HTTP_ROUTE, routeTo("search"));
        assertThat(fleet.settle(time, Duration.ofMinutes(5))).isTrue();
        assertThat(routed(server, "cart")).isNull();
        assertThat(routed(server, "search")).isZero();
    }

    private Double routed(ApiServer server, String app) {
        AppWatch watch = AppWatch.of(server, "shop", app, app, time).orElseThrow();
        return watch.sample(Duration.ZERO).orElseThrow().routed();
    }

    private static GenericKubernetesResource routeTo(String service) {
        GenericKubernetesResource route = new GenericKubernetesResource();
        route.setKind("HTTPRoute");
        route.setMetadata(
                new ObjectMetaBuilder().withName(service).withNamespace("shop").build());
        route.setAdditionalProperty(
                "spec", Map.of("rules", List.of(Map.of("backendRefs", List.of(Map.of("name", service))))));
        return route;
    }

    @Test
    void theDesiredCountFollowsAnExternalScale() {
        settle();
        SimulatedCluster cluster = fleet.cluster("a");
        AppWatch watch =
                AppWatch.of(cluster.server(), "shop", "cart", "cart", time).orElseThrow();
        cluster.server().scale(SimulatedCluster.OWNER, Kind.DEPLOYMENT, "shop", "cart", 12);
        assertThat(watch.sample(time.elapsed()).orElseThrow().desired()).isEqualTo(12);
    }

    @Test
    void aMissingAppIsNotWatched() {
        assertThat(AppWatch.of(fleet.cluster("a").server(), "shop", "cart", "cart", time))
                .isEmpty();
    }

    @Test
    void thePreviousImageKeepsTheRepository() {
        assertThat(GeneratedApp.imageBefore("registry:5000/shop/cart:2.0")).isEqualTo("registry:5000/shop/cart:before");
        assertThat(GeneratedApp.imageBefore("registry:5000/shop/cart")).isEqualTo("registry:5000/shop/cart:before");
        assertThat(GeneratedApp.imageBefore("cart@sha256:0f")).isEqualTo("cart:before");
        assertThat(GeneratedApp.imageBefore("cart:before")).isEqualTo("cart:earlier");
    }

    @Test
    void identifiersComeFromTheSeed() {
        SeededIds ids = new SeededIds(new SplittableRandom(3));
        assertThat(ids.next(5)).matches("[a-z][a-z0-9]{4}").isNotEqualTo(ids.next(5));
        assertThat(new SeededIds(new SplittableRandom(3)).next(5))
                .isEqualTo(new SeededIds(new SplittableRandom(3)).next(5));
    }
}
