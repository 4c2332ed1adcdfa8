package io.jenkins.plugins.greyrelease.manifest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.autoscaling.v2.HorizontalPodAutoscaler;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ManifestsTest {

    private static final String CONFIG = "apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: %s\n";

    @TempDir
    private Path directory;

    @Test
    void documentsBecomeTypedObjectsWithANamespace() {
        Manifests manifests = parse("# first\n---\n" + deployment("cart") + "---\n---\n" + CONFIG.formatted("conf"));

        assertThat(manifests.objects())
                .extracting(HasMetadata::getKind, o -> o.getMetadata().getNamespace())
                .containsExactly(
                        org.assertj.core.groups.Tuple.tuple("Deployment", "shop"),
                        org.assertj.core.groups.Tuple.tuple("ConfigMap", "shop"));
        assertThat(((Deployment) manifests.objects().get(0)).getSpec().getReplicas())
                .isEqualTo(3);
        assertThat(manifests.remarks()).isEmpty();
    }

    @Test
    void unknownKindsAreKeptAndReportedOnce() {
        Manifests manifests = parse("apiVersion: v1\nkind: PodTemplate\nmetadata: {name: a}\n---\n"
                + "apiVersion: v1\nkind: PodTemplate\nmetadata: {name: b}\n---\n"
                + "apiVersion: example.com/v1\nkind: Thing\nmetadata: {name: c}\nspec: {x: 1}\n");

        assertThat(manifests.objects()).isEmpty();
        assertThat(manifests.others()).hasSize(3);
        assertThat((Object) manifests.others().get(2).get("spec", "x")).isEqualTo(1);
        assertThat(manifests.remarks())
                .containsExactly(
                        "ignoring objects of kinds that a rehearsal does not simulate: PodTemplate (2), Thing");
    }

    @Test
    void invalidFieldsAreRejectedWithLineAndCorrection() {
        assertThatThrownBy(() -> parse(deployment("cart")
                        .replace("replicas: 3", "replicas: \"3\"\n  replica: 3")
                        .replace(
                                "        image:",
                                "        livenessprobe: {}\n"
                                        + "        tty: 'true'\n"
                                        + "        args: [8080]\n"
                                        + "        env: [{name: A, value: 1.10}, {name: B, value: no}]\n"
                                        + "        resources: {limits: {cpu: 1GB}}\n"
                                        + "        tty: true\n"
                                        + "        image:")))
                .hasMessage("""
                    m.yaml, document 1 (line 6): not a valid Deployment: spec.replicas: '3' is a string, but \
                    must be an integer. Write 3 without quotes
                    m.yaml, document 1 (line 7): not a valid Deployment: spec.replica: unknown field (did you mean \
                    'replicas'?)
                    m.yaml, document 1 (line 17): not a valid Deployment: spec.template.spec.containers[0]\
                    .livenessprobe: unknown field (did you mean 'livenessProbe'?)
                    m.yaml, document 1 (line 18): not a valid Deployment: spec.template.spec.containers[0].tty: \
                    'true' is a string, but must be true or false. Write true without quotes
                    m.yaml, document 1 (line 19): not a valid Deployment: spec.template.spec.containers[0].args[0]: \
                    '8080' is a number, but must be a string. Write "8080" in quotes
                    m.yaml, document 1 (line 20): not a valid Deployment: spec.template.spec.containers[0].env[0]\
                    .value: '1.10' is a number, but must be a string. Write "1.10" in quotes
                    m.yaml, document 1 (line 20): not a valid Deployment: spec.template.spec.containers[0].env[1]\
                    .value: 'no' is a boolean, but must be a string. Write "no" in quotes
                    m.yaml, document 1 (line 21): not a valid Deployment: spec.template.spec.containers[0]\
                    .resources.limits.cpu: '1GB' is a string, but must be a quantity such as 500m or 2Gi
                    m.yaml, document 1 (line 22): spec.template.spec.containers[0].tty is defined twice. Remove the \
                    duplicate\
                    """);
    }

    @Test
    void onlyMetadataOfUnknownKindsIsValidated() {
        assertThat(parse("apiVersion: x.example/v1\nkind: Thing\nmetadata: {name: c}\nspec: {x: 1, X: yes}\n")
                        .others())
                .hasSize(1);
        assertThatThrownBy(() -> parse("apiVersion: x.example/v1\nkind: Thing\nmetadata: {name: c, labels: {a: 1}}\n"))
                .hasMessageContaining(
                        "metadata.labels.a: '1' is a number, but must be a string. Write \"1\" in quotes");
    }

    @Test
    void octalNumbersAndMergeKeysAreParsedLikeKubectl() {
        Deployment deployment = (Deployment) parse(deployment("cart")
                        .replace("  template:", "  template: &t")
                        .replace(
                                "      containers:",
                                "      volumes: [{name: v, secret: {secretName: s, defaultMode: 0440}}]\n"
                                        + "      securityContext: &s {runAsUser: 010, runAsNonRoot: yes}\n"
                                        + "      containers:")
                        .replace("image: registry", "securityContext: {<<: *s, runAsUser: 7}\n        image: registry"))
                .objects()
                .get(0);

        var pod = deployment.getSpec().getTemplate().getSpec();
        assertThat(pod.getVolumes().get(0).getSecret().getDefaultMode()).isEqualTo(288);
        assertThat(pod.getSecurityContext().getRunAsUser()).isEqualTo(8);
        assertThat(pod.getContainers().get(0).getSecurityContext().getRunAsUser())
                .isEqualTo(7);
        assertThat(pod.getContainers().get(0).getSecurityContext().getRunAsNonRoot())
                .isTrue();
    }

    @Test
    void unusableFilesAreSkippedInADirectoryButRejectedAlone() throws IOException {
        Files.writeString(directory.resolve("cart.yaml"), deployment("cart"));
        Path kustomization = Files.writeString(directory.resolve("kustomization.yaml"), "resources: [cart.yaml]\n");
        Path values = Files.writeString(directory.resolve("values.yaml"), "image: {tag: 1}\n");
        Path compose = Files.writeString(directory.resolve("docker-compose.yml"), "services: {web: {image: x}}\n");
        Path old = Files.writeString(
                directory.resolve("old.yaml"),
                "apiVersion: extensions/v1beta1\nkind: Deployment\nmetadata: {name: x}\n");
        Path role = Files.writeString(
                directory.resolve("role.yaml"),
                "apiVersion: rbac.authorization.k8s.io/v1beta1\nkind: ClusterRole\nmetadata: {name: x}\n");
        Path crd = Files.writeString(
                directory.resolve("crd.yaml"),
                "apiVersion: apiextensions.k8s.io/v1beta1\nkind: CustomResourceDefinition\nmetadata: {name: x}\n");
        Path policy = Files.writeString(
                directory.resolve("psp.yaml"),
                "apiVersion: policy/v1beta1\nkind: PodSecurityPolicy\nmetadata: {name: x}\n");
        Path hosts = Files.writeString(directory.resolve("hosts.yml"), "- hosts: all\n");

        Manifests manifests = Manifests.load(directory, "shop");

        assertThat(manifests.objects()).hasSize(1);
        assertThat(manifests.remarks())
                .hasSize(8)
                .allMatch(remark -> remark.startsWith("skipping " + directory))
                .anyMatch(remark -> remark.endsWith("kubectl kustomize " + directory + " > manifests.yaml"))
                .anyMatch(remark -> remark.endsWith("helm template " + directory + " > manifests.yaml"))
                .anyMatch(remark -> remark.contains("kompose convert -f " + compose))
                .anyMatch(remark -> remark.contains("Use apps/v1"))
                .anyMatch(remark ->
                        remark.contains("ClusterRole is not served in API version rbac.authorization.k8s.io/v1beta1"))
                .anyMatch(remark -> remark.endsWith("Use apiextensions.k8s.io/v1"))
                .anyMatch(remark -> remark.contains(
                        "Kubernetes no longer serves PodSecurityPolicy in policy/v1beta1. Remove the object"))
                .anyMatch(remark -> remark.contains("expected a Kubernetes object, but found a list"));
        for (Path file : new Path[] {kustomization, values, compose, old, role, crd, policy, hosts}) {
            assertThatThrownBy(() -> Manifests.load(file, "shop")).isInstanceOf(ManifestException.class);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "networking.istio.io, VirtualService, v1beta1",
        "networking.istio.io, VirtualService, v1alpha3",
        "networking.istio.io, DestinationRule, v1alpha3",
        "gateway.networking.k8s.io, HTTPRoute, v1beta1",
        "gateway.networking.k8s.io, GRPCRoute, v1alpha2",
        "gateway.networking.k8s.io, Gateway, v1beta1",
        "gateway.networking.k8s.io, TLSRoute, v1alpha2",
        "gateway.k8s.aws, TargetGroupConfiguration, v1beta1",
        "security.istio.io, AuthorizationPolicy, v1beta1",
        "gateway.networking.k8s.io, BackendTLSPolicy, v1alpha3"
    })
    void anOlderVersionOfACustomResourceIsReadAsTheServedOne(String group, String kind, String version) {
        Manifests manifests =
                parse("apiVersion: %s/%s\nkind: %s\nmetadata: {name: a}\n".formatted(group, version, kind));

        assertThat(manifests.objects()).extracting(each -> each.getApiVersion()).containsExactly(group + "/v1");
        assertThat(manifests.remarks()).isEmpty();
    }

    @Test
    void anUnknownVersionOfACustomResourceIsRejectedWithoutAdviceToConvertIt() {
        assertThatThrownBy(() -> parse("apiVersion: networking.istio.io/v2\nkind: VirtualService\nmetadata: {name: a}"))
                .hasMessageEndingWith(
                        "is not served in API version networking.istio.io/v2. Use networking.istio.io/v1");
    }

    @Test
    void helmTemplateIsRecognizedInTheError() throws IOException {
        Path templates = Files.createDirectories(directory.resolve("chart/templates"));
        Path file = Files.writeString(
                templates.resolve("web.yaml"),
                "{{- if .Values.on }}\n" + deployment("cart").replace("replicas: 3", "replicas: {{ .Values.count }}"));

        assertThatThrownBy(() -> Manifests.load(file, "shop"))
                .hasMessage(file + ": this is a Helm template with placeholders ({{ }}), not a manifest."
                        + " Render the chart and use the resulting file: helm template " + directory.resolve("chart")
                        + " > manifests.yaml");
        assertThat(parse(CONFIG.formatted("a") + "data: {x: '{{ $labels.pod }}'}\n")
                        .objects())
                .hasSize(1);
    }

    @Test
    void releaseStartedUnderLenientParsingIsStillReadable() {
        String text =
                deployment("cart").replace("        image:", "        env: [{name: A, value: 8080}]\n        image:");

        assertThatThrownBy(() -> NewDeployment.read("m.yaml", text, "shop", WorkloadKind.DEPLOYMENT, "cart"))
                .hasMessageContaining("Write \"8080\" in quotes");
        Deployment before = NewDeployment.readLegacy(text, "shop", "cart").orElseThrow();
        assertThat(before.getMetadata().getNamespace()).isEqualTo("shop");
        assertThat(before.getSpec()
                        .getTemplate()
                        .getSpec()
                        .getContainers()
                        .get(0)
                        .getEnv()
                        .get(0)
                        .getValue())
                .isEqualTo("8080");
    }

    @Test
    void misspelledKindIsRejected() {
        for (String kind : new String[] {"deployment", "Deploymnet", "Deployment.", "Ｄｅｐｌｏｙｍｅｎｔ"}) {
            assertThatThrownBy(() -> parse(deployment("cart").replace("kind: Deployment", "kind: " + kind)))
                    .hasMessageContaining("apps/v1 has no kind '" + kind + "'");
        }
    }

    @Test
    void listsAreFlattenedAndOwnedObjectsAreSkipped() {
        Manifests manifests = parse("apiVersion: v1\nkind: List\nitems:\n"
                + "- {apiVersion: v1, kind: ConfigMap, metadata: {name: a, uid: old, resourceVersion: '7'}}\n"
                + "- apiVersion: v1\n  kind: Pod\n  metadata: {name: p, ownerReferences: [{kind: ReplicaSet, name: r,"
                + " uid: u, apiVersion: apps/v1}]}\n");

        assertThat(manifests.objects()).hasSize(1);
        assertThat(manifests.objects().get(0).getMetadata().getUid()).isNull();
        assertThat(manifests.remarks())
                .containsExactly("skipping objects that have an owner reference,"
                        + " because their owners will recreate them: pod/p");
    }

    @Test
    void anAutoscalerOfVersionOneIsConverted() {
        Manifests manifests = parse("apiVersion: autoscaling/v1\nkind: HorizontalPodAutoscaler\nmetadata: {name: a}\n"
                + "spec:\n  maxReplicas: 9\n  targetCPUUtilizationPercentage: 70\n"
                + "  scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: cart}\n");

        HorizontalPodAutoscaler hpa =
                (HorizontalPodAutoscaler) manifests.objects().get(0);
        assertThat(hpa.getApiVersion()).isEqualTo("autoscaling/v2");
        assertThat(hpa.getSpec().getMetrics().get(0).getResource().getTarget().getAverageUtilization())
                .isEqualTo(70);
    }

    @Test
    void allProblemsAreReportedTogetherWithPositions() {
        assertThatThrownBy(() -> parse("just text\n---\n" + CONFIG.formatted("a") + "---\nkind: Deployment\n---\n"
                        + deployment("cart").replace("replicas: 3", "replicas: three") + "---\n"
                        + CONFIG.formatted("a")
                        + "---\napiVersion: policy/v1beta1\nkind: PodDisruptionBudget\nmetadata: {name: b}\n"
                        + "---\napiVersion: v1\nkind: ConfigMap\n"))
                .isInstanceOf(ManifestException.class)
                .hasMessageContaining("m.yaml, document 1 (line 1): expected a Kubernetes object, but found a string")
                .hasMessageContaining("m.yaml, document 3 (line 8): not a Kubernetes object: apiVersion and kind are"
                        + " required, found no apiVersion and kind Deployment")
                .hasMessageContaining("m.yaml, document 4 (line 15): not a valid Deployment: spec.replicas: ")
                .hasMessageContaining("configmap/a in shop is already defined in m.yaml, document 2 (line 3)")
                .hasMessageContaining("PodDisruptionBudget is not served in API version policy/v1beta1. Use policy/v1")
                .hasMessageContaining("the ConfigMap has no metadata.name");
    }

    @Test
    void invalidYamlIsReportedWithLineAndColumn() {
        assertThatThrownBy(() -> parse(CONFIG.formatted("a") + "---\nkind: [\n"))
                .hasMessageStartingWith("m.yaml, document 2, line 7, column 1: ");
        assertThatThrownBy(() -> parse(CONFIG.formatted("a") + "kind: Pod\n"))
                .hasMessageContaining("document 1")
                .hasMessageContaining(
                        "kind is defined twice. Remove the duplicate, or separate the two objects with a --- line");
    }

    @Test
    void aliasBombsAndExcessiveNestingAreRejected() {
        StringBuilder bomb = new StringBuilder("a0: &a0 [x, x]\n");
        for (int i = 1; i < 30; i++) {
            bomb.append("a%d: &a%d [*a%d, *a%d]\n".formatted(i, i, i - 1, i - 1));
        }
        assertThatThrownBy(() -> parse(bomb.toString())).hasMessageContaining("repeated by aliases");
        assertThatThrownBy(() -> parse("a: &a [*a]\n"))
                .hasMessageContaining("is used inside the value that it refers to");
        assertThatThrownBy(() -> parse("a: " + "[".repeat(200_000))).hasMessageContaining("m.yaml, document 1");
    }

    @Test
    void oversizedFileIsRejected() throws IOException {
        Path file = directory.resolve("huge.yaml");
        Files.write(file, Collections.nCopies(10 * 1024, "#".repeat(1023)));

        assertThatThrownBy(() -> Manifests.load(file, "shop"))
                .isInstanceOf(ManifestException.class)
                .hasMessageContaining("huge.yaml: the file has 10485760 bytes, but the limit is 8388608 (8 MiB)");
    }

    @Test
    void directoryIsLoadedInFileNameOrder() throws IOException {
        Files.writeString(directory.resolve("b.yml"), CONFIG.formatted("second"));
        Files.writeString(
                directory.resolve("a.json"),
                "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"metadata\":{\"name\":\"first\"}}");
        Files.writeString(directory.resolve("notes.txt"), "not ours");

        assertThat(Manifests.load(directory, "shop").objects())
                .extracting(o -> o.getMetadata().getName())
                .containsExactly("first", "second");
    }

    @Test
    void missingBinaryAndEmptyInputsAreReported() throws IOException {
        Path binary = Files.write(directory.resolve("x.yaml"), new byte[] {(byte) 0xc3, (byte) 0x28});
        Path empty = Files.createDirectory(directory.resolve("empty"));

        assertThatThrownBy(() -> Manifests.load(directory.resolve("nothing"), "shop"))
                .hasMessageEndingWith("nothing: no such file or directory");
        assertThatThrownBy(() -> Manifests.load(binary, "shop"))
                .hasMessageContaining("x.yaml: is not valid UTF-8: line 1");
        assertThatThrownBy(() -> Manifests.load(empty, "shop"))
                .hasMessageContaining("no .yaml, .yml or .json file in this directory");
    }

    private static Manifests parse(String text) {
        return Manifests.parse("m.yaml", text, "shop");
    }

    private static String deployment(String name) {
        return """
            apiVersion: apps/v1
            kind: Deployment
            metadata:
              name: %1$s
            spec:
              replicas: 3
              selector:
                matchLabels: {app: %1$s}
              template:
                metadata:
                  labels: {app: %1$s}
                spec:
                  initContainers: null
                  containers:
                  - name: server
                    image: registry.example/%1$s:v1
            """.formatted(name);
    }
}
