package io.jenkins.plugins.greyrelease.kube.fleet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.jenkins.plugins.greyrelease.kube.fleet.ClusterSpec.Access;
import io.jenkins.plugins.greyrelease.kube.fleet.ClusterSpec.Simulate;
import io.jenkins.plugins.greyrelease.plan.BadArgumentsException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class FleetReaderTest {

    private static final String COMPLETE_FLEET = """
        clusters:
          - name: gd9-a
            idc: gd9
            labels: {stage: prod}
            context: gd9-a
            namespaces: [shop, web]
            simulate: {nodes: 4, racks: 2, nodeCpu: 8, nodeMemory: 32Gi}
          - name: sh2-a
            server: https://sh2.example:6443
            credentials: sh2-token
        registries:
          - {name: test, url: https://harbor.test.example, credentials: harbor}
          - {name: gd9, idc: gd9, url: https://harbor.gd9.example, upstream: test}
        jira: {url: https://jira.example, credentials: jira}
        sonarqube: {url: http://sonar.example:9000}
        """;

    private static List<String> problems(String text) {
        return catchThrowableOfType(BadArgumentsException.class, () -> FleetReader.read("fleet.yaml", text))
                .problems();
    }

    @Test
    void parsesClustersRegistriesAndServices() {
        FleetSpec fleet = FleetReader.read("fleet.yaml", COMPLETE_FLEET);
        ClusterSpec first = fleet.clusters().get(0);
        assertThat(first.idc()).isEqualTo("gd9");
        assertThat(first.labels()).isEqualTo(Map.of("stage", "prod"));
        assertThat(first.access()).contains(new Access.Kubeconfig("gd9-a", Optional.empty()));
        assertThat(first.namespaces()).containsExactly("shop", "web");
        assertThat(first.simulate()).isEqualTo(new Simulate(4, 2, "8", "32Gi"));
        ClusterSpec second = fleet.clusters().get(1);
        assertThat(second.access())
                .contains(new Access.Server("https://sh2.example:6443", Optional.empty(), "sh2-token"));
        assertThat(second.simulate()).isEqualTo(Simulate.DEFAULT);
        assertThat(second.allows("anything")).isTrue();
        assertThat(first.allows("other")).isFalse();
        assertThat(fleet.registries().get(1).upstream()).contains("test");
        assertThat(fleet.jira().orElseThrow().credentials()).contains("jira");
        assertThat(fleet.sonarqube().orElseThrow().url()).isEqualTo("http://sonar.example:9000");
    }

    @Test
    void jiraCommentsAreInternalByDefault() {
        String jira = "clusters: [{name: a}]\njira: {url: 'https://jira.example'";
        assertThat(FleetReader.read("fleet.yaml", jira + "}")
                        .jira()
                        .orElseThrow()
                        .publicComments())
                .isFalse();
        assertThat(FleetReader.read("fleet.yaml", jira + ", publicComments: true}")
                        .jira()
                        .orElseThrow()
                        .publicComments())
                .isTrue();
        assertThat(problems("clusters: [{name: a}]\nsonarqube: {url: 'https://s', publicComments: true}"))
                .containsExactly("fleet.yaml:2: sonarqube.publicComments: is supported only for"
                        + " Jira, where it controls the visibility of ticket comments");
    }

    @Test
    void jiraAccountsAcceptStringOrMapping() {
        String cluster = "clusters: [{name: a}]\njira: {url: 'https://jira.example', accounts: ";
        for (String written : List.of("{712020:5f-0c: alice, BSmith: bob}", "'712020:5f-0c=alice,\n\n BSmith=bob'")) {
            Map<String, String> accounts = FleetReader.read("fleet.yaml", cluster + written + "}")
                    .jira()
                    .orElseThrow()
                    .accounts();
            assertThat(accounts).hasSize(2).containsEntry("712020:5f-0c", "alice");
            assertThat(accounts.get("bsmith"))
                    .as("account names are not case-sensitive")
                    .isEqualTo("bob");
        }
        assertThat(problems(cluster + "'alice, bob=bob, Bob=eve'}\nsonarqube: {url: 'https://s', accounts: 'a=b'}"))
                .containsExactly(
                        "fleet.yaml:2: jira.accounts: 'alice' is not a valid key=value pair."
                                + " Use key=value, and separate several pairs with commas",
                        "fleet.yaml:2: jira.accounts: 'bob' is listed twice (account names are not case-sensitive)",
                        "fleet.yaml:3: sonarqube.accounts: is supported only for Jira,"
                                + " where it identifies the users who approve in tickets");
    }

    @Test
    void readsTheExample() throws IOException {
        Path example = Path.of("examples/fleet/fleet.yaml");
        FleetSpec fleet = FleetReader.read(example.toString(), Files.readString(example));
        assertThat(ClusterSelection.of(fleet.clusters(), List.of("stage:prod"))).hasSize(3);
    }

    @Test
    void parsesAndValidatesBuildSettings() {
        FleetSpec fleet = FleetReader.read("fleet.yaml", COMPLETE_FLEET + """
            builds:
              cluster: gd9-a
              namespace: image-builds
              image: harbor.example/tools/buildkit:rootless
              cpu: 500m
              timeout: 1h
            """);
        assertThat(fleet.builds())
                .contains(new FleetSpec.BuildsSpec(
                        "gd9-a",
                        "image-builds",
                        "harbor.example/tools/buildkit:rootless",
                        Optional.empty(),
                        Optional.empty(),
                        "linux/amd64",
                        "500m",
                        "4Gi",
                        Duration.ofHours(1),
                        Optional.empty()));
        assertThat(problems(COMPLETE_FLEET + """
            builds: {cluster: gd9-x, namespace: Builds, platform: windows, cpu: much, memory: 0, timeout: 3s, root: true}
            """))
                .hasSize(8)
                .anyMatch(line -> line.contains("unknown cluster 'gd9-x'"))
                .anyMatch(line -> line.contains("'Builds' is not a valid namespace name"))
                .anyMatch(line -> line.contains("image") && line.contains("required"))
                .anyMatch(line -> line.contains("'windows' is not a valid platform. Use a value such as linux/amd64"))
                .anyMatch(line -> line.contains("'3s' must be between 1m and 24h"))
                .anyMatch(line -> line.contains("root"));
    }

    @Test
    void reportsAllProblemsWithLineNumbers() {
        assertThat(problems("""
            clusters:
              - name: gd9-a
                idcc: gd9
              - idc: sh2
              - name: GD9-A
                simulate: {nodes: none, nodeMemory: lots}
            registries:
              - {name: r, url: harbor, upstream: s}
            """))
                .containsExactlyInAnyOrder(
                        "fleet.yaml:3: clusters[0]: unknown key 'idcc' (did you mean 'idc'?). Known keys: name, idc,"
                                + " labels, namespaces, context, server, caCertificate, credentials, inCluster, simulate, manifestKinds, testEnvironments",
                        "fleet.yaml:4: clusters[1].name: is required",
                        "fleet.yaml:5: clusters[2].name: 'GD9-A' differs from 'gd9-a' only in letter case",
                        "fleet.yaml:6: clusters[2].simulate.nodes: 'none' must be an integer between 1 and 5000",
                        "fleet.yaml:6: clusters[2].simulate.nodeMemory: 'lots' is not a"
                                + " valid quantity. Use a value such as 16, 500m or 64Gi",
                        "fleet.yaml:8: registries[0].url: 'harbor' is not a valid"
                                + " URL. Use a URL such as https://harbor.example",
                        "fleet.yaml:8: registries[0].upstream: unknown registry 's' (did you mean 'r'?)");
    }

    @Test
    void rejectsDuplicateName() {
        assertThat(problems("clusters: [{name: a}, {name: a}]"))
                .containsExactly("fleet.yaml:1: clusters[1].name: 'a' is used more than once");
    }

    @Test
    void rejectsClusterWithBothContextAndServer() {
        assertThat(problems("clusters: [{name: a, context: a, server: 'https://a.example'}]"))
                .containsExactly(
                        "fleet.yaml:1: clusters[0].server: cannot be combined with 'context'",
                        "fleet.yaml:1: clusters[0].credentials: is required with"
                                + " 'server'. Specify the ID of the credentials that hold a token or client certificate");
    }

    @Test
    void reportsLocationOfYamlErrors() {
        assertThat(problems("clusters:\n  - name: 'a\n"))
                .singleElement()
                .asString()
                .startsWith("fleet.yaml:3:1: ");
        assertThat(problems("")).containsExactly("fleet.yaml: is empty");
        assertThat(problems("- a")).contains("fleet.yaml:1: is a list, but must be a mapping (key: value)");
        assertThat(problems("clusters: gd9-a")).contains("fleet.yaml:1: clusters: is a string, but must be a list");
    }

    @Test
    void rejectsRecursiveAndDeeplyNestedYaml() {
        assertThat(problems("clusters: &a [*a]")).isNotEmpty();
        assertThatThrownBy(() -> FleetReader.read("fleet.yaml", "a: [" + "[".repeat(200_000)))
                .isInstanceOf(BadArgumentsException.class);
    }

    @Test
    void parsesLabelStringAndRejectsInvalidLabelsAndNamespaces() {
        assertThat(FleetReader.read("f", "clusters: [{name: a, labels: 'stage=prod, tier = 1'}]")
                        .clusters()
                        .get(0)
                        .labels())
                .isEqualTo(Map.of("stage", "prod", "tier", "1"));
        assertThat(problems("clusters: [{name: a, labels: 'stage, tier=1, tier=2', namespaces: [Shop]}]"))
                .containsExactly(
                        "fleet.yaml:1: clusters[0].labels: 'stage' is not a valid key=value"
                                + " pair. Use key=value, and separate several pairs with commas",
                        "fleet.yaml:1: clusters[0].labels: duplicate key 'tier'",
                        "fleet.yaml:1: clusters[0].namespaces: 'Shop' is not a valid namespace"
                                + " name. Use at most 63 lower-case letters, digits and '-'");
    }

    @Test
    void parsesKubeconfigCredentialAndInClusterAccess() {
        FleetSpec fleet = FleetReader.read("f", """
            clusters:
              - {name: a, context: a, credentials: kube}
              - {name: c, inCluster: true}
            """);
        assertThat(fleet.clusters().stream().map(c -> c.access().orElseThrow()))
                .containsExactly(new Access.Kubeconfig("a", Optional.of("kube")), new Access.InCluster());
        assertThat(problems("clusters: [{name: b, credentials: kube}]"))
                .containsExactly("fleet.yaml:1: clusters[0].credentials: requires 'server' or 'context'. For"
                        + " a kubeconfig file, set 'context' to the name of the context");
        assertThat(problems("clusters: [{name: c, inCluster: true, server: 'https://c'}, {name: d, inCluster: 1}]"))
                .containsExactly(
                        "fleet.yaml:1: clusters[0].server: cannot be combined with 'inCluster'",
                        "fleet.yaml:1: clusters[1].inCluster: '1' must be true or false");
    }

    @Test
    void rejectsDuplicateRegistryHostsAndUpstreamCycles() {
        assertThat(problems("""
            clusters: [{name: a}]
            registries:
              - {name: r, url: 'https://harbor.example:8443/', upstream: t}
              - {name: s, url: 'https://HARBOR.example:8443', upstream: s}
              - {name: t, url: 'https://t.example/library', upstream: r}
              - {name: u, url: 'https://u.example', upstream: r, caCertificate: none}
            """))
                .containsExactlyInAnyOrder(
                        "fleet.yaml:4: registries[1].url: registry 'r' already uses this host. Hosts must"
                                + " be unique because image references identify a registry by its host",
                        "fleet.yaml:3: registries[0].upstream: 't' creates a cycle:"
                                + " its chain of upstream registries leads back to 'r'",
                        "fleet.yaml:4: registries[1].upstream: 's' creates a cycle:"
                                + " its chain of upstream registries leads back to 's'",
                        "fleet.yaml:5: registries[2].url: 'https://t.example/library' must not"
                                + " have a path. The part after the host belongs in the image name",
                        "fleet.yaml:5: registries[2].upstream: 'r' creates a cycle:"
                                + " its chain of upstream registries leads back to 't'",
                        "fleet.yaml:6: registries[3].caCertificate: is not a valid PEM"
                                + " certificate. It must start with -----BEGIN CERTIFICATE-----");
    }

    @Test
    void registryHostIsDerivedFromUrl() {
        assertThat(FleetReader.read("f", COMPLETE_FLEET).registries().get(0).host())
                .isEqualTo("harbor.test.example");
        assertThat(new FleetSpec.RegistrySpec(
                                "r", "", "http://127.0.0.1:5000/", Optional.empty(), Optional.empty(), Optional.empty())
                        .host())
                .isEqualTo("127.0.0.1:5000");
    }

    @Test
    void rejectsInvalidCertificate() {
        assertThat(problems("clusters: [{name: a, server: 'https://a', credentials: t, caCertificate: /etc/ca.pem}]"))
                .containsExactly("fleet.yaml:1: clusters[0].caCertificate: is not a valid PEM"
                        + " certificate. It must start with -----BEGIN CERTIFICATE-----");
        assertThat(problems("clusters: [{name: a, caCertificate: '-----BEGIN CERTIFICATE----- x'}]"))
                .hasSize(2)
                .last()
                .asString()
                .startsWith("fleet.yaml:1: clusters[0].caCertificate: is not a valid PEM certificate: ");
    }

    @Test
    void valuesFromOtherFrontEndFollowSameRules() {
        Map<String, Object> good = new TreeMap<>(Map.of(
                "name", "a", "server", "https://a", "credentialsId", "t", "labels", "stage=prod", "inCluster", false));
        good.put("caCertificate", null);
        assertThat(FleetReader.of("x", Map.of("clusters", List.of(good))).clusters())
                .isEqualTo(FleetReader.read(
                                "f",
                                "clusters: [{name: a, server: 'https://a', credentials: t, labels: {stage: prod}}]")
                        .clusters());
        assertThat(FleetReader.of("x", Map.of("clusters", List.of())).clusters())
                .isEmpty();
        assertThat(catchThrowableOfType(
                                BadArgumentsException.class,
                                () -> FleetReader.of(
                                        "Grey Release",
                                        Map.of(
                                                "clusters",
                                                List.of(Map.of("name", "a"), Map.of("name", "A", "context", "a")),
                                                "jira",
                                                Map.of("credentialsId", "j"))))
                        .problems())
                .containsExactly(
                        "clusters[0].credentialsId: is required. With a kubeconfig file, also set 'context'. With a token or client certificate, also set 'server'. Alternatively, set 'inCluster'",
                        "clusters[1].name: 'A' differs from 'a' only in letter case",
                        "clusters[1].credentialsId: is required with 'context'."
                                + " Specify the ID of the kubeconfig credentials",
                        "jira.url: is required");
    }

    @Test
    void metricSourcesRequireNameAndType() {
        FleetSpec fleet = FleetReader.read("fleet.yaml", """
                clusters: [{name: a}]
                prometheus: {url: "https://prometheus.example"}
                metrics: [{name: logs, type: elasticsearch, url: "https://logs.example/filebeat-*", credentials: logs}]
                """);
        assertThat(fleet.prometheus().orElseThrow().url()).isEqualTo("https://prometheus.example");
        assertThat(fleet.metrics()).hasSize(1).allSatisfy(logs -> {
            assertThat(logs.type()).isEqualTo("elasticsearch");
            assertThat(logs.server().credentials()).contains("logs");
        });
        assertThatThrownBy(() -> FleetReader.read("fleet.yaml", """
                        clusters: [{name: a}]
                        prometheus: {url: "https://prometheus.example"}
                        metrics: [{name: prometheus, type: http, url: "https://x.example"}, {name: b, url: x}]
                        """))
                .hasMessageContaining(
                        "'prometheus' is already in use, because the 'prometheus' setting defines a metrics source with this name")
                .hasMessageContaining("type: is required")
                .hasMessageContaining("url: 'x' is not a valid");
    }

    @Test
    void aTenantMustBeValidAndBelongToAMetricSource() {
        String clusters = "clusters: [{name: a, context: a}]\n";
        for (String tenant : List.of("two words", "a/b", "..", "shop|", "x".repeat(151))) {
            assertThat(problems(clusters + "prometheus: {url: 'https://m.example', tenant: '" + tenant + "'}"))
                    .singleElement()
                    .asString()
                    .contains("prometheus.tenant: is not a valid tenant ID");
        }
        assertThat(problems(clusters + "jira: {url: 'https://j.example', tenant: shop}"))
                .singleElement()
                .asString()
                .contains("jira.tenant: is supported only for metric sources");
    }
}
