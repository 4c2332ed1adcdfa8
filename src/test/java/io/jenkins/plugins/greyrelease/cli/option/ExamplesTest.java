package io.jenkins.plugins.greyrelease.cli.option;

import static org.assertj.core.api.Assertions.assertThat;

import io.jenkins.plugins.greyrelease.cli.ServedClusters;
import io.jenkins.plugins.greyrelease.cli.Shell;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs the commands and pipelines from the manual (README and the pages under docs) and from the example files. */
class ExamplesTest {
    private static final String BASE_IMAGE = "base-image.Jenkinsfile";
    private static final Path README = Path.of("README.md");
    private static final Path DOCS = Path.of("docs");
    /** This page has complete Jenkinsfiles. The other pages have only fragments. */
    private static final Path RELEASES = DOCS.resolve("releases.md");

    private static final Path PIPELINES = Path.of("examples/pipelines");
    private static final Path LIBRARY = PIPELINES.resolve("library");
    private static final Path FLEET = Path.of("examples/fleet");
    private static final Pattern BLOCK = Pattern.compile("(?m)^```(\\w*)\\n((?s:.*?))^```$");
    /** The kubeconfig that {@code grey simulate} writes in the manual. */
    private static final String SIMULATED = "sim.yaml";

    private static ServedClusters clusters;

    @TempDir
    private static Path sharedDir;

    @TempDir
    private Path dir;

    private Shell shell;

    @BeforeEach
    void shell() {
        shell = new Shell(dir);
    }

    @AfterAll
    static void close() {
        if (clusters != null) {
            clusters.close();
        }
    }

    /** Starts serving the example clusters on first use. */
    private static String kubeconfig() {
        try {
            if (clusters == null) {
                clusters = ServedClusters.of(FLEET.resolve("fleet.yaml"), FLEET.resolve("manifests/cart.yaml"));
                Files.writeString(sharedDir.resolve(SIMULATED), clusters.kubeconfig());
            }
            return sharedDir.resolve(SIMULATED).toString();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns README and all pages under docs, concatenated. */
    private static String manual() throws IOException {
        StringBuilder text = new StringBuilder(Files.readString(README));
        try (Stream<Path> pages = Files.list(DOCS)) {
            for (Path page : pages.filter(file -> file.toString().endsWith(".md"))
                    .sorted()
                    .toList()) {
                text.append('\n').append(Files.readString(page));
            }
        }
        return text.toString();
    }

    private static Stream<String> blocks(String text, String language) {
        return BLOCK.matcher(text)
                .results()
                .filter(block -> block.group(1).equals(language))
                .map(block -> block.group(2));
    }

    static Stream<String> commandsOfTheManual() throws IOException {
        return blocks(manual(), "")
                .flatMap(String::lines)
                .filter(line -> line.startsWith("./grey "))
                .map(line -> line.replaceFirst("\\s+#.*", ""))
                // These run until stopped. SimulateCommandTest and AutoscaleCommandTest cover them.
                .filter(line -> !line.startsWith("./grey simulate ") && !line.startsWith("./grey autoscale "))
                // These need Prometheus. GateCommandTest and CapacityAdviceRunTest cover them.
                .filter(line -> !line.startsWith("./grey gate ") && !line.startsWith("./grey capacity "))
                // These take minutes. ReleaseBenchTest and FleetBenchTest run smaller versions.
                .filter(line -> !line.startsWith("./grey bench release") && !line.startsWith("./grey bench fleet"))
                // The size affects only the duration.
                .map(line -> line.equals("./grey bench images") ? line + " --size 4" : line)
                .distinct();
    }

    /** Returns the example pipelines that no command in the manual runs. */
    static Stream<Path> pipelines() throws IOException {
        String manual = manual();
        try (Stream<Path> files = Files.list(PIPELINES)) {
            return files
                    .filter(file -> file.toString().endsWith(".Jenkinsfile"))
                    .filter(file -> !manual.contains("./grey rehearse " + file) && !file.endsWith(BASE_IMAGE))
                    .sorted()
                    .toList()
                    .stream();
        }
    }

    @ParameterizedTest
    @MethodSource("commandsOfTheManual")
    void everyCommandInTheManualWorks(String line) throws IOException {
        List<String> args = Arrays.stream(line.split(" +"))
                .skip(1)
                .map(word -> word.equals(SIMULATED) ? kubeconfig() : word)
                .toList();
        boolean broken = line.contains("broken-image");
        boolean runs = args.contains("rehearse") && !args.contains("--help");
        int code = runs
                ? shell.rehearse(args.get(1), args.subList(2, args.size()).toArray(String[]::new))
                : shell.grey(args.toArray(String[]::new));
        assertThat(code).as(shell.err()).isEqualTo(broken ? ExitCodes.FAILED : ExitCodes.OK);
        assertThat(shell.err()).isEmpty();
        if (runs) {
            String end = line.contains("/failover.") ? "1 app always had pods that serve" : "RELEASED";
            assertThat(shell.read("trace.txt")).doesNotContain("VIOLATED").contains(broken ? "ROLLED_BACK" : end);
        }
    }

    @Test
    void theManualsWholeJenkinsfilesAreRehearsed() throws IOException {
        String text = Files.readString(README) + (Files.exists(RELEASES) ? "\n" + Files.readString(RELEASES) : "");
        List<String> groovy = blocks(text, "groovy").toList();
        assertThat(groovy).isNotEmpty();
        for (String each : groovy) {
            assertThat(shell.rehearse(shell.file("Jenkinsfile", each))).as(each).isEqualTo(ExitCodes.OK);
            assertThat(shell.out()).contains("Flow only.");
        }
        assertThat(blocks(text, "yaml")).isEmpty();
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
                .contains("freeze horizontalpodautoscaler/search", "thaw horizontalpodautoscaler/search");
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
                .contains("shop/cart: release", "is under way: the autoscaler waits until it has ended");
    }

    @ParameterizedTest
    @MethodSource("pipelines")
    void everyExamplePipelineIsReleasedAndItsChecksCarriedOut(Path pipeline) throws IOException {
        assertThat(shell.rehearse(pipeline.toString(), "--json", "--library", LIBRARY.toString()))
                .as(shell.err())
                .isEqualTo(ExitCodes.OK);
        boolean releases = Stream.of("canaryBatch", "blueGreen", "apply: '", "@Library")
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
                .contains("image-builds of cluster build (harbor.test.example/tools/buildkit:v0.26.3-rootless)")
                .contains("type 'php' stand on harbor.test.example/base/php:8.3.12@sha256:");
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
                            || file.equals(LIBRARY + "/vars/releaseService.groovy")
                            || file.equals(FLEET.resolve("fleet.yaml").toString())
                            || file.equals(FLEET.resolve("registries.yaml").toString())
                            || file.equals(FLEET.resolve("load.csv").toString())
                            || file.equals(FLEET.resolve("autoscale.yaml").toString())
                            || file.startsWith(FLEET.resolve("manifests") + "/")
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

    @Test
    void exitCodesInTheManualMatchTheHelp() throws IOException {
        String manual = manual().replace("`", "");
        for (String code : ExitCodes.listed()) {
            String number = code.substring(0, code.indexOf(':')).strip();
            String meaning = code.substring(code.indexOf(':') + 1);
            assertThat(manual).contains("| " + number + " | " + meaning);
        }
    }
}
