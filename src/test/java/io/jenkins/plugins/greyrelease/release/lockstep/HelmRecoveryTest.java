package io.jenkins.plugins.greyrelease.release.lockstep;

import static io.jenkins.plugins.greyrelease.release.lockstep.ManifestsRig.A;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.batch.v1.JobConditionBuilder;
import io.jenkins.plugins.greyrelease.deploy.DeployException;
import io.jenkins.plugins.greyrelease.deploy.DeployTool;
import io.jenkins.plugins.greyrelease.deploy.HelmRevision;
import io.jenkins.plugins.greyrelease.kube.DeleteOptions;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.release.Release;
import io.jenkins.plugins.greyrelease.release.ReleaseResult.Outcome;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec.OnFailure;
import io.jenkins.plugins.greyrelease.release.Rig;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import io.jenkins.plugins.greyrelease.simulator.apiserver.ApiServer;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Tests the preparations without which the real Helm would leave parts of a failed version behind. */
class HelmRecoveryTest {
    private static final String MIGRATION = """
            {apiVersion: batch/v1, kind: Job, metadata: {name: migrate, namespace: shop},
             spec: {suspend: true, template: {spec: {restartPolicy: Never, containers: [{name: main, image: migrate}]}}}}
            """;

    private final HeldRig held = new HeldRig(1, DeployTool.Type.HELM, A);

    private List<String> objects(int revision) {
        return held.helm(A).history().revision(revision).orElseThrow().content().objects().stream()
                .map(Workloads::named)
                .toList();
    }

    @Test
    void manifestListsKeptObjectsOnlyWhileHelmRollsBack() {
        held.install().toVersion2().atCheck(A, 1, false, () -> {});
        List<String> seenByHelm = new ArrayList<>();
        held.once.put(A + " undo", () -> {
            seenByHelm.addAll(objects(2));
            held.helm(A).rollback(1);
            return CompletableFuture.completedFuture(null);
        });

        assertThat(held.release().outcome()).isEqualTo(Outcome.ROLLED_BACK);

        assertThat(seenByHelm).contains("configmap/settings-1", "configmap/settings-2");
        assertThat(objects(2)).doesNotContain("configmap/settings-1");
    }

    @Test
    void manifestKeepsListingThemForTheUsersRollback() {
        held.install().toVersion2().atCheck(A, 1, false, () -> held.hasAgent = false);

        assertThat(held.release().clusters().get(0).open()).isTrue();

        assertThat(objects(2)).containsOnlyOnce("configmap/settings-1");
    }

    @Test
    void rollbackIsRepeatedIfHelmFindsAnUnlistedObject() {
        held.install().toVersion2().atCheck(A, 1, false, () -> {});
        held.once.put(A + " undo", () -> {
            throw DeployException.failed("no Secret with the name \"db\" found");
        });

        assertThat(held.release().clusters().get(0).open()).isFalse();

        held.assertEqualsHelm(A);
    }

    /** Lets Helm die while its migration runs. */
    private void killHelmInHook() {
        held.once.put(A + " apply", () -> {
            HelmRevision rendered = held.render();
            ObjectNode hook = ((ObjectNode) rendered.json()).putArray("hooks").addObject();
            hook.put("kind", "Job").put("name", "migrate").putArray("events").add("pre-upgrade");
            hook.putObject("last_run").put("phase", "Running");
            held.startHelm(A, rendered);
            held.rig.servers.get(A).create("helm", Kind.JOB, (Job) ManifestsRig.parse(MIGRATION));
            throw DeployException.failed("Helm was killed by signal 9");
        });
    }

    private Release resumeAfterKilledHelm() {
        held.install().toVersion2();
        killHelmInHook();
        Release release = held.rig.start(held.specs().onFailure(OnFailure.PAUSE).build());
        held.rig.untilLogged("is paused because of a failure");
        release.command(Release.Command.RESUME, "an operator");
        held.rig.until(() -> release.status().contains("waiting for the hook job/migrate"));
        return release;
    }

    @Test
    void repeatedUpgradeWaitsUntilTheInterruptedHookHasFinished() {
        Release release = resumeAfterKilledHelm();
        assertThat(held.commands).containsExactly(A + " apply");

        ApiServer server = held.rig.servers.get(A);
        Job job = server.get(Kind.JOB, Rig.NS, "migrate");
        server.updateStatus(
                "test",
                Kind.JOB,
                job.edit()
                        .editOrNewStatus()
                        .withConditions(new JobConditionBuilder()
                                .withType("Complete")
                                .withStatus("True")
                                .build())
                        .endStatus()
                        .build());

        assertThat(held.rig.end(release).outcome()).isEqualTo(Outcome.RELEASED);
        assertThat(held.commands).containsExactly(A + " apply", A + " repair 1", A + " apply");
    }

    @Test
    void hookThatOutlastsTheTimeoutIsLeftToTheUser() {
        Release release = resumeAfterKilledHelm();

        held.rig.untilLogged("job/migrate of the previous 'helm upgrade cart' is still running");
        assertThat(held.commands).containsExactly(A + " apply");

        held.rig.servers.get(A).delete("an operator", Kind.JOB, Rig.NS, "migrate", DeleteOptions.BACKGROUND);
        release.command(Release.Command.RESUME, "an operator");
        assertThat(held.rig.end(release).outcome()).isEqualTo(Outcome.RELEASED);
    }

    @Test
    void repeatedInstallationDropsTheFieldsOfTheFailedAttempt() {
        held.shop.installIn(Set.of());
        held.installs = true;
        String typo = "env: [{name: TYPO}], ports:";
        held.replace("deployment/cart", "ports:", typo).once.put(A + " apply", () -> {
            throw DeployException.failed("the hook failed");
        });
        assertThat(held.release().outcome()).isEqualTo(Outcome.ROLLED_BACK);
        assertThat(String.join("\n", held.rig.log)).containsOnlyOnce("deployment/cart: + spec.replicas");

        assertThat(held.replace("deployment/cart", typo, "ports:").release().outcome())
                .as(held.rig::tail)
                .isEqualTo(Outcome.RELEASED);

        assertThat(held.shop.state(A).get("deployment/cart")).doesNotContain("TYPO");
        held.assertEqualsHelm(A);
    }
}
