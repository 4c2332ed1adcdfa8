package io.jenkins.plugins.greyrelease.step;

import io.jenkins.plugins.greyrelease.image.Registries;
import io.jenkins.plugins.greyrelease.kube.fleet.Fleet;
import io.jenkins.plugins.greyrelease.kube.fleet.FleetMember;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * The task of a step that does not release anything, with valid arguments. Tasks are idempotent: after a restart of the
 * process they are simply carried out again.
 */
public interface StepTask {

    /** The namespace that the task uses; empty: no particular one, so all must be allowed. */
    String namespace();

    /** All namespaces that the task uses, if it can use several. The run must be allowed to use each of them. */
    default List<String> namespaces() {
        return List.of(namespace());
    }

    /** Whether the task changes nothing and reads no cluster, so that every run may do it. */
    default boolean onlyAsks() {
        return false;
    }

    /**
     * Whether the task examines something and can fail for what it finds. Only such a task makes the block of a release
     * count as a passed check.
     */
    default boolean isCheck() {
        return false;
    }

    /** Whether the task runs commands of its caller in pods, so that a run needs a permission of its own. */
    default boolean runsCommands() {
        return false;
    }

    /**
     * The arguments of {@code canaryBatch}, if the step was asked for something that is done by a release: then that
     * release takes the place of the task.
     */
    default Optional<Map<String, Object>> canaryBatch() {
        return Optional.empty();
    }

    /** Whether these arguments have a use for a block, where the step may have one. */
    default boolean usesBlock() {
        return true;
    }

    /** The app that the task is for; empty: no particular one. */
    Optional<String> app();

    /**
     * The clusters as the arguments name them: names or {@code label:value}; empty: the task finds them itself, or
     * needs none.
     */
    List<String> clusters();

    /**
     * The clusters that the task uses, in order; none if it needs none.
     *
     * @return fails with a {@link RefusedException} or
     *     {@link io.jenkins.plugins.greyrelease.plan.BadArgumentsException} that gives all reasons
     */
    CompletableFuture<List<FleetMember>> members(Fleet fleet);

    /**
     * The repositories that images are pushed to, each after the name of its registry, such as {@code test/shop/cart}.
     *
     * @throws io.jenkins.plugins.greyrelease.image.build.BuildFailure if a registry does not exist
     */
    default List<String> pushes(Registries registries) {
        return List.of();
    }

    /**
     * Prepares the task; does nothing yet.
     *
     * @param members as {@link #members} chose them
     * @param rules have allowed everything that is known before the task begins; call them again for anything that is
     *     found out later
     */
    RunningTask run(StepEnvironment host, List<FleetMember> members, TaskRunner.Rules rules);
}
