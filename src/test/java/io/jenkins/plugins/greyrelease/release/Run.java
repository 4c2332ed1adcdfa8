package io.jenkins.plugins.greyrelease.release;

import static org.assertj.core.api.Assertions.assertThat;

import io.jenkins.plugins.greyrelease.release.action.RolloutAction;
import io.jenkins.plugins.greyrelease.release.action.RolloutGoal;
import io.jenkins.plugins.greyrelease.release.state.RolloutSettings;
import io.jenkins.plugins.greyrelease.release.state.SurgeLimits;
import io.jenkins.plugins.greyrelease.release.workload.registry.WorkloadStrategies;
import java.time.Duration;
import java.util.function.Consumer;

/** Drives a {@link MinimalCluster} towards a {@link RolloutGoal}, one decision at a time. */
public final class Run {
    public final MinimalCluster world;
    public RolloutSettings settings;
    /** Called after every write, before the controllers run. */
    public Consumer<Integer> afterWrite = n -> {};
    /** The number of times that the controllers run between two decisions. */
    public java.util.function.IntSupplier ticks = () -> 1;

    int writes;

    public Run(MinimalCluster world, RolloutSettings settings) {
        this.world = world;
        this.settings = settings;
    }

    public static RolloutSettings settings(String image, int maxSurge, int maxUnavailable) {
        return new RolloutSettings(
                "cart",
                MinimalCluster.NS,
                "x7f2",
                1,
                false,
                Fixtures.template(image),
                "0123456789abcdef",
                false,
                new SurgeLimits(String.valueOf(maxSurge), String.valueOf(maxUnavailable)),
                Duration.ZERO,
                Integer.MAX_VALUE,
                "",
                "",
                PodLimits.DEFAULT,
                Timing.DEFAULT,
                FailurePolicy.DEFAULT,
                TrafficPolicy.DEFAULT,
                WorkloadPolicy.DEFAULT,
                false);
    }

    public static RolloutSettings surge(RolloutSettings settings) {
        return new RolloutSettingsBuilder(settings).surge(true).build();
    }

    public RolloutAction decide(RolloutGoal goal) {
        return WorkloadStrategies.DEFAULT.next(world.snapshot(settings), goal, settings);
    }

    /** Decides and executes actions until the goal is reached, or until the rollout fails or stops. */
    public RolloutAction drive(RolloutGoal goal) {
        for (int turn = 0; turn < 3000; turn++) {
            RolloutAction action = decide(goal);
            if (action instanceof RolloutAction.Write write) {
                checkCapacity(write);
                world.apply(write);
                afterWrite.accept(++writes);
            } else if (!(action instanceof RolloutAction.Wait)) {
                return action;
            }
            int times = Math.max(ticks.getAsInt(), action instanceof RolloutAction.Wait ? 1 : 0);
            for (int i = 0; i < times; i++) {
                world.tick();
            }
        }
        throw new AssertionError("no end towards " + goal + ", now " + decide(goal) + "\n"
                + String.join("\n", world.log.subList(Math.max(0, world.log.size() - 20), world.log.size())));
    }

    /** Makes one decision, applies it if it is a write, and runs the controllers once. */
    public RolloutAction step(RolloutGoal goal) {
        RolloutAction action = decide(goal);
        if (action instanceof RolloutAction.Write write) {
            world.apply(write);
        }
        world.tick();
        return action;
    }

    public RolloutAction.Reached reach(RolloutGoal goal) {
        RolloutAction end = drive(goal);
        assertThat(end).as(() -> String.join("\n", world.log)).isInstanceOf(RolloutAction.Reached.class);
        return (RolloutAction.Reached) end;
    }

    private int minReadyPods = -1;

    /** From now on, asserts before each write that at least the given number of pods is ready. */
    public void neverBelow(int pods) {
        minReadyPods = pods;
    }

    private void checkCapacity(RolloutAction.Write write) {
        if (minReadyPods >= 0) {
            assertThat(world.ready())
                    .as(() -> "ready pods before '" + write.reason() + "'\n" + String.join("\n", world.log))
                    .isGreaterThanOrEqualTo(minReadyPods);
        }
    }
}
