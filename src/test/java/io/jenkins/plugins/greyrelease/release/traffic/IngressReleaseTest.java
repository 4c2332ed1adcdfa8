package io.jenkins.plugins.greyrelease.release.traffic;

import static io.jenkins.plugins.greyrelease.release.traffic.IngressRig.ALB;
import static io.jenkins.plugins.greyrelease.release.traffic.IngressRig.NGINX;
import static io.jenkins.plugins.greyrelease.release.traffic.IngressRig.path;
import static io.jenkins.plugins.greyrelease.release.traffic.IngressRig.traffic;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.jenkins.plugins.greyrelease.kube.DeleteOptions;
import io.jenkins.plugins.greyrelease.kube.DeleteOptions.Propagation;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.release.Rig;
import io.jenkins.plugins.greyrelease.release.TrafficPolicy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Releases an app whose traffic is split on an Ingress. */
class IngressReleaseTest {
    private static final TrafficPolicy WEIGHTS = traffic(List.of(5, 1000));

    private final IngressRig site = new IngressRig();
    private final TrafficRig shop = site.shop;

    @ParameterizedTest
    @EnumSource
    void splitsOnlyTheAppsPathsOfTheListedIngressAndRestoresThem(IngressController controller) {
        site.with(controller).ingress("internal", "nginx", Map.of(), path("/", "cart"));
        Ingress before = site.get("shop");

        TrafficRig.Checking release = shop.untilCheck(WEIGHTS);

        assertThat(site.shares("shop", "/cart")).containsExactly("cart-stable=99.5", "cart-canary=0.5");
        assertThat(site.shares("shop", "/search")).containsExactly("search=100.0");
        assertThat(site.shares("internal", "/")).containsExactly("cart=100.0");
        release.pass();
        site.assertClean("");
        assertThat(site.get("shop").spec()).isEqualTo(before.spec());
        assertThat(site.get("shop").annotations()).isEqualTo(before.annotations());
    }

    @Test
    void theCanaryIngressHasTheControllersAnnotationsAndNoOthers() {
        site.with(IngressController.NGINX);

        shop.untilCheck(traffic(List.of(100, 1000), "header X-Canary: yes", "cookie beta: always"));

        assertThat(shop.names(Kind.INGRESS)).containsExactly("shop", "shop-canary");
        assertThat(site.get("shop-canary").annotations())
                .isEqualTo(Map.of(
                        NGINX + "canary",
                        "true",
                        NGINX + "canary-weight",
                        "100",
                        NGINX + "canary-weight-total",
                        "1000",
                        NGINX + "canary-by-header",
                        "X-Canary",
                        NGINX + "canary-by-header-value",
                        "yes",
                        NGINX + "canary-by-cookie",
                        "beta",
                        NGINX + "load-balance",
                        "ewma",
                        "external-dns.alpha.kubernetes.io/controller",
                        "grey-release"));
    }

    @Test
    void theStandbyIngressHasNoAnnotationsThatChangeTheCatchAllServer() {
        Map<String, String> annotations =
                Map.of(NGINX + "auth-tls-secret", "shop/clients", NGINX + "load-balance", "ewma");
        site.ingress("shop", "nginx", annotations, path("/cart", "cart"));
        Set<String> copied = new TreeSet<>();
        shop.server.observe(change -> {
            if (change.object().getMetadata().getName().startsWith("shop-standby-")) {
                copied.addAll(change.object().getMetadata().getAnnotations().keySet());
            }
        });

        shop.untilCheck(WEIGHTS);

        assertThat(copied).contains(NGINX + "load-balance").doesNotContain(NGINX + "auth-tls-secret");
    }

