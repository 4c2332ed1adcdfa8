package io.jenkins.plugins.greyrelease.release.held;

import static io.jenkins.plugins.greyrelease.release.ReleaseResult.Outcome.RELEASED;
import static io.jenkins.plugins.greyrelease.release.ReleaseResult.Outcome.ROLLED_BACK;
import static org.assertj.core.api.Assertions.assertThat;

import io.jenkins.plugins.greyrelease.deploy.DeployScripts;
import io.jenkins.plugins.greyrelease.deploy.DeployTool;
import io.jenkins.plugins.greyrelease.release.ReleaseResult;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec;
import io.jenkins.plugins.greyrelease.release.Specs;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs each kubectl command that {@code docs/deploy-command.md} lists on paused Deployments. */
@WithRealTools
class RealDeployCommandTest {
    private static final String RENDER =
            "helm template cart " + RealShop.CHART + " --no-hooks --set version=${GREY_IMAGE#cart:}";
    private static final String APPLY = RENDER + " | kubectl apply -f -";

    private final RealShop shop = new RealShop();
    private RealNamespace cluster;
    private Duration timeout = RealShop.TIMEOUT;

    @BeforeEach
    void install() {
        cluster = shop.open(1);
        shop.shell("GREY_CLUSTER=%s GREY_NAMESPACE=%s GREY_IMAGE=cart:v1; %s"
                .formatted(cluster.cluster, shop.namespace, script(APPLY)));
        cluster.assertRuns("v1", 2);
        cluster.startedPods.clear();
    }

    @AfterEach
    void close() {
        shop.close();
    }

    @Test
    void applyIsReleasedInBatchesAndTheRollbackStepRestoresThePods() {
        shop.check = batch -> Collections.frequency(cluster.startedPods, "cart:v2") <= batch.batch();

        shop.run(commands(APPLY, APPLY), RELEASED);

        cluster.assertRuns("v2", 2);
        assertThat(cluster.startedPods).containsExactlyInAnyOrder("cart:v2", "cart:v2", "worker:v2");

        shop.check = batch -> true;
        shop.run(Specs.of("cart").earlier(), RELEASED);
        cluster.assertRuns("v1", 2);
    }

    @Test
    void imperativeCommandsWork() {
        shop.run(commands("""
                kubectl set image deployment/cart server=$GREY_IMAGE
                kubectl set image deployment/worker server=worker:v2
                kubectl set env deployment/cart LEVEL=debug
                kubectl patch deployment/cart -p '{"spec": {"template": {"metadata": {"labels": {"patched": "yes"}}}}}'
                kubectl scale deployment/cart --replicas=3
                """, ""), RELEASED);

        cluster.assertRuns("v2", 3);
        assertThat(cluster.cart().getSpec().getTemplate().toString()).contains("LEVEL", "patched");
        assertThat(Collections.frequency(cluster.startedPods, "cart:v2")).isEqualTo(3);
    }

    @ParameterizedTest
    @CsvSource({APPLY + ", false", "kubectl rollout undo deployment/cart, true", "'', true"})
    void failedCheckRestoresThePodsWhateverTheUndoCommandDoes(String undo, boolean staysOpen) {
        shop.check = batch -> false;

        ReleaseResult result = shop.run(commands(APPLY, undo), ROLLED_BACK);

        cluster.assertRuns("v1", 2);
        assertThat(result.clusters().get(0).open()).isEqualTo(staysOpen);
    }

    @Test
    void rolloutStatusFailsAtTheTimeout() {
        timeout = Duration.ofSeconds(10);

        ReleaseResult result = shop.run(commands(APPLY + "\nkubectl rollout status deployment/cart", ""), ROLLED_BACK);

        assertThat(result.reason()).contains("did not finish", "'kubectl rollout status'");
        cluster.assertRuns("v1", 2);
        assertThat(cluster.startedPods).isEmpty();
    }

    @Test
    void rolloutRestartFails() {
        shop.run(commands(APPLY + "\nkubectl rollout restart deployment/cart", APPLY), ROLLED_BACK);

        assertThat(shop.log.toString()).contains("can't restart paused deployment");
        cluster.assertRuns("v1", 2);
        assertThat(cluster.startedPods).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        RENDER + " --show-only templates/deployments.yaml | kubectl replace -f -, kubectl replace",
        APPLY + "; kubectl rollout resume deployment/cart, was unpaused",
        "kubectl delete deployment cart worker; " + APPLY + ", delete"
    })
    void commandThatLiftsTheHoldFailsTheRelease(String apply, String reason) {
        // The release can observe the new ReplicaSet before it observes the Deployment.
        assertThat(shop.run(commands(apply, ""), ROLLED_BACK).reason())
                .containsAnyOf(reason, "pods of another revision", "no longer has the ReplicaSet");

        cluster.assertRuns("v1", 2);
    }

    private static String script(String text) {
        return text.replace("kubectl ", "kubectl --context $GREY_CLUSTER --namespace $GREY_NAMESPACE ");
    }

    private Specs commands(String apply, String undo) {
        return Specs.of("cart")
                .change(new ReleaseSpec.Change.Delegated(
                        new DeployScripts(
                                DeployTool.Type.DEPLOY, script(apply), script(undo), List.of("worker"), timeout),
                        "script",
                        "request",
                        Optional.of(new ReleaseSpec.Change.Image(Optional.empty(), "cart:v2")),
                        false,
                        false));
    }
}
