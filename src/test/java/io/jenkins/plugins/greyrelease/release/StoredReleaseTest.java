package io.jenkins.plugins.greyrelease.release;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.manifest.NewDeployment;
import io.jenkins.plugins.greyrelease.manifest.WorkloadKind;
import io.jenkins.plugins.greyrelease.release.Release.Command;
import io.jenkins.plugins.greyrelease.release.ReleaseResult.Outcome;
import io.jenkins.plugins.greyrelease.release.remote.ReleasesInProgress;
import io.jenkins.plugins.greyrelease.simulator.fault.ControllerProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/** Resumes releases from the cluster state left by plugin versions that used storage format 1. */
class StoredReleaseTest {
    private static final String SHOP = "harbor.test.example/shop/";

    private Rig rig = new Rig(1, "gd9-a", "gd9-b");

    private void twoReleasesInTheirFirstBatch() throws IOException {
        StoredCluster.load("gd9-a.json", rig.servers.get("gd9-a"));
        rig.app("gd9-b", Rig.deployment("cart", 10, SHOP + "cart:1.0"));
        rig.settled();
    }

    /** Resumes a release with the specification that is stored in the cluster's release record. */
    private Release resumed(String app) {
        CompletableFuture<ReleasesInProgress> asked =
                ReleasesInProgress.find(rig.fleet(new ControllerProcess()), Rig.NS, app, rig.time);
        rig.until(asked::isDone);
        ReleasesInProgress under = asked.join();
        assertThat(under.locked()).extracting(each -> each.member().name()).containsExactly("gd9-a");
        return rig.start(under.request().orElseThrow());
    }

    @Test
    void storedReplaceReleaseResumesAndCompletes() throws IOException {
        twoReleasesInTheirFirstBatch();
        Release release = resumed("cart");
        ReleaseResult result = rig.end(release);

        assertThat(result.outcome()).as(rig::tail).isEqualTo(Outcome.RELEASED);
        assertThat(result.release()).isEqualTo("zczvb");
        assertThat(rig.checks).extracting(BatchReport::batch).containsExactly(1, 2, 1, 2);
        rig.assertClean("gd9-a", "cart", SHOP + "cart:3.0", 10);
        rig.assertClean("gd9-b", "cart", SHOP + "cart:3.0", 10);
    }

    @Test
    void storedAutoscaledReleaseResumesAndCompletes() throws IOException {
        twoReleasesInTheirFirstBatch();
        assertThat(rig.end(resumed("search")).outcome()).as(rig::tail).isEqualTo(Outcome.RELEASED);
        rig.assertClean("gd9-a", "search", SHOP + "search:7.0", 6);
    }

    @Test
    void storedReleasesCanBeRolledBack() throws IOException {
        twoReleasesInTheirFirstBatch();
        rig.judge = batch -> new CompletableFuture<>();
        Release cart = resumed("cart");
        Release search = resumed("search");
        rig.until(() -> rig.checks.size() == 2);
        cart.command(Command.ROLL_BACK_NOW, "ops");
        search.command(Command.ROLL_BACK_NOW, "ops");

        assertThat(rig.end(cart).outcome()).as(rig::tail).isEqualTo(Outcome.ROLLED_BACK);
        assertThat(rig.end(search).outcome()).as(rig::tail).isEqualTo(Outcome.ROLLED_BACK);
        rig.assertClean("gd9-a", "cart", SHOP + "cart:1.0", 10);
        rig.assertClean("gd9-a", "search", SHOP + "search:1.9", 6);
    }

    /**
     * In each stored phase, the app has a misread file mode, and the hashes in its labels were computed from that mode.
     */
    @TestFactory
    Stream<DynamicTest> storedReleaseCompletesFromEveryPhase() throws IOException {
        return StoredCluster.read("phases.json").properties().stream()
                .map(phase -> DynamicTest.dynamicTest(phase.getKey(), () -> {
                    rig = new Rig(1, "gd9-a");
                    StoredCluster.load(phase.getValue(), rig.servers.get("gd9-a"));
                    rig.time.advance(Duration.ofMinutes(2));
                    ReleaseResult result = rig.end(
                            rig.start(rig.specs("cart", Rig.pods(1), Rig.rest()).build()));
                    boolean back = phase.getKey().startsWith("back");
                    assertThat(result.outcome()).as(rig::tail).isEqualTo(back ? Outcome.ROLLED_BACK : Outcome.RELEASED);
                    rig.assertClean("gd9-a", "cart", back ? "cart:v1" : "cart:v2", 2);
                }));
    }

    /**
     * Plugin versions with storage format 1 misread the manifest's mode 0400 as 0 and ignored the {@code <<} merge key.
     * The resumed release must keep the canary's template, because that template was approved and is running.
     */
    @Test
    void storedManifestReleaseResumesWithItsCanaryTemplate() throws IOException {
        StoredCluster.load("manifest/gd9-a.json", rig.servers.get("gd9-a"));
        rig.time.advance(Duration.ofMinutes(2));
        Deployment canary = rig.servers.get("gd9-a").get(Kind.DEPLOYMENT, Rig.NS, "cart-ryju3");
        // Earlier plugin versions accepted unquoted numbers as strings. The current version rejects them, so quote them
        // as the error message advises.
        String text = Files.readString(Path.of("src/test/resources/stored/manifest/cart.yaml"))
                .replace("8080}", "'8080'}")
                .replace("1.10}", "'1.1'}");
        Deployment asked = (Deployment) NewDeployment.read("cart.yaml", text, Rig.NS, WorkloadKind.DEPLOYMENT, "cart");
        assertThat(asked.getSpec()
                        .getTemplate()
                        .getSpec()
                        .getVolumes()
                        .get(0)
                        .getSecret()
                        .getDefaultMode())
                .isEqualTo(0400);
        ReleaseSpec spec = Specs.of("cart")
                .clusters(List.of("gd9-a"))
                .batches(Rig.pods(1), Rig.rest())
                .change(new ReleaseSpec.Change.Manifest(
                        "cart.yaml", asked, NewDeployment.readLegacy(text, Rig.NS, "cart")))
                .build();

        ReleaseResult result = rig.end(rig.start(spec));

        assertThat(result.outcome()).as(rig::tail).isEqualTo(Outcome.RELEASED);
        assertThat(result.release()).isEqualTo("ryju3");
        assertThat(result.planHash()).startsWith("238ad863198ad063");
        assertThat(rig.stable("gd9-a", "cart").getSpec().getTemplate())
                .isEqualTo(canary.getSpec().getTemplate());
        rig.assertClean("gd9-a", "cart", "shop/cart:2.0", 2);
    }
}
