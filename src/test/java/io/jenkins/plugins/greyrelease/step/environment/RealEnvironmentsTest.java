package io.jenkins.plugins.greyrelease.step.environment;

import static io.jenkins.plugins.greyrelease.kube.contract.RealClusters.answer;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.rbac.ClusterRole;
import io.fabric8.kubernetes.api.model.rbac.ClusterRoleBinding;
import io.fabric8.kubernetes.api.model.rbac.ClusterRoleBindingBuilder;
import io.jenkins.plugins.greyrelease.kube.Cluster;
import io.jenkins.plugins.greyrelease.kube.DeleteOptions;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.kube.Role;
import io.jenkins.plugins.greyrelease.kube.Selector;
import io.jenkins.plugins.greyrelease.kube.WriteOptions;
import io.jenkins.plugins.greyrelease.kube.contract.GrantedRole;
import io.jenkins.plugins.greyrelease.kube.contract.OnRealClusters;
import io.jenkins.plugins.greyrelease.kube.contract.RealClusters;
import io.jenkins.plugins.greyrelease.kube.fleet.ClusterSpec;
import io.jenkins.plugins.greyrelease.kube.fleet.EnvironmentsSpec;
import io.jenkins.plugins.greyrelease.kube.fleet.Fleet;
import io.jenkins.plugins.greyrelease.kube.fleet.FleetMember;
import io.jenkins.plugins.greyrelease.manifest.ManifestSet;
import io.jenkins.plugins.greyrelease.manifest.ManifestSource;
import io.jenkins.plugins.greyrelease.manifest.Manifests;
import io.jenkins.plugins.greyrelease.manifest.ObjectContent;
import io.jenkins.plugins.greyrelease.release.objects.ObjectKinds;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import io.jenkins.plugins.greyrelease.runtime.Ids;
import io.jenkins.plugins.greyrelease.runtime.RandomIds;
import io.jenkins.plugins.greyrelease.simulator.fault.ControllerProcess;
import io.jenkins.plugins.greyrelease.simulator.fault.ControllerProcess.CrashPoint;
import io.jenkins.plugins.greyrelease.simulator.fault.Fault;
import io.jenkins.plugins.greyrelease.step.FakeHost;
import io.jenkins.plugins.greyrelease.step.RunRef;
import io.jenkins.plugins.greyrelease.step.StepOutcome;
import io.jenkins.plugins.greyrelease.step.StepOutcome.Status;
import io.jenkins.plugins.greyrelease.step.TaskRunner;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Creates environments in a real control plane, as a user who has only the example role. */
@OnRealClusters
class RealEnvironmentsTest {
    private static final String RBAC = "rbac.authorization.k8s.io";
    private static final Kind<ClusterRole> ROLE =
            new Kind<>(ClusterRole.class, RBAC, "v1", "ClusterRole", "clusterroles", false);
    private static final Kind<ClusterRoleBinding> BINDING =
            new Kind<>(ClusterRoleBinding.class, RBAC, "v1", "ClusterRoleBinding", "clusterrolebindings", false);

    private final RealClusters real = new RealClusters();
    private final String name = real.names().get(0);
    private final Cluster admin = real.cluster(name);
    private final String base = real.namespace("base", List.of(name));
    private final EnvironmentsSpec settings = new EnvironmentsSpec(
            base + "-",
            new TreeMap<>(Map.of("requests.cpu", "2", "limits.memory", "16Gi", "pods", "12")),
            10,
            Duration.ofHours(1),
            "cluster.local");
    private Cluster user;
    private int builds;

    @BeforeEach
    void grantTheRole() {
        assumeThat(real.testbed())
                .as("only a testbed has a user with restricted permissions")
                .isPresent();
        ClusterRole role = GrantedRole.role(Role.TEST_ENVIRONMENTS.file());
        answer(admin.create(
                ROLE, role.edit().editMetadata().withName(base).endMetadata().build(), WriteOptions.FOR_REAL));
        answer(admin.create(
                BINDING,
                new ClusterRoleBindingBuilder()
                        .withNewMetadata()
                        .withName(base)
                        .endMetadata()
                        .withNewRoleRef(RBAC, "ClusterRole", base)
                        .addNewSubject(RBAC, "User", "grey", null)
                        .build(),
                WriteOptions.FOR_REAL));
        user = real.client("-grey").fleet().members().get(0).cluster();
        real.until(
                "the role to take effect",
                () -> answer(environments().list().handle((all, failure) -> failure == null)));
    }

