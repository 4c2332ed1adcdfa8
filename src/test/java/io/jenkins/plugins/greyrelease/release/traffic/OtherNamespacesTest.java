package io.jenkins.plugins.greyrelease.release.traffic;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.jenkins.plugins.greyrelease.kube.DeleteOptions;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.kube.PolicyKind;
import io.jenkins.plugins.greyrelease.kube.contract.GrantedRole;
import io.jenkins.plugins.greyrelease.kube.fleet.ClusterSpec;
import io.jenkins.plugins.greyrelease.kube.fleet.Fleet;
import io.jenkins.plugins.greyrelease.kube.fleet.FleetMember;
import io.jenkins.plugins.greyrelease.rehearsal.invariants.WatchedApp;
import io.jenkins.plugins.greyrelease.release.ForwardingHooks;
import io.jenkins.plugins.greyrelease.release.Release;
import io.jenkins.plugins.greyrelease.release.ReleaseHooks;
import io.jenkins.plugins.greyrelease.release.ReleaseResult;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec;
import io.jenkins.plugins.greyrelease.release.Releases.IfBusy;
import io.jenkins.plugins.greyrelease.release.Rig;
import io.jenkins.plugins.greyrelease.release.TrafficPolicy;
import io.jenkins.plugins.greyrelease.release.fleet.ReleaseEngine;
import io.jenkins.plugins.greyrelease.simulator.apiserver.SimulatedClusterPort;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Releases of shop/cart through routes in the namespace {@code edge}. */
class OtherNamespacesTest {
    private static final String EDGE = "edge";
    private static final String TO_CART = "backendRefs: [{name: cart, namespace: shop, port: 80}]";
    private static final String FROM_EDGE = "{group: gateway.networking.k8s.io, kind: HTTPRoute, namespace: edge}";
    private static final String ALL_SERVICES = "{group: '', kind: Service}";
    private static final String HOST = "cart.shop.svc.cluster.local";
    private static final TrafficPolicy LISTED = TrafficRig.through("HTTPRoute/edge/cart");
    private static final TrafficPolicy ISTIO = TrafficRig.through("VirtualService/edge/cart");
    private static final TrafficPolicy MATCHING = new TrafficPolicy(
            true,
            LISTED.routes(),
            LISTED.weights(),
            List.of("header X-Canary: yes"),
            "",
            false,
            false,
            List.of(),
            0,
            false,
            "",
            "");

    private final TrafficRig shop = new TrafficRig();
    private final Rig rig = shop.rig;

    private void route(String name, String rules) {
        shop.create(Kind.HTTP_ROUTE, EDGE, name, "{parentRefs: [{name: web}], rules: [" + rules + "]}");
    }

    private void virtualService(String destination) {
        shop.create(
                Kind.VIRTUAL_SERVICE,
                EDGE,
                "cart",
                "{hosts: [shop.example], gateways: [web], exportTo: ['.'], http: [{route: [{destination: {"
                        + destination + "}}]}]}");
    }

    private void grant(String from, String to) {
        shop.create(Kind.REFERENCE_GRANT, "edge", "{from: [" + from + "], to: [" + to + "]}");
    }

    private void grantedRoute() {
        route("cart", "{" + TO_CART + "}");
        grant(FROM_EDGE, ALL_SERVICES);
    }

    private void changeGrant(String to) {
        shop.edit(Kind.REFERENCE_GRANT, "edge", grant -> grant.withObject("/spec")
                .set("to", TrafficRig.yaml("[" + to + "]")));
    }

    /** The backends of a route in {@code edge}, such as {@code cart-canary=100}. */
    private List<String> backends(String route) {
        return Route.of(shop.server.get(Kind.HTTP_ROUTE, EDGE, route)).rules().findValues("backendRefs").stream()
                .flatMap(JsonTrees::items)
                .map(ref -> TrafficRig.withoutId(ref.path("name").asText()) + "=" + ref.path("weight"))
                .toList();
    }

    private void bind(String namespace, String... files) {
        shop.server
                .rbac()
                .grant(
                        SimulatedClusterPort.WHO,
                        namespace,
                        Stream.of(files)
                                .flatMap(file -> GrantedRole.role(file).getRules().stream())
                                .toList());
    }

    private void bindAllRoles() {
        bind(Rig.NS, "release.yaml", "traffic.yaml", "traffic-policies.yaml", "traffic-namespaces.yaml");
        bind(EDGE, "traffic-namespaces.yaml");
    }

