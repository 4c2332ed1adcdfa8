package io.jenkins.plugins.greyrelease.release.traffic;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.kube.PolicyKind;
import io.jenkins.plugins.greyrelease.release.Release;
import io.jenkins.plugins.greyrelease.release.ReleaseHooks.Verdict;
import io.jenkins.plugins.greyrelease.release.ReleaseResult;
import io.jenkins.plugins.greyrelease.release.ReleaseResult.Outcome;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec;
import io.jenkins.plugins.greyrelease.release.Rig;
import io.jenkins.plugins.greyrelease.release.TrafficPolicy;
import io.jenkins.plugins.greyrelease.simulator.apiserver.ApiServer;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * A test namespace in which {@code cart} shares a label with {@code search}. Each app has a Service of the same name.
 */
public final class TrafficRig {
    public static final String CLUSTER = "gd9-a";

    private static final KubernetesSerialization YAML = new KubernetesSerialization();
    private static final ObjectMapper JSON = new ObjectMapper();

    public final Rig rig = new Rig(71, CLUSTER);
    public final ApiServer server = rig.servers.get(CLUSTER);

    public TrafficRig() {
        app("cart", Map.of("app", "cart", "site", "shop", "version", "v1"));
        app("search", Map.of("app", "search", "site", "shop"));
        rig.settled();
    }

    private void app(String name, Map<String, String> labels) {
        rig.app(CLUSTER, deployment(name, labels));
        edit(Kind.SERVICE, name, service -> service.withObject("/spec")
                .set("selector", JSON.valueToTree(Map.of("app", name, "site", "shop"))));
    }

    /** A Deployment of two pods with these labels. */
    static Deployment deployment(String name, Map<String, String> labels) {
        Deployment deployment = Rig.deployment(name, 2, name + ":v1");
        deployment.getSpec().getSelector().setMatchLabels(labels);
        deployment.getSpec().getTemplate().getMetadata().setLabels(labels);
        return deployment;
    }

    /** Creates an object whose spec is given in YAML. */
    public <T extends HasMetadata> void create(Kind<T> kind, String name, String spec) {
        create(kind, Rig.NS, name, spec);
    }

    public <T extends HasMetadata> void create(Kind<T> kind, String namespace, String name, String spec) {
        ObjectNode object =
                JSON.createObjectNode().put("apiVersion", kind.apiVersion()).put("kind", kind.kind());
        object.putObject("metadata").put("name", name).put("namespace", namespace);
        object.set("spec", yaml(spec));
        server.create(Rig.OWNER, kind, JSON.convertValue(object, kind.type()));
    }

    /** An HTTPRoute of the Gateway {@code web}, with its rules in YAML. */
    public void route(String name, String... rules) {
        create(Kind.HTTP_ROUTE, name, "{parentRefs: [{name: web}], rules: [" + String.join(", ", rules) + "]}");
    }

    /** A VirtualService for the host {@code cart}, with its http rules in YAML. */
    public void virtualService(String... rules) {
        create(Kind.VIRTUAL_SERVICE, "cart", "{hosts: [cart], http: [" + String.join(", ", rules) + "]}");
    }

    /** A rule that sends the requests for a path to a Service. */
    public static String rule(String path, String service) {
        return "{matches: [{path: {type: PathPrefix, value: " + path + "}}], backendRefs: [{name: " + service
                + ", port: 80, weight: 1}]}";
    }

    static JsonNode yaml(String text) {
        return JSON.valueToTree(YAML.unmarshal("value: " + text, Map.class).get("value"));
    }

    /** Edits an object as a user would. */
    public <T extends HasMetadata> void edit(Kind<T> kind, String name, Consumer<ObjectNode> change) {
        ObjectNode object = get(kind, name);
        change.accept(object);
        server.update(Rig.OWNER, kind, JSON.convertValue(object, kind.type()));
    }

    ObjectNode get(Kind<?> kind, String name) {
        return JSON.valueToTree(server.get(kind, Rig.NS, name));
    }

    /** The names of all objects of a kind, without release ids. */
    List<String> names(Kind<?> kind) {
        return server.list(kind, Rig.NS, null).stream()
                .map(each -> withoutId(each.getMetadata().getName()))
                .toList();
    }

