package io.jenkins.plugins.greyrelease.cli.init;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.jenkins.plugins.greyrelease.cli.Shell;
import io.jenkins.plugins.greyrelease.cli.option.ExitCodes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class InitCommandTest {
    private static final String CERTIFICATE = "-----BEGIN CERTIFICATE-----\nQUJD\n-----END CERTIFICATE-----\n";

    private static final String APPLICATION =
            "{apiVersion: argoproj.io/v1alpha1, kind: Application, metadata: {name: hello}}";

    @TempDir
    private Path directory;

    private Shell shell;
    private String manifests;

    @BeforeEach
    void createRepository() throws IOException {
        shell = new Shell(directory);
        manifests = Files.readString(Path.of("examples/tutorial/k8s/hello.yaml"));
        Files.createDirectories(shell.path("repo/.git"));
        shell.file("ca.pem", CERTIFICATE + "-----BEGIN PRIVATE KEY-----\nsecret-key\n-----END PRIVATE KEY-----\n");
        shell.file("kubeconfig", """
                current-context: 'arn:aws:eks:eu-west-1:1:cluster/Test'
                clusters: [{name: c, cluster: {server: 'https://cluster.invalid', certificate-authority: ca.pem}}]
                users: [{name: u, user: {token: secret-token}}]
                contexts:
                - {name: 'arn:aws:eks:eu-west-1:1:cluster/Test', context: {cluster: c, user: u, namespace: team}}
                - {name: prod, context: {cluster: c, user: u}}
                """);
    }

    private int init(String... arguments) {
        return shell.grey(Stream.concat(
                        Stream.of(
                                "init",
                                "--directory",
                                shell.path("repo").toString(),
                                "--kubeconfig",
                                shell.path("kubeconfig").toString()),
                        Stream.of(arguments))
                .toArray(String[]::new));
    }

    /** Returns the generated Jenkinsfile, after rehearsing it with the generated fleet. */
    private String initAndRehearse(String jenkinsfile, String... arguments) throws IOException {
        assertThat(init(arguments)).as(shell.err()).isEqualTo(ExitCodes.OK);
        String fleet = Files.exists(shell.path("repo/grey-fleet.yaml")) ? "repo/grey-fleet.yaml" : "repo/fleet.yaml";
        int code = shell.rehearse(
                shell.path("repo/" + jenkinsfile).toString(),
                "--fleet",
                shell.path(fleet).toString());
        assertThat(code).as(shell.out() + shell.err()).isEqualTo(ExitCodes.OK);
        assertThat(shell.out()).contains("RELEASED");
        return shell.read("repo/" + jenkinsfile);
    }

    private Map<Path, String> files() throws IOException {
        Map<Path, String> texts = new HashMap<>();
        try (Stream<Path> all = Files.walk(shell.path("repo"))) {
            for (Path file : all.filter(Files::isRegularFile).toList()) {
                texts.put(file, Files.readString(file));
            }
        }
        return texts;
    }

    @Test
    void manifestsAreReleasedToTheCurrentContextOnly() throws IOException {
        shell.file("repo/k8s/hello.yaml", manifests);

        assertThat(initAndRehearse("Jenkinsfile"))
                .contains(
                        "app: 'hello'",
                        "namespace: 'grey-tutorial'",
                        "manifests: 'k8s'",
                        "clusters: ['test']",
                        "defaultValue: ''");
        assertThat(shell.read("repo/fleet.yaml")).contains("cluster/Test").doesNotContain("prod");
    }

    @Test
    void filesContainTheCertificateButNoCredentials() throws IOException {
        init();

        JsonNode cluster = Repository.parse(shell.read("repo/" + InitFiles.JENKINS))
                .get(0)
                .at("/unclassified/greyRelease/clusters/0");
        assertThat(cluster.path("caCertificate").asText()).isEqualTo(CERTIFICATE);
        assertThat(cluster.path("server").asText()).isEqualTo("https://cluster.invalid");
        assertThat(files().values()).hasSize(4).noneMatch(text -> text.contains("secret-"));
    }

    @Test
    void eachNeededRoleIsBoundInTheNamespaceOfTheApp() throws IOException {
        shell.file("repo/k8s/hello.yaml", manifests.replace("kind: Deployment", "kind: StatefulSet"));
        init();

        List<JsonNode> objects = Repository.parse(shell.read("repo/" + InitFiles.RBAC));
        List<String> roles = List.of("grey-release", "grey-manifests", "grey-statefulsets");
        assertThat(objects)
                .filteredOn(each -> each.at("/metadata/namespace").asText().equals("grey-tutorial"))
                .allSatisfy(binding ->
                        assertThat(binding.at("/subjects/0/namespace").asText()).isEqualTo("grey-release"))
                .extracting(binding -> binding.at("/roleRef/name").asText())
                .isEqualTo(roles);
        assertThat(objects)
                .filteredOn(each -> each.path("kind").asText().equals("ClusterRole"))
                .extracting(role -> role.at("/metadata/name").asText())
                .containsAll(roles);
    }

    @Test
    void existingFilesAreKept() throws IOException {
        shell.file("repo/hello.yaml", manifests);
        shell.file("repo/Jenkinsfile", "node { sh 'kubectl apply -f hello.yaml' }");
        shell.file("repo/fleet.yaml", "defaultNamespace: shop\n");
        Map<Path, String> before = files();

        assertThat(initAndRehearse("grey.Jenkinsfile")).contains("manifests: ['hello.yaml']");
        Map<Path, String> after = files();
        assertThat(after).containsAllEntriesOf(before);
        assertThat(init("--image", "nginx:2")).isEqualTo(ExitCodes.OK);
        assertThat(files()).isEqualTo(after);
    }

    @Test
    void existingFleetDefinesTheClusters() throws IOException {
        shell.file("repo/fleet.yaml", "clusters: [{name: a, context: prod}, {name: b}]");

        assertThat(initAndRehearse("Jenkinsfile", "shop/cart", "--image", "shop/cart:2"))
                .contains("clusters: ['a', 'b']", "namespace: 'shop'", "defaultValue: 'shop/cart:2'");
    }

    @Test
    void chartGetsItsImageThroughItsValues() throws IOException {
        shell.file("repo/chart/Chart.yaml", "{apiVersion: v2, name: hello, version: 1.0.0}");
        shell.file("repo/chart/values.yaml", "image: {repository: nginx, tag: '1.27'}");
        shell.file(
                "repo/chart/templates/hello.yaml",
                manifests
                        .replace("  namespace: grey-tutorial\n", "")
                        .replace("nginx:1.27-alpine", "{{ .Values.image.repository }}:{{ .Values.image.tag }}"));

        assertThat(initAndRehearse("Jenkinsfile"))
                .contains(
                        "chart: './chart'", "'image.tag': '{tag}'", "defaultValue: 'nginx:1.27'", "namespace: 'team'");
    }

    @Test
    void overlayIsPreferredToItsBaseAndToProduction() throws IOException {
        shell.file("repo/base/hello.yaml", manifests);
        shell.file("repo/base/kustomization.yaml", "resources: [hello.yaml]");
        shell.file("repo/overlays/prod/kustomization.yaml", "resources: [../../base]");
        shell.file("repo/overlays/test/kustomization.yaml", "resources: [../../base]");

        assertThat(init("--dry-run", "--from", "overlays/prod/")).isEqualTo(ExitCodes.OK);
        assertThat(shell.out()).contains("kustomize: 'overlays/prod'");
        assertThat(files()).hasSize(4);
        assertThat(initAndRehearse("Jenkinsfile")).contains("kustomize: 'overlays/test'");
    }

    @Test
    void fileNameCannotBecomeCode() throws IOException {
        shell.file("repo/it's ${x}/hello.yaml", manifests);

        assertThat(initAndRehearse("Jenkinsfile")).contains("manifests: 'it\\'s ${x}'");
    }

    @Test
    void recreateStrategyIsKept() throws IOException {
        shell.file("repo/k8s/hello.yaml", manifests.replace("  replicas: 4", "  strategy: {type: Recreate}"));

        assertThat(initAndRehearse("Jenkinsfile")).contains("capacity: 'recreate'");
    }

    @Test
    void commitScriptChangesOnlyTheImageOfTheApp() throws IOException, InterruptedException {
        String other = "# image: nginx-exporter:1\n";
        shell.file("repo/k8s/hello.yaml", manifests + other);
        shell.file("repo/argocd/hello.yaml", APPLICATION);
        assertThat(initAndRehearse("Jenkinsfile")).contains("gitops: [apply: 'sh grey-release/commit.sh'");

        ProcessBuilder builder = new ProcessBuilder("sh", "-ec", """
                git init -q --bare ../origin && git init -q && git config user.name a && git config user.email a@example.com
                git add . && git commit -qm start && git push -qu ../origin HEAD
                sh grey-release/commit.sh && sh grey-release/commit.sh
                git -C ../origin show HEAD:k8s/hello.yaml >../pushed
                """)
                .directory(shell.path("repo").toFile())
                .redirectErrorStream(true)
                .redirectOutput(shell.path("git.log").toFile());
        builder.environment().put("GREY_IMAGE", "nginx:2@sha256:12");

        assertThat(builder.start().waitFor()).as(shell.read("git.log")).isZero();
        assertThat(shell.read("pushed")).isEqualTo(manifests.replace("nginx:1.27-alpine", "nginx:2@sha256:12") + other);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "--context missing | has no context 'missing'",
                "--context a=prod,A=prod | invalid or used twice",
                "--from charts | Found: k8s",
                "cart | found no workload 'cart'",
                "shop/hello -n web | name different namespaces",
                "--image Not:An:Image | must be an image reference"
            })
    void badInputWritesNothing(String arguments, String message) throws IOException {
        shell.file("repo/k8s/hello.yaml", manifests);

        assertThat(init(arguments.split(" "))).isEqualTo(ExitCodes.BAD_INPUT);
        assertThat(shell.err()).contains(message);
        assertThat(files()).hasSize(1);
    }
}
