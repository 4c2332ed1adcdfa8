package io.jenkins.plugins.greyrelease.release;

import static io.jenkins.plugins.greyrelease.kube.contract.RealClusters.answer;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeSpec;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.ProbeBuilder;
import io.fabric8.kubernetes.api.model.Taint;
import io.fabric8.kubernetes.api.model.TolerationBuilder;
import io.fabric8.kubernetes.api.model.TopologySpreadConstraintBuilder;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.rbac.ClusterRole;
import io.fabric8.kubernetes.api.model.rbac.ClusterRoleBinding;
import io.fabric8.kubernetes.api.model.rbac.ClusterRoleBindingBuilder;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.jenkins.plugins.greyrelease.kube.Cluster;
import io.jenkins.plugins.greyrelease.kube.DeleteOptions;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.kube.Patch;
import io.jenkins.plugins.greyrelease.kube.WriteOptions;
import io.jenkins.plugins.greyrelease.kube.contract.OnRealClusters;
import io.jenkins.plugins.greyrelease.kube.contract.RealClusters;
import io.jenkins.plugins.greyrelease.release.snapshot.DrainReservation;
import io.jenkins.plugins.greyrelease.release.snapshot.PodState;
import io.jenkins.plugins.greyrelease.release.state.KubeCalls;
import io.jenkins.plugins.greyrelease.step.rebalance.MetricsObjects;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs {@code grey rebalance} against a real scheduler, as a user who has only the example role. The testbed has no
 * metrics-server, so custom resources serve the metrics API.
 */
@OnRealClusters
class RealRebalanceTest {
    private static final String TAINT = "grey-release/rebalance";
    private static final Kind<GenericKubernetesResource> CRD = new Kind<>(
            GenericKubernetesResource.class,
            "apiextensions.k8s.io",
            "v1",
            "CustomResourceDefinition",
            "customresourcedefinitions",
            false);
    private static final Kind<ClusterRole> ROLE =
            new Kind<>(ClusterRole.class, "rbac.authorization.k8s.io", "v1", "ClusterRole", "clusterroles", false);
    private static final Kind<ClusterRoleBinding> BINDING = new Kind<>(
            ClusterRoleBinding.class,
            "rbac.authorization.k8s.io",
            "v1",
            "ClusterRoleBinding",
            "clusterrolebindings",
            false);

    /** Two nodes at 94 % of 32 cores, and four at 72 %, which have no room for a pod with 9 %. The others are idle. */
    private static final List<Integer> NODE_USAGE = List.of(30_000, 30_000, 23_000, 23_000, 23_000, 23_000);

    private static final int POD_USAGE = 3000;

    private final RealClusters real = new RealClusters();
    private final String name = real.names().get(0);
    private final Cluster cluster = real.cluster(name);
    private final String namespace = real.namespace("rebalance", List.of(name));
    private final Deque<Runnable> cleanUp = new ArrayDeque<>();

    @TempDir
    private Path dir;

    @AfterEach
    void close() {
        cleanUp.forEach(Runnable::run);
        real.close();
    }

    @Test
    void replacementsLandOnCoolNodesAndAKillLeavesNoTaint() throws IOException {
        assumeThat(real.testbed())
                .as("only a testbed has a user with restricted permissions")
                .isPresent();
        List<String> nodes =
                nodes().stream().map(node -> node.getMetadata().getName()).toList();
        bindRole();
        createApps(nodes.size());
        setTaints(nodes.get(0), List.of(new Taint("NoSchedule", "example.com/team", null, "shop")));
        cleanUp.push(() -> setTaints(nodes.get(0), List.of()));
        publishMetrics(nodes);
        List<NodeSpec> before = specs();

        assertThat(succeeded(grey("--dry-run"))).contains("overloaded nodes: 2 of");
        assertThat(specs()).isEqualTo(before);

        GreyProcess killed = grey();
        real.until("the first eviction", () -> killed.output().contains("evicted pod") || !killed.isAlive());
        killed.kill();
        assertThat(tainted()).as(killed::toString).isEqualTo(nodes.subList(0, NODE_USAGE.size()));

        assertThat(succeeded(grey("--restore"))).contains("removed the taint from " + nodes.get(0));
        assertThat(specs()).isEqualTo(before);

        assertThat(succeeded(grey())).contains("an earlier run did not finish moving pod", "moved 3 pods");
        Map<String, Long> perNode = pods().stream()
                .collect(Collectors.groupingBy(pod -> pod.getSpec().getNodeName(), Collectors.counting()));
        assertThat(nodes.subList(0, NODE_USAGE.size()).stream().map(perNode::get))
                .containsExactly(2L, 2L, 4L, 4L, 4L, 4L);

        assertThat(succeeded(grey())).contains("overloaded nodes: 0 of", "moved 0 pods");
        assertThat(specs()).isEqualTo(before);
        assertThat(tainted()).isEmpty();
        assertThat(answer(cluster.list(Kind.DEPLOYMENT, namespace, null)).items())
                .allMatch(app -> app.getMetadata().getGeneration() == 1
                        && DrainReservation.on(app).isEmpty());
    }

    private GreyProcess grey(String... more) throws IOException {
        String context = name + "-grey";
        List<String> arguments = new ArrayList<>(List.of("rebalance", "--cluster", context, "--context", context));
        arguments.addAll(List.of("--kubeconfig", System.getProperty(RealClusters.KUBECONFIG)));
        arguments.addAll(List.of(more));
        GreyProcess process = new GreyProcess(dir, arguments);
        cleanUp.push(process::kill);
        return process;
    }

