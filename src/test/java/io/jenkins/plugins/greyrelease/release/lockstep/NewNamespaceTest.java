package io.jenkins.plugins.greyrelease.release.lockstep;

import static io.jenkins.plugins.greyrelease.release.lockstep.ManifestsRig.A;
import static io.jenkins.plugins.greyrelease.release.lockstep.ManifestsRig.B;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.jenkins.plugins.greyrelease.deploy.DeployTool;
import io.jenkins.plugins.greyrelease.extension.Extensions;
import io.jenkins.plugins.greyrelease.image.Registries;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.kube.KubeException;
import io.jenkins.plugins.greyrelease.release.ReleaseResult;
import io.jenkins.plugins.greyrelease.release.ReleaseResult.Outcome;
import io.jenkins.plugins.greyrelease.release.Rig;
import io.jenkins.plugins.greyrelease.release.fleet.ReleaseForecast;
import io.jenkins.plugins.greyrelease.simulator.fault.ControllerProcess;
import io.jenkins.plugins.greyrelease.simulator.fault.Fault;
import io.jenkins.plugins.greyrelease.simulator.fault.FaultEffect;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Installs an app whose namespace is missing. A fault stands in for the API server's namespace admission. */
class NewNamespaceTest {
    private final HeldRig helm = new HeldRig(1, DeployTool.Type.HELM, A, B);
    private final ManifestsRig shop = helm.shop.installIn(Set.of());
    private final Rig rig = shop.rig;

    NewNamespaceTest() {
        helm.installs = true;
        rig.ports.forEach((cluster, port) -> port.start(Fault.always(
                Fault.ADMITTED.and(
                        call -> call.kind().namespaced() && namespace(cluster).isEmpty()),
                new FaultEffect.Refuse(KubeException.Reason.NOT_FOUND, 404, "namespace not found", null))));
    }

    private Optional<ObjectMeta> namespace(String cluster) {
        return rig.servers.get(cluster).find(Kind.NAMESPACE, null, Rig.NS).map(HasMetadata::getMetadata);
    }

    private void declare(String metadata) {
        shop.put("{apiVersion: v1, kind: Namespace, metadata: {name: shop, " + metadata + "}}");
    }

    private ReleaseResult install() {
        return shop.run(shop.specs(false, true));
    }

    private void assertReleased(ReleaseResult result) {
        assertThat(result.outcome()).as(rig::tail).isEqualTo(Outcome.RELEASED);
    }

    private void assertNothingCreated(ReleaseResult result, String reason) {
        assertThat(result.outcome()).isEqualTo(Outcome.REFUSED);
        assertThat(result.reason()).contains(reason);
        assertThat(shop.written).isEmpty();
    }

    @Test
    void namespaceGetsTheDeclaredMetadataOnlyWhenItIsCreated() {
        declare(
                "labels: {app.kubernetes.io/name: a, cluster.x-k8s.io/b: b}, annotations: {team: c}, finalizers: [a/b]");
        assertReleased(install());
        ObjectMeta created = namespace(B).orElseThrow();
        assertThat(created.getLabels()).containsOnlyKeys("app.kubernetes.io/name", "cluster.x-k8s.io/b");
        assertThat(created.getAnnotations()).containsOnlyKeys("team");
        assertThat(created.getFinalizers()).isEmpty();
        assertThat(rig.hasLogged("created namespace shop in cluster " + B)).isTrue();

        declare("labels: {pod-security.kubernetes.io/enforce: privileged}");
        helm.toVersion2();
        assertReleased(install());
        assertThat(namespace(B)).contains(created);
    }

    @Test
    void chartGetsTheLabelThatHelmSets() {
        assertReleased(helm.release());
        assertThat(namespace(A).orElseThrow().getLabels()).isEqualTo(Map.of("name", "shop"));
    }

    @ParameterizedTest
    @CsvSource({
        "labels, pod-security.kubernetes.io/enforce",
        "labels, k8s.io/a",
        "labels, x.app.kubernetes.io/a",
        "annotations, scheduler.alpha.Kubernetes.io/node-selector"
    })
    void reservedKeysAreRejected(String map, String key) {
        declare(map + ": {" + key + ": ''}");
        assertNothingCreated(install(), key);
        assertNothingCreated(helm.release(), key);
    }

    @Test
    void missingPermissionInOneClusterIsReportedOnce() {
        rig.ports.get(B).start(Fault.always(call -> call.kind().equals(Kind.NAMESPACE), Fault.forbidden()));
        ReleaseResult result = install();
        assertNothingCreated(result, "create-namespaces.yaml");
        assertThat(result.reason()).containsOnlyOnce("does not exist");
    }

    @Test
    void checksThatNeedNoNamespaceComeFirst() {
        assertNothingCreated(shop.release(), "set 'install'");
        helm.replace("deployment/cart", "replicas: 4", "strategy: {type: Recreate}");
        assertNothingCreated(install(), "Recreate");
        shop.put("{apiVersion: v1, kind: Namespace, metadata: {name: other}}");
        assertNothingCreated(install(), "cluster-scoped");
    }

    @Test
    void laterRejectionNamesTheNamespaceThatStays() {
        shop.files.remove("configmap/settings-1");
        assertThat(install().reason()).contains("configmap/settings-1", "namespace shop stays in gd9-a, nh-a");
        assertThat(namespace(A)).isPresent();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void creationSurvivesATimeout(boolean isApplied) {
        rig.ports
                .get(A)
                .start(Fault.always(
                                Fault.WRITES,
                                isApplied ? new FaultEffect.LoseResponse() : new FaultEffect.LoseRequest())
                        .times(1));
        assertReleased(install());
    }

    @Test
    void forecastCreatesNothing() {
        CompletableFuture<ReleaseForecast> forecast = ReleaseForecast.of(
                ReleaseForecast.context(
                        rig.fleet(new ControllerProcess()), Registries.NONE, rig.time, rig.ids(), Extensions.INCLUDED),
                shop.specs(false, true).build());
        rig.until(forecast::isDone);
        assertThat(forecast.join().createsNamespace()).isTrue();
        assertThat(shop.written).isEmpty();
    }
}
