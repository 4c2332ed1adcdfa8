package io.jenkins.plugins.greyrelease.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.jenkins.plugins.greyrelease.runtime.BuildInfo;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the unpacked distribution. {@code testbed/tutorials} also runs it as an unprivileged user. */
class DistributionIT {
    @TempDir
    private static Path directory;

    @BeforeAll
    static void unpack() throws IOException, InterruptedException {
        shell("mkdir 'my tools' home work links && tar -C 'my tools' -xzf \"$ARCHIVE\" && touch unpacked"
                + " && ln -s '../my tools/grey/bin/grey' links/grey"
                + " && printf '#!/bin/sh\\necho Maven was called; exit 1' >links/mvn && chmod +x links/mvn");
    }

    @Test
    void runsThroughALinkAndWritesOnlyToTheCacheOfTheUser() throws IOException, InterruptedException {
        assertThat(shell("cd work && grey init shop/cart --image cart:2 && grey rehearse Jenkinsfile"))
                .contains("Rehearsed.")
                .doesNotContain("Maven");
        assertThat(shell("find 'my tools' -newer unpacked")).isEmpty();
        assertThat(shell("find home/.cache/grey -name '*.jsa' -size +1")).isNotEmpty();
    }

    @Test
    void runsWithoutAHomeDirectoryAndHasTheVersionOfThePlugin() throws IOException, InterruptedException {
        BuildInfo build = BuildInfo.current();

        assertThat(build.version()).matches("\\d+\\..*");
        assertThat(shell("HOME=/missing grey version")).isEqualTo("grey " + build + "\n");
        assertThat(Path.of("target/plugin/classes/io/jenkins/plugins/greyrelease/runtime/build.properties"))
                .content()
                .contains("version=" + build.version());
    }

    @Test
    void containsThePluginTheCompletionsAndTheNotices() {
        Path root = directory.resolve("my tools/grey");

        assertThat(root.resolve("jenkins/grey-release.hpi")).hasSameBinaryContentAs(Path.of("target/grey-release.hpi"));
        assertThat(root.resolve("bin/grey.cmd")).content().contains("lib\\grey.jar", "\r\n");
        assertThat(root.resolve("completions/grey.bash")).content().contains("rehearse");
        assertThat(root.resolve("completions/grey.fish")).content().contains("rehearse");
        assertThat(List.of("LICENSE", "THIRD-PARTY.txt", "licenses/LGPL-3.0.txt", "examples/rbac/release.yaml"))
                .allSatisfy(file -> assertThat(root.resolve(file)).isNotEmptyFile());
    }

    private static String shell(String script) throws IOException, InterruptedException {
        ProcessBuilder builder = new ProcessBuilder("sh", "-c", script)
                .directory(directory.toFile())
                .redirectErrorStream(true);
        Map<String, String> environment = builder.environment();
        environment.keySet().removeAll(List.of("XDG_CACHE_HOME", "JAVA_TOOL_OPTIONS"));
        environment.put(
                "ARCHIVE", Path.of("target/grey.tar.gz").toAbsolutePath().toString());
        environment.put("HOME", directory.resolve("home").toString());
        environment.put("KUBECONFIG", directory.resolve("missing").toString());
        environment.put("JAVA_HOME", System.getProperty("java.home"));
        environment.put("PATH", directory.resolve("links") + ":" + environment.get("PATH"));
        Process process = builder.start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(script + "\n" + output).isZero();
        return output;
    }
}
