package io.jenkins.plugins.greyrelease.jenkins.release;

import static org.assertj.core.api.Assertions.assertThat;

import io.jenkins.plugins.greyrelease.release.Rig;
import io.jenkins.plugins.greyrelease.simulator.fault.ControllerProcess;
import io.jenkins.plugins.greyrelease.step.catalog.StepCatalog;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class StoredToolArgumentsTest {
    @Test
    void endedReleaseHasNoCommandsButStillMatchesItsStep() {
        Rig rig = new Rig(6, "gd9-a").app("cart", 2).settled();
        MemoryStore disk = new MemoryStore();
        Run run = new Run(rig);
        Run.controller(rig, new ControllerProcess(), disk, new RecordingReceiver(rig.time), List::of)
                .startOrAttach(
                        null,
                        "cart#1",
                        StepCatalog.CANARY_BATCH,
                        Map.of("app", "cart", "namespace", Rig.NS, "batches", "rest", "deploy", "login horse"),
                        run);
        String request = disk.open().get(0).asked;
        rig.until(() -> run.outcome != null);

        SavedUndertaking ended = disk.ended("cart#1").get(0);
        assertThat(ended.asked + ended.arguments + ended.message + run.log).doesNotContain("horse");
        ended.known = false;
        assertThat(ended.matchesRequest("cart#1", "canaryBatch", request)).isTrue();
    }
}
