package io.jenkins.plugins.greyrelease.manual;

import static org.assertj.core.api.Assertions.assertThat;

import io.jenkins.plugins.greyrelease.cli.Shell;
import io.jenkins.plugins.greyrelease.kube.KubernetesFeature;
import io.jenkins.plugins.greyrelease.kube.KubernetesVersion;
import io.jenkins.plugins.greyrelease.kube.Role;
import io.jenkins.plugins.greyrelease.step.catalog.StepCatalog;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that the manual, the command and the testbed state the same Kubernetes versions as the code. */
class KubernetesVersionsTest {
    private static final String PAGE = "docs/kubernetes-versions.md";

    private static String read(String file) throws IOException {
        return Files.readString(Path.of(file));
    }

    private static List<String> find(String pattern, String text) {
        return Pattern.compile(pattern)
                .matcher(text)
                .results()
                .map(match -> match.group(1))
                .toList();
    }

    private static List<String> ranges(String text) {
        return find("\\b(1\\.\\d\\d to 1\\.\\d\\d)\\b", text.replace("至", "to").replaceAll("\\s+", " "));
    }

    @ParameterizedTest
    @ValueSource(strings = {"README.md", "README.zh-CN.md", "docs/install.md", PAGE})
    void pageStatesTheRange(String page) throws IOException {
        assertThat(ranges(read(page))).containsOnly(KubernetesVersion.RANGE);
    }

    @Test
    void doctorStatesTheRange(@TempDir Path dir) {
        Shell shell = new Shell(dir);
        shell.grey("doctor", "--help");
        assertThat(ranges(shell.out())).containsOnly(KubernetesVersion.RANGE);
    }

    @Test
    void testbedBuildsTheNewestVersion() throws IOException {
        assertThat(read("testbed/go.mod")).contains("k8s.io/kubernetes v" + KubernetesVersion.NEWEST + ".");
        assertThat(read("testbed/up")).contains("newest=v" + KubernetesVersion.NEWEST + "\n");
    }

    @Test
    void tableCoversBothEndsOfTheRangeAndEveryStepThatHasARole() throws IOException {
        assertThat(find("\\| (1\\.\\d+)\\.\\d+ ", read(PAGE)))
                .isEqualTo(find("\"v(1\\.\\d+)\"", read("testbed/versions")))
                .startsWith(KubernetesVersion.OLDEST.toString())
                .endsWith(KubernetesVersion.NEWEST.toString());
        List<String> steps = Role.ALL.stream()
                .flatMap(role -> role.steps().stream())
                .filter(step -> StepCatalog.named(step).isPresent()
                        && !List.of("buildBaseImage", "freezeOverride").contains(step))
                .toList();
        assertThat(find("(?m)^\\| `(\\w+)` \\|", read(PAGE)))
                .containsAll(steps)
                .containsExactlyInAnyOrderElementsOf(find("attempt\\('(\\w+)'", read("testbed/versions.Jenkinsfile")));
    }

    @Test
    void pageListsOneLimitForEachFeature() throws IOException {
        assertThat(find("(?m)^\\| (1\\.\\d+) \\|", read(PAGE)))
                .containsExactlyElementsOf(Stream.of(KubernetesFeature.values())
                        .map(feature -> feature.enabledIn().toString())
                        .toList());
    }
}
