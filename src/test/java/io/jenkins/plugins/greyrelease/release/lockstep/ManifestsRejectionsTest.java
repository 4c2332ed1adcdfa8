package io.jenkins.plugins.greyrelease.release.lockstep;

import static io.jenkins.plugins.greyrelease.release.lockstep.ManifestsRig.A;
import static io.jenkins.plugins.greyrelease.release.lockstep.ManifestsRig.autoscaler;
import static io.jenkins.plugins.greyrelease.release.lockstep.ManifestsRig.configMap;
import static io.jenkins.plugins.greyrelease.release.lockstep.ManifestsRig.deployment;
import static io.jenkins.plugins.greyrelease.release.lockstep.ManifestsRig.secret;
import static io.jenkins.plugins.greyrelease.release.lockstep.ManifestsRig.service;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.manifest.ObjectContent;
import io.jenkins.plugins.greyrelease.manifest.WorkloadKind;
import io.jenkins.plugins.greyrelease.release.ReleaseResult;
import io.jenkins.plugins.greyrelease.release.ReleaseResult.Outcome;
import io.jenkins.plugins.greyrelease.release.workload.inplace.InPlaceRig;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests the changes that preflight rejects because they would break the running pods or another app. */
class ManifestsRejectionsTest {
    private final ManifestsRig shop = new ManifestsRig(1, A);

    static Stream<Arguments> cases() {
        return Stream.of(
                arguments(
                        configMap("settings-1", "level: debug"),
                        "changes 'level', which the running pods of deployment/cart, deployment/worker read"),
                arguments(
                        service("cart", "port: 80, targetPort: 9090"),
                        "would send port 80 to target port 9090, which the running pods of deployment/cart do not declare"),
                arguments(
                        service("cart", "port: 80, targetPort: http").replace("app: cart}", "app: cart, version: v2}"),
                        "would stop selecting the running pods of deployment/cart"),
                arguments(
                        configMap("neighbour", "level: warn, more: x"),
                        "configmap/neighbour belongs to deployment/neighbour"),
                arguments(
                        service("neighbour", "port: 81, targetPort: http"),
                        "service/neighbour belongs to deployment/neighbour"),
                arguments(
                        autoscaler("neighbour", 1, 2),
                        "horizontalpodautoscaler/neighbour belongs to deployment/neighbour"),
                arguments(configMap("grey-release-neighbour", "a: b"), "that Grey Release reserves for its own state"),
                arguments(
                        configMap("a, namespace: vault", "a: b"),
                        "is in namespace vault, but the app is in namespace shop"),
                arguments(
                        secret("token", "x")
                                .replace("stringData", "type: kubernetes.io/service-account-token, stringData"),
                        "would hold the token of a service account"),
                arguments(
                        "{apiVersion: rbac.authorization.k8s.io/v1, kind: RoleBinding, metadata: {name: admin}}",
                        "add rolebindings.rbac.authorization.k8s.io to the cluster's 'manifestKinds'"),
                arguments(
                        "{apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRole, metadata: {name: admin}}",
                        "is cluster-scoped"),
                arguments(
                        InPlaceRig.yaml(WorkloadKind.DAEMON_SET, "agent", "v1", ""),
                        "daemonset/agent does not exist, and would start on all nodes at once"),
                arguments(
                        deployment("worker", 2, "v2", "settings-1").replace("replicas: 2", "paused: true"),
                        "sets spec.paused"),
                arguments(
                        deployment("worker", 2, "v2", "settings-1")
                                .replace("replicas: 2", "strategy: {type: Recreate}"),
                        "deployment/worker uses the Recreate strategy"),
                arguments(
                        deployment("worker", 2, "v2", "missing"),
                        "deployment/worker: the new pods need configmap/missing"),
                arguments(
                        deployment("worker", 2, "v2", "settings-1").replace("app: worker", "app: other"), "selector"));
    }

