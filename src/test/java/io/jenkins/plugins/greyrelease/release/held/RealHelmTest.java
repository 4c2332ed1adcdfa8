package io.jenkins.plugins.greyrelease.release.held;

import static io.jenkins.plugins.greyrelease.release.ReleaseResult.Outcome.REFUSED;
import static io.jenkins.plugins.greyrelease.release.ReleaseResult.Outcome.RELEASED;
import static io.jenkins.plugins.greyrelease.release.ReleaseResult.Outcome.ROLLED_BACK;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.jenkins.plugins.greyrelease.deploy.HelmChart;
import io.jenkins.plugins.greyrelease.deploy.HelmRevision;
import io.jenkins.plugins.greyrelease.kube.contract.RealClusters;
import io.jenkins.plugins.greyrelease.release.Release;
import io.jenkins.plugins.greyrelease.release.ReleaseResult;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec;
import io.jenkins.plugins.greyrelease.release.Specs;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import io.jenkins.plugins.greyrelease.runtime.RandomIds;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Releases a chart with Helm 3 and Helm 4. Needs two real clusters. */
@WithRealTools
class RealHelmTest {
    @Retention(RetentionPolicy.RUNTIME)
    @ParameterizedTest(name = "Helm {0}")
    @ValueSource(ints = {3, 4})
    private @interface WithBothHelms {}

    private final RealShop shop = new RealShop();
    private RealNamespace first;
    private String kubeContext = "";
    private boolean installs;
    private boolean acceptsSharedConfig;

    @AfterEach
    void close() {
        shop.close();
    }

    @WithBothHelms
    void releaseIsOneOrdinaryUpgrade(int helm) {
        install(helm, 1, "version=v1");
        shop.check = batch -> first.configMaps("settings").equals(List.of("settings-v1", "settings-v2"));

        shop.run(chart("version=v2"), RELEASED);

        assertDeployed("v2", 2);
        assertThat(shop.run(chart("version=v2"), RELEASED).reason()).contains("nothing to release");
        assertThat(first.statuses()).containsExactly("superseded", "deployed");
        assertThat(first.configMaps("hook")).containsExactly("hook-post-upgrade-2", "hook-pre-upgrade-2");
        assertThat(first.startedPods).containsExactlyInAnyOrder("cart:v2", "cart:v2", "worker:v2");

        plainUpgrade("version=v1,replicas=3");
        assertDeployed("v1", 3);
        shop.helm(first, "rollback cart 2");
        assertDeployed("v2", 2);
    }

    @WithBothHelms
    void failedCheckInEitherClusterRestoresEveryFieldAndObject(int helm) {
        install(helm, 2, "version=v1");
        RealNamespace second = shop.clusters.get(1);
        shop.check = batch -> false;

        shop.run(chart("version=v2"), ROLLED_BACK);

        assertDeployed("v1", 2);
        assertThat(first.statuses()).containsExactly("superseded", "superseded", "deployed");
        assertThat(second.statuses()).containsExactly("deployed");
        assertThat(shop.helm(first, "get manifest cart --revision 2")).doesNotContain("settings-v1");

        first.startedPods.clear();
        shop.check = batch -> batch.places().get(0).cluster().equals(first.cluster);
        shop.run(chart("version=v3"), ROLLED_BACK);

        assertDeployed("v1", 2);
        assertThat(first.startedPods)
                .as("the rejected version never starts again")
                .doesNotContain("cart:v2", "worker:v2");
        assertThat(shop.log.toString()).contains("configmap/hook-pre-upgrade-4", "configmap/hook-pre-upgrade-2");
    }

    @WithBothHelms
    void printedCommandCompletesARollbackWithoutHelm(int helm) {
        install(helm, 1, "version=v1");
        shop.check = batch -> {
            shop.helmVersion = 0;
            return false;
        };

        ReleaseResult.ClusterResult result =
                shop.run(chart("version=v2"), ROLLED_BACK).clusters().get(0);

        first.assertRuns("v1", 2);
        assertThat(result.open()).isTrue();
        first.startedPods.clear();
        shop.helmVersion = helm;
        shop.helm(first, result.reason().replaceFirst(".*'helm (.*?)'.*", "$1"));
        assertDeployed("v1", 2);
        assertThat(first.startedPods).isEmpty();
    }

