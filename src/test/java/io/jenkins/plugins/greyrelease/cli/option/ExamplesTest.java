package io.jenkins.plugins.greyrelease.cli.option;

import static org.assertj.core.api.Assertions.assertThat;

import io.jenkins.plugins.greyrelease.cli.Shell;
import io.jenkins.plugins.greyrelease.manual.Manual;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Rehearses the example pipelines. {@code ManualCommandsTest} runs the commands that the manual prints. */
class ExamplesTest {
    private static final String BASE_IMAGE = "base-image.Jenkinsfile";
    private static final Path PIPELINES = Path.of("examples/pipelines");
    private static final Path LIBRARY = PIPELINES.resolve("library");
    private static final Path FLEET = Path.of("examples/fleet");

    @TempDir
    private Path dir;

    private Shell shell;

    @BeforeEach
    void shell() {
        shell = new Shell(dir);
    }

    /** Returns the example pipelines that are not run by any command in the manual. */
    static Stream<Path> pipelines() throws IOException {
        String commands = String.join("\n", Manual.commands());
        try (Stream<Path> files = Files.list(PIPELINES)) {
            return files
                    .filter(file -> file.toString().endsWith(".Jenkinsfile"))
                    .filter(file -> !commands.contains("./grey rehearse " + file) && !file.endsWith(BASE_IMAGE))
                    .sorted()
                    .toList()
                    .stream();
        }
    }

    @Test
    void autoscaledExampleFollowsItsLoadAndRestoresTheHpa() throws IOException {
        int code = shell.rehearse(
                PIPELINES.resolve("autoscaled.Jenkinsfile").toString(),
                "--manifests",
                FLEET.resolve("manifests/search.yaml").toString(),
                "--fault",
                "load=x3@batch:2+4m",
                "--json");
        assertThat(code).as(shell.err()).isEqualTo(ExitCodes.OK);
        assertThat(shell.json().get("violations")).isEmpty();
        int peak = 0;
        for (var sample : shell.json().get("samples")) {
            peak = Math.max(
                    peak,
                    sample.get("oldReady").asInt() + sample.get("newReady").asInt());
        }
        assertThat(peak).isBetween(15, 40);
        assertThat(shell.read("trace.txt"))
                .contains(" freezing horizontalpodautoscaler/search", "unfreezing horizontalpodautoscaler/search");
    }

    @Test
    void greyAutoscaleWaitsDuringARelease() throws IOException {
        int code = shell.rehearse(
                PIPELINES.resolve("one-cluster.Jenkinsfile").toString(),
                "--manifests",
                FLEET.resolve("manifests/cart.yaml").toString(),
                "--load",
                shell.file("load.csv", "0,cart,1500\n"),
                "--autoscale",
                FLEET.resolve("autoscale.yaml").toString());
        assertThat(code).as(shell.err()).isEqualTo(ExitCodes.OK);
        assertThat(shell.read("trace.txt"))
                .doesNotContain("VIOLATED")
                .containsPattern("shop/cart: autoscaling is suspended while release \\w+ is in progress");
    }

    @ParameterizedTest
    @MethodSource("pipelines")
    void everyExamplePipelineIsReleasedAndItsChecksCarriedOut(Path pipeline) throws IOException {
        assertThat(shell.rehearse(pipeline.toString(), "--json", "--library", LIBRARY.toString()))
                .as(shell.err())
                .isEqualTo(ExitCodes.OK);
        boolean releases = Stream.of(
                        "canaryBatch", "blueGreen", "releaseGroup", "dumpOnFailure", "apply: '", "@Library")
                .anyMatch(Files.readString(pipeline)::contains);
        assertThat(shell.json().get("verdict").asText()).isEqualTo(releases ? "REHEARSED" : "NOTHING_RELEASED");
        assertThat(shell.json().get("violations")).isEmpty();
    }

    @Test
    void dockerfileExampleIsBuiltInTheConfiguredCluster() throws IOException {
        String fleet = FLEET.resolve("registries.yaml").toString();
        assertThat(shell.rehearse(PIPELINES.resolve(BASE_IMAGE).toString(), "--fleet", fleet))
                .as(shell.err())
                .isEqualTo(ExitCodes.OK);
        assertThat(shell.out())
                .contains(
                        "image-builds of cluster build (builder image harbor.test.example/tools/buildkit:v0.26.3-rootless)")
                .containsPattern(
                        "released base image harbor.test.example/base/php:8.3.12@sha256:.* type 'php' will use");
    }

    @Test
    void everyExampleIsCoveredByATest() throws IOException {
        StringBuilder read = new StringBuilder();
        try (Stream<Path> files = Files.list(PIPELINES)) {
            for (Path file : files.filter(each -> each.toString().endsWith(".Jenkinsfile"))
                    .toList()) {
                read.append(Files.readString(file));
            }
        }
        try (Stream<Path> files = Files.walk(Path.of("examples"))) {
            assertThat(files.filter(Files::isRegularFile).map(Path::toString))
                    .allMatch(file -> file.startsWith(PIPELINES + "/")
                                    && (file.matches(".*(\\.Jenkinsfile|/rehearsal\\.yaml)")
                                            || read.indexOf(file) >= 0
                                            || read.indexOf(Path.of(file).getParent() + "'") >= 0)
                            // InitCommandTest and testbed/tutorials release this app.
                            || file.equals("examples/tutorial/k8s/hello.yaml")
                            || file.equals(LIBRARY + "/vars/releaseService.groovy")
                            || file.equals(FLEET.resolve("fleet.yaml").toString())
                            || file.equals(FLEET.resolve("registries.yaml").toString())
                            || file.equals(FLEET.resolve("load.csv").toString())
                            || file.equals(FLEET.resolve("autoscale.yaml").toString())
                            || file.startsWith(FLEET.resolve("manifests") + "/")
                            // ManualCommandsTest rehearses these with the pipelines of docs/migrate.md.
                            || file.matches(PIPELINES + "/(chart|overlay)/.*")
                            // RoleTest checks these against the calls that the steps make.
                            || file.startsWith("examples/rbac/")
                            // ProxyExamplesTest runs these.
                            || file.startsWith("examples/traffic/")
                            // ExampleExtensionTest builds and runs this.
                            || file.startsWith("examples/extension/")
                            // Read by DefinitionReaderTest and by the Dockerfile example.
                            || file.startsWith("examples/images/"));
        }
    }
}