    @Test
    void theCheckOfABlueGreenReleaseWaitsForTheControllerToApplyTheHeader() {
        site.with(IngressController.NGINX);
        List<Duration> written = new ArrayList<>();
        shop.server.observe(change -> {
            Map<String, String> annotations = change.object().getMetadata().getAnnotations();
            if (annotations != null && annotations.containsKey(NGINX + "canary-by-header")) {
                written.add(shop.rig.time.elapsed());
            }
        });

        shop.untilCheck(traffic(List.of(), "header X-Canary: yes").switching());

        assertThat(written).hasSize(1);
        assertThat(shop.rig.time.elapsed().minus(written.get(0))).isGreaterThanOrEqualTo(Duration.ofSeconds(30));
    }

    @Test
    void higressGetsOneIngressEachForWeightHeaderAndCookie() {
        site.with(IngressController.HIGRESS);

        shop.untilCheck(traffic(List.of(5, 1000), "header X-Canary: yes", "cookie beta: always"));

        assertThat(site.get("shop-canary").annotations())
                .containsEntry(NGINX + "canary-weight", "5")
                .doesNotContainKeys(NGINX + "canary-by-header", NGINX + "canary-by-cookie");
        assertThat(site.get("shop-header").annotation(NGINX + "canary-by-header"))
                .isEqualTo("X-Canary");
        assertThat(site.get("shop-cookie").annotation(NGINX + "canary-by-cookie"))
                .isEqualTo("beta");
        assertThat(shop.logged("Higress rounds the weights of Ingress/shop down"))
                .isOne();
    }

    @Test
    void warnsThatTraefikWouldApplyAMatchToANeighboursLongerPath() {
        site.ingress("shop", "nginx", Map.of(), path("/", "cart"), path("/search", "search"));

        shop.untilCheck(traffic(List.of(100, 1000), "header X-Canary: yes"));

        assertThat(shop.logged("the path shop.example/search is below a path of the app"))
                .isOne();
    }

    @Test
    void aUsersActionIsKeptAndItsConditionsStillApply() {
        String action = "{\"type\": \"forward\", \"forwardConfig\": {\"targetGroups\":"
                + " [{\"serviceName\": \"cart\", \"servicePort\": \"80\"}]}}";
        Map<String, String> annotations =
                Map.of(ALB + "target-type", "ip", ALB + "actions.admin", action, ALB + "conditions.admin", "[1]");
        site.ingress("shop", "alb", annotations, path("/", "admin").replace("number: 80", "name: use-annotation"));
        Ingress before = site.get("shop");

        TrafficRig.Checking release = shop.untilCheck(WEIGHTS);

        Ingress split = site.get("shop");
        assertThat(site.shares("shop", "/")).containsExactly("cart-stable=99.5", "cart-canary=0.5");
        assertThat(split.annotations())
                .containsAllEntriesOf(annotations)
                .containsEntry(ALB + "conditions." + split.paths().get(0).service(), "[1]");
        release.fail();
        site.assertClean("");
        assertThat(site.get("shop").routesLike(before)).isTrue();
    }

    @ParameterizedTest
    @EnumSource
    void aPathThatAUserGivesToAnotherAppLosesItsCanaryAtOnce(IngressController controller) {
        site.with(controller);
        TrafficRig.Checking release = shop.untilCheck(WEIGHTS);

        shop.edit(Kind.INGRESS, "shop", ingress -> ingress.withArray("/spec/rules/0/http/paths")
                .set(0, TrafficRig.yaml(path("/cart", "search"))));
        site.rig.time.advance(Duration.ofSeconds(1));

        assertThat(site.shares("shop", "/cart")).containsExactly("search=100.0");
        release.pass();
        site.assertClean("");
    }

    @Test
    void theCanaryIsRemovedEvenIfTheIngressIsDeletedWithoutItsDependents() {
        site.with(IngressController.NGINX);
        TrafficRig.Checking release = shop.untilCheck(WEIGHTS);

        shop.server.delete(
                Rig.OWNER,
                Kind.INGRESS,
                Rig.NS,
                "shop",
                DeleteOptions.of(
                        Propagation.ORPHAN,
                        site.get("shop").object().getMetadata().getUid()));
        release.fail();

        assertThat(shop.names(Kind.INGRESS)).isEmpty();
    }