    @WithBothHelms
    void printedCommandCompletesARollbackStepWithoutHelm(int helm) {
        install(helm, 1, "version=v1");
        shop.run(chart("version=v2"), RELEASED);
        first.assertRuns("v2", 2);
        shop.helmVersion = 0;

        String reason =
                shop.run(Specs.of("cart").earlier(), RELEASED).clusters().get(0).reason();

        first.assertRuns("v1", 2);
        shop.helmVersion = helm;
        shop.helm(first, reason.replaceFirst(".*'helm (.*?)'.*", "$1"));
        assertDeployed("v1", 2);
    }

    @WithBothHelms
    void printedCommandCompletesAKilledRollback(int helm) {
        install(helm, 1, "waitsIn=pre-rollback");
        shop.check = batch -> false;
        Release release = shop.start(chart("version=v2"));
        first.awaitHook(1);
        shop.killHelm();

        String reason = shop.await(release, ROLLED_BACK).clusters().get(0).reason();

        shop.helm(first, reason.replaceFirst(".*'helm (.*?)'.*", "$1 --no-hooks"));
        assertDeployed("v1", 2);
    }

    @ParameterizedTest(name = "installed by Helm {0}, released by Helm {1}")
    @CsvSource({"3, 3", "4, 4", "3, 4"})
    void rollbackStepRestoresThePreviousRevision(int installer, int helm) {
        install(installer, 1, "version=v1");
        shop.helmVersion = helm;
        shop.run(chart("version=v2,replicas=4"), RELEASED);
        assertDeployed("v2", 4);
        assertThat(Collections.frequency(first.startedPods, "cart:v2")).isEqualTo(4);

        shop.run(Specs.of("cart").earlier(), RELEASED);

        assertDeployed("v1", 2);
        assertThat(first.statuses()).containsExactly("superseded", "superseded", "deployed");
    }

    @WithBothHelms
    void lateRollbackRestoresAnAutoscaledAppWithoutRevisionHistory(int helm) {
        String values = "autoscaled=true,replicas=0,revisionHistoryLimit=0";
        install(helm, 1, values);
        shop.check = batch -> batch.batch() == 1;

        shop.run(chart(values + ",version=v2").capacity(ReleaseSpec.Capacity.REPLACE), ROLLED_BACK);

        assertDeployed("v1", 2);
        assertThat(shop.log.toString()).containsSubsequence("FREEZE", "THAW", "running 'helm rollback");

        shop.check = batch -> true;
        shop.run(chart(values + ",version=v2"), RELEASED);
        assertDeployed("v2", 2);
    }

    @WithBothHelms
    void deploymentsThatCannotRunTwoVersionsAreRecreated(int helm) {
        open(helm, 1);
        first.createClaim("data");
        plainUpgrade("isExclusive=true");
        assertDeployed("v1", 2);
        first.startedPods.clear();

        shop.check = batch -> false;
        shop.run(
                chart("isExclusive=true,version=v3,revisionHistoryLimit=0").capacity(ReleaseSpec.Capacity.RECREATE),
                ROLLED_BACK);
        assertDeployed("v1", 2);
        shop.check = batch -> Workloads.paused(first.cart());
        shop.run(chart("isExclusive=true,version=v2").capacity(ReleaseSpec.Capacity.RECREATE), RELEASED);
        assertDeployed("v2", 2);
        shop.run(Specs.of("cart").earlier(), RELEASED);
        assertDeployed("v1", 2);

        assertThat(first.overlaps).isEmpty();
        assertThat(first.startedPods).as("three pods, replaced four times").hasSize(12);
    }

    @WithBothHelms
    void failedInstallationCanBeRepeated(int helm) {
        open(helm, 1);
        installs = true;
        shop.check = batch -> false;
        shop.run(chart("version=v1"), ROLLED_BACK);
        assertThat(Workloads.replicas(first.cart())).isZero();

        shop.check = batch -> true;
        shop.run(chart("version=v2"), RELEASED);

        assertDeployed("v2", 2);
        plainUpgrade("version=v1");
        assertDeployed("v1", 2);
    }

    @WithBothHelms
    void killedInstallationCanBeRepeatedWithOtherValues(int helm) {
        open(helm, 1);
        installs = true;
        Release release = shop.start(chart("waitsIn=pre-install"));
        first.awaitHook(1);
        shop.killHelm();
        shop.await(release, ROLLED_BACK);

        shop.run(chart("version=v2"), RELEASED);

        assertDeployed("v2", 2);
        assertThat(first.statuses()).containsExactly("deployed");
    }

