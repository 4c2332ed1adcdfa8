package io.jenkins.plugins.greyrelease.deploy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProgramDeployerTest {
    private static final HelmChart CHART = HelmChartTest.chart(Map.of()).in("east", Optional.empty());
    private static final String NO_CONTEXT = "Error: Kubernetes cluster unreachable: context \"east\" does not exist";

    private final List<String> commands = new ArrayList<>();
    private final Deque<CompletableFuture<Programs.Exit>> exits = new ArrayDeque<>();
    private final Deployer deployer = new ProgramDeployer(call -> {
        commands.add(String.join(" ", call.command()));
        return exits.remove();
    });

    private static HelmTarget target(String context) {
        return new HelmTarget(
                "east",
                "shop",
                "cart",
                context,
                Optional.of(new HelmTarget.Proof("journal", "uid-1")),
                CHART.timeout());
    }

    private void exit(int code, String text) {
        exits.add(CompletableFuture.completedFuture(
                new Programs.Exit(OptionalInt.of(code), code == 0 ? text : "", code == 0 ? "" : text)));
    }

    private void upgrade(String context) {
        deployer.upgrade(target(context), CHART, "abcde", () -> true).join();
    }

    @Test
    void upgradeHasNoFlagThatWaitsOrForces() {
        exit(0, "uid-1");
        exit(0, "");

        upgrade("");

        assertThat(commands)
                .endsWith("helm upgrade --install cart charts/cart --values=east.yaml --labels=grey-release=abcde"
                        + " --description=Grey release abcde --namespace=shop --timeout=300s --kube-context=east");
    }

    @Test
    void currentContextIsUsedIfNoneHasTheClustersName() {
        exit(1, NO_CONTEXT);
        exit(0, "uid-1");
        exit(0, "");

        deployer.rollback(target(""), 7, true, () -> true).join();

        assertThat(commands).endsWith("helm rollback cart 7 --no-hooks=false --namespace=shop --timeout=300s");
    }

    @Test
    void explicitContextHasNoFallback() {
        exit(1, NO_CONTEXT);

        assertThatThrownBy(() -> upgrade("east")).hasMessageContaining("does not exist");
    }

    @Test
    void contextOfAnotherClusterRunsNothing() {
        exit(0, "uid-2");

        assertThatThrownBy(() -> upgrade("west")).hasMessageContaining("does not lead to cluster east");
        assertThat(commands).hasSize(1);
    }

    @Test
    void renderingSkipsNotices() {
        exit(0, "uid-1");
        exit(0, "Pulled: registry.example/cart:1.0.0\n{\"manifest\": \"text\"}\n");

        assertThat(deployer.render(target(""), CHART).join().manifest()).isEqualTo("text");
    }

    @ParameterizedTest
    @CsvSource({"1, 'code 1: cannot patch {…} now'", "127, not on the PATH", "137, killed by signal 9"})
    void failureIsExplainedWithoutValues(int code, String message) {
        exit(0, "uid-1");
        exit(code, "warning: skipped horse\nError: cannot patch {\"password\":\"horse\"} now");

        assertThatThrownBy(() -> upgrade("")).hasMessageContaining(message).hasMessageNotContaining("horse");
    }

    @Test
    void scriptsRunInTurnEvenAfterATimeout() {
        CompletableFuture<Programs.Exit> slow = new CompletableFuture<>();
        exits.add(slow);
        exit(0, "");
        CompletableFuture<Void> first = deployer.script("first", Map.of(), CHART.timeout(), () -> true);
        CompletableFuture<Void> second = deployer.script("second", Map.of(), CHART.timeout(), () -> true);
        assertThat(commands).containsExactly("first");

        slow.complete(new Programs.Exit(OptionalInt.empty(), "", ""));

        assertThatThrownBy(first::join).hasMessageContaining("kubectl rollout status");
        assertThat(second).isCompleted();
    }

    @Test
    void missingDefinitionsAreNamedOnceWithTheCommandThatInstallsThem() {
        exit(0, "uid-1");
        exit(1, "Error: " + "no matches for kind \"Rule\" in version \"a.example/v1\"\n".repeat(30));

        assertThatThrownBy(() -> deployer.render(target(""), CHART).join())
                .hasMessageContainingAll("does not serve Rule (a.example/v1). ", "helm show crds");
    }
}
