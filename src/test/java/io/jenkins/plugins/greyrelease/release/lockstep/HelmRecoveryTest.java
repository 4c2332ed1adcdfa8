package io.jenkins.plugins.greyrelease.release.lockstep;

import static io.jenkins.plugins.greyrelease.release.lockstep.ManifestsRig.A;
import static org.assertj.core.api.Assertions.assertThat;

import io.jenkins.plugins.greyrelease.deploy.DeployException;
import io.jenkins.plugins.greyrelease.deploy.DeployTool;
import io.jenkins.plugins.greyrelease.release.ReleaseResult.Outcome;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Tests the preparations without which the real Helm would leave parts of a failed version behind. */
class HelmRecoveryTest {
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