    @WithBothHelms
    void changesThatWouldHarmTheOldPodsAreRejected(int helm) {
        install(helm, 1, "version=v1");
        assertRejected("setsPaused=true", "sets spec.paused in the deployed or the new chart");
        assertRejected("hasNumericPort=true", "name the container port");
        assertRejected("selectsVersion=true", "would stop selecting the running pods");
        assertRejected("autoscaled=true,replicas=0", "would fall from 2 pods to 1");
        assertRejected("password=random", "secret/database changes 'password'");
        assertThat(first.statuses()).containsExactly("deployed");

        plainUpgrade("setsPaused=true");
        assertRejected("setsPaused=false", "sets spec.paused in the deployed or the new chart");
        assertThat(first.startedPods).isEmpty();
    }

    @WithBothHelms
    void failedUpgradeIsRolledBackWithoutRestartingPods(int helm) {
        install(helm, 1, "version=v1");
        Release release = shop.start(chart("version=v2,waitsIn=pre-upgrade"));
        first.endHook(1, "Failed");
        assertThat(shop.await(release, ROLLED_BACK).reason()).contains("pre-upgrade hooks failed");
        assertDeployed("v1", 2);

        assertThat(shop.run(chart("version=v2,hasInvalidRole=true"), ROLLED_BACK)
                        .reason())
                .contains("reader-v2");

        assertDeployed("v1", 2);
        assertThat(shop.log.toString()).contains("'helm rollback cart 3 ");
        assertThat(first.startedPods).containsExactly("hook");
    }

    @ParameterizedTest(name = "Helm {0}, {1}")
    @CsvSource({"3, pre-upgrade, 2", "4, pre-upgrade, 2", "3, post-upgrade, 1", "4, post-upgrade, 1"})
    void killedUpgradeIsRepairedWhenTheReleaseResumes(int helm, String event, int executions) {
        install(helm, 1, "version=v1");
        Release release = shop.start(chart("version=v2,waitsIn=" + event).onFailure(ReleaseSpec.OnFailure.PAUSE));
        first.awaitHook(1);
        shop.killHelm();
        shop.awaitLog("is paused because of a failure");

        RealClusters.answer(release.command(Release.Command.RESUME, "test"));
        shop.real.until("the wait for the hook", () -> release.status().contains("waiting for the hook pod/hook"));
        for (int execution = 1; execution <= executions; execution++) {
            first.endHook(execution, "Succeeded");
        }

        shop.await(release, RELEASED);
        assertDeployed("v2", 2);
        assertThat(first.configMaps("hook-pre")).hasSize(executions);
        assertThat(first.configMaps("hook-post")).hasSize(1);
    }

    @WithBothHelms
    void anotherProcessResumesWithoutASecondUpgrade(int helm) {
        install(helm, 1, "version=v1");
        Specs specs = chart("version=v2,waitsIn=pre-upgrade");
        Release stopped = shop.start(specs);
        first.awaitHook(1);
        RealClusters.answer(stopped.detach());

        Release resumed = shop.start(specs);
        shop.awaitLog("ATTACHED");
        first.endHook(1, "Succeeded");

        shop.await(resumed, RELEASED);
        assertDeployed("v2", 2);
        assertThat(first.statuses()).containsExactly("superseded", "deployed");
    }

    @WithBothHelms
    void upgradeByAnotherClientPausesTheRelease(int helm) {
        install(helm, 1, "version=v1");
        AtomicBoolean upgraded = new AtomicBoolean();
        shop.check = batch -> {
            plainUpgrade("version=v3");
            upgraded.set(true);
            return true;
        };
        // Without surge, Helm 4 fails with a conflict on spec.replicas.
        Release release = shop.start(chart("version=v2").capacity(ReleaseSpec.Capacity.SURGE));
        shop.awaitLog("is now at revision 3");
        shop.real.until("the end of the upgrade", upgraded::get);

        RealClusters.answer(release.command(Release.Command.ROLL_BACK_NOW, "test"));
        shop.awaitLog("The rollback ends when you run 'helm rollback cart 1 ");
        assertThat(first.statuses()).hasSize(3);
        assertThat(shop.log.toString()).contains("With Helm 3, first delete configmap/settings-v1");
        if (helm == 3) {
            first.admin.configMaps().withName("settings-v1").delete();
        }
        shop.helm(first, "rollback cart 1");

        shop.await(release, ROLLED_BACK);
        assertDeployed("v1", 2);
        assertThat(first.startedPods).doesNotContain("cart:v3", "worker:v3");
    }

