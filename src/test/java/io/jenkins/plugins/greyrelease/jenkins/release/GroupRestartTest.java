package io.jenkins.plugins.greyrelease.jenkins.release;

import static org.assertj.core.api.Assertions.assertThat;

import io.jenkins.plugins.greyrelease.release.ReleaseHooks.Verdict;
import io.jenkins.plugins.greyrelease.release.Rig;
import io.jenkins.plugins.greyrelease.release.fleet.GroupRig;
import io.jenkins.plugins.greyrelease.simulator.fault.ControllerProcess;
import io.jenkins.plugins.greyrelease.step.catalog.StepCatalog;
import io.jenkins.plugins.greyrelease.step.release.ReleaseGroupArgs;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests a release group that a Jenkins controller owns. */
class GroupRestartTest {
    private static final String RUN = "shop/checkout#7";

    private final GroupRig group = GroupRig.checkout();
    private final Rig rig = group.rig;
    private final MemoryStore disk = new MemoryStore();
    private final Map<String, Object> arguments = Map.of(
            "name",
            GroupRig.NAME,
            "namespace",
            Rig.NS,
            "batches",
            List.of(1, "rest"),
            "stages",
            "[[{app: inventory, image: 'inventory:v2', patch: a.yaml}, {app: pricing, image: 'pricing:v2'}], [{app: cart, image: 'cart:v2', patch: b.yaml}]]");
    private ManagedReleases controller;

    private Run run(ControllerProcess process, String id, Function<String, CompletableFuture<Verdict>> judge) {
        controller = Run.controller(rig, process, disk, new RecordingReceiver(rig.time), List::of);
        controller.resume(any -> true);
        Run run = new Run(rig);
        run.judge = judge;
        if (id == null) {
            Stream.of("a", "b")
                    .forEach(name -> run.files.put(
                            name + ".yaml", "spec: {template: {metadata: {annotations: {file: " + name + "}}}}"));
        }
        controller.startOrAttach(id, RUN, ReleaseGroupArgs.SPEC, arguments, run);
        return run;
    }

    /** The workspace is gone after the restart. */
    private Run restartInLastStage(Verdict verdict) {
        ControllerProcess first = new ControllerProcess();
        Run before = run(
                first,
                null,
                label -> label.startsWith("stage 2")
                        ? new CompletableFuture<>()
                        : CompletableFuture.completedFuture(new Verdict.Passed()));
        rig.until(() -> before.blocks.stream().anyMatch(label -> label.startsWith("stage 2")));
        String id = controller.all().get(0).id();
        first.die();
        Run after = run(new ControllerProcess(), id, label -> CompletableFuture.completedFuture(verdict));
        rig.until(() -> after.outcome != null);
        return after;
    }

    @Test
    void groupResumesAtItsCheckAndAFailingRunUndoesAllMembers() {
        Run after = restartInLastStage(new Verdict.Passed());

        assertThat(after.blocks)
                .containsExactly(
                        "stage 2/2 batch 1/2 gd9-a",
                        "stage 2/2 batch 2/2 gd9-a",
                        "stage 2/2 batch 1/2 nh-a",
                        "stage 2/2 batch 2/2 nh-a");
        group.assertAll("v2");
        assertThat(Stream.of("inventory", "cart").map(app -> rig.stable(GroupRig.B, app)
                        .getSpec()
                        .getTemplate()
                        .getMetadata()
                        .getAnnotations()
                        .get("file")))
                .containsExactly("a", "b");

        Run undo = new Run(rig);
        undo.failing = true;
        controller.startOrAttach(null, RUN, StepCatalog.ROLLBACK, Map.of("app", "pricing", "namespace", Rig.NS), undo);
        rig.until(() -> undo.outcome != null);

        group.assertAll("v1");
    }

    @Test
    void failureAfterARestartRollsBackFinishedStages() {
        assertThat(restartInLastStage(new Verdict.Rejected("errors")).outcome.message())
                .startsWith("check of batch 1 in gd9-a failed");

        group.assertAll("v1");
    }
}
