package io.jenkins.plugins.greyrelease.manifest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests how the {@code manifests} of a release are read. */
class ManifestSourceTest {
    private static final ManifestSource SOURCE = new ManifestSource(ManifestSource.Format.FILES, "deploy", "shop");
    private static final String SETTINGS = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: settings}\n";
    private static final String MONITOR =
            "apiVersion: monitoring.coreos.com/v1\nkind: ServiceMonitor\nmetadata: {name: cart}\n";

    @TempDir
    private Path dir;

    private ManifestSet read() throws IOException {
        return SOURCE.parse(ManifestFiles.read(List.of("deploy"), name -> dir));
    }

    @Test
    void directoryIsReadAsKubectlReadsIt() throws IOException {
        Files.writeString(dir.resolve("b.yml"), "\uFEFF" + SETTINGS.replace("\n", "\r\n"), StandardCharsets.UTF_16LE);
        Files.writeString(
                dir.resolve("a.json"),
                "{\"apiVersion\": \"v1\", \"kind\": \"ServiceAccount\", \"metadata\": {\"name\": \"cart\"}}");
        Files.writeString(dir.resolve("c.yaml"), "# Only a comment.\n---\n" + MONITOR + "---\n");
        Files.writeString(dir.resolve("README.md"), "Not a manifest.");
        Files.writeString(Files.createDirectory(dir.resolve("old.yaml")).resolve("settings.yaml"), SETTINGS);

        assertThat(read().objects())
                .extracting(each -> each.getKind() + " in " + each.getMetadata().getNamespace())
                .containsExactly("ServiceAccount in shop", "ConfigMap in shop", "ServiceMonitor in shop");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        {apiVersion: extensions/v1beta1, kind: Ingress, metadata: {name: a}} | Use networking.k8s.io/v1
        {replicas: 3} | apiVersion and kind are required
        just text | expected a Kubernetes object
        {resources: [a.yaml]} | Set 'kustomize' to its directory
        {apiVersion: kustomize.config.k8s.io/v1beta1, kind: Kustomization} | Set 'kustomize' to its directory
        {apiVersion: x.io/v1, kind: Thing, metadata: {generateName: a-}} | has no metadata.name
        {apiVersion: v1, kind: Secret, metadata: {name: a, ownerReferences: [{name: b}]}} | secret/a has an owner reference
        {apiVersion: x.io/v1, kind: Thing, metadata: {name: a, ownerReferences: [{name: b}]}} | thing/a has an owner reference
        {apiVersion: monitoring.coreos.com/v2, kind: ServiceMonitor, metadata: {name: cart, namespace: shop}} | already defined in deploy/a.yaml
        {apiVersion: apps/v1, kind: Deployment, metadata: {name: a}} | deployment/a is incomplete
        {apiVersion: batch/v1, kind: CronJob, metadata: {name: a}, spec: {jobTemplate: {}}} | cronjob/a is incomplete
        {apiVersion: apps/v1, kind: Deployment, metadata: {name: a}, spec: {template: {spec: {containers: [{name: a}]}}}} | has no spec.selector
        """)
    void documentThatCannotBeAppliedIsReportedWithItsLine(String document, String problem) {
        assertThatThrownBy(() ->
                        SOURCE.parse(Map.of("deploy/a.yaml", MONITOR, "deploy/b.yaml", SETTINGS + "---\n" + document)))
                .isInstanceOf(ManifestException.class)
                .hasMessageStartingWith("deploy/b.yaml, document 2 (line 5): ")
                .hasMessageContaining(problem);
    }

    @Test
    void unrenderedTemplateIsRejected() {
        assertThatThrownBy(
                        () -> SOURCE.parse(Map.of("deploy/a.yaml", SETTINGS + "data:\n  level: {{ .Values.level }}\n")))
                .hasMessageStartingWith("deploy/a.yaml")
                .hasMessageContaining("line 5")
                .hasMessageContaining("Helm template");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "stringData: {pin: 90210}",
                "stringData: s90210",
                "data: {pin: [s90210]}",
                "stringData: {pin: 'a90210}"
            })
    void errorInASecretDoesNotShowItsValue(String field) {
        assertThatThrownBy(() ->
                        SOURCE.parse(Map.of("db.yaml", "apiVersion: v1\nkind: Secret\nmetadata: {name: db}\n" + field)))
                .hasMessageContaining("line 4")
                .hasMessageNotContaining("90210");
    }

    @Test
    void missingEmptyAndOversizedInputIsRejected() throws IOException {
        assertThatThrownBy(() -> ManifestFiles.read(List.of("deploy"), name -> dir.resolve("none")))
                .hasMessage("deploy: no such file or directory");
        assertThatThrownBy(this::read).hasMessageContaining("no .yaml, .yml or .json file");
        Files.writeString(dir.resolve("a.yaml"), "");
        assertThatThrownBy(this::read).hasMessage("deploy: contains no Kubernetes objects");
        Files.writeString(dir.resolve("a.yaml"), "# caf\u00e9 au lait", StandardCharsets.ISO_8859_1);
        assertThatThrownBy(this::read).hasMessageStartingWith("deploy/a.yaml: is not valid UTF-8");
        Files.writeString(dir.resolve("a.yaml"), "#".repeat(Manifests.MAX_BYTES));
        Files.writeString(dir.resolve("b.yaml"), SETTINGS);
        assertThatThrownBy(this::read).hasMessageContaining("exceed the limit of 8 MiB");
    }

    @Test
    void storedSetHasTheSameHashAndNoSecretValues() throws IOException {
        Map<String, String> files =
                new TreeMap<>(ManifestFiles.read(List.of("examples"), name -> Path.of("examples/fleet/manifests")));
        files.put(
                "monitor.yaml",
                MONITOR
                        + "spec: {ratio: 0.10, big: 12345678901234, none: null, when: 2024-01-02, list: [], 'on': 'no'}");
        files.put(
                "secret.yaml",
                "apiVersion: v1\nkind: Secret\nmetadata: {name: a}\nstringData: {b: horse}\ndata: {c: c3RhcGxl}");
        ManifestSet set = SOURCE.parse(files);

        ManifestSet stored = ManifestSet.ofStored("deploy", set.storable());

        assertThat(set.storable()).doesNotContain("horse", "aG9yc2U", "c3RhcGxl");
        assertThat(stored.hash()).isEqualTo(set.hash());
        assertThat(stored.releasable()).hasSameSizeAs(set.releasable()).isNotEmpty();
        assertThat(stored.hasWithheldValues()).isTrue();
        assertThat(set.hasWithheldValues()).isFalse();
    }

    @Test
    void eachListedPathMustHaveManifests() throws IOException {
        Files.writeString(dir.resolve("a.yaml"), "");
        Files.createDirectory(dir.resolve("empty"));
        assertThatThrownBy(() -> ManifestFiles.read(List.of("a.yaml", "empty", "b.yaml"), dir::resolve))
                .hasMessageContainingAll("empty: no .yaml", "b.yaml: no such file");
    }

    @Test
    void sizeLimitAppliesToAllPathsTogether() throws IOException {
        Path half = Files.writeString(dir.resolve("a.yaml"), "#".repeat(Manifests.MAX_BYTES / 2 + 1));
        assertThatThrownBy(() -> ManifestFiles.read(List.of("a", "b"), name -> half))
                .hasMessageContaining("a, b: the manifests exceed");
    }
}