    @Test
    void onlyTheListedRouteAndItsReferencesToTheAppAreSplit() {
        route("cart", "{" + TO_CART + "}, " + TrafficRig.rule("/edge", "cart"));
        route("other", "{matches: [{path: {value: /other}}], " + TO_CART + "}");
        shop.route("cart", TrafficRig.rule("/", "cart"));
        grant(FROM_EDGE, ALL_SERVICES);
        bindAllRoles();
        TrafficRig.Checking checking = shop.untilCheck(MATCHING);
        assertThat(backends("cart")).containsExactly("cart-stable=900", "cart-canary=100", "cart=1", "cart-canary=1");
        assertThat(backends("other")).containsExactly("cart=1");
        assertThat(shop.backends("cart", 0)).containsExactly("cart=1");
        assertThat(rig.hasLogged("the release modifies HTTPRoute/edge/cart")).isTrue();
        checking.pass();
        assertThat(backends("cart")).containsExactly("cart=1", "cart=1");
        rig.assertClean(TrafficRig.CLUSTER, "cart", "cart:v2", 2);
    }

    @Test
    void routesOfTheSameNameInTwoNamespacesAreBothSplit() {
        grantedRoute();
        shop.route("cart", TrafficRig.rule("/", "cart"));
        TrafficRig.Checking checking = shop.untilCheck(TrafficRig.through("HTTPRoute/cart", "HTTPRoute/edge/cart"));
        assertThat(backends("cart")).isEqualTo(shop.backends("cart", 0)).contains("cart-canary=100");
        checking.fail();
        rig.assertClean(TrafficRig.CLUSTER, "cart", "cart:v1", 2);
    }

