package io.jenkins.plugins.greyrelease.manifest.dump;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.PodTemplateSpecBuilder;
import io.jenkins.plugins.greyrelease.runtime.TestTimeout;
import io.jenkins.plugins.greyrelease.step.dump.DumpOnFailureArgs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Runs a generated hook on this machine, as a kubelet would. The PATH has only the programs of an imagined image. */
final class LocalContainer {
    /** The installed shells. Each is started under the name {@code sh}. */
    static final List<String> SHELLS = Stream.of("dash", "busybox", "bash")
            .filter(name -> find(name).isPresent())
            .toList();

    final Path root;
    final Path dumps;
    final Map<String, String> environment = new HashMap<>();
    private final Path bin;
    private final String shell;

    /** The result of a hook. */
    record Result(int exitCode, String output) {}

    LocalContainer(Path parent, String shell) throws IOException {
        this.shell = shell;
        root = Files.createTempDirectory(parent, "container");
        dumps = Files.createDirectory(root.resolve("dumps"));
        bin = Files.createDirectory(root.resolve("bin"));
        link("sh", shell);
        install("sleep", "date", "cat", "rm", "wc", "readlink");
        environment.put("PATH", bin.toString());
        environment.put(HealthCheck.POD_IP, "127.0.0.1");
    }

    static Optional<Path> find(String program) {
        return Stream.of("/usr/bin", "/bin")
                .map(each -> Path.of(each, program))
                .filter(Files::isExecutable)
                .findFirst();
    }

    /** Adds programs. An image with BusyBox gets its applets. */
    void install(String... programs) throws IOException {
        for (String program : programs) {
            boolean isApplet =
                    shell.equals("busybox") && !List.of("curl", "bash").contains(program);
            link(program, isApplet ? "busybox" : program);
        }
    }

    private void link(String name, String program) throws IOException {
        Files.createSymbolicLink(bin.resolve(name), find(program).orElseThrow());
    }

    void script(String name, String text) throws IOException {
        Files.deleteIfExists(bin.resolve(name));
        Files.writeString(bin.resolve(name), "#!/bin/sh\nPATH=/usr/bin:/bin\n" + text + "\n");
        assertThat(bin.resolve(name).toFile().setExecutable(true)).isTrue();
    }

    /** Returns the container with the hook that the step generates for these arguments. */
    Container hooked(Container container, Map<String, Object> arguments) {
        Map<String, Object> given = new HashMap<>(Map.of("app", "cart", "mountPath", dumps.toString()));
        given.putAll(arguments);
        PodTemplateSpec template = new PodTemplateSpecBuilder()
                .withNewSpec()
                .withTerminationGracePeriodSeconds(7200L)
                .withContainers(container)
                .endSpec()
                .build();
        return DumpOnFailureArgs.from(given)
                .edit()
                .applied(container.getName(), template)
                .getSpec()
                .getContainers()
                .get(0);
    }

    Result preStop(Container container) throws IOException, InterruptedException {
        List<String> words =
                new ArrayList<>(container.getLifecycle().getPreStop().getExec().getCommand());
        words.set(0, bin.resolve(words.get(0)).toString());
        Path output = Files.createTempFile(root, "output", "");
        ProcessBuilder builder = new ProcessBuilder(words)
                .directory(root.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile());
        builder.environment().clear();
        builder.environment().putAll(environment);
        Process hook = builder.start();
        try {
            assertThat(hook.waitFor(TestTimeout.MINUTES, TimeUnit.MINUTES))
                    .as("the hook ends")
                    .isTrue();
            return new Result(hook.exitValue(), Files.readString(output));
        } finally {
            hook.descendants().forEach(ProcessHandle::destroyForcibly);
            hook.destroyForcibly();
        }
    }

    List<Path> files(String suffix) throws IOException {
        try (Stream<Path> files = Files.list(dumps)) {
            return files.filter(each -> each.toString().endsWith(suffix))
                    .sorted()
                    .toList();
        }
    }

    /** Returns the content of the only file with this suffix. */
    String read(String suffix) throws IOException {
        assertThat(files(suffix)).hasSize(1);
        return Files.readString(files(suffix).get(0));
    }
}
