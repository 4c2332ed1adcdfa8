package io.jenkins.plugins.greyrelease.release.workload.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.ResourceQuota;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.DeploymentBuilder;
import io.fabric8.kubernetes.api.model.apps.ReplicaSet;
import io.fabric8.kubernetes.api.model.apps.ReplicaSetBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.autoscaling.v2.HorizontalPodAutoscaler;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.jenkins.plugins.greyrelease.Scenario;
import io.jenkins.plugins.greyrelease.extension.Extensions;
import io.jenkins.plugins.greyrelease.image.Registries;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.kube.Selector;
import io.jenkins.plugins.greyrelease.kube.fleet.ClusterSpec;
import io.jenkins.plugins.greyrelease.kube.fleet.Fleet;
import io.jenkins.plugins.greyrelease.kube.fleet.FleetMember;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec;
import io.jenkins.plugins.greyrelease.release.Specs;
import io.jenkins.plugins.greyrelease.release.fleet.ReleaseForecast;
import io.jenkins.plugins.greyrelease.release.preflight.Preflight;
import io.jenkins.plugins.greyrelease.release.state.SurgeLimits;
import io.jenkins.plugins.greyrelease.release.template.ImageSources;
import io.jenkins.plugins.greyrelease.release.workload.PreflightResult;
import io.jenkins.plugins.greyrelease.simulator.VirtualTime;
import io.jenkins.plugins.greyrelease.simulator.apiserver.ApiServer;
import io.jenkins.plugins.greyrelease.simulator.apiserver.SimulatedClusterPort;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class PreflightTest {
    private static final KubernetesSerialization YAML = new KubernetesSerialization();
    private static final String CART = """
        apiVersion: apps/v1
        kind: Deployment
        metadata: {name: cart, namespace: shop, labels: {app: cart}}
        spec:
          replicas: 10
          selector: {matchLabels: {app: cart}}
          template:
            metadata: {labels: {app: cart}}
            spec:
              containers:
                - {name: cart, image: "registry.example/cart:1", resources: {requests: {cpu: 500m}}}
        """;

    private final VirtualTime time = new VirtualTime();
    private final SplittableRandom random = new SplittableRandom(7);
    private final ApiServer server = new ApiServer("gd9-a", time, random);

    @Test
    void aHealthyAppIsReadyWithTheAdmittedTemplate() {
        running(CART);
        PreflightResult result = check(image("registry.example/cart:2"));
        assertThat(result).isInstanceOf(PreflightResult.Ready.class);
        PreflightResult.Ready ready = (PreflightResult.Ready) result;
        assertThat(ready.template().getSpec().getContainers().get(0).getImage()).isEqualTo("registry.example/cart:2");
        assertThat(ready.template().getSpec().getTerminationGracePeriodSeconds())
                .isEqualTo(30);
        assertThat(ready.limits())
                .isEqualTo(new PreflightResult.Limits(
                        10, false, new SurgeLimits("25%", "0"), Duration.ZERO, Integer.MAX_VALUE));
    }

    @Test
    void preflightChangesNothing() {
        running(CART);
        List<Deployment> before = server.list(Kind.DEPLOYMENT, null, all());
        check(image("registry.example/cart:2"));
        assertThat(server.list(Kind.DEPLOYMENT, null, all())).isEqualTo(before);
    }

    @Test
    void minReadyAboveTheProgressDeadlineIsRejectedWithAFix() {
        running(CART);
        assertThat(rejections(Specs.of("cart")
                        .image("registry.example/cart:2")
                        .minReady(Duration.ofMinutes(15))
                        .build()))
                .singleElement()
                .asString()
                .contains(
                        "minReadySeconds is 900 s",
                        "progressDeadlineSeconds (600 s)",
                        "kubectl patch deployment cart -n shop -p '{\"spec\":{\"progressDeadlineSeconds\":1500}}'");
    }

    @Test
    void theRunningVersionIsReportedAsDone() {
        running(CART);
        assertThat(check(image("registry.example/cart:1"))).isInstanceOf(PreflightResult.Done.class);
    }

    @Test
    void aMissingAppIsRejected() {
        assertThat(rejections(image("registry.example/cart:2")))
                .singleElement()
                .asString()
                .contains("Deployment cart does not exist in namespace shop");
    }

    @Test
    void aStatefulSetIsRejectedNamingItsKind() {
        create(
                Kind.STATEFUL_SET,
                StatefulSet.class,
                CART.replace("kind: Deployment", "kind: StatefulSet").replace("replicas: 10", "serviceName: cart"));
        assertThat(rejections(image("registry.example/cart:2")))
                .singleElement()
                .asString()
                .contains("is a StatefulSet");
    }

    @Test
    void theRecreateStrategyIsRejectedWithAPatchCommand() {
        running(CART.replace("  replicas: 10", "  replicas: 10\n  strategy: {type: Recreate}"));
        assertThat(rejections(image("registry.example/cart:2")))
                .singleElement()
                .asString()
                .startsWith("deployment/cart uses the Recreate strategy")
                .endsWith("kubectl patch deployment/cart -n shop -p"
                        + " '{\"spec\":{\"strategy\":{\"type\":\"RollingUpdate\"}}}'");
    }

    @Test
    void zeroSurgeAndUnavailableAreRejectedWithTheSourceOfEach() {
        running(CART.replace(
                "  replicas: 10", "  replicas: 10\n  strategy: {rollingUpdate: {maxSurge: 0, maxUnavailable: 1}}"));
        assertThat(check(image("registry.example/cart:2"))).isInstanceOf(PreflightResult.Ready.class);
        assertThat(rejections(Specs.of("cart")
                        .image("registry.example/cart:2")
                        .maxUnavailable("5%")
                        .build()))
                .containsExactly(
                        "no pod can be replaced, because maxSurge (0, from the Deployment) and maxUnavailable (5%,"
                                + " as requested) both resolve to 0 of 10 pods. Set 'maxUnavailable' or 'maxSurge' to 1");
        assertThat(check(Specs.of("cart")
                        .image("registry.example/cart:2")
                        .maxUnavailable("1")
                        .build()))
                .isInstanceOf(PreflightResult.Ready.class);
        assertThat(check(Specs.of("cart")
                        .image("registry.example/cart:2")
                        .maxUnavailable("5%")
                        .maxSurge("1")
                        .build()))
                .isInstanceOf(PreflightResult.Ready.class);
        assertThat(rejections(Specs.of("cart")
                        .image("registry.example/cart:2")
                        .capacity(ReleaseSpec.Capacity.SURGE)
                        .build()))
                .singleElement()
                .asString()
                .contains(
                        "deployment/cart has maxSurge 0",
                        "Set 'maxSurge' to 1 to allow the extra pods, or set 'capacity' to 'replace'");
    }

    @Test
    @Scenario("A user has paused the Deployment")
    void aPausedDeploymentIsRejected() {
        running(CART.replace("  replicas: 10", "  replicas: 10\n  paused: true"));
        assertThat(rejections(image("registry.example/cart:2")))
                .anyMatch(r -> r.startsWith("deployment/cart is paused (spec.paused)")
                        && r.endsWith("kubectl rollout resume deployment/cart -n shop"));
    }

    @Test
    void aDeploymentInMidRolloutIsRejected() {
        Deployment cart = running(CART);
        status(cart, 4);
        assertThat(rejections(image("registry.example/cart:2")))
                .anyMatch(r -> r.contains("deployment/cart has a rollout in progress (4 of 10 pods updated"));
    }

    @Test
    @Scenario("The selector overlaps with that of another Deployment")
    void anotherDeploymentWithAnOverlappingSelectorIsRejected() {
        running(CART);
        create(Kind.DEPLOYMENT, Deployment.class, CART.replace("name: cart, namespace", "name: cart-old, namespace"));
        assertThat(rejections(image("registry.example/cart:2")))
                .anyMatch(r -> r.contains("the selectors of deployment/cart-old and deployment/cart overlap"));
    }

    @Test
    void aServiceThatWouldMissTheCanaryIsRejected() {
        running(CART);
        ReplicaSet owned = server.list(Kind.REPLICA_SET, "shop", all()).get(0);
        String hash = owned.getMetadata().getLabels().get("pod-template-hash");
        create(Kind.SERVICE, Service.class, """
            apiVersion: v1
            kind: Service
            metadata: {name: cart, namespace: shop}
            spec: {selector: {app: cart, pod-template-hash: "%s"}, ports: [{port: 80}]}
            """.formatted(hash));
        assertThat(rejections(image("registry.example/cart:2")))
                .anyMatch(r -> r.contains("Service/cart selects the current pods but not the new ones"));
    }

    @Test
    void aDisruptionBudgetOverBothVersionsIsAccepted() {
        running(CART);
        create(Kind.PDB, PodDisruptionBudget.class, """
            apiVersion: policy/v1
            kind: PodDisruptionBudget
            metadata: {name: cart, namespace: shop}
            spec: {maxUnavailable: 1, selector: {matchLabels: {app: cart}}}
            """);
        assertThat(check(image("registry.example/cart:2"))).isInstanceOf(PreflightResult.Ready.class);
    }

    @Test
    void twoAutoscalersAreRejected() {
        running(CART);
        hpa("one");
        hpa("two");
        assertThat(rejections(image("registry.example/cart:2"))).anyMatch(r -> r.contains("more than one autoscaler"));
    }

    @Test
    void anAutoscaledAppSurgesWithinItsMaximum() {
        running(CART);
        hpa("one");
        PreflightResult.Ready ready = (PreflightResult.Ready) check(image("registry.example/cart:2"));
        assertThat(ready.limits().surge()).isTrue();
        assertThat(ready.limits().maxReplicas()).isEqualTo(30);
    }

    @Test
    void anInsufficientQuotaIsReportedWithTheShortfall() {
        running(CART);
        ResourceQuota quota = YAML.unmarshal("""
            apiVersion: v1
            kind: ResourceQuota
            metadata: {name: small, namespace: shop}
            spec: {hard: {pods: "12"}}
            status: {hard: {pods: "12"}, used: {pods: "10"}}
            """, ResourceQuota.class);
        server.create("owner", Kind.RESOURCE_QUOTA, quota);
        server.updateStatus(
                "quota",
                Kind.RESOURCE_QUOTA,
                server.get(Kind.RESOURCE_QUOTA, "shop", "small")
                        .edit()
                        .withStatus(quota.getStatus())
                        .build());
        assertThat(rejections(image("registry.example/cart:2")))
                .anyMatch(r -> r.contains("ResourceQuota/small is too low for the 3 extra pods of"
                        + " the release (pods: 3 required, 2 available)"));
    }

    @Test
    void anArgoCdAppIsRejectedUnlessGitopsIsHandled() {
        running(CART.replace(
                "labels: {app: cart}}\nspec:\n  replicas",
                "labels: {app: cart, argocd.argoproj.io/instance: shop}}\nspec:\n  replicas"));
        assertThat(rejections(image("registry.example/cart:2"))).anyMatch(r -> r.contains("managed by Argo CD"));
        assertThat(check(spec(new ReleaseSpec.Change.Image(Optional.empty(), "registry.example/cart:2"), true, "cart")))
                .isInstanceOf(PreflightResult.Ready.class);
    }

    @Test
    @Scenario("A pod has several containers, and the release targets one of them")
    void theContainerIsChosenByRepositoryOrByName() {
        running(CART + "        - {name: proxy, image: \"registry.example/proxy:1\"}\n");
        assertThat(check(image("registry.example/cart:2"))).isInstanceOf(PreflightResult.Ready.class);
        assertThat(rejections(image("registry.example/other:2"))).anyMatch(r -> r.contains("Set 'container'"));
        PreflightResult.Ready named = (PreflightResult.Ready) check(
                spec(new ReleaseSpec.Change.Image(Optional.of("proxy"), "registry.example/other:2"), false, "cart"));
        assertThat(named.template().getSpec().getContainers())
                .extracting(c -> c.getImage())
                .containsExactly("registry.example/cart:1", "registry.example/other:2");
        assertThat(rejections(
                        spec(new ReleaseSpec.Change.Image(Optional.of("nope"), "registry.example/o:2"), false, "cart")))
                .anyMatch(r -> r.contains(
                        "container: 'nope': no such container. The pod template has the containers cart, proxy"));
    }

    @Test
    void aNameTooLongForLabelsIsRejected() {
        String name = "c".repeat(58);
        running(CART.replace("name: cart, namespace", "name: " + name + ", namespace"));
        assertThat(rejections(
                        spec(new ReleaseSpec.Change.Image(Optional.empty(), "registry.example/cart:2"), false, name)))
                .anyMatch(r -> r.contains("The app's name must have at most 57 characters"));
    }

    @Test
    void severalProblemsAreReportedTogether() {
        running(CART.replace("  replicas: 10", "  replicas: 10\n  paused: true\n  strategy: {type: Recreate}"));
        assertThat(rejections(image("registry.example/cart:2"))).hasSize(2);
    }

    private static LabelSelector all() {
        return Selector.EVERYTHING;
    }

    private void hpa(String name) {
        create(Kind.HPA, HorizontalPodAutoscaler.class, """
            apiVersion: autoscaling/v2
            kind: HorizontalPodAutoscaler
            metadata: {name: %s, namespace: shop}
            spec:
              minReplicas: 3
              maxReplicas: 30
              scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: cart}
              metrics: [{type: Resource, resource: {name: cpu, target: {type: Utilization, averageUtilization: 60}}}]
            """.formatted(name));
    }

    /** Creates a Deployment whose rollout is complete, with a single ReplicaSet. */
    private Deployment running(String yaml) {
        Deployment cart = create(Kind.DEPLOYMENT, Deployment.class, yaml);
        Map<String, String> labels = Map.of("app", "cart", "pod-template-hash", "5d8f7");
        server.create(
                "deployment-controller",
                Kind.REPLICA_SET,
                new ReplicaSetBuilder()
                        .withNewMetadata()
                        .withName(cart.getMetadata().getName() + "-5d8f7")
                        .withNamespace("shop")
                        .withLabels(labels)
                        .addNewOwnerReference()
                        .withApiVersion("apps/v1")
                        .withKind("Deployment")
                        .withName(cart.getMetadata().getName())
                        .withUid(cart.getMetadata().getUid())
                        .withController(true)
                        .endOwnerReference()
                        .endMetadata()
                        .withNewSpec()
                        .withReplicas(10)
                        .withNewSelector()
                        .withMatchLabels(labels)
                        .endSelector()
                        .withTemplate(cart.getSpec()
                                .getTemplate()
                                .edit()
                                .editMetadata()
                                .withLabels(labels)
                                .endMetadata()
                                .build())
                        .endSpec()
                        .build());
        return status(cart, 10);
    }

    private Deployment status(Deployment cart, int updated) {
        return server.updateStatus(
                "deployment-controller",
                Kind.DEPLOYMENT,
                new DeploymentBuilder(server.get(
                                Kind.DEPLOYMENT, "shop", cart.getMetadata().getName()))
                        .withNewStatus()
                        .withObservedGeneration(cart.getMetadata().getGeneration())
                        .withReplicas(10)
                        .withUpdatedReplicas(updated)
                        .withAvailableReplicas(10)
                        .endStatus()
                        .build());
    }

    private <T extends HasMetadata> T create(Kind<T> kind, Class<T> type, String yaml) {
        return server.create("owner", kind, YAML.unmarshal(yaml, type));
    }

    private static ReleaseSpec image(String image) {
        return spec(new ReleaseSpec.Change.Image(Optional.empty(), image), false, "cart");
    }

    private static ReleaseSpec spec(ReleaseSpec.Change change, boolean gitopsHandled, String app) {
        return Specs.of(app).change(change).gitopsHandled(gitopsHandled).build();
    }

    private List<String> rejections(ReleaseSpec spec) {
        PreflightResult result = check(spec);
        assertThat(result).isInstanceOf(PreflightResult.Refused.class);
        return ((PreflightResult.Refused) result).problems();
    }

    private PreflightResult check(ReleaseSpec spec) {
        var future = new Preflight(
                        new FleetMember(ClusterSpec.simulated("gd9-a"), new SimulatedClusterPort(server, time, random)),
                        spec,
                        "x7f2k",
                        new ImageSources(Registries.NONE, time),
                        ReleaseForecast.context(
                                new Fleet(List.of()), Registries.NONE, time, "k"::repeat, Extensions.INCLUDED))
                .check();
        time.runUntil(future::isDone, time.elapsed().plus(Duration.ofMinutes(1)));
        return future.join();
    }
}
