package io.jenkins.plugins.greyrelease.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.jenkins.plugins.greyrelease.cli.option.ExitCodes;
import io.jenkins.plugins.greyrelease.kube.fleet.FleetSpec;
import io.jenkins.plugins.greyrelease.manifest.Manifests;
import io.jenkins.plugins.greyrelease.runtime.Json;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs a release group with {@code grey run}, and the other commands against it. */
class GroupCommandsTest {
    private static final String APP = """
            ---
            apiVersion: apps/v1
            kind: Deployment
            metadata: {name: APP, namespace: shop}
            spec:
              replicas: 3
              selector: {matchLabels: {app: APP}}
              template:
                metadata: {labels: {app: APP}}
                spec: {containers: [{name: app, image: "APP:v1"}]}
            """;
    private static final String PIPELINE = """
            result = releaseGroup(name: 'checkout', namespace: 'shop', batches: [1, 'rest'], stages: [
                [[app: 'stock', image: 'stock:v2'], [app: 'price', image: 'price:v2']],
                [[app: 'cart', image: 'cart:v2']]]) {
              if (env.GREY_STAGE == '2') { sleep 600 }
            }
            """;

    private VirtualFleet fleet;
    private String kubeconfig;
    private String run;

    @BeforeEach
    void fleet(@TempDir Path dir) throws IOException {
        Shell shell = new Shell(dir);
        kubeconfig = shell.file("kubeconfig", VirtualFleet.KUBECONFIG);
        run = "run " + shell.file("Jenkinsfile", PIPELINE);
        String apps = Stream.of("stock", "price", "cart")
                .map(app -> APP.replace("APP", app))
                .collect(Collectors.joining());
        fleet = new VirtualFleet(
                FleetSpec.simulated(List.of("east", "west")), Manifests.parse("apps.yaml", apps, "shop"), List.of());
    }

    private String grey(int code, String command) throws Exception {
        return grey(Duration.ofHours(2), code, command);
    }

    private String grey(Duration limit, int code, String command) throws Exception {
        VirtualFleet.Result result =
                fleet.grey(limit, (command + " --kubeconfig " + kubeconfig + " --context east,west").split(" "));
        assertThat(result.code()).as(result.output()).isEqualTo(code);
        return result.output();
    }

    private void leaveInLastStage() throws Exception {
        grey(Duration.ofMinutes(8), ExitCodes.ABORTED, run);
    }

    private void assertAllRun(String tag) throws Exception {
        assertThat(Json.readTree(grey(ExitCodes.OK, "versions --json")).path("apps"))
                .hasSize(3)
                .allSatisfy(app -> assertThat(app.path("versions").toString())
                        .matches("\\[\\{\"images\":\\[\"\\w+:" + tag
                                + "\"],\"clusters\":\\[\"east\",\"west\"],\"releasing\":\\[]}]"));
    }

    @Test
    void historyShowsOneReleaseThatCanBeUndone() throws Exception {
        grey(ExitCodes.OK, run);
        assertAllRun("v2");

        assertThat(grey(ExitCodes.OK, "history"))
                .containsOnlyOnce("released in 2 clusters")
                .contains("shop/checkout", "stages: stock, price → cart");
        String id = Json.readTree(grey(ExitCodes.OK, "history --json"))
                .at("/releases/0/release")
                .asText();
        assertThat(grey(ExitCodes.OK, "history shop/price")).contains("release " + id + " of group checkout");
        assertThat(grey(ExitCodes.OK, "rollback --app shop/price --release " + id))
                .contains("9 pods of cart:v1, stock:v1, price:v1");

        assertAllRun("v1");
        assertThat(grey(ExitCodes.OK, "history")).containsOnlyOnce("rollback completed in 2 clusters");
    }

    @Test
    void statusShowsOneReleaseThatAnyMemberRollsBack() throws Exception {
        leaveInLastStage();

        assertThat(grey(ExitCodes.OPEN, "status"))
                .containsOnlyOnce("of group checkout")
                .contains("stock:v1 -> stock:v2", "cart:v1 -> cart:v2");
        assertThat(Json.readTree(grey(ExitCodes.OPEN, "status --json")).path("releases"))
                .hasSize(3)
                .allSatisfy(member ->
                        assertThat(member.at("/group/layout").asText()).isEqualTo("checkout=stock+price,cart"));
        grey(ExitCodes.OK, "rollback --app shop/stock");

        assertAllRun("v1");
    }

    @Test
    void onlyTheJenkinsfileResumesAGroup() throws Exception {
        leaveInLastStage();

        assertThat(grey(ExitCodes.BAD_INPUT, "resume --app shop/cart --no-check"))
                .contains("Run its Jenkinsfile again");
        grey(ExitCodes.OK, run);

        assertAllRun("v2");
    }
}
