package io.jenkins.plugins.greyrelease.release.workload.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.jenkins.plugins.greyrelease.kube.Selector;
import io.jenkins.plugins.greyrelease.release.Fixtures;
import io.jenkins.plugins.greyrelease.release.MinimalCluster;
import io.jenkins.plugins.greyrelease.release.RolloutSettingsBuilder;
import io.jenkins.plugins.greyrelease.release.Run;
import io.jenkins.plugins.greyrelease.release.action.RolloutGoal;
import io.jenkins.plugins.greyrelease.release.state.RolloutSettings;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;

class CanaryDeploymentTest {

    private static Deployment canary(MinimalCluster world) {
        RolloutSettings settings = Run.settings("cart:v2", 1, 0);
        return CanaryDeployment.build(
                DeploymentView.of(world.snapshot(settings), new RolloutGoal.Grow(1, 1), settings));
    }

    @Test
    void hasNoPodsTheSameSelectorAndThePodLabelsOfStable() {
        MinimalCluster world = MinimalCluster.of(3, "cart:v1");
        world.edit("cart", d -> d.editSpec()
                .withRevisionHistoryLimit(3)
                .withNewStrategy()
                .withType("RollingUpdate")
                .endStrategy()
                .endSpec());
        Deployment canary = canary(world);
        assertThat(canary.getMetadata().getName()).isEqualTo("cart-x7f2");
        assertThat(canary.getMetadata().getNamespace()).isEqualTo(MinimalCluster.NS);
        assertThat(canary.getSpec().getReplicas()).isZero();
        assertThat(canary.getSpec().getSelector())
                .isEqualTo(world.stable().getSpec().getSelector());
        assertThat(canary.getSpec().getTemplate()).isEqualTo(Fixtures.template("cart:v2"));
        assertThat(canary.getSpec().getStrategy())
                .isEqualTo(world.stable().getSpec().getStrategy());
        assertThat(canary.getSpec().getRevisionHistoryLimit()).isEqualTo(3);
        assertThat(canary.getMetadata().getAnnotations()).containsEntry(CanaryDeployment.SYNC_OPTIONS, "Prune=false");
    }

    @Test
    void usesTheReleasesMinReadySeconds() {
        MinimalCluster world = MinimalCluster.of(3, "cart:v1");
        RolloutSettings t = Run.settings("cart:v2", 1, 0);
        RolloutSettings settings =
                new RolloutSettingsBuilder(t).minReady(Duration.ofSeconds(45)).build();
        Deployment canary = CanaryDeployment.build(
                DeploymentView.of(world.snapshot(settings), new RolloutGoal.Grow(1, 1), settings));
        assertThat(canary.getSpec().getMinReadySeconds()).isEqualTo(45);
    }

    @Test
    void hasNoProgressDeadlineEvenIfStableHasOne() {
        MinimalCluster world = MinimalCluster.of(3, "cart:v1");
        world.edit("cart", d -> d.editSpec().withProgressDeadlineSeconds(120).endSpec());
        // Kubernetes turns off the Progressing condition only for exactly this value.
        assertThat(canary(world).getSpec().getProgressDeadlineSeconds()).isEqualTo(2147483647);
    }

    @Test
    void startsAtRevisionOneRegardlessOfTheStableRevision() {
        MinimalCluster world = MinimalCluster.of(3, "cart:v1");
        world.edit("cart", d -> d.editMetadata()
                .addToAnnotations("deployment.kubernetes.io/revision", "7")
                .endMetadata());
        assertThat(canary(world).getMetadata().getAnnotations())
                .containsEntry("deployment.kubernetes.io/revision", "1");
    }

    @Test
    void omitsOwnershipMetadataOfOtherControllers() {
        MinimalCluster world = MinimalCluster.of(3, "cart:v1");
        world.edit("cart", d -> d.editMetadata()
                .addToLabels(Map.of(
                        "team", "shop",
                        "app.kubernetes.io/instance", "cart-prod",
                        "app.kubernetes.io/managed-by", "Helm",
                        "kustomize.toolkit.fluxcd.io/name", "apps",
                        "helm.sh/chart", "cart-1.2"))
                .addToAnnotations(Map.of(
                        "contact", "shop@example",
                        "kubectl.kubernetes.io/last-applied-configuration", "{}",
                        "deployment.kubernetes.io/revision", "7",
                        "argocd.argoproj.io/tracking-id", "cart",
                        "meta.helm.sh/release-name", "cart"))
                .addToFinalizers("example.com/keep")
                .addNewOwnerReference()
                .withUid("u")
                .endOwnerReference()
                .endMetadata());
        Deployment canary = canary(world);
        assertThat(canary.getMetadata().getLabels().keySet())
                .filteredOn(key -> !key.startsWith("grey-release/"))
                .containsExactlyInAnyOrder("app", "team");
        assertThat(canary.getMetadata().getAnnotations())
                .containsOnlyKeys("contact", "argocd.argoproj.io/sync-options", "deployment.kubernetes.io/revision");
        assertThat(canary.getMetadata().getOwnerReferences()).isEmpty();
        assertThat(canary.getMetadata().getFinalizers()).isEmpty();
    }

    @Test
    void keepsTheInstanceLabelWhereTheSelectorNeedsIt() {
        String key = "app.kubernetes.io/instance";
        assertThat(CanaryDeployment.allowed(Map.of(key, "cart-prod"), Selector.of(Map.of(key, "cart-prod"))))
                .containsEntry(key, "cart-prod");
        assertThat(CanaryDeployment.allowed(Map.of(key, "cart-prod"), Selector.of(Map.of("app", "cart"))))
                .isEmpty();
        assertThat(CanaryDeployment.allowed(null, Selector.of(Map.of()))).isEmpty();
    }
}