    @Test
    void theRejectionOfAnUnlistedRoutePrintsTheValueForRoutes() {
        grantedRoute();
        assertThat(shop.rejection(TrafficRig.weights())).contains("only if 'routes' lists 'HTTPRoute/edge/cart'");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                FROM_EDGE + "|{group: '', kind: Service, name: cart}",
                FROM_EDGE + "|{group: '', kind: Secret}",
                FROM_EDGE + "|{group: serving.knative.dev, kind: Service}",
                "{group: gateway.networking.k8s.io, kind: GRPCRoute, namespace: edge}|" + ALL_SERVICES,
                "{group: gateway.networking.k8s.io, kind: HTTPRoute, namespace: pay}|" + ALL_SERVICES
            })
    void aGrantThatDoesNotCoverTheGeneratedServicesIsRejected(String from, String to) {
        route("cart", "{" + TO_CART + "}");
        grant(from, to);
        assertThat(shop.rejection(LISTED))
                .contains(
                        "no ReferenceGrant in namespace shop allows HTTPRoute/edge/cart to point to service/cart-stable-");
    }

    @Test
    void aNarrowedGrantRestoresTheRouteAtOnceAndStopsTheReleaseUntilItIsWidened() {
        grantedRoute();
        TrafficRig.Checking checking = shop.untilCheck(LISTED);
        changeGrant("{group: '', kind: Service, name: cart}");
        rig.time.advance(Duration.ofSeconds(1));
        assertThat(backends("cart")).containsExactly("cart=1");

        checking.verdict().complete(new ReleaseHooks.Verdict.Passed());
        rig.until(
                () -> rig.log.stream().anyMatch(line -> line.contains("PAUSED") && line.contains("no ReferenceGrant")));
        assertThat(backends("cart")).containsExactly("cart=1");
        assertThat(rig.pods(TrafficRig.CLUSTER, "cart:v1")).isEqualTo(2);

        changeGrant(ALL_SERVICES);
        checking.pass();
    }

    @Test
    void aRollbackNeedsNoGrant() {
        grantedRoute();
        TrafficRig.Checking checking = shop.untilCheck(LISTED);
        shop.server.delete(Rig.OWNER, Kind.REFERENCE_GRANT, Rig.NS, "edge", DeleteOptions.BACKGROUND);
        checking.fail();
        assertThat(backends("cart")).containsExactly("cart=1");
        rig.assertClean(TrafficRig.CLUSTER, "cart", "cart:v1", 2);
    }

    @Test
    void missingPermissionsAreReportedWithTheirNamespace() {
        grantedRoute();
        bind(Rig.NS, "release.yaml", "traffic.yaml");
        assertThat(shop.rejection(LISTED))
                .contains(
                        "httproutes.gateway.networking.k8s.io in namespace edge",
                        "referencegrants.gateway.networking.k8s.io in namespace shop",
                        "traffic-namespaces.yaml");
    }

    @Test
    void aPolicyBesideTheRouteMustCoverCopiedRules() {
        route("cart", "{name: main, " + TO_CART + "}");
        grant(FROM_EDGE, ALL_SERVICES);
        String spec = "{targetRefs: [{kind: HTTPRoute, name: cart, sectionName: main}]}";
        Kind<GenericKubernetesResource> kind = Stream.of(PolicyKind.values())
                .map(PolicyKind::kind)
                .filter(each -> each.kind().equals("SecurityPolicy"))
                .findFirst()
                .orElseThrow();
        shop.create(kind, "unrelated", spec);
        TrafficRig.Checking checking = shop.untilCheck(MATCHING);
        shop.create(kind, EDGE, "login", spec);
        rig.time.advance(Duration.ofSeconds(1));
        assertThat(backends("cart")).containsExactly("cart-stable=900", "cart-canary=100");
        checking.fail();
        assertThat(shop.rejection(MATCHING))
                .contains("SecurityPolicy/login targets rule 'main' of HTTPRoute/edge/cart");
    }

    @Test
    void aRuleOfTheAppsNamespaceOnTheSameGatewayIsNotOutranked() {
        grantedRoute();
        shop.create(
                Kind.HTTP_ROUTE,
                "export",
                "{parentRefs: [{name: web, namespace: edge}], rules: [{matches: [{queryParams: [{name: format, value: csv}]}],"
                        + " backendRefs: [{name: search, port: 80}]}]}");
        assertThat(shop.rejection(MATCHING)).contains("would take precedence over rule 1 of HTTPRoute/export");
    }

    @Test
    void aVirtualServiceNeedsNoGrantAndGetsCopiesWithTheSameVisibility() {
        virtualService("host: " + HOST + ", subset: v1");
        shop.create(
                Kind.DESTINATION_RULE,
                "cart",
                "{host: cart, exportTo: [edge], subsets: [{name: v1, labels: {version: v1}}]}");
        shop.edit(Kind.SERVICE, "cart", service -> service.withObject("/metadata/annotations")
                .put("networking.istio.io/exportTo", "edge"));
        bindAllRoles();
        FakeGateway gateway = new FakeGateway(rig, TrafficRig.CLUSTER);
        TrafficRig.Checking checking = shop.untilCheck(ISTIO);
        String canary = "cart-canary-" + checking.release().id();
        assertThat(Route.of(shop.server.get(Kind.VIRTUAL_SERVICE, EDGE, "cart"))
                        .rules()
                        .findValuesAsText("host"))
                .contains(canary + ".shop.svc.cluster.local");
        assertThat(shop.get(Kind.DESTINATION_RULE, canary).at("/spec/exportTo")).hasToString("[\"edge\"]");
        assertThat(shop.server.get(Kind.SERVICE, Rig.NS, canary).getMetadata().getAnnotations())
                .containsEntry("networking.istio.io/exportTo", "edge");
        checking.pass();
        assertThat(gateway.shares).contains(10L, 100L);
        assertThat(gateway.lost).isEmpty();
    }

    @Test
    void aShortHostNameMeansAServiceInTheRoutesNamespace() {
        virtualService("host: cart");
        assertThat(shop.rejection(ISTIO)).contains("routes to a Service of the app (cart)");
    }

    @ParameterizedTest
    @ValueSource(strings = {"trafficPolicy: {tls: {mode: SIMPLE}}", "subsets: [{name: v1, labels: {version: v2}}]"})
    void aDestinationRuleBesideTheRouteIsRejected(String fields) {
        virtualService("host: " + HOST + ", subset: v1");
        shop.create(Kind.DESTINATION_RULE, "cart", "{host: cart, subsets: [{name: v1, labels: {version: v1}}]}");
        shop.create(Kind.DESTINATION_RULE, EDGE, "cart", "{host: " + HOST + ", " + fields + "}");
        bindAllRoles();
        assertThat(shop.rejection(ISTIO)).contains("DestinationRule/cart in namespace edge applies to service/cart");
    }

    @Test
    void appsOfTwoNamespacesShareARoute() {
        Deployment other = Rig.deployment("bank", 2, "bank:v1");
        other.getMetadata().setNamespace("pay");
        shop.server.create(Rig.OWNER, Kind.DEPLOYMENT, other);
        shop.create(Kind.SERVICE, "pay", "bank", "{selector: {app: bank}, ports: [{port: 80}]}");
        shop.create(Kind.REFERENCE_GRANT, "pay", "edge", "{from: [" + FROM_EDGE + "], to: [" + ALL_SERVICES + "]}");
        route(
                "cart",
                "{" + TO_CART
                        + "}, {matches: [{path: {value: /pay}}], backendRefs: [{name: bank, namespace: pay, port: 80}]}");
        grant(FROM_EDGE, ALL_SERVICES);
        rig.settled().invariants.watch(shop.server, new WatchedApp("pay", "bank", "0", Duration.ZERO));
        TrafficRig.Checking cart = shop.untilCheck(MATCHING);
        Release bank = rig.start(rig.specs("bank", Rig.pods(1), Rig.rest())
                .namespace("pay")
                .traffic(MATCHING)
                .build());
        rig.until(() -> rig.checks.size() == 2);
        assertThat(backends("cart")).contains("cart-canary=100", "bank-canary=100");
        cart.pass();
        assertThat(rig.end(bank).outcome()).isEqualTo(ReleaseResult.Outcome.RELEASED);
        assertThat(backends("cart")).containsExactly("cart=1", "bank=1");
        rig.invariants.ended(Set.of());
        rig.invariants.throwIfAny();
    }

    /** An engine whose cluster allows only these namespaces. */
    private ReleaseEngine engine(String... namespaces) {
        FleetMember member = rig.clusters.get(TrafficRig.CLUSTER).member();
        ClusterSpec spec = new ClusterSpec(
                member.name(),
                "",
                new TreeMap<>(),
                List.of(namespaces),
                Optional.empty(),
                ClusterSpec.Simulate.DEFAULT);
        Fleet fleet = new Fleet(List.of(new FleetMember(spec, member.cluster())));
        return new ReleaseEngine(() -> fleet, rig.time, rig.ids(), "other");
    }

    @Test
    void theClusterMustAllowTheRoutesNamespace() {
        grantedRoute();
        assertThat(rig.end(engine(Rig.NS).start(shop.spec("cart", LISTED), rig, IfBusy.REFUSE))
                        .reason())
                .contains("releases are not allowed in namespace edge");
    }

    @Test
    void aRejectedSupersedeLeavesTheRunningReleaseAlone() {
        grantedRoute();
        TrafficRig.Checking running = shop.untilCheck(LISTED);
        ReleaseSpec newer = rig.specs("cart", Rig.rest()).image("cart:v3").build();
        assertThat(rig.end(engine(Rig.NS).start(newer, rig, IfBusy.SUPERSEDE)).reason())
                .contains("uses a route in namespace edge, but releases are not allowed in that namespace");
        running.pass();
    }

    @Test
    void anotherProcessRestoresTheRouteOnlyIfItMayUseTheNamespace() {
        grantedRoute();
        rig.until(shop.untilCheck(LISTED).release().detach()::isDone);
        rig.judge = batch -> CompletableFuture.completedFuture(new ReleaseHooks.Verdict.Passed());
        ReleaseSpec newer = rig.specs("cart", Rig.rest()).image("cart:v3").build();
        ReleaseHooks restricted = new ForwardingHooks(rig) {
            @Override
            public List<String> denials(String namespace, List<String> clusters) {
                return List.of("the folder forbids " + namespace + " in " + clusters);
            }
        };
        assertThat(rig.end(engine(Rig.NS).start(newer, rig, IfBusy.SUPERSEDE)).reason())
                .contains("uses a route in namespace edge, but releases are not allowed in that namespace");
        assertThat(rig.end(engine().start(newer, restricted, IfBusy.SUPERSEDE)).reason())
                .contains("the folder forbids edge in [gd9-a]");
        assertThat(backends("cart")).contains("cart-canary=100");

        FakeGateway gateway = new FakeGateway(rig, TrafficRig.CLUSTER);
        assertThat(rig.end(engine(Rig.NS, EDGE).start(newer, rig, IfBusy.SUPERSEDE))
                        .outcome())
                .isEqualTo(ReleaseResult.Outcome.RELEASED);
        assertThat(backends("cart")).containsExactly("cart=1");
        assertThat(gateway.lost).isEmpty();
    }
}