    @AfterEach
    void close() {
        try (real) {
            if (user != null) {
                answer(admin.delete(BINDING, null, base, DeleteOptions.BACKGROUND));
                answer(admin.delete(ROLE, null, base, DeleteOptions.BACKGROUND));
                Environments left = new Environments(admin, settings);
                answer(left.list().thenCompose(left::deleteUnchanged));
            }
        }
    }

    @Test
    void tenBranchesOfOnlineBoutiqueGetExactlyTheirServicesAndExpire() {
        apply(Shop.boutique().replace("replicas: 2", "replicas: 0")
                + Shop.policy("open", "podSelector: {}, ingress: [{}]"));
        List<String> before = versions();

        List<CompletableFuture<StepOutcome>> running = IntStream.range(0, 10)
                .mapToObj(
                        i -> start(user, Map.of("branch", "b" + i, "images", "cartservice=shop/cartservice:b" + i), ""))
                .toList();
        List<String> namespaces = running.stream().map(this::namespace).toList();

        for (int i = 0; i < 10; i++) {
            assertThat(images(namespaces.get(i)))
                    .containsExactly("shop/cartservice:b" + i, "shop/checkoutservice:1", "shop/frontend:1");
            assertThat(services(namespaces.get(i), "ClusterIP"))
                    .containsExactly("cartservice", "checkoutservice", "frontend", "frontend-external");
            assertThat(String.join(" ", services(namespaces.get(i), "ExternalName")))
                    .isEqualTo("adservice currencyservice emailservice paymentservice productcatalogservice"
                            + " recommendationservice redis-cart shippingservice");
        }
        assertThat(answer(start(user, Map.of("images", "frontend=shop/frontend:2"), ""))
                        .message())
                .contains("limit of 10 environments");
        assertThat(versions()).isEqualTo(before);
        awaitExpiry();
        assertThat(namespaces).allSatisfy(each -> assertThat(images(each)).isEmpty());
    }

    @Test
    void laterBuildsUpdateEveryKindAndRecoverFromAKill() {
        apply(Shop.app("web", "CART=http://cart." + base + ".svc:80") + Shop.app("cart", "DB=db:80") + Shop.app("db"));
        String manifests = Shop.deployment("cart", "envFrom: [{secretRef: {name: key}}]; serviceAccountName: cart")
                + Shop.object("v1", "Secret", "key", "stringData: {a: b}")
                + Shop.object("v1", "ServiceAccount", "cart", "")
                + Shop.object("v1", "PersistentVolumeClaim", "data", Shop.claim(""))
                + Shop.statefulSet("store")
                + Shop.object("v1", "Service", "store", "spec: {clusterIP: None, selector: {app: store}}")
                + Shop.job("seed", 0);
        kill(4, Map.of("manifests", "k8s"), manifests);

        for (int i = 0; i < 2; i++) {
            String namespace = namespace(start(user, Map.of("manifests", "k8s"), manifests));
            assertThat(images(namespace)).containsExactly("shop/cart:1", "shop/store:1", "shop/web:1");
            assertThat(answer(admin.get(Kind.DEPLOYMENT, namespace, "web")).toString())
                    .contains("http://cart." + namespace + ".svc:80");
        }
        String namespace = namespace(start(user, Map.of("images", "web=shop/web:2"), ""));

        assertThat(images(namespace)).containsExactly("shop/web:2");
        assertThat(services(namespace, "ExternalName")).containsExactly("cart");
        assertThat(services(namespace, "ClusterIP")).containsExactly("web");
    }

