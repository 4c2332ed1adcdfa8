package io.jenkins.plugins.greyrelease.jenkins.release;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.jenkins.plugins.greyrelease.jenkins.release.ObservedController.Call;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.plan.BadArgumentsException;
import io.jenkins.plugins.greyrelease.release.freeze.FreezeStore;
import io.jenkins.plugins.greyrelease.simulator.registry.HttpCall;
import io.jenkins.plugins.greyrelease.step.StepOutcome;
import io.jenkins.plugins.greyrelease.step.StepOutcome.Status;
import io.jenkins.plugins.greyrelease.step.catalog.StepCatalog;
import java.io.IOException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that every step checks the rules of the Jenkins folder before it reads from or writes to a cluster or
 * namespace. The folder allows the namespaces shop and shop2 in the clusters east and west.
 */
class FolderAccessTest {
    private static final Set<String> READS = Set.of("get", "owners", "list", "watch");

    /**
     * The resource kinds that each step is allowed to read outside its namespace, in a cluster that the folder allows.
     * They are listed in docs/permissions.md. All steps may also read the freezes. Any other request outside the
     * namespace is forbidden.
     */
    private static final Map<String, Set<String>> CLUSTER_WIDE = Map.of(
            "canaryBatch", Set.of("DestinationRule"),
            "blueGreen", Set.of("DestinationRule"),
            "rackSpread", Set.of("Node"),
            "clusterFailover", Set.of("Node", "Pod", "PriorityClass"));

    /**
     * The queries that are allowed to omit the namespace. These are capacityAdvice's queries for cluster totals and
     * cluster names, the query that lists the fields of a search index, and all SkyWalking queries. SkyWalking
     * identifies only services and pods, not namespaces.
     */
    private static final Pattern NO_NAMESPACE = Pattern.compile(
            "query=count by \\(cluster\\) |query=label_replace\\(sum\\(machine_cpu_cores|/_field_caps\\?|/graphql ");

    private ObservedController controller;

    @BeforeEach
    void restrictedFolder(@TempDir Path workspace) throws IOException {
        controller = new ObservedController(workspace);
        controller.allowed = (cluster, namespace) -> !cluster.equals("north") && namespace.startsWith("shop");
    }

    static List<String> withTarget() {
        return StepExamples.WITH_TARGET;
    }

    static List<String> wholeCluster() {
        return StepExamples.WHOLE_CLUSTER;
    }

    static List<String> inBlock() {
        return StepExamples.IN_BLOCK;
    }

    static List<String> clusterless() {
        return StepExamples.CLUSTERLESS;
    }

    @Test
    void everyStepOfTheCatalogueHasAnExample() {
        assertThat(StepExamples.all()
                        .map(each -> ObservedController.parse(each).getKey())
                        .distinct())
                .containsExactlyInAnyOrderElementsOf(StepCatalog.all());
    }

    @ParameterizedTest
    @MethodSource("withTarget")
    void aStepUsesOnlyWhatTheRulesHaveAllowed(String example) {
        assertRejectedWithoutAnyRequest(StepExamples.at(example, "east", "pay"));
        assertRejectedWithoutAnyRequest(StepExamples.at(example, "north", "shop"));

        if (example.startsWith("rollback")) {
            assertSuccess(controller.run(ObservedController.RELEASE));
            controller.calls.clear();
        }
        assertSuccess(controller.run(StepExamples.at(example, "east", "shop")));
        assertThat(controller.calls).isNotEmpty();
        assertOnlyAllowedRequests(example);
    }

    @ParameterizedTest
    @MethodSource("withTarget")
    void withoutClustersArgumentOtherClustersAreOnlyProbedForTheApp(String example) {
        String unnamed = example.replace(", clusters: [CLUSTER]", "");
        assertRejectedWithoutAnyRequest(StepExamples.at(unnamed, "east", "pay"));

        controller.run(StepExamples.at(unnamed, "east", "shop"));
        controller.calls.removeIf(new Call("north", "shop", "get", Kind.DEPLOYMENT, false)::equals);
        assertOnlyAllowedRequests(example);
    }

