package io.jenkins.plugins.greyrelease.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.DeploymentBuilder;
import io.jenkins.plugins.greyrelease.cli.option.ExitCodes;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.kube.KubernetesVersion;
import io.jenkins.plugins.greyrelease.kube.contract.GrantedRole;
import io.jenkins.plugins.greyrelease.kube.fleet.ClusterSpec;
import io.jenkins.plugins.greyrelease.runtime.LiveScheduler;
import io.jenkins.plugins.greyrelease.simulator.SimulatedFleet;
import io.jenkins.plugins.greyrelease.simulator.VirtualTime;
import io.jenkins.plugins.greyrelease.simulator.apiserver.ApiServer;
import io.jenkins.plugins.greyrelease.simulator.apiserver.Rbac;
import io.jenkins.plugins.greyrelease.simulator.apiserver.SimulatedClusterPort;
import io.jenkins.plugins.greyrelease.simulator.serve.ServedFleet;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DoctorCommandTest {
    @TempDir
    private Path dir;

    private final VirtualTime time = new VirtualTime();
    private final Queue<Throwable> errors = new ConcurrentLinkedQueue<>();
    private final LiveScheduler scheduler = new LiveScheduler(2, errors::add);
    private SimulatedFleet simulated;
    private ServedFleet server;
    private Shell shell;
    private String kubeconfig;

    @BeforeEach
    void serve() throws IOException {
        simulated = new SimulatedFleet(
                List.of(ClusterSpec.simulated("gd9-a"), ClusterSpec.simulated("gd9-b")), time, new SplittableRandom(1));
        open();
    }

    private void open() throws IOException {
        server = new ServedFleet(
                simulated.clusters(), time, scheduler, new ServedFleet.Options(0, "open-sesame", 1), errors::add);
        shell = new Shell(dir);
        kubeconfig = shell.file("kubeconfig", server.kubeconfig());
    }

    @AfterEach
    void stop() {
        server.close();
        scheduler.close();
        assertThat(errors).isEmpty();
    }

    private int doctor(String... more) {
        List<String> args =
                new java.util.ArrayList<>(List.of("doctor", "--context", "gd9-a,gd9-b", "--kubeconfig", kubeconfig));
        args.addAll(List.of(more));
        return shell.grey(args.toArray(String[]::new));
    }

    @Test
    void listsTheLimitsOfEachClustersVersion() throws IOException {
        server.close();
        simulated.cluster("gd9-a").server().kubernetes(new KubernetesVersion(29));
        open();

        assertThat(doctor()).as(shell::out).isEqualTo(ExitCodes.OK);
        assertThat(shell.out()).contains("gd9-a: Kubernetes v1.29.0");
        assertThat(shell.out().lines().map(String::strip).filter(line -> line.startsWith("note: ")))
                .containsExactly(
                        "note: before Kubernetes 1.30, a preStop hook can wait only by running the image's own sleep command",
                        "note: before Kubernetes 1.35, the cluster ignores the 'tolerance' of hpaPolicy");
    }

    @Test
    void passesWithTheExampleRbacRules() {
        for (String cluster : List.of("gd9-a", "gd9-b")) {
            new GrantedRole("release.yaml").in(simulated.cluster(cluster).server(), "shop");
        }

        assertThat(doctor("--namespace", "shop")).as(shell::out).isEqualTo(ExitCodes.OK);
        assertThat(shell.out().lines().filter(line -> line.startsWith("ok ")))
                .hasSize(2)
                .first()
                .asString()
                .matches("ok +gd9-a: Kubernetes v1\\.\\d+\\.\\d+\\S*, user grey-release, namespaces shop");
        assertThat(doctor("--namespace", "shop,web")).isEqualTo(ExitCodes.FAILED);
    }

    @Test
    void recommendsTheRoleForTestEnvironmentsOnlyWhereItIsWanted() {
        new GrantedRole("release.yaml").in(simulated.cluster("gd9-a").server(), "shop");

        doctor("--namespace", "shop");
        assertThat(shell.out()).doesNotContain("test-environments.yaml");
        assertThat(doctor("--namespace", "shop", "--step", "testEnvironment")).isEqualTo(ExitCodes.FAILED);
        assertThat(shell.out()).contains("test-environments.yaml");
    }

    @Test
    void missingPermissionIsReportedWithPurposeAndRemedy() {
        simulated
                .cluster("gd9-b")
                .server()
                .rbac()
                .deny(SimulatedClusterPort.WHO, new Rbac.Rule("list", "poddisruptionbudgets", Rbac.ANY));

        assertThat(doctor()).isEqualTo(ExitCodes.FAILED);
        assertThat(shell.out())
                .containsPattern("(?m)^ok +gd9-a: .*, all namespaces$")
                .containsPattern("(?m)^not ok +gd9-b: ")
                .contains("missing permission to list poddisruptionbudgets.policy in all namespaces,"
                        + " needed to check that a PodDisruptionBudget covers the canary")
                .contains("apply examples/rbac/release.yaml and bind ClusterRole grey-release to grey-release");
    }

    @Test
    void aClusterThatCannotBeReachedDoesNotHideTheOthers() throws IOException {
        kubeconfig = shell.file(
                "kubeconfig", server.kubeconfig().replaceFirst("http://127.0.0.1:\\d+/", "http://127.0.0.1:1/"));

        assertThat(doctor()).isEqualTo(ExitCodes.OPEN);
        assertThat(shell.out())
                .contains("not ok  gd9-a: get the server version: Failed to connect")
                .containsPattern("(?m)^ok +gd9-b: ");
    }

    @Test
    void corruptedFileModesAreReportedWithAFixCommand() throws IOException {
        server.close();
        ApiServer api = simulated.cluster("gd9-a").server();
        api.create("kubectl", Kind.DEPLOYMENT, cart(0770));
        time.advance(Duration.ofMinutes(1));
        api.update("kubectl", Kind.DEPLOYMENT, cart(4));
        time.advance(Duration.ofMinutes(1));
        open();

        assertThat(doctor()).as(shell::out).isEqualTo(ExitCodes.OK);
        assertThat(shell.out())
                .contains(
                        "note: Deployment shop/cart: an earlier release corrupted the file modes of volumes (volume"
                                + " keys has mode 0004 (originally 0770)). To fix the modes and roll out new pods, run:"
                                + " kubectl --context gd9-a -n shop patch deployment cart --type=json -p"
                                + " '[{\"op\":\"test\",\"path\":\"/spec/template/spec/volumes/0/secret/defaultMode\",\"value\":4},{\"op\":\"replace\",\"path\":\"/spec/template/spec/volumes/0/secret/defaultMode\",\"value\":504}]'");
    }

    private static Deployment cart(int mode) {
        return new DeploymentBuilder()
                .withNewMetadata()
                .withName("cart")
                .withNamespace("shop")
                .endMetadata()
                .withNewSpec()
                .withNewSelector()
                .addToMatchLabels("app", "cart")
                .endSelector()
                .withNewTemplate()
                .withNewMetadata()
                .addToLabels("app", "cart")
                .endMetadata()
                .withNewSpec()
                .addNewContainer()
                .withName("cart")
                .withImage("cart:1")
                .endContainer()
                .addNewVolume()
                .withName("keys")
                .withNewSecret()
                .withSecretName("keys")
                .withDefaultMode(mode)
                .endSecret()
                .endVolume()
                .endSpec()
                .endTemplate()
                .endSpec()
                .build();
    }

    @Test
    void unknownStepIsRejectedWithASuggestion() {
        assertThat(doctor("--step", "canaryBatsh")).isEqualTo(ExitCodes.BAD_INPUT);
        assertThat(shell.err()).contains("'canaryBatsh' is not a step", "did you mean 'canaryBatch'?");
    }
}
