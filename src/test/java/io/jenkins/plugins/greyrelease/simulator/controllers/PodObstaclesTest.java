package io.jenkins.plugins.greyrelease.simulator.controllers;

import static io.jenkins.plugins.greyrelease.simulator.controllers.Rig.SHOP;
import static io.jenkins.plugins.greyrelease.simulator.controllers.Rig.USER;
import static io.jenkins.plugins.greyrelease.simulator.controllers.Rig.deployment;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.ContainerStateWaiting;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodConditionBuilder;
import io.fabric8.kubernetes.api.model.PodSpecFluent;
import io.fabric8.kubernetes.api.model.apps.ReplicaSetCondition;
import io.jenkins.plugins.greyrelease.kube.DeleteOptions;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.simulator.controllers.node.ImageBehaviour;
import java.time.Duration;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** Tests pods that cannot be created or started until a missing dependency is provided. */
class PodObstaclesTest {
    private final Rig rig = new Rig();

    @Test
    void noPodIsCreatedWithoutItsServiceAccount() {
        start(spec -> spec.withServiceAccountName("cart"));

        assertThat(rig.pods("cart")).isEmpty();
        ReplicaSetCondition condition =
                rig.replicaSet("cart:1").getStatus().getConditions().get(0);
        assertThat(condition.getType()).isEqualTo("ReplicaFailure");
        assertThat(condition.getReason()).isEqualTo("FailedCreate");
        assertThat(condition.getMessage())
                .contains("error looking up service account shop/cart: serviceaccount \"cart\" not found");
    }

    @Test
    void aVolumeWaitsForItsConfigMap() {
        start(spec -> spec.addNewVolume()
                .withName("settings")
                .withNewConfigMap()
                .withName("settings")
                .endConfigMap()
                .endVolume());
        assertThat(waiting().getReason()).isEqualTo("ContainerCreating");

        configMap("settings", "any");
        assertThat(rig.settles("cart")).isTrue();
    }

    @Test
    void anEnvVarWaitsForItsConfigMapKey() {
        start(spec -> spec.editFirstContainer()
                .addNewEnv()
                .withName("COLOUR")
                .withNewValueFrom()
                .withNewConfigMapKeyRef("colour", "settings", false)
                .endValueFrom()
                .endEnv()
                .endContainer());
        assertThat(waiting().getReason()).isEqualTo("CreateContainerConfigError");
        assertThat(waiting().getMessage()).isEqualTo("configmap \"settings\" not found");

        configMap("settings", "size");
        rig.advance(Duration.ofMinutes(1));
        assertThat(waiting().getMessage()).isEqualTo("couldn't find key colour in ConfigMap shop/settings");

        rig.api.delete(USER, Kind.CONFIG_MAP, SHOP, "settings", DeleteOptions.BACKGROUND);
        configMap("settings", "colour");
        assertThat(rig.settles("cart")).isTrue();
    }

    @Test
    void optionalAndBuiltInDependenciesDoNotBlockThePod() {
        start(spec -> spec.addNewVolume()
                .withName("ca")
                .withNewConfigMap()
                .withName("kube-root-ca.crt")
                .endConfigMap()
                .endVolume()
                .editFirstContainer()
                .addNewEnvFrom()
                .withNewSecretRef("maybe", true)
                .endEnvFrom()
                .endContainer());

        assertThat(rig.settles("cart")).isTrue();
    }

    @Test
    void aFailingInitContainerKeepsThePodFromStarting() {
        rig.images.set("cart:1", ImageBehaviour.NORMAL.failsInit());
        start(spec -> spec.addNewInitContainer()
                .withName("migrate")
                .withImage("tools:1")
                .endInitContainer());
        rig.advance(Duration.ofMinutes(1));

        ContainerStatus init = pod().getStatus().getInitContainerStatuses().get(0);
        assertThat(init.getState().getWaiting().getReason()).isEqualTo("CrashLoopBackOff");
        assertThat(init.getRestartCount()).isPositive();
        assertThat(pod().getStatus().getPhase()).isEqualTo("Pending");
        assertThat(PodQueries.condition(pod(), "Initialized").getStatus()).isEqualTo("False");
    }

    @Test
    void anUnsetReadinessGateKeepsThePodUnready() {
        start(spec -> spec.addNewReadinessGate("shop.example/warm"));
        rig.advance(Duration.ofMinutes(1));
        assertThat(PodQueries.condition(pod(), "ContainersReady").getStatus()).isEqualTo("True");
        assertThat(PodQueries.condition(pod(), "Ready").getReason()).isEqualTo("ReadinessGatesNotReady");

        rig.api.updateStatus(
                USER,
                Kind.POD,
                pod().edit()
                        .editStatus()
                        .addToConditions(new PodConditionBuilder()
                                .withType("shop.example/warm")
                                .withStatus("True")
                                .build())
                        .endStatus()
                        .build());
        assertThat(rig.settles("cart")).isTrue();
    }

    @Test
    void aPodIsUnschedulableWithoutItsClaim() {
        start(spec -> spec.addNewVolume()
                .withName("data")
                .withNewPersistentVolumeClaim("data", false)
                .endVolume());
        assertThat(PodQueries.condition(pod(), "PodScheduled").getMessage())
                .contains("persistentvolumeclaim \"data\" not found");

        rig.api.create(
                USER,
                Kind.PVC,
                new PersistentVolumeClaimBuilder()
                        .withNewMetadata()
                        .withNamespace(SHOP)
                        .withName("data")
                        .endMetadata()
                        .build());
        assertThat(rig.settles("cart")).isTrue();
    }

    private void start(Consumer<PodSpecFluent<?>> change) {
        var deployment = deployment("cart", 1).edit();
        var spec = deployment.editSpec().editTemplate().editSpec();
        change.accept(spec);
        rig.create(spec.endSpec().endTemplate().endSpec().build());
        rig.advance(Duration.ofSeconds(30));
    }

    private Pod pod() {
        return rig.pods("cart").get(0);
    }

    private ContainerStateWaiting waiting() {
        return pod().getStatus().getContainerStatuses().get(0).getState().getWaiting();
    }

    private void configMap(String name, String key) {
        rig.api.create(
                USER,
                Kind.CONFIG_MAP,
                new ConfigMapBuilder()
                        .withNewMetadata()
                        .withNamespace(SHOP)
                        .withName(name)
                        .endMetadata()
                        .withData(Map.of(key, "x"))
                        .build());
    }
}