    @Test
    void aKillAfterAnyWriteLeavesOnlyWhatExpires() {
        apply(Shop.app("cart"));
        IntStream.rangeClosed(1, 5)
                .forEach(write -> kill(write, Map.of("branch", "b" + write, "images", "cart=cart:2"), ""));

        List<Environment> left = answer(environments().list());
        assertThat(left).hasSize(5);
        assertThat(answer(environments().deleteExpired())).isEmpty();
        Instant now = answer(environments().now());
        for (Environment each : left) {
            assertThat(each.expires().orElseThrow()).isBetween(now, now.plus(EnvironmentHold.LIFETIME));
            // Stands in for the half hour that passes without a renewal.
            answer(admin.update(
                    Kind.NAMESPACE.untyped(),
                    each.object(),
                    Workloads.annotated(each.object(), EnvironmentLabels.EXPIRES, now.toString()),
                    WriteOptions.FOR_REAL));
        }
        awaitExpiry();
    }

    private void awaitExpiry() {
        real.until("the removal of all environments", () -> {
            answer(environments().deleteExpired());
            return answer(environments().list()).isEmpty();
        });
    }

    private void kill(int write, Map<String, Object> arguments, String manifests) {
        ControllerProcess process = new ControllerProcess();
        process.dieAt(Fault.WRITES, write, CrashPoint.AFTER);
        CompletableFuture<StepOutcome> outcome = start(process.cluster(user), arguments, manifests);
        real.until("the kill", () -> !process.alive() || outcome.isDone());
        assertThat(outcome).isNotDone();
    }

    private CompletableFuture<StepOutcome> start(Cluster client, Map<String, Object> arguments, String manifests) {
        Map<String, Object> given =
                new TreeMap<>(Map.of("cluster", name, "base", base, "keep", "1s", "timeout", "90s"));
        given.putAll(arguments);
        RunRef run = new RunRef("shop/ci#" + ++builds, "");
        Fleet fleet =
                new Fleet(List.of(new FleetMember(ClusterSpec.simulated(name).withTestEnvironments(settings), client)));
        FakeHost host = new FakeHost(fleet, real.scheduler()) {
            @Override
            public RunRef run() {
                return run;
            }

            @Override
            public Ids ids() {
                return new RandomIds();
            }

            @Override
            public CompletableFuture<ManifestSet> readManifests(ManifestSource source) {
                return CompletableFuture.completedFuture(source.parse(Map.of("k8s/app.yaml", manifests)));
            }
        };
        return new TaskRunner(TestEnvironmentArgs.from(given), host, TaskRunner.Rules.NONE).start();
    }

    private String namespace(CompletableFuture<StepOutcome> running) {
        StepOutcome end = answer(running);
        assertThat(end.status()).as(end.message()).isEqualTo(Status.SUCCESS);
        return (String) end.result().get("namespace");
    }

    private Environments environments() {
        return new Environments(user, settings);
    }

    private void apply(String yaml) {
        for (HasMetadata each : Manifests.parse("base.yaml", yaml, base).all()) {
            answer(admin.create(ObjectKinds.kindOf(ObjectContent.of(each)), each, WriteOptions.FOR_REAL));
        }
    }

    /** The generation of each Deployment and the resourceVersion of each Service of the base. */
    private List<String> versions() {
        return Stream.concat(
                        list(Kind.DEPLOYMENT, base)
                                .map(each -> each.getMetadata().getGeneration().toString()),
                        list(Kind.SERVICE, base).map(each -> each.getMetadata().getResourceVersion()))
                .toList();
    }

    private List<String> images(String namespace) {
        return list(Kind.POD, namespace)
                .map(pod -> pod.getSpec().getContainers().get(0).getImage())
                .toList();
    }

    private List<String> services(String namespace, String type) {
        return list(Kind.SERVICE, namespace)
                .filter(each -> each.getSpec().getType().equals(type))
                .map(each -> each.getMetadata().getName())
                .toList();
    }

    private <T extends HasMetadata> Stream<T> list(Kind<T> kind, String namespace) {
        return answer(admin.list(kind, namespace, Selector.EVERYTHING)).items().stream();
    }
}
