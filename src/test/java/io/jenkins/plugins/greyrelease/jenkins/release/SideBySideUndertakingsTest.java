package io.jenkins.plugins.greyrelease.jenkins.release;

import static org.assertj.core.api.Assertions.assertThat;

import io.jenkins.plugins.greyrelease.release.Release.Command;
import io.jenkins.plugins.greyrelease.release.Rig;
import io.jenkins.plugins.greyrelease.simulator.fault.ControllerProcess;
import io.jenkins.plugins.greyrelease.step.StepOutcome.Status;
import io.jenkins.plugins.greyrelease.step.catalog.StepCatalog;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Tests two releases of one app to disjoint clusters on the same controller. */
class SideBySideUndertakingsTest {
    private static final String RUN = "shop/cart#7";

    private final Rig rig = new Rig(5, "gd9-a", "gd9-b").app("cart", 4).settled();
    private final MemoryStore disk = new MemoryStore();
    private final Ops ops = new Ops(rig.time);
    private ControllerProcess life = new ControllerProcess();
    private ManagedReleases controller = controller();

    private ManagedReleases controller() {
        return Run.controller(rig, life, disk, ops, List::of);
    }

    private static Map<String, Object> arguments(String cluster, String image) {
        return Map.of(
                "app",
                "cart",
                "namespace",
                Rig.NS,
                "image",
                image,
                "batches",
                List.of(1, "rest"),
                "clusters",
                List.of(cluster));
    }

    /** Starts a release that waits in its first batch. */
    private ManagedRelease begin(String cluster, String image, Run run) {
        run.judge = label -> new CompletableFuture<>();
        ManagedRelease begun = controller.attend(null, RUN, StepCatalog.CANARY_BATCH, arguments(cluster, image), run);
        rig.until(() -> run.blocks.size() == 1);
        return begun;
    }

    @Test
    void eachHearsItsOwnOrders() {
        Run first = new Run(rig);
        Run second = new Run(rig);
        ManagedRelease production = begin("gd9-a", "cart:v2", first);
        ManagedRelease staging = begin("gd9-b", "cart:v3", second);

        staging.command(Command.ROLL_BACK_NOW, "Ann");
        rig.until(() -> second.outcome != null);
        assertThat(second.outcome.status()).isEqualTo(Status.FAILURE);
        assertThat(first.outcome).isNull();
        production.command(Command.PROMOTE_NOW, "Ann");
        rig.invariants.permit("gd9-a", "cart", Integer.MAX_VALUE);
        rig.until(() -> first.outcome != null);

        assertThat(first.outcome.status()).as(first.outcome.message()).isEqualTo(Status.SUCCESS);
        rig.assertClean("gd9-a", "cart", "cart:v2", 4);
        rig.assertClean("gd9-b", "cart", "cart:v1", 4);
    }

    @Test
    void afterARestartEachGoesOnWithItsOwnStep() {
        ManagedRelease production = begin("gd9-a", "cart:v2", new Run(rig));
        ManagedRelease staging = begin("gd9-b", "cart:v3", new Run(rig));
        restart();
        Run first = new Run(rig);
        Run second = new Run(rig);

        // the steps resume in any order, and one of them has lost its release ID
        ManagedRelease found =
                controller.attend(null, RUN, StepCatalog.CANARY_BATCH, arguments("gd9-b", "cart:v3"), second);
        assertThat(found.id()).isEqualTo(staging.id());
        controller.attend(production.id(), RUN, StepCatalog.CANARY_BATCH, arguments("gd9-a", "cart:v2"), first);
        rig.until(() -> first.outcome != null && second.outcome != null);

        assertThat(first.outcome.status()).as(first.outcome.message()).isEqualTo(Status.SUCCESS);
        assertThat(second.outcome.status()).as(second.outcome.message()).isEqualTo(Status.SUCCESS);
        rig.assertClean("gd9-a", "cart", "cart:v2", 4);
        rig.assertClean("gd9-b", "cart", "cart:v3", 4);
    }

    private void restart() {
        life.die();
        life = new ControllerProcess();
        controller = controller();
        controller.resume(run -> true);
    }

    @Test
    void aNewerOneIsRefusedAndToldOfTheOtherRunUnlessItSupersedes() {
        begin("gd9-a", "cart:v2", new Run(rig));
        Run refused = new Run(rig);
        controller.attend(null, "shop/cart#8", StepCatalog.CANARY_BATCH, arguments("gd9-a", "cart:v3"), refused);
        rig.until(() -> refused.outcome != null);
        assertThat(refused.outcome.status()).isEqualTo(Status.REFUSED);
        assertThat(refused.outcome.message())
                .contains("begun by run shop/cart#7 (https://jenkins.example/shop/cart#7) at 2026-")
                .contains("supersede: true");
    }

    @Test
    void aReleaseThatSupersedesAnotherDoesSoOverARestart() {
        Run old = new Run(rig);
        ManagedRelease before = begin("gd9-a", "cart:v2", old);
        Map<String, Object> asked = new TreeMap<>(arguments("gd9-a", "cart:v3"));
        asked.put("supersede", true);
        rig.invariants.began("cart");
        ManagedRelease newer = controller.attend(null, "shop/cart#8", StepCatalog.CANARY_BATCH, asked, new Run(rig));
        rig.until(() -> disk.open().size() == 2
                && rig.stable("gd9-a", "cart")
                        .getMetadata()
                        .getLabels()
                        .getOrDefault("grey-release/phase", "")
                        .startsWith("back"));

        restart();
        Run first = new Run(rig);
        Run second = new Run(rig);
        controller.attend(newer.id(), "shop/cart#8", StepCatalog.CANARY_BATCH, asked, second);
        controller.attend(before.id(), RUN, StepCatalog.CANARY_BATCH, arguments("gd9-a", "cart:v2"), first);
        rig.until(() -> first.outcome != null && second.outcome != null);

        assertThat(first.outcome.status()).as(first.outcome.message()).isEqualTo(Status.ABORTED);
        assertThat(second.outcome.status()).as(second.outcome.message()).isEqualTo(Status.SUCCESS);
        rig.assertClean("gd9-a", "cart", "cart:v3", 4);
    }
}
