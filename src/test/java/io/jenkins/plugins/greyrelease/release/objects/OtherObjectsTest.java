package io.jenkins.plugins.greyrelease.release.objects;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.jenkins.plugins.greyrelease.manifest.Manifests;
import io.jenkins.plugins.greyrelease.manifest.NewDeployment;
import io.jenkins.plugins.greyrelease.manifest.WorkloadFields;
import io.jenkins.plugins.greyrelease.manifest.WorkloadKind;
import io.jenkins.plugins.greyrelease.release.Release;
import io.jenkins.plugins.greyrelease.release.ReleaseResult;
import io.jenkins.plugins.greyrelease.release.ReleaseResult.Outcome;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec.Change;
import io.jenkins.plugins.greyrelease.release.Rig;
import io.jenkins.plugins.greyrelease.release.preflight.ServicePortCheck;
import io.jenkins.plugins.greyrelease.simulator.fault.ControllerProcess;
import io.jenkins.plugins.greyrelease.simulator.fault.ControllerProcess.CrashPoint;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A {@code manifest} release reports the objects that it does not apply, and is rejected if they would break it. */
class OtherObjectsTest {
    private static final String A = "gd9-a";
    private static final String B = "nh-a";
    private static final String SETTINGS = "{apiVersion: v1, kind: ConfigMap, metadata: {name: settings}, data: {%s}}";
    private static final String SERVICE = "{apiVersion: v1, kind: Service, metadata: {name: cart},"
            + " spec: {selector: {app: cart}, ports: [{port: 80, targetPort: %s}]}}";

    private final Rig rig = new Rig(3, A, B);

    @Test
    void thePlanShowsTheDiffOfEachCluster() {
        install(A, cart("v1", "env: [{name: REGION, value: east}]"));
        install(B, cart("v1", "env: [{name: REGION, value: west}]"));

        Release release = release(manifest(cart("v2", "env: [{name: REGION, value: east}]")));

        assertThat(release.patchedLines())
                .containsExactly(
                        "- spec.containers.server.image: cart:v1",
                        "+ spec.containers.server.image: cart:v2",
                        "[nh-a] - spec.containers.server.env.REGION: west",
                        "[nh-a] + spec.containers.server.env.REGION: east");
        assertThat(rig.hasLogged("pod template: [nh-a] - spec.containers.server.env.REGION: west"))
                .isTrue();
    }

    @Test
    void eachClusterGetsItsOwnManifestAlsoAfterACrash() {
        installEverywhere(cart("v1", ""));
        Change change = new Change.PerCluster(new TreeMap<>(Map.of(
                A, manifest(cart("v2", "env: [{name: REGION, value: east}]")),
                B, manifest(cart("v2", "env: [{name: REGION, value: west}]")))));
        ControllerProcess process = new ControllerProcess();
        process.dieAt(call -> call.write() && "cart".equals(call.name()), 1, CrashPoint.AFTER);

        ReleaseResult result = rig.runWithRecovery(process, spec(change));

        assertThat(process.alive()).isFalse();
        assertThat(result.outcome()).as(rig::tail).isEqualTo(Outcome.RELEASED);
        assertThat(region(A)).isEqualTo("east");
        assertThat(region(B)).isEqualTo("west");
    }

    private String region(String cluster) {
        return rig.stable(cluster, "cart")
                .getSpec()
                .getTemplate()
                .getSpec()
                .getContainers()
                .get(0)
                .getEnv()
                .get(0)
                .getValue();
    }

    @Test
    void objectsThatDifferAreNamedWithoutTheirValues() {
        installEverywhere(cart("v1", ""));
        create(A, SETTINGS.formatted("level: info"));
        String secret = "{apiVersion: v1, kind: Secret, metadata: {name: db}, stringData: {password: %s}}";
        create(A, secret.formatted("old-password"));
        create(B, secret.formatted("new-password"));

        Release release = release(manifest(
                cart("v2", ""),
                SETTINGS.formatted("level: debug"),
                SERVICE.formatted(8080),
                secret.formatted("new-password")));

        assertThat(release.notApplied())
                .containsExactly(
                        "gd9-a: these other objects in the manifest are not applied:",
                        "  configmap/settings differs in data.level",
                        "  secret/db differs in data.password",
                        "nh-a: these other objects in the manifest are not applied:",
                        "  configmap/settings does not exist in the cluster");
        assertThat(rig.hasLogged("secret/db differs in data.password")).isTrue();
    }