    @ParameterizedTest
    @MethodSource("wholeCluster")
    void aStepForAWholeClusterNeedsAllItsNamespaces(String example) {
        assertRejectedWithoutAnyRequest(StepExamples.at(example, "east", ""));

        controller.allowed = (cluster, namespace) -> cluster.equals("east");
        assertRejectedWithoutAnyRequest(StepExamples.at(example, "north", ""));
        assertSuccess(controller.run(StepExamples.at(example, "east", "")));
        assertThat(controller.calls).isNotEmpty().allMatch(Call::granted);
    }

    @ParameterizedTest
    @MethodSource("inBlock")
    void aStepInABlockUsesOnlyTheTargetOfItsRelease(String example) {
        assertRejectedWithoutAnyRequest(example);

        StepOutcome outcome = controller.runInBlock(ObservedController.parse(example), () -> {});
        assertSuccess(outcome);
        assertOnlyAllowedRequests("canaryBatch:");
    }

    @ParameterizedTest
    @MethodSource("inBlock")
    void gateChecksFolderRulesItself(String example) {
        StepOutcome outcome = controller.runInBlock(
                ObservedController.parse(example), () -> controller.allowed = (cluster, namespace) -> false);

        // trafficShift only passes a request to the enclosing release. That release keeps the rules that it started
        // with.
        assertThat(outcome.status()).isEqualTo(example.startsWith("trafficShift") ? Status.SUCCESS : Status.REFUSED);
        assertThat(queries()).isEmpty();
        assertOnlyAllowedRequests("canaryBatch:");
    }

    @ParameterizedTest
    @MethodSource("clusterless")
    void theOtherStepsUseNoClusterAndNoMetrics(String example) {
        assertSuccess(controller.run(example));
        assertThat(controller.calls).isEmpty();
        assertThat(queries()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"helm: chart", "deploy: ./apply.sh", "gitops: {apply: a, undo: b}"})
    void rulesAreCheckedBeforeADeployToolRuns(String tool) {
        String step = "canaryBatch: {app: cart, image: 'cart:2', batches: rest, " + tool;

        assertRejectedWithoutAnyRequest(step + ", namespace: pay}");
        assertRejectedWithoutAnyRequest(step + ", namespace: pay, clusters: [east]}");
        assertRejectedWithoutAnyRequest(step + ", namespace: shop, clusters: [east, north]}");

        StepOutcome allowed = controller.run(step + ", namespace: shop, clusters: [east]}");
        assertThat(allowed.status()).isEqualTo(Status.REFUSED);
        assertThat(allowed.message()).contains("no workspace is available");
    }

    @Test
    void aDockerfileIsBuiltOnlyWhereTheRulesAllowIt() {
        assertRejectedWithoutAnyRequest(StepExamples.DOCKERFILE.replace("}", ", cluster: north}"));

        assertSuccess(controller.run(StepExamples.DOCKERFILE));
        assertThat(controller.calls).isNotEmpty();
        assertOnlyAllowedRequests(StepExamples.DOCKERFILE);
    }

    @Test
    void aRouteInAnotherNamespaceNeedsThatNamespace() {
        String step = ObservedController.RELEASE.replace("traffic: {", "traffic: {routes: [HTTPRoute/NS/cart], ");
        assertThat(controller.run(step.replace("NS", "pay")).message()).isEqualTo("forbidden: east/pay");
        assertThat(controller.calls).allMatch(call -> call.granted() && READS.contains(call.verb()));
        assertThat(controller.run(step.replace("NS", "shop2")).message())
                .contains("listed in 'routes' routes to a Service of the app");
        assertThat(controller.calls).anyMatch(call -> call.namespace().equals("shop2") && call.granted());
        assertSuccess(controller.run(step.replace("NS", "shop")));
    }

