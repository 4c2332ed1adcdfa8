package io.jenkins.plugins.greyrelease.manifest.dump;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.jenkins.plugins.greyrelease.runtime.TestTimeout;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs the generated hook against real JVMs. {@code process} keeps the hook away from all other JVMs. */
@EnabledOnOs(OS.LINUX)
class JvmDumpTest {
    private static final Path JAVA = Path.of(System.getProperty("java.home"), "bin", "java");
    private static final String DEADLOCK = "Found one Java-level deadlock";

    private final String marker = UUID.randomUUID().toString();
    private final List<Process> started = new ArrayList<>();
    private BufferedReader log;
    private int port;

    @TempDir
    private Path dir;

    static List<String> shells() {
        return LocalContainer.SHELLS;
    }

    @AfterEach
    void stop() {
        started.forEach(Process::destroyForcibly);
    }

    private Process start(String mode, String option) throws IOException {
        String classes = SampleServer.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .getPath();
        Process jvm = new ProcessBuilder(
                        JAVA.toString(), "-Xmx32m", option, "-cp", classes, SampleServer.class.getName(), mode, marker)
                .directory(dir.toFile())
                .redirectErrorStream(true)
                .start();
        started.add(jvm);
        // This ends the log, so that a test that waits for a missing line fails.
        CompletableFuture.delayedExecutor(TestTimeout.MINUTES, TimeUnit.MINUTES).execute(jvm::destroyForcibly);
        log = jvm.inputReader();
        port = Integer.parseInt(log.lines()
                .filter(line -> line.startsWith("port "))
                .findFirst()
                .orElseThrow()
                .substring(5));
        return jvm;
    }

    private LocalContainer image(String shell) throws IOException {
        LocalContainer local = new LocalContainer(dir, shell);
        local.install(shell.equals("busybox") ? "wget" : "bash");
        return local;
    }

    /** Runs the hook, and returns its duration. */
    private Duration preStop(LocalContainer local, int probeSeconds, int seconds)
            throws IOException, InterruptedException {
        Container container = new KubernetesSerialization()
                .unmarshal(
                        "--- {name: cart, livenessProbe: {timeoutSeconds: " + probeSeconds + ", httpGet: {port: " + port
                                + "}}}",
                        Container.class);
        Container hooked = local.hooked(container, Map.of("process", marker, "timeout", seconds + "s"));
        long start = System.nanoTime();
        assertThat(local.preStop(hooked)).isEqualTo(new LocalContainer.Result(0, ""));
        Duration duration = Duration.ofNanos(System.nanoTime() - start);
        assertThat(duration).isLessThan(Duration.ofSeconds(seconds));
        return duration;
    }

    @ParameterizedTest
    @MethodSource("shells")
    void aHungJvmLeavesAThreadDump(String shell) throws IOException, InterruptedException {
        assumeThat(JAVA.resolveSibling("jcmd")).exists();
        Process jvm = start("hang", "-XX:+UseSerialGC");
        // SIGQUIT would kill this process, whose command line also matches.
        Process other = new ProcessBuilder("sh", "-c", "read line", marker).start();
        started.add(other);
        LocalContainer local = image(shell);
        local.environment.put("JAVA_TOOL_OPTIONS", "-javaagent:/missing.jar");

        Duration duration = preStop(local, 1, 200);

        System.out.println("hung JVM, " + shell + ": the hook took " + duration.toMillis() + " ms");
        assertThat(local.read(".dump")).contains(DEADLOCK, "\"checkout\"", "SampleServer.lockBoth");
        assertThat(local.read(".log")).contains("The dump command ended with status 0.");
        assertThat(List.of(jvm, other)).allMatch(Process::isAlive);
    }

    @ParameterizedTest
    @MethodSource("shells")
    void aHealthyJvmLeavesNoDumpAndIsNotDelayed(String shell) throws IOException, InterruptedException {
        start("serve", "-XX:+UseSerialGC");
        LocalContainer local = image(shell);
        List<Long> millis = new ArrayList<>();
        for (int run = 0; run < Integer.getInteger("grey.healthyStops", 3); run++) {
            millis.add(preStop(local, 100, 200).toMillis());
        }
        millis.sort(null);
        System.out.println("healthy JVM, " + shell + ": the hook took " + millis + " ms");
        assertThat(local.files("")).isEmpty();
        assertThat(millis).as("the hook waits for none of its timers").allMatch(each -> each < 100_000);
    }

    @Test
    void aJvmThatRejectsAttachPrintsTheDumpToItsLog() throws IOException, InterruptedException {
        start("hang", "-XX:+DisableAttachMechanism");
        LocalContainer local = image(shells().get(0));

        preStop(local, 1, 200);

        assertThat(local.read(".dump")).contains("Sent SIGQUIT", "kubectl logs --previous");
        assertThat(log.lines().anyMatch(line -> line.contains(DEADLOCK))).isTrue();
    }

    @Test
    void aJvmWithoutAHandlerForSigquitIsNotKilled() throws IOException, InterruptedException {
        Files.writeString(dir.resolve("options"), "-Xrs -XX:+DisableAttachMechanism");
        Process jvm = start("hang", "@options");
        LocalContainer local = image(shells().get(0));

        preStop(local, 1, 200);

        assertThat(local.read(".dump")).contains("VmRSS", "(VM Thread)").doesNotContain("Sent SIGQUIT");
        assertThat(jvm.isAlive()).isTrue();
    }
}