    @Test
    void objectsOfOtherNamespacesAndUnknownKindsAreNotRead() {
        installEverywhere(cart("v1", ""));

        Release release = release(manifest(
                cart("v2", ""),
                "{apiVersion: v1, kind: ConfigMap, metadata: {name: keys, namespace: vault}}",
                "{apiVersion: example.com/v1, kind: Widget, metadata: {name: one}}"));

        assertThat(release.notApplied())
                .contains(
                        "  configmap/keys was not compared, because it is not in namespace shop",
                        "  widget/one was not compared, because its kind is unknown");
    }

    @Test
    void aMissingConfigMapOrKeyIsRejected() {
        installEverywhere(cart("v1", ""));
        create(A, SETTINGS.formatted("other: x"));

        String reason = rejected(manifest(
                cart("v2", "env: [{name: L, valueFrom: {configMapKeyRef: {name: settings, key: level}}}]"),
                SETTINGS.formatted("level: debug")));

        assertThat(reason)
                .contains("cluster gd9-a: the new pods need configmap/settings to contain 'level'")
                .contains(
                        "cluster nh-a: the new pods need configmap/settings, which does not exist. The manifest contains");
    }

    @Test
    void aMissingOptionalConfigMapIsAccepted() {
        installEverywhere(cart("v1", ""));

        release(manifest(cart("v2", "envFrom: [{configMapRef: {name: settings, optional: true}}]")));
    }

    @Test
    void aPortThatMovesAwayFromTheServiceIsRejected() {
        installEverywhere(cart("v1", ""));

        String reason = rejected(manifest(cart("v2", "ports: [{containerPort: 9090}]"), SERVICE.formatted(9090)));

        assertThat(reason)
                .contains("Service/cart sends port 80 to target port 8080, which the new pod template does not have");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            8080 | ports: [{containerPort: 8080}]             | ports: [{containerPort: 9090}]             | 1
            http | ports: [{name: http, containerPort: 8080}] | ports: [{name: web, containerPort: 8080}]  | 1
            http | ports: [{name: http, containerPort: 8080}] | ports: [{name: http, containerPort: 9090}] | 0
            8080 | ports: [{containerPort: 8080}]             | tty: false                                 | 0
            8080 | ports: [{containerPort: 9100}]             | ports: [{containerPort: 9200}]             | 0
            """)
    void onlyAPortThatHasMovedIsAProblem(String target, String before, String after, int problems) {
        Service service = (Service) parse(SERVICE.formatted(target));

        assertThat(ServicePortCheck.problems(
                        List.of(service),
                        List.of(),
                        WorkloadFields.template(parse(cart("v1", before))),
                        WorkloadFields.template(parse(cart("v2", after)))))
                .hasSize(problems);
    }

    private static String cart(String version, String container) {
        return """
                {apiVersion: apps/v1, kind: Deployment, metadata: {name: cart}, spec: {replicas: 2,
                 selector: {matchLabels: {app: cart}},
                 template: {metadata: {labels: {app: cart}}, spec: {containers: [{name: server, image: 'cart:%s', %s}]}}}}
                """.formatted(version, container);
    }

    private static HasMetadata parse(String yaml) {
        return Manifests.parse("object.yaml", "---\n" + yaml, Rig.NS).all().get(0);
    }

    private static Change manifest(String... objects) {
        String text = "---\n" + String.join("\n---\n", objects);
        return new Change.Manifest(
                "cart.yaml",
                NewDeployment.read("cart.yaml", text, Rig.NS, WorkloadKind.DEPLOYMENT, "cart"),
                Optional.empty(),
                NewDeployment.others("cart.yaml", text, Rig.NS, WorkloadKind.DEPLOYMENT, "cart"));
    }

    private void installEverywhere(String deployment) {
        install(A, deployment);
        install(B, deployment);
    }

    private void install(String cluster, String deployment) {
        rig.app(cluster, (Deployment) parse(deployment)).settled();
    }

    private void create(String cluster, String yaml) {
        rig.clusters.get(cluster).apply(Manifests.parse("object.yaml", "---\n" + yaml, Rig.NS));
    }

    private ReleaseSpec spec(Change change) {
        return rig.specs("cart", Rig.rest()).change(change).build();
    }

    private Release release(Change change) {
        Release release = rig.start(spec(change));
        assertThat(rig.end(release).outcome()).as(rig::tail).isEqualTo(Outcome.RELEASED);
        return release;
    }

    private String rejected(Change change) {
        ReleaseResult result = rig.end(rig.start(spec(change)));
        assertThat(result.outcome()).as(rig::tail).isEqualTo(Outcome.REFUSED);
        rig.assertClean(A, "cart", "cart:v1", 2);
        return result.reason();
    }
}
