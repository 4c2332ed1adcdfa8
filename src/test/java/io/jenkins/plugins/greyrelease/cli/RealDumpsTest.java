package io.jenkins.plugins.greyrelease.cli;

import static io.jenkins.plugins.greyrelease.kube.contract.RealClusters.answer;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.rbac.ClusterRole;
import io.fabric8.kubernetes.api.model.rbac.Role;
import io.fabric8.kubernetes.api.model.rbac.RoleBinding;
import io.fabric8.kubernetes.api.model.rbac.RoleBindingBuilder;
import io.fabric8.kubernetes.api.model.rbac.RoleBuilder;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.jenkins.plugins.greyrelease.kube.Cluster;
import io.jenkins.plugins.greyrelease.kube.DeleteOptions;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.kube.PodCommand;
import io.jenkins.plugins.greyrelease.kube.Selector;
import io.jenkins.plugins.greyrelease.kube.WriteOptions;
import io.jenkins.plugins.greyrelease.kube.contract.OnRealClusters;
import io.jenkins.plugins.greyrelease.kube.contract.RealClusters;
import io.jenkins.plugins.greyrelease.runtime.TestTimeout;
import io.jenkins.plugins.greyrelease.step.pod.ExecPods;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs {@code grey dumps} on a real control plane, with only the example roles. The testbed has no volumes and runs no
 * hooks, so the mount path is a local directory, and the test executes the released hook as a kubelet would.
 */
@OnRealClusters
class RealDumpsTest {
    private static final String RBAC = "rbac.authorization.k8s.io";
    private static final Kind<Role> ROLE = new Kind<>(Role.class, RBAC, "v1", "Role", "roles", true);
    private static final Kind<RoleBinding> BINDING =
            new Kind<>(RoleBinding.class, RBAC, "v1", "RoleBinding", "rolebindings", true);
    private static final KubernetesSerialization YAML = new KubernetesSerialization();
    private static final String CART = """
            metadata: {name: cart, namespace: %s}
            spec:
              selector: {matchLabels: {app: cart}}
              template:
                metadata: {labels: {app: cart}}
                spec:
                  containers:
                    - name: cart
                      image: registry.example/shop/cart:1
                      livenessProbe: {exec: {command: [test, -e, '%s']}, timeoutSeconds: 200}
                      lifecycle: {preStop: {exec: {command: [echo, "it's $OWN"]}}}
                  terminationGracePeriodSeconds: 600
            """;

    private final RealClusters real = new RealClusters();
    private final String name = real.names().get(0);
    private final Cluster cluster = real.cluster(name);
    private final String namespace = real.namespace("dumps", List.of(name));

    @TempDir
    private Path dir;

    @AfterEach
    void close() {
        real.close();
    }

    @Test
    void theReleasedHookLeavesADumpThatCanBeDownloaded() throws IOException {
        assumeThat(real.testbed())
                .as("only the testbed can run pods without images")
                .isPresent();
        Shell shell = new Shell(dir);
        Path healthy = Files.createFile(dir.resolve("healthy"));
        byte[] heap = new byte[5 << 20];
        new Random(1).nextBytes(heap);
        Files.write(dir.resolve("heap"), heap);
        answer(cluster.create(
                Kind.DEPLOYMENT,
                YAML.unmarshal(CART.formatted(namespace, healthy), Deployment.class),
                WriteOptions.FOR_REAL));
        PodTemplateSpec original = template();
        pod();
        String[] enable = {
            "dumps",
            "enable",
            "--no-check",
            "--command",
            "cat " + dir.resolve("heap"),
            "--mount-path",
            Files.createDirectory(dir.resolve("volume")).toString()
        };

        grant("release");
        assertThat(grey(shell, enable)).contains("missing permission to get and create pods/exec");
        Pod hooked = pod();
        grant("pod-exec");
        assertThat(grey(shell, enable)).doesNotContain("cannot check that the image");
        assertThat(pod().getMetadata().getUid()).isEqualTo(hooked.getMetadata().getUid());

        assertThat(preStop(hooked).output()).isEqualTo("it's $OWN\n");
        assertThat(grey(shell, "dumps", "list")).contains("no dumps in 1 pod");
        Files.delete(healthy);
        assertThat(preStop(hooked).output()).isEqualTo("it's $OWN\n");

        answer(cluster.delete(BINDING, namespace, "release", DeleteOptions.BACKGROUND));
        grey(shell, "dumps", "download", "--dir", dir.resolve("out").toString(), "-o", "json");
        JsonNode dumps = shell.json().path("dumps");
        assertThat(dumps).hasSize(2);
        assertThat(Path.of(dumps.path(0).path("path").asText())).hasBinaryContent(heap);
        assertThat(Path.of(dumps.path(1).path("path").asText())).content().contains("ended with status 0");

        bind("release");
        grey(shell, "dumps", "disable", "--no-check");
        assertThat(template()).isEqualTo(original);
        assertThat(grey(shell, "history")).contains("dumps listed in 1 pod", "download of dumps started in 1 pod");
    }

    private String grey(Shell shell, String... words) {
        List<String> all = new ArrayList<>(List.of(words));
        all.addAll(List.of("--app", namespace + "/cart", "--context", name + "-grey"));
        all.addAll(List.of("--kubeconfig", System.getProperty(RealClusters.KUBECONFIG)));
        assertThat(shell.grey(all.toArray(String[]::new)))
                .as(() -> shell.out() + shell.err())
                .isZero();
        return shell.out() + shell.err();
    }

    private PodTemplateSpec template() {
        return answer(cluster.get(Kind.DEPLOYMENT, namespace, "cart")).getSpec().getTemplate();
    }

    private List<Pod> pods() {
        return answer(cluster.list(Kind.POD, namespace, Selector.EVERYTHING)).items();
    }

    private Pod pod() {
        real.until("one running pod", () -> pods().stream()
                .map(pod -> ExecPods.runs(pod, "cart"))
                .toList()
                .equals(List.of(true)));
        return pods().get(0);
    }

    private PodCommand.Result preStop(Pod pod) {
        List<String> hook = pod.getSpec()
                .getContainers()
                .get(0)
                .getLifecycle()
                .getPreStop()
                .getExec()
                .getCommand();
        return answer(cluster.exec(new PodCommand(
                namespace, pod.getMetadata().getName(), "cart", hook, 1000, Duration.ofMinutes(TestTimeout.MINUTES))));
    }

    private void grant(String role) throws IOException {
        ClusterRole example =
                YAML.unmarshal(Files.readString(Path.of("examples/rbac", role + ".yaml")), ClusterRole.class);
        answer(cluster.create(
                ROLE,
                new RoleBuilder()
                        .withNewMetadata()
                        .withName(role)
                        .withNamespace(namespace)
                        .endMetadata()
                        .withRules(example.getRules())
                        .build(),
                WriteOptions.FOR_REAL));
        bind(role);
    }

    private void bind(String role) {
        answer(cluster.create(
                BINDING,
                new RoleBindingBuilder()
                        .withNewMetadata()
                        .withName(role)
                        .withNamespace(namespace)
                        .endMetadata()
                        .withNewRoleRef(RBAC, "Role", role)
                        .addNewSubject(RBAC, "User", "grey", null)
                        .build(),
                WriteOptions.FOR_REAL));
    }
}
