package io.jenkins.plugins.greyrelease.step.environment;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.kube.fleet.ClusterSpec;
import io.jenkins.plugins.greyrelease.kube.fleet.Fleet;
import io.jenkins.plugins.greyrelease.kube.fleet.FleetMember;
import io.jenkins.plugins.greyrelease.runtime.NamePatterns;
import io.jenkins.plugins.greyrelease.step.FakeHost;
import io.jenkins.plugins.greyrelease.step.StepOutcome;
import io.jenkins.plugins.greyrelease.step.StepOutcome.Status;
import io.jenkins.plugins.greyrelease.step.TaskRunner;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests the limits on a branch's manifests and arguments. */
class BranchInputTest {
    private final EnvironmentRig rig = new EnvironmentRig(1, 5).base(Shop.app("cart"));

    static Stream<Arguments> rejected() {
        return Stream.of(
                Arguments.of(
                        Shop.object(
                                "rbac.authorization.k8s.io/v1",
                                "RoleBinding",
                                "x",
                                "roleRef: {kind: ClusterRole, name: view, apiGroup: rbac.authorization.k8s.io}"),
                        "rolebinding/x is not allowed"),
                Arguments.of(Shop.object("v1", "ResourceQuota", "test-environment", "spec: {}"), "is not allowed"),
                Arguments.of(Shop.object("v1", "LimitRange", "x", "spec: {limits: []}"), "is not allowed"),
                Arguments.of(Shop.object("v1", "Endpoints", "x", "subsets: []"), "is not allowed"),
                Arguments.of(Shop.object("v1", "ConfigMap", "x, namespace: pay", "data: {}"), "is in namespace pay"),
                Arguments.of(
                        Shop.object(
                                "v1",
                                "Secret",
                                "x, annotations: {kubernetes.io/service-account.name: default}",
                                "type: kubernetes.io/service-account-token"),
                        "requests the token"),
                Arguments.of(
                        Shop.object("v1", "PersistentVolumeClaim", "x", Shop.claim("volumeName: v")), "existing data"),
                Arguments.of(
                        Shop.object(
                                "v1",
                                "PersistentVolumeClaim",
                                "x",
                                Shop.claim("dataSource: {kind: PersistentVolumeClaim, name: v}")),
                        "existing data"),
                Arguments.of(Shop.deployment("x", "; hostNetwork: true"), "uses hostNetwork"),
                Arguments.of(Shop.deployment("x", "; volumes: [{name: v, hostPath: {path: /data}}]"), "uses hostPath"),
                Arguments.of(Shop.deployment("x", "; volumes: [{name: v, nfs: {server: s, path: /}}]"), "of type nfs"),
                Arguments.of(Shop.deployment("x", "securityContext: {privileged: true}"), "uses privileged"),
                Arguments.of(Shop.deployment("x", "securityContext: {capabilities: {add: [NET_ADMIN]}}"), "NET_ADMIN"),
                Arguments.of(Shop.deployment("x", "ports: [{containerPort: 80, hostPort: 80}]"), "uses hostPort"));
    }

    @ParameterizedTest
    @MethodSource("rejected")
    void rejectsObjectsThatReachOutsideEvenIfTheBaseIsPrivileged(String yaml, String problem) {
        HasMetadata base = rig.server.get(Kind.NAMESPACE, null, "shop");
        ObjectMeta meta = new ObjectMetaBuilder(base.getMetadata())
                .addToLabels(BaseNamespace.ENFORCE, "privileged")
                .build();
        rig.server.update(EnvironmentRig.USER, Kind.NAMESPACE, Environments.namespace(meta));

        assertThat(rig.build().with(Shop.app("cart") + yaml).rejection()).contains(problem);
    }

    @Test
    void exposesNothingAndKeepsTheBasePolicies() {
        rig.base(Shop.policy("rules", "podSelector: {}"));
        String yaml = Shop.deployment("cart", "")
                + Shop.policy("rules", "podSelector: {}, ingress: [{}]")
                + Shop.object(
                        "v1",
                        "Service",
                        "cart",
                        "spec: {type: NodePort, externalIPs: [192.0.2.1], selector: {app: cart},"
                                + " ports: [{port: 80, nodePort: 30080}]}");

        EnvironmentRig.Build build = rig.build().with(yaml).ready();

        assertThat(rig.server.get(Kind.SERVICE, build.namespace, "cart").toString())
                .doesNotContain("=NodePort", "192.0.2.1", "30080");
        assertThat(rig.server
                        .get(Kind.NETWORK_POLICY, build.namespace, "rules")
                        .getSpec()
                        .getIngress())
                .isEmpty();
        assertThat(build.host.log).anyMatch(line -> line.contains("networkpolicy/rules is skipped"));
    }

    @Test
    void rejectsArgumentsThatTheClusterOrTheBaseCannotSatisfy() {
        assertThat(rig.build("images", "cart=cart:2", "keep", "2d").rejection()).contains("Lower 'keep'");
        assertThat(rig.build("images", "crat=cart:2").rejection()).contains("'crat'", "cart");
        assertThat(rig.build("images", "cart/proxy=cart:2").rejection()).contains("cart/server");
        assertThat(rig.build("images", "cart=cart:2", "base", "shpo").rejection())
                .contains("does not exist");
        EnvironmentRig.Build withoutBlock = rig.build("images", "cart=cart:2");
        withoutBlock.hasBlock = false;
        assertThat(withoutBlock.rejection()).contains("Add a block, or set 'keep'");
    }

    @Test
    void rejectsAClusterThatIsNotMarked() {
        Fleet fleet = new Fleet(List.of(new FleetMember(ClusterSpec.simulated("prod"), rig.cluster.port())));
        TestEnvironmentArgs args = TestEnvironmentArgs.from(
                Map.of("cluster", "prod", "base", "shop", "images", "cart=cart:2", "keep", "1h"));

        StepOutcome end = rig.await(new TaskRunner(args, new FakeHost(fleet, rig.time), TaskRunner.Rules.NONE).start());

        assertThat(end.status()).isEqualTo(Status.REFUSED);
        assertThat(end.message()).contains("cluster prod does not allow test environments");
        assertThat(rig.names(Kind.NAMESPACE, null)).containsExactly("shop");
    }

    @Test
    void everyOwnerGetsItsOwnValidName() {
        List<String> names = Stream.of("a/ci", "b/ci", "a/ci/main", "")
                .flatMap(job -> Stream.of("", "main", "feature/a", "Feature-A", "功能", "x".repeat(41) + "/y".repeat(50))
                        .map(branch -> new EnvironmentOwner(job, branch, "shop").namespace("twenty-letters-long-")))
                .toList();

        assertThat(names).doesNotHaveDuplicates().allMatch(NamePatterns.LABEL.asMatchPredicate());
    }
}