    @WithBothHelms
    void uninstallPausesTheReleaseUntilTheChartIsInstalledAgain(int helm) {
        install(helm, 1, "version=v1");
        AtomicBoolean uninstalled = new AtomicBoolean();
        shop.check = batch -> {
            shop.helm(first, "uninstall cart");
            uninstalled.set(true);
            return true;
        };
        Release release = shop.start(chart("version=v2"));
        shop.awaitLog("deployment/cart was deleted during release");
        shop.real.until("the end of the uninstall", uninstalled::get);

        RealClusters.answer(release.command(Release.Command.ROLL_BACK_NOW, "test"));

        plainUpgrade("version=v1");

        shop.await(release, ROLLED_BACK);
        assertDeployed("v1", 2);
    }

    @WithBothHelms
    void contextOfAnotherClusterIsDetectedBeforeHelmChangesAnything(int helm) {
        open(helm, 2);
        RealNamespace second = shop.clusters.get(1);
        kubeContext = second.cluster;
        installs = true;
        String message = "does not lead to cluster " + first.cluster;

        assertThat(shop.run(chart("version=v1"), ROLLED_BACK).reason()).contains(message);
        assertThat(second.statuses()).isEmpty();

        shop.clusters.forEach(each -> each.admin.apps().deployments().delete());
        plainUpgrade("version=v1");
        assertThatThrownBy(() -> chart("version=v2")).hasMessageContaining(message);
    }

    @WithBothHelms
    void sharedConfigurationIsRestoredBeforeOldPodsStart(int helm) {
        install(helm, 1, "version=v1");
        acceptsSharedConfig = true;
        shop.check = batch -> batch.batch() == 1;

        shop.run(chart("version=v2,password=random"), ROLLED_BACK);

        assertDeployed("v1", 2);
        assertThat(first.statuses()).containsExactly("superseded", "superseded", "deployed");
        assertThat(shop.log.toString()).containsSubsequence("running 'helm rollback", "deleting canary");
    }

    @WithBothHelms
    void secretValuesAreNeverLoggedOrRecorded(int helm) {
        install(helm, 1, "version=v1");
        acceptsSharedConfig = true;

        shop.run(chart("version=v2,password=battery-staple"), RELEASED);

        String published = shop.log + first.records();
        assertThat(published).contains("secret/database: key password changed", "fromRevision");
        for (String secret : List.of("correct-horse", "battery-staple")) {
            assertThat(published)
                    .doesNotContain(
                            secret, Base64.getEncoder().encodeToString(secret.getBytes(StandardCharsets.UTF_8)));
        }
    }

    private void open(int helm, int clusters) {
        shop.helmVersion = helm;
        first = shop.open(clusters);
    }

    private void install(int helm, int clusters, String values) {
        open(helm, clusters);
        plainUpgrade(values);
        for (RealNamespace each : shop.clusters) {
            each.assertRuns("v1", 2);
            each.startedPods.clear();
        }
    }

    private void plainUpgrade(String values) {
        shop.clusters.forEach(each -> shop.helm(each, "upgrade --install cart " + RealShop.CHART + " --set " + values));
    }

    private Specs chart(String values) {
        Map<String, String> set = Stream.of(values.split(","))
                .map(each -> each.split("="))
                .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1]));
        HelmChart chart = new HelmChart(
                "cart", RealShop.CHART, "", "", List.of(), set, Map.of(), false, kubeContext, RealShop.TIMEOUT);
        HelmRevision rendered =
                RealClusters.answer(first.history().render(shop.deployer(), first.cluster, shop.namespace, chart));
        return Specs.of("cart")
                .change(new ReleaseSpec.Change.Delegated(
                        chart,
                        rendered.fingerprint(List.of()),
                        new RandomIds().next(8),
                        Optional.empty(),
                        acceptsSharedConfig,
                        installs));
    }

    private void assertRejected(String values, String reason) {
        assertThat(shop.run(chart("version=v2," + values), REFUSED).reason()).contains(reason);
    }

    private void assertDeployed(String version, int pods) {
        for (RealNamespace each : shop.clusters) {
            assertThat(each.statuses()).endsWith("deployed");
            each.assertEquals(shop.helm(each, "get manifest cart"));
            each.assertRuns(version, pods);
        }
    }
}