    @Test
    void anIngressThatIsNotListedIsSuggested() {
        site.with(IngressController.NGINX);

        assertThat(shop.rejection(TrafficRig.weights())).contains("traffic: [routes: ['Ingress/shop']]");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "NGINX | query beta: 1         | cannot match a query parameter",
                "NGINX | cookie beta: 1        | write [cookie: 'beta: always']",
                "NGINX | header X-Beta: a b    | use only letters, digits",
                "NGINX | header A: 1,header B: 2 | only one header and one cookie",
                "ALB   | header X-Canary: yes  | cannot be used with 'match'"
            })
    void rejectsConditionsThatTheControllerCannotExpress(IngressController controller, String match, String message) {
        site.with(controller);

        assertThat(shop.rejection(traffic(List.of(100, 1000), match.split(","))))
                .contains(message);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "NGINX | Ingress | canary | true | is a canary Ingress",
                "NGINX | Ingress | upstream-vhost | cart:80 | regardless of the weights",
                "ALB | Ingress | target-type | instance | does not state the target type 'ip'",
                "ALB | Service | target-type | instance | does not state the target type 'ip'",
                "ALB | Service | auth-type | oidc | would change the authentication of Ingress/shop",
                "ALB | Ingress | target-group-attributes | stickiness.enabled=true | uses sticky sessions"
            })
    void rejectsAnnotationsThatTheSplitWouldBreak(
            IngressController controller, String kind, String key, String value, String message) {
        site.with(controller);
        Consumer<ObjectNode> annotate = object -> object.withObject("/metadata/annotations")
                .put((controller == IngressController.ALB ? ALB : NGINX) + key, value);
        if (kind.equals("Service")) {
            shop.edit(Kind.SERVICE, "cart", annotate);
        } else {
            shop.edit(Kind.INGRESS, "shop", annotate);
        }

        assertThat(shop.rejection(WEIGHTS)).contains(message);
    }

    @Test
    void rejectsUsersAndMirror() {
        site.with(IngressController.NGINX);

        assertThat(shop.rejection(new TrafficPolicy(
                        true,
                        List.of("Ingress/shop"),
                        List.of(),
                        List.of(),
                        "cookie uid",
                        false,
                        false,
                        List.of(10, 100),
                        5,
                        false,
                        "",
                        "")))
                .contains("Ingress/shop cannot be used with 'users'", "Ingress/shop cannot be used with 'mirror'");
    }

    @Test
    void rejectsAPathThatAlreadyHasACanary() {
        site.with(IngressController.NGINX)
                .ingress("beta", "nginx", Map.of(NGINX + "canary", "true"), path("/cart", "search"));
        shop.edit(Kind.INGRESS, "beta", ingress -> ingress.withObject("/spec/rules/0")
                .put("host", "shop.example"));

        assertThat(shop.rejection(WEIGHTS))
                .contains("Ingress/shop and Ingress/beta both have the path shop.example/cart");
    }

    @ParameterizedTest
    @CsvSource({
        "nginx.org/ingress-controller, which is not a supported Ingress controller",
        "higress.io/higress-controller, on the Ingress to 'higress'",
        ", IngressClass public does not exist"
    })
    void aControllerThatIsNotTheAssumedOneMustBeNamedInALabel(String controller, String message) {
        if (controller != null) {
            site.ingressClass("public", controller);
        }
        site.ingress("shop", "public", Map.of(), path("/cart", "cart"));

        assertThat(shop.rejection(WEIGHTS)).contains(message);

        shop.edit(Kind.INGRESS, "shop", ingress -> ingress.withObject("/metadata/labels")
                .put(IngressController.LABEL, "higress"));
        shop.untilCheck(WEIGHTS).pass();
    }
}