    private String succeeded(GreyProcess process) {
        real.until("the end of the command", () -> !process.isAlive(), Duration.ofMinutes(3));
        assertThat(process.exitCode()).as(process::toString).isZero();
        return process.output();
    }

    /** Creates four apps with one pod on each node. Without the taint, each replacement would return to its node. */
    private void createApps(int nodes) {
        for (int i = 0; i < 4; i++) {
            Deployment app = Rig.deployment("app" + i, nodes, "registry.example/app:1");
            app.getMetadata().setNamespace(namespace);
            PodSpec spec = app.getSpec().getTemplate().getSpec();
            spec.getContainers()
                    .get(0)
                    .setReadinessProbe(new ProbeBuilder()
                            .withInitialDelaySeconds(4)
                            .withNewExec()
                            .withCommand("true")
                            .endExec()
                            .build());
            spec.setTolerations(List.of(new TolerationBuilder()
                    .withKey("example.com/team")
                    .withOperator("Exists")
                    .build()));
            spec.setTopologySpreadConstraints(List.of(new TopologySpreadConstraintBuilder()
                    .withTopologyKey("kubernetes.io/hostname")
                    .withMaxSkew(1)
                    .withWhenUnsatisfiable("ScheduleAnyway")
                    .withLabelSelector(app.getSpec().getSelector())
                    .build()));
            answer(cluster.create(Kind.DEPLOYMENT, app, WriteOptions.FOR_REAL));
        }
        real.until("ready pods", () -> pods().stream().filter(PodState::ready).count() == 4L * nodes);
    }

    private void publishMetrics(List<String> nodes) {
        for (Kind<GenericKubernetesResource> kind : List.of(Kind.NODE_METRICS, Kind.POD_METRICS)) {
            create(
                    CRD,
                    Serialization.unmarshal(
                            """
                apiVersion: apiextensions.k8s.io/v1
                kind: CustomResourceDefinition
                metadata: {name: %s.metrics.k8s.io, annotations: {api-approved.kubernetes.io: unapproved}}
                spec:
                  group: metrics.k8s.io
                  scope: %s
                  names: {plural: %1$s, kind: %s}
                  versions:
                    - name: v1beta1
                      served: true
                      storage: true
                      schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}
                """.formatted(kind.plural(), kind.namespaced() ? "Namespaced" : "Cluster", kind.kind()),
                            GenericKubernetesResource.class));
            real.until(
                    "the metrics API",
                    () -> answer(KubeCalls.orElse(cluster.list(kind, null, null).thenApply(all -> true), false)));
        }
        // The samples must start after the pods did.
        Instant at = real.scheduler().now().plus(MetricsObjects.WINDOW);
        for (int i = 0; i < nodes.size(); i++) {
            int used = i < NODE_USAGE.size() ? NODE_USAGE.get(i) : 4 * POD_USAGE;
            answer(cluster.create(
                    Kind.NODE_METRICS, MetricsObjects.ofNode(nodes.get(i), used, at), WriteOptions.FOR_REAL));
        }
        pods().forEach(pod -> answer(
                cluster.create(Kind.POD_METRICS, MetricsObjects.ofPod(pod, POD_USAGE, at), WriteOptions.FOR_REAL)));
    }

    private void bindRole() throws IOException {
        String first = Files.readString(Path.of("examples/rbac/rebalance.yaml")).split("(?m)^---$")[0];
        ClusterRole role = Serialization.unmarshal(first, ClusterRole.class);
        role.getMetadata().setName(namespace);
        create(ROLE, role);
        create(
                BINDING,
                new ClusterRoleBindingBuilder()
                        .withNewMetadata()
                        .withName(namespace)
                        .endMetadata()
                        .withNewRoleRef("rbac.authorization.k8s.io", "ClusterRole", namespace)
                        .addNewSubject("rbac.authorization.k8s.io", "User", "grey", null)
                        .build());
        cleanUp.push(() -> answer(KubeCalls.orElse(
                cluster.delete(Kind.CONFIG_MAP, "default", "grey-rebalance", DeleteOptions.BACKGROUND), null)));
    }

    private <T extends HasMetadata> void create(Kind<T> kind, T object) {
        answer(cluster.create(kind, object, WriteOptions.FOR_REAL));
        cleanUp.push(
                () -> answer(cluster.delete(kind, null, object.getMetadata().getName(), DeleteOptions.BACKGROUND)));
    }

    private void setTaints(String node, List<Taint> taints) {
        Patch patch = Patch.merge(Serialization.asJson(Map.of("spec", Map.of("taints", taints))));
        answer(cluster.patch(Kind.NODE, null, node, patch, WriteOptions.FOR_REAL));
    }

    private List<Node> nodes() {
        return answer(cluster.list(Kind.NODE, null, null)).items();
    }

    private List<NodeSpec> specs() {
        return nodes().stream().map(Node::getSpec).toList();
    }

    private List<String> tainted() {
        return nodes().stream()
                .filter(node -> node.getMetadata().getLabels().containsKey(TAINT))
                .map(node -> node.getMetadata().getName())
                .toList();
    }

    private List<Pod> pods() {
        return answer(cluster.list(Kind.POD, namespace, null)).items().stream()
                .filter(PodState::active)
                .toList();
    }
}
