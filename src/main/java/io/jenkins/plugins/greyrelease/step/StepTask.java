package io.jenkins.plugins.greyrelease.step;

import io.jenkins.plugins.greyrelease.image.Registries;
import io.jenkins.plugins.greyrelease.kube.fleet.Fleet;
import io.jenkins.plugins.greyrelease.kube.fleet.FleetMember;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * The work that a step performs. Release steps do not use this interface. A task is created from validated arguments.
 * Tasks are idempotent, so they simply run again after a restart of the process.
 */
public interface StepTask {

    /**
     * Returns the namespace that the task uses. An empty string means any namespace, in which case the run must be
     * allowed to use all namespaces.
     */
    String namespace();

    /** Returns all namespaces that the task uses. The run must be allowed to use each namespace. */
    default List<String> namespaces() {
        return List.of(namespace());
    }

    /**
     * Whether every run is allowed to execute this task. This is true for tasks that change nothing and do not read
     * from any cluster.
     */
    default boolean isUnrestricted() {
        return false;
    }

    /**
     * Whether the task verifies something and fails if it finds a problem. The block of a release step counts as a
     * passed check only if the block ran such a task.
     */
    default boolean isCheck() {
        return false;
    }

    /** Whether the task runs user-supplied commands in pods, which requires a separate permission. */
    default boolean runsCommands() {
        return false;
    }

    /** Whether the task exempts an app from freezes, which requires a separate permission. */
    default boolean overridesFreezes() {
        return false;
    }

    /**
     * If the requested work can only be done by a release, returns the arguments for the {@code canaryBatch} step. That
     * step then runs instead of this task.
     */
    default Optional<Map<String, Object>> canaryBatch() {
        return Optional.empty();
    }

    /** Whether the given arguments make the step run its block. Relevant only for steps whose block is optional. */
    default boolean usesBlock() {
        return true;
    }

    /** The app that the task targets, if any. */
    Optional<String> app();

    /**
     * Returns the clusters given in the arguments, as names or {@code label:value}. The list is empty if the task
     * selects the clusters itself or uses no cluster.
     */
    List<String> clusters();

    /**
     * Resolves the clusters that the task uses, in order. The list is empty if the task uses no cluster.
     *
     * @return a future that fails with a {@link RefusedException} or {@link
     *     io.jenkins.plugins.greyrelease.plan.BadArgumentsException} that lists all reasons
     */
    CompletableFuture<List<FleetMember>> members(Fleet fleet);

    /**
     * The repositories that the task pushes images to, each prefixed with its registry's name, such as
     * {@code test/shop/cart}.
     *
     * @throws io.jenkins.plugins.greyrelease.image.build.BuildFailure if a registry does not exist
     */
    default List<String> pushes(Registries registries) {
        return List.of();
    }

    /**
     * Prepares the task without starting it.
     *
     * @param members the result of {@link #members}
     * @param rules the access rules. The caller has already checked everything that is known before the task starts.
     *     Anything that the task discovers later must be checked against these rules too
     */
    RunningTask run(StepEnvironment host, List<FleetMember> members, TaskRunner.Rules rules);
}
