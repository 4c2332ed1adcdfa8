package io.jenkins.plugins.greyrelease.rehearsal.deploy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.jenkins.plugins.greyrelease.deploy.HelmChart;
import io.jenkins.plugins.greyrelease.deploy.HelmRevision;
import io.jenkins.plugins.greyrelease.deploy.Programs;
import io.jenkins.plugins.greyrelease.kube.KubernetesVersion;
import io.jenkins.plugins.greyrelease.pipeline.spi.Workspace;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import io.jenkins.plugins.greyrelease.step.catalog.StepCatalog;
import io.jenkins.plugins.greyrelease.step.release.CanaryBatchArgs;
import io.jenkins.plugins.greyrelease.step.release.ReleaseRequest;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Uses a fake Helm program. {@code DeployToolRehearsalTest} uses the real one if it is installed. */
class HelmTemplateTest {
    private static final String OUTPUT = """
            ---
            {apiVersion: v1, kind: Secret, metadata: {name: db}, stringData: {user: cart, password: RANDOM}}
            ---
            apiVersion: batch/v1
            kind: Job
            metadata: {name: migrate-RANDOM, annotations: {helm.sh/hook: 'pre-install, pre-upgrade'}}
            """;

    @TempDir
    private Path dir;

    private final List<Programs.Call> calls = new ArrayList<>();
    private final List<String> assumed = new ArrayList<>();
    private int exitCode;
    private boolean followsCommand;

    private Optional<HelmRevision> render(String helm) {
        CanaryBatchArgs args = ((ReleaseRequest.Canary) ReleaseRequest.of(
                        StepCatalog.CANARY_BATCH,
                        Map.of("app", "cart", "namespace", "shop", "batches", List.of("rest"), "helm", helm)))
                .args();
        ToolStep step =
                new ToolStep(args, Workspace.over(dir), "", Map.of("written.yaml", "replicas: 3"), followsCommand);
        return new HelmTemplate(call -> {
                    calls.add(call);
                    String output = call.command().contains("show")
                            ? "name: shop\nversion: 1.2.0\n"
                            : OUTPUT.replace("RANDOM", "x" + calls.size());
                    return CompletableFuture.completedFuture(
                            new Programs.Exit(OptionalInt.of(exitCode), output, "Error: broken"));
                })
                .render(step, (HelmChart) step.tool(), new KubernetesVersion(29), assumed::add);
    }

    @Test
    void hooksAreSeparatedFromObjects() {
        HelmRevision revision = render("chart=.").orElseThrow();

        assertThat(revision.chart()).isEqualTo("shop-1.2.0");
        assertThat(revision.objects()).map(Workloads::named).containsExactly("secret/db");
        assertThat(revision.hooks("pre-upgrade")).containsExactly("job/migrate-anyvalue");
    }

    @Test
    void randomValuesAreTheSameInEveryRehearsal() {
        assertThat(render("chart=.")).isEqualTo(render("chart=."));
        assertThat(assumed)
                .containsOnly("the values that the chart generates for secret/db stay the same in an upgrade");
    }

    @Test
    void helmGetsTheValuesAndTheKubernetesVersionButNoKubeconfig() {
        render("chart=.; values=written.yaml");

        assertThat(calls)
                .allSatisfy(call -> assertThat(call.variables()).containsEntry("KUBECONFIG", Programs.FILES + "/none"));
        assertThat(calls.get(1).command())
                .contains("template", "--kube-version=1.29.0")
                .noneMatch(flag -> flag.matches("--(dry-run|validate).*"));
        assertThat(calls.get(1).files()).containsValue("replicas: 3");
    }

    @Test
    void missingHelmIsReported() {
        exitCode = Programs.NOT_INSTALLED;

        assertThat(render("chart=.")).isEmpty();
        assertThat(assumed).singleElement().asString().contains("helm is not installed", "generated workload");
    }

    @Test
    void invalidChartIsRejectedButUnavailableChartIsNot() {
        exitCode = 1;

        assertThatThrownBy(() -> render("chart=.")).hasMessageContaining("broken");
        assertThat(render("chart=repository/shop")).isEmpty();
    }

    @Test
    void missingValuesFileIsRejectedUnlessACommandCouldHaveWrittenIt() {
        assertThatThrownBy(() -> render("chart=.; values=prod.yaml"))
                .hasMessageContaining("'prod.yaml' does not exist");
        followsCommand = true;
        assertThat(render("chart=.; values=prod.yaml")).isPresent();
    }
}