    @ParameterizedTest
    @MethodSource("cases")
    void isRejectedBeforeAnythingChanges(String object, String reason) {
        assertRejected(shop.install().put(object).release(), reason);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            grey-release/applied-by   | pay/abcde/0123 | belongs to the app pay
            meta.helm.sh/release-name | pay            | is managed by Helm
            """)
    void anObjectOfAnotherOwnerIsAcceptedOnlyUnchanged(String annotation, String value, String reason) {
        shop.put(configMap("common", "a: b")).install();
        shop.edit(
                A,
                Kind.CONFIG_MAP,
                "common",
                "{'metadata': {'annotations': {'%s': '%s'}}}".formatted(annotation, value));

        assertThat(shop.release().reason()).contains("nothing to release");
        assertRejected(shop.put(configMap("common", "a: c")).release(), reason);
    }

    @ParameterizedTest
    @CsvSource({"v1, Set 'app' to another Deployment", "v2, Apply it separately first"})
    void anotherAppIsSuggestedOnlyIfTheRecreatedPodsDoNotChange(String version, String advice) {
        shop.install()
                .put(deployment("cart", 4, version, "settings-1").replace("replicas: 4", "strategy: {type: Recreate}"));

        assertRejected(
                shop.release(),
                "deployment/cart uses the Recreate strategy, so its old and new version cannot run at the same time. "
                        + advice);
    }

    @ParameterizedTest
    @CsvSource({"true", "false"})
    void anotherAppIsNotSuggestedIfNoneCanBeReleased(boolean hasWorker) {
        shop.install();
        shop.files.replaceAll((name, yaml) -> yaml.replaceFirst("replicas: \\d", "strategy: {type: Recreate}"));
        if (!hasWorker) {
            shop.files.remove("deployment/worker");
        }

        assertRejected(shop.release(), "at the same time. Apply the manifests with kubectl instead");
    }

    @Test
    void aServiceChangeWhoseRollbackWouldCutOffTheNewPodsIsRejected() {
        shop.put(service("cart", "port: 80, targetPort: 8080")).install();
        shop.put(service("cart", "port: 80, targetPort: http"))
                .put(deployment("cart", 4, "v2", "settings-1").replace("8080", "9090"));

        assertRejected(
                shop.release(),
                "could not be rolled back safely: it would send port 80 to target port 8080, which the new pods");
    }

    @Test
    void aRouteToAServiceThatOnlyNewPodsServeIsRejected() {
        shop.put(ManifestsRig.route("cart", "/", "cart")).install();
        shop.put(deployment("cart", 4, "v2", "settings-1").replace("team: shop", "team: shop, version: v2"))
                .put(service("cart", "port: 80")
                        .replace("name: cart", "name: cart-v2")
                        .replace("app: cart", "version: v2"))
                .put(ManifestsRig.route("cart", "/", "cart-v2"));

        assertRejected(shop.release(), "httproute/cart would send requests to service/cart-v2 before the first batch");
    }

    @Test
    void aTraefikIngressRouteIsAppliedAndCheckedLikeOtherRoutes() {
        String route =
                "{apiVersion: traefik.io/v1alpha1, kind: IngressRoute, metadata: {name: cart}, spec: {routes: [{kind: Rule, match: 'Host(`shop.example`)', services: [{name: %s, port: 80}]}]}}";
        assertThat(shop.install().put(route.formatted("cart")).release().outcome())
                .as(shop.rig::tail)
                .isEqualTo(Outcome.RELEASED);
        assertThat(shop.written).anyMatch(each -> each.endsWith(" ingressroute/cart"));
        shop.written.clear();

        shop.put(deployment("cart", 4, "v2", "settings-1").replace("team: shop", "team: shop, version: v2"))
                .put(service("cart", "port: 80")
                        .replace("name: cart", "name: cart-v2")
                        .replace("app: cart", "version: v2"))
                .put(route.formatted("cart-v2"));

        assertRejected(
                shop.release(), "ingressroute/cart would send requests to service/cart-v2 before the first batch");
    }

    @Test
    void aSecretWhoseValuesWereNotStoredNeverCountsAsReleased() {
        shop.put(secret("db", "old")).install();
        shop.put(ObjectContent.withheld(ObjectContent.of(ManifestsRig.parse(secret("db", "new"))))
                .toString());

        assertRejected(shop.release(), "the values of secret/db are not stored in Jenkins");
    }

    @Test
    void aKeyCanBeAddedToAConfigMapThatPodsRead() {
        shop.install().put(configMap("settings-1", "level: info, more: x"));

        assertThat(shop.release().outcome()).as(shop.rig::tail).isEqualTo(Outcome.RELEASED);
    }

    private void assertRejected(ReleaseResult result, String reason) {
        assertThat(result.outcome()).as(shop.rig::tail).isEqualTo(Outcome.REFUSED);
        assertThat(result.reason()).contains(reason);
        assertThat(shop.written).isEmpty();
    }
}
