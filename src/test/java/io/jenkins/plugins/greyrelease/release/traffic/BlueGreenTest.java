package io.jenkins.plugins.greyrelease.release.traffic;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.kube.Selector;
import io.jenkins.plugins.greyrelease.release.ReleaseHooks.Verdict;
import io.jenkins.plugins.greyrelease.release.Rig;
import io.jenkins.plugins.greyrelease.release.TrafficShift;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class BlueGreenTest {
    private final TrafficRig shop = new TrafficRig();

    private void service(String name, String type, String selector, String ports) {
        shop.create(Kind.SERVICE, name, "{type: " + type + ", selector: " + selector + ", ports: " + ports + "}");
    }

    @Test
    void theAppsServiceIsSwitchedOnceAndASharedServiceIsUnchanged() {
        service("all", "ClusterIP", "{site: shop}", "[{port: 80}]");
        JsonNode shared = shop.get(Kind.SERVICE, "all");
        var before = shop.state();

        shop.untilCheck(TrafficRig.blueGreen()).pass();

        assertThat(shop.logged("all traffic of service/cart to the new version"))
                .isEqualTo(1);
        assertThat(shop.logged("all traffic of service/cart to the old version"))
                .isEqualTo(1);
        assertThat(shop.logged("service/all is not switched between the versions, because it also selects the pods of"
                        + " deployment/search"))
                .isEqualTo(1);
        assertThat(shop.get(Kind.SERVICE, "all")).isEqualTo(shared);
        assertThat(shop.state()).isEqualTo(before);
    }

    @Test
    void theOutlineReportsTheVersionThatASwitchedServiceSelects() {
        TrafficRig.Checking checking = shop.untilCheck(TrafficRig.blueGreen());
        assertThat(checking.release().outline().routed("gd9-a")).contains(0.0);

        checking.verdict().complete(new Verdict.Passed());

        shop.rig.until(() -> checking.release().outline().routed("gd9-a").equals(Optional.of(1.0)));
        assertThat(shop.logged("all traffic of service/cart to the new version"))
                .isEqualTo(1);
    }

    @Test
    void aLoadBalancerNextToARouteServesOnlyTheOldVersionDuringTheCheck() {
        shop.route("cart", TrafficRig.rule("/", "cart"));
        service("public", "LoadBalancer", "{app: cart}", "[{port: 80}]");
        var before = shop.state();

        TrafficRig.Checking release = shop.untilCheck(TrafficRig.blueGreen());

        Map<String, String> selector =
                JsonTrees.strings(shop.get(Kind.SERVICE, "public").at("/spec/selector"));
        assertThat(shop.server.list(Kind.POD, Rig.NS, Selector.of(selector)))
                .extracting(pod -> pod.getSpec().getContainers().get(0).getImage())
                .containsExactly("cart:v1", "cart:v1");
        release.pass();
        assertThat(shop.state()).isEqualTo(before);
    }

    @Test
    void thePreviewAddressIsTheAppsPortAndNotOneForMetrics() {
        service("admin", "ClusterIP", "{app: cart}", "[{port: 9000}]");
        shop.edit(Kind.SERVICE, "cart", service -> service.withObject("/spec")
                .set("ports", TrafficRig.yaml("[{name: http-metrics, port: 9090}, {name: web, port: 8080}]")));

        shop.untilCheck(TrafficRig.blueGreen());

        assertThat(TrafficRig.withoutId(shop.rig.checks.get(0).places().get(0).preview()))
                .isEqualTo("cart-canary.shop:8080");
    }

    @Test
    void aShiftIsRejectedBecauseThereAreNoShares() {
        CompletableFuture<String> shift =
                shop.untilCheck(TrafficRig.blueGreen()).release().shift(new TrafficShift("gd9-a", 1, 100, false));
        shop.rig.until(shift::isDone);

        assertThatThrownBy(shift::join).hasMessageContaining("blueGreen switches all traffic at once");
    }

    @Test
    void oldPodsAreKeptForTheRoutesFollowedWithinDuration() {
        shop.route("cart", TrafficRig.rule("/", "cart"));
        shop.edit(Kind.HTTP_ROUTE, "cart", route -> route.withObject("/metadata/labels")
                .put(PropagationDelayLabel.LABEL, "3m"));
        TrafficRig.Checking release = shop.untilCheck(TrafficRig.blueGreen());

        release.verdict().complete(new Verdict.Passed());
        shop.rig.untilLogged("routing 100 %");
        Duration switchedAt = shop.rig.time.elapsed();
        shop.rig.untilLogged("scaling stable Deployment cart");

        assertThat(shop.rig.time.elapsed().minus(switchedAt)).isBetween(Duration.ofMinutes(3), Duration.ofSeconds(185));
    }
}
