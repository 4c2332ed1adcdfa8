package io.jenkins.plugins.greyrelease.jenkins.release;

import static org.assertj.core.api.Assertions.assertThat;

import io.jenkins.plugins.greyrelease.manifest.WorkloadKind;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec;
import io.jenkins.plugins.greyrelease.release.Rig;
import io.jenkins.plugins.greyrelease.release.remote.PinnedDigests;
import io.jenkins.plugins.greyrelease.release.workload.inplace.InPlaceRig;
import io.jenkins.plugins.greyrelease.simulator.fault.ControllerProcess;
import io.jenkins.plugins.greyrelease.step.catalog.StepCatalog;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests releases of StatefulSets and DaemonSets that a Jenkins controller owns. */
class InPlaceRestartTest {
    private static final String RUN = "shop/db#7";

    @ParameterizedTest
    @EnumSource(names = {"STATEFUL_SET", "DAEMON_SET"})
    void releaseResumesAfterARestartAndAFailingRunUndoesIt(WorkloadKind kind) {
        InPlaceRig app = new InPlaceRig(3, kind, 3, InPlaceRig.A)
                .install(kind == WorkloadKind.STATEFUL_SET ? "replicas: 3," : "", 1);
        Rig rig = app.rig;
        MemoryStore disk = new MemoryStore();
        Map<String, Object> target = Map.of("app", kind.app(app.app), "namespace", Rig.NS);
        Map<String, Object> arguments = new TreeMap<>(target);
        arguments.putAll(Map.of("image", app.app + ":v2", "batches", List.of(1, "rest")));
        ControllerProcess first = new ControllerProcess();
        Run before = new Run(rig);
        before.judge = label -> new CompletableFuture<>();
        String id = Run.controller(rig, first, disk, new RecordingReceiver(rig.time), List::of)
                .startOrAttach(null, RUN, StepCatalog.CANARY_BATCH, arguments, before)
                .id();
        rig.until(() -> !before.blocks.isEmpty());

        first.die();
        ManagedReleases restarted =
                Run.controller(rig, new ControllerProcess(), disk, new RecordingReceiver(rig.time), List::of);
        restarted.resume(run -> true);
        Run after = new Run(rig);
        ManagedRelease resumed = restarted.startOrAttach(id, RUN, StepCatalog.CANARY_BATCH, arguments, after);
        rig.until(() -> after.outcome != null);

        assertThat(resumed.app()).isEqualTo(app.app);
        app.assertRuns(InPlaceRig.A, "v2");

        Run undo = new Run(rig);
        undo.failing = true;
        restarted.startOrAttach(null, RUN, StepCatalog.ROLLBACK, target, undo);
        rig.until(() -> undo.outcome != null);

        app.assertRuns(InPlaceRig.A, "v1");
    }

    @ParameterizedTest
    @EnumSource(names = {"STATEFUL_SET", "DAEMON_SET"})
    void releaseInProgressKeepsItsDigest(WorkloadKind kind) {
        InPlaceRig app = new InPlaceRig(3, kind, 3, InPlaceRig.A).install("", 1);
        Rig rig = app.rig;
        ReleaseSpec byTag = app.specs(Rig.pods(1), Rig.rest())
                .build()
                .with(new ReleaseSpec.Change.Image(Optional.empty(), "harbor.example/shop/app:v2"));
        ReleaseSpec pinned = byTag.with(byTag.change().withImages(image -> image + "@sha256:" + "a".repeat(64)));
        rig.judge = report -> new CompletableFuture<>();
        rig.start(pinned);
        rig.until(() -> !rig.checks.isEmpty());

        CompletableFuture<Optional<ReleaseSpec>> found =
                PinnedDigests.inProgress(rig.fleet(new ControllerProcess()), byTag);
        rig.until(found::isDone);

        assertThat(found.join()).contains(pinned);
    }
}