    @Test
    void patchCannotRequestAdviceForAnotherApp() {
        for (String advice : List.of("{apply: pay/cart}", "{apply: shop/ledger}", "{namespace: shop}")) {
            assertThatThrownBy(() -> controller.run(
                            "canaryBatch: {app: cart, namespace: shop, batches: [rest], patch: {capacityAdvice: "
                                    + advice + "}}"))
                    .isInstanceOf(BadArgumentsException.class)
                    .hasMessageContaining("the capacityAdvice patch must be for the app that is being released");
        }
    }

    @Test
    void aCustomElasticsearchQueryStaysWithinThePodsOfTheRelease() throws IOException {
        controller.runInBlock(
                ObservedController.parse(
                        "metricGate: {source: elasticsearch, measure: 1m, requests: 'PODS OR *', bad: PODS}"),
                () -> {});

        HttpCall search = controller.requestsTo("elasticsearch").stream()
                .filter(call -> call.path().endsWith("/_search"))
                .findFirst()
                .orElseThrow();
        assertThat(new ObjectMapper()
                        .readTree(search.body())
                        .at("/query/bool/filter")
                        .findValuesAsText("query"))
                .hasSize(2)
                .last()
                .asString()
                .matches("\\(kubernetes.namespace:\"shop\" AND kubernetes.pod.name:/cart-[^/]*/\\)");
    }

    private void assertSuccess(StepOutcome outcome) {
        assertThat(outcome.status()).as(outcome.message()).isEqualTo(Status.SUCCESS);
    }

    private void assertRejectedWithoutAnyRequest(String step) {
        StepOutcome outcome = controller.run(step);
        assertThat(controller.calls).as(step).isEmpty();
        assertThat(queries()).as(step).isEmpty();
        assertThat(outcome.status()).as(outcome.message()).isEqualTo(Status.REFUSED);
        assertThat(outcome.message()).containsPattern("forbidden: |Call it inside the block");
    }

    private void assertOnlyAllowedRequests(String example) {
        Set<String> clusterWide = CLUSTER_WIDE.getOrDefault(example.substring(0, example.indexOf(':')), Set.of());
        assertThat(controller.calls.stream()
                        .filter(call -> !call.granted() && !isAllowedOutsideNamespace(call, clusterWide))
                        .filter(call -> !(example.startsWith("testEnvironment") && isForOwnEnvironment(call)))
                        .distinct())
                .isEmpty();
        assertThat(queries().stream()
                        .filter(query -> !query.matches("(?s).*namespace[=~:\"\\\\]+shop\\b.*"))
                        .filter(NO_NAMESPACE.asPredicate().negate())
                        .distinct())
                .isEmpty();
    }

    /** {@code RandomEnvironmentsTest} checks which Namespace objects the step changes. */
    private static boolean isForOwnEnvironment(Call call) {
        return call.cluster().equals("east")
                && (call.kind().equals(Kind.NAMESPACE) || call.namespace().startsWith("env-main-"));
    }

    private static boolean isAllowedOutsideNamespace(Call call, Set<String> clusterWide) {
        boolean asksForOwnPermissions = call.kind().group().equals("authorization.k8s.io");
        if (call.namespace().equals(FreezeStore.NAMESPACE)) {
            return !call.cluster().equals("north") && call.verb().equals("list");
        }
        return call.namespace().isEmpty()
                && !call.cluster().equals("north")
                && (asksForOwnPermissions
                        || READS.contains(call.verb())
                                && clusterWide.contains(call.kind().kind()));
    }

    private List<String> queries() {
        return ObservedController.SOURCES.stream()
                .flatMap(source -> controller.requestsTo(source).stream())
                .map(call -> URLDecoder.decode(
                        call.uri() + " " + new String(call.body(), StandardCharsets.UTF_8), StandardCharsets.UTF_8))
                .toList();
    }
}
