package io.jenkins.plugins.greyrelease.step;

import io.jenkins.plugins.greyrelease.image.Registries;
import io.jenkins.plugins.greyrelease.kube.fleet.Fleet;
import io.jenkins.plugins.greyrelease.kube.fleet.FleetMember;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * The work of a step that does not release anything, created from validated arguments. Tasks are idempotent, so they
 * simply run again after a restart of the process.
 */
public interface StepTask {

    /** The namespace that the task uses. Empty if it may use any namespace, in which case all must be allowed. */
    String namespace();

    /** All namespaces that the task uses, if it can use several. The run must be allowed to use each of them. */
    default List<String> namespaces() {
        return List.of(namespace());
    }

    /** Whether the task changes nothing and reads no cluster, so that any run may execute it. */
    default boolean isUnrestricted() {
        return false;
    }

    /**
     * Whether the task inspects something and can fail because of its findings. Only such a task makes the block of a
     * release count as a passed check.
     */
    default boolean isCheck() {
        return false;
    }

    /** Whether the task runs user-supplied commands in pods, which requires a separate permission. */
    default boolean runsCommands() {
        return false;
    }

    /**
     * The {@code canaryBatch} arguments if the requested work is done by a release. That release then replaces the
     * task.
     */
    default Optional<Map<String, Object>> canaryBatch() {
        return Optional.empty();
    }

    /** For a step with an optional block, whether these arguments use the block. */
    default boolean usesBlock() {
        return true;
    }

    /** The app that the task targets, if any. */
    Optional<String> app();

    /**
     * The clusters given in the arguments, as names or {@code label:value}. Empty if the task selects the clusters
     * itself or needs none.
     */
    List<String> clusters();

    /**
     * Resolves the clusters that the task uses, in order. The list is empty if it needs none.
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
     * @param rules already checked for everything known before the start; check them again for anything discovered
     *     later
     */
    RunningTask run(StepEnvironment host, List<FleetMember> members, TaskRunner.Rules rules);
}