    /** The backends of a rule with their weights, without release ids: {@code cart-canary=100}. */
    List<String> backends(String route, int rule) {
        return JsonTrees.items(get(Kind.HTTP_ROUTE, route).at("/spec/rules/" + rule + "/backendRefs"))
                .map(ref -> withoutId(ref.path("name").asText()) + "="
                        + ref.path("weight").asInt())
                .toList();
    }

    static String withoutId(String text) {
        return text.replaceAll("-(stable|canary)-[a-z0-9]{5}", "-$1");
    }

    Map<String, List<JsonNode>> state() {
        return state(server);
    }

    /** The specs, labels and annotations of all Services, routes and policies. */
    public static Map<String, List<JsonNode>> state(ApiServer server) {
        Map<String, List<JsonNode>> state = new TreeMap<>();
        Stream.<Kind<?>>concat(
                        Stream.of(Kind.SERVICE, Kind.HTTP_ROUTE, Kind.GRPC_ROUTE, Kind.VIRTUAL_SERVICE),
                        Stream.of(PolicyKind.values()).map(PolicyKind::kind))
                .forEach(kind -> server.list(kind, Rig.NS, null).forEach(object -> {
                    JsonNode tree = JSON.valueToTree(object);
                    state.put(
                            kind.named(object.getMetadata().getName()),
                            List.of(tree.path("spec"), tree.at("/metadata/labels"), tree.at("/metadata/annotations")));
                }));
        return state;
    }

    /**
     * A policy that sends 10 % of requests to the new version in the first of two batches. Requests that meet a
     * {@code match} condition also go to the new version.
     */
    public static TrafficPolicy weights(String... match) {
        return TrafficPolicy.of(true, List.of(100, 1000), List.of(match));
    }

    /** Like {@link #weights}, but only for the given routes. */
    public static TrafficPolicy through(String... routes) {
        return new TrafficPolicy(
                true, List.of(routes), List.of(100, 1000), List.of(), "", false, false, List.of(), 0, false, "", "");
    }

    /** A policy that puts 10 % of users on the new version in the first of two batches. */
    public static TrafficPolicy users() {
        return new TrafficPolicy(
                true, List.of(), List.of(), List.of(), "cookie uid", false, false, List.of(10, 100), 0, false, "", "");
    }

    public static TrafficPolicy blueGreen(String... match) {
        return TrafficPolicy.of(true, List.of(), List.of(match)).switching();
    }

    public ReleaseSpec spec(String app, TrafficPolicy traffic) {
        return (traffic.switches() ? rig.specs(app, Rig.rest()) : rig.specs(app, Rig.pods(1), Rig.rest()))
                .traffic(traffic)
                .build();
    }

    /**
     * Starts a release of cart and runs it until its first check. The check waits until the test completes the returned
     * verdict.
     */
    public Checking untilCheck(TrafficPolicy traffic) {
        CompletableFuture<Verdict> verdict = new CompletableFuture<>();
        rig.judge = batch -> verdict;
        int checks = rig.checks.size();
        Release release = rig.start(spec("cart", traffic));
        rig.until(() -> rig.checks.size() > checks || release.result().isDone());
        assertThat(release.result()).as(rig::tail).isNotDone();
        return new Checking(rig, release, verdict);
    }

    /** A release that waits in its first check. */
    public record Checking(Rig rig, Release release, CompletableFuture<Verdict> verdict) {
        void pass() {
            verdict.complete(new Verdict.Passed());
            assertThat(rig.end(release).outcome()).as(rig::tail).isEqualTo(Outcome.RELEASED);
        }

        void fail() {
            verdict.complete(new Verdict.Rejected("errors"));
            assertThat(rig.end(release).outcome()).as(rig::tail).isEqualTo(Outcome.ROLLED_BACK);
        }
    }

    /** The reason why preflight rejects a release of cart. */
    String rejection(TrafficPolicy traffic) {
        ReleaseResult result = rig.end(rig.start(spec("cart", traffic)));
        assertThat(result.outcome()).as(rig::tail).isEqualTo(Outcome.REFUSED);
        return result.reason();
    }

    long logged(String text) {
        return rig.log.stream().filter(line -> line.contains(text)).count();
    }
}
