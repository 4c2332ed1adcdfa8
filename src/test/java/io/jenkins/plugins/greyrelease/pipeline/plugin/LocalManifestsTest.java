package io.jenkins.plugins.greyrelease.pipeline.plugin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.jenkins.plugins.greyrelease.manifest.Kustomize;
import io.jenkins.plugins.greyrelease.manifest.ManifestSet;
import io.jenkins.plugins.greyrelease.manifest.ManifestSource;
import io.jenkins.plugins.greyrelease.manifest.ObjectContent;
import io.jenkins.plugins.greyrelease.runtime.LocalMachine;
import io.jenkins.plugins.greyrelease.runtime.Machine;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Runs scripts in place of {@code kustomize} and {@code kubectl}. */
@DisabledOnOs(OS.WINDOWS)
class LocalManifestsTest {
    private static final ManifestSource SOURCE = new ManifestSource(ManifestSource.Format.KUSTOMIZE, "prod", "shop");

    /** Prints an object that records the script's name, its arguments and its directory. */
    private static final String DESCRIBE = """
        echo 'a warning' >&2
        echo "--- {apiVersion: v1, kind: ConfigMap, metadata: {name: a}, data: {call: '${0##*/} $* in ${PWD##*/}'}}"
        """;

    @TempDir
    private Path dir;

    private void install(String name, String script) throws IOException {
        Path file = Files.writeString(dir.resolve(name), "#!/bin/sh\n" + script);
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
    }

    private String render() throws IOException {
        Files.createDirectories(dir.resolve("prod"));
        ManifestSet set = LocalManifests.read(SOURCE, dir::resolve, Map.of("PATH", dir.toString()));
        return ObjectContent.of(set.objects().get(0)).at("/data/call").asText();
    }

    @Test
    void kustomizeIsPreferredToKubectl() throws IOException {
        assertThatThrownBy(this::render)
                .hasMessageStartingWith("cannot render 'prod': neither kustomize nor kubectl is on the PATH");
        install("kubectl", DESCRIBE);
        assertThat(render()).isEqualTo("kubectl kustomize . in prod");
        install("kustomize", DESCRIBE);
        assertThat(render()).isEqualTo("kustomize build . in prod");
    }

    @Test
    void failureShowsTheErrorButNotTheOutput() throws IOException {
        install("kubectl", DESCRIBE);
        install("kustomize", "echo 'password: horse'; echo 'Error: no base' >&2; exit 1");
        assertThatThrownBy(this::render)
                .hasMessage("cannot render 'prod': kustomize failed with exit code 1: Error: no base");
    }

    @Test
    void oversizedOutputIsRejectedInsteadOfTruncated() throws IOException {
        install("kustomize", DESCRIBE + "printf '%9000000s' ''");
        assertThatThrownBy(this::render).hasMessageContaining("exceeds the limit of 8 MiB");
    }

    @Test
    void pathMustBeADirectory() throws IOException {
        Path file = dir.resolve("kustomization.yaml");
        assertThatThrownBy(() -> LocalManifests.read(SOURCE, name -> file, Map.of()))
                .hasMessage("prod: no such directory");
        Files.createFile(file);
        assertThatThrownBy(() -> LocalManifests.read(SOURCE, name -> file, Map.of()))
                .hasMessageContaining("the path is a file");
    }

    @Test
    void programThatDoesNotFinishIsReported() {
        Machine machine = new LocalMachine(dir, Map.of());
        Machine hanging = new Machine() {
            @Override
            public boolean isUnix() {
                return true;
            }

            @Override
            public OptionalInt run(List<String> command, OutputStream output, OutputStream errors, Duration timeout)
                    throws IOException, InterruptedException {
                return machine.run(List.of("sleep", "3600"), output, errors, Duration.ZERO);
            }
        };
        assertThatThrownBy(() -> Kustomize.render(SOURCE, hanging))
                .hasMessageContaining("kustomize did not finish within 5 minutes");
    }
}
