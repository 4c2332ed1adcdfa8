package io.jenkins.plugins.greyrelease.release.freeze;

import static org.assertj.core.api.Assertions.assertThat;

import io.jenkins.plugins.greyrelease.hpa.AutoscalerFreeze;
import io.jenkins.plugins.greyrelease.hpa.HpaSamples;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.release.Release;
import io.jenkins.plugins.greyrelease.release.ReleaseHooks.Verdict;
import io.jenkins.plugins.greyrelease.release.ReleaseResult.Outcome;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec.Capacity;
import io.jenkins.plugins.greyrelease.release.Rig;
import io.jenkins.plugins.greyrelease.release.fleet.GroupRig;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import io.jenkins.plugins.greyrelease.simulator.controllers.hpa.LoadModel;
import io.jenkins.plugins.greyrelease.simulator.controllers.hpa.LoadTrace;
import io.jenkins.plugins.greyrelease.simulator.fault.ControllerProcess;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks that the autoscalers of all members work while a release group waits for a freeze. */
class FrozenGroupAutoscalersTest {
    /** Three times this load needs more pods for each member, and leaves no autoscaler at the edge of its tolerance. */
    private static final Map<String, Integer> MILLICORES =
            Map.of("stock", 190, "cart", 395, "tax", 95, "pricing", 190, "web", 190);

    private static final List<List<String>> STAGES =
            List.of(List.of("stock"), List.of("cart", "tax", "pricing"), List.of("web"));
    private static final Map<String, Integer> SIZES = Map.of("stock", 2, "cart", 6, "tax", 1, "pricing", 2, "web", 2);

    private GroupRig group;
    private Rig rig;
    private ReleaseSpec spec;
    private ControllerProcess process = new ControllerProcess();
    private Release release;

    static LongStream seeds() {
        return RandomFreezes.seeds(24);
    }

    /** The members {@code tax} and {@code pricing} have fewer batches than {@code cart}, and wait for it. */
    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void allMembersFollowTheLoad(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        create(seed, random.nextInt(4) == 0);
        // The first stage has two checks, and the second stage has three.
        int check = random.nextInt(2, 5);
        freezeAfterCheck(check);
        if (random.nextBoolean()) {
            process.dieAt(
                    call -> call.write() && !call.kind().equals(Kind.LEASE),
                    random.nextInt(1, 12),
                    random.nextBoolean() ? ControllerProcess.CrashPoint.BEFORE : ControllerProcess.CrashPoint.AFTER);
        }

        until(() -> release.status().contains("the end of a freeze") && !isAnySuspended());
        load().times(3, rig.time.elapsed());
        until(() -> SIZES.keySet().stream().allMatch(app -> replicas(app) > SIZES.get(app)));
        rig.settled();
        until(() -> release.status().contains("the end of a freeze") && !isAnySuspended());

        assertThat(rig.pods(GroupRig.A, "web:v2")).isZero();
        boolean rollsBack = random.nextInt(3) == 0;
        if (rollsBack) {
            process.dieAt(call -> false, 1, ControllerProcess.CrashPoint.AFTER);
            release.command(Release.Command.ROLL_BACK_NOW, "alice");
        } else {
            new Freezes(rig).lift(GroupRig.A);
        }
        until(() -> release.result().isDone());
        assertThat(release.result().join().outcome())
                .as(rig::tail)
                .isEqualTo(rollsBack ? Outcome.ROLLED_BACK : Outcome.RELEASED);
        rig.settled();
        assertThat(group.violations).as(rig::tail).isEmpty();
        assertThat(isAnySuspended()).isFalse();
        group.members()
                .forEach(app -> rig.assertClean(GroupRig.A, app, app + (rollsBack ? ":v1" : ":v2"), replicas(app)));
    }

    private void create(long seed, boolean hasLane) {
        group = new GroupRig(seed, List.of(GroupRig.A), STAGES, SIZES);
        rig = group.rig;
        if (hasLane) {
            group.withLane().watchLane();
        }
        for (String app : group.members()) {
            rig.servers.get(GroupRig.A).create(Rig.OWNER, Kind.HPA, HpaSamples.averageValue(app, SIZES.get(app), 60));
            load().put(Rig.NS, app, LoadModel.Load.cpu(LoadTrace.constant(MILLICORES.get(app))));
        }
        // The step rejects a lane in replace mode.
        spec = group.spec(member -> member.capacity(hasLane ? Capacity.SURGE : Capacity.REPLACE));
    }

    private void freezeAfterCheck(int check) {
        GroupRig.Waiting waiting = group.untilCheck(process, spec, batch -> rig.checks.size() == check);
        release = waiting.release();
        rig.judge = batch -> CompletableFuture.completedFuture(new Verdict.Passed());
        new Freezes(rig).set(GroupRig.A);
        waiting.verdict().complete(new Verdict.Passed());
    }

    /** Runs until the condition holds, and restarts the group if its process dies. */
    private void until(BooleanSupplier condition) {
        rig.until(() -> !process.alive() || condition.getAsBoolean());
        if (!process.alive()) {
            process = new ControllerProcess();
            release = rig.start(process, spec);
            rig.until(condition);
        }
    }

    private LoadModel load() {
        return rig.clusters.get(GroupRig.A).controllers().load();
    }

    private int replicas(String app) {
        return Workloads.replicas(rig.stable(GroupRig.A, app));
    }

    private boolean isAnySuspended() {
        return rig.servers.get(GroupRig.A).list(Kind.HPA, Rig.NS, null).stream()
                .anyMatch(hpa -> AutoscalerFreeze.frozenBy(hpa).isPresent());
    }
}
