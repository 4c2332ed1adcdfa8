package io.jenkins.plugins.greyrelease.jenkins.release;

import io.jenkins.plugins.greyrelease.deploy.DeployException;
import io.jenkins.plugins.greyrelease.deploy.Programs;
import io.jenkins.plugins.greyrelease.failover.MoveProgress;
import io.jenkins.plugins.greyrelease.image.layer.LayerSpec;
import io.jenkins.plugins.greyrelease.image.layer.Layers;
import io.jenkins.plugins.greyrelease.manifest.ConfigFiles;
import io.jenkins.plugins.greyrelease.manifest.ManifestSet;
import io.jenkins.plugins.greyrelease.manifest.ManifestSource;
import io.jenkins.plugins.greyrelease.release.BuildMark;
import io.jenkins.plugins.greyrelease.release.ReleaseEvent;
import io.jenkins.plugins.greyrelease.release.ReleaseHooks.Verdict;
import io.jenkins.plugins.greyrelease.step.EnclosingBatch;
import io.jenkins.plugins.greyrelease.step.StepOutcome;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Callbacks from a release to the Jenkins run that waits for the release. They write to the log, access the workspace,
 * execute the step's block and report completion. If the run no longer exists, the release continues without these
 * callbacks.
 *
 * <p>Methods are called on the release manager's threads and must not block for long.
 */
public interface RunCallbacks {

    /** Writes a line to the run's log. */
    void log(String line);

    /** Writes the line of a release event to the run's log. */
    default void log(ReleaseEvent event, String line) {
        log(line);
    }

    /**
     * Reads a text file from the run's workspace.
     *
     * @return a future that fails with a message for the user if the file cannot be read
     */
    CompletableFuture<String> readFile(String path);

    /** See {@link io.jenkins.plugins.greyrelease.step.StepEnvironment#writeFile}. */
    default CompletableFuture<Void> writeFile(String path, String text) {
        return CompletableFuture.failedFuture(
                new IllegalStateException("cannot write " + path + ": this step does not support writing files"));
    }

    /** See {@link io.jenkins.plugins.greyrelease.step.StepEnvironment#readConfig}. */
    default CompletableFuture<ConfigFiles> readConfig(String path) {
        return CompletableFuture.failedFuture(
                new IllegalStateException("cannot read " + path + ": this step does not support configuration files"));
    }

    /** See {@link io.jenkins.plugins.greyrelease.step.StepEnvironment#readManifests}. */
    default CompletableFuture<ManifestSet> readManifests(ManifestSource source) {
        return CompletableFuture.failedFuture(
                new IllegalStateException("cannot read " + source.path() + ": this step does not support manifests"));
    }

    /**
     * Makes one attempt to run a program in the run's workspace.
     *
     * @return a future that can hang with the agent. Any failure other than a {@link DeployException} means that
     *     the agent is not available
     */
    default CompletableFuture<Programs.Exit> runProgram(Programs.Call call) {
        return CompletableFuture.failedFuture(DeployException.failed("no workspace is available"));
    }

    /** Whether the run is failing. Called only when a rollback step starts, on that step's thread. */
    default boolean isFailing() {
        return false;
    }

    /** See {@link io.jenkins.plugins.greyrelease.step.StepEnvironment#hasBlock}. */
    default boolean hasBlock() {
        return false;
    }

    /**
     * Creates image layers from files in the run's workspace; see {@link
     * io.jenkins.plugins.greyrelease.step.StepEnvironment#layers}.
     */
    default CompletableFuture<Layers> layers(LayerSpec order) {
        return CompletableFuture.failedFuture(new IllegalStateException(
                "cannot create image layers for " + order + ": this step does not support building images"));
    }

    /** See {@link io.jenkins.plugins.greyrelease.step.StepEnvironment#moves}. */
    default void moves(List<MoveProgress> moves) {}

    /** See {@link io.jenkins.plugins.greyrelease.step.StepEnvironment#agent}. */
    default Optional<String> agent() {
        return Optional.empty();
    }

    /** See {@link io.jenkins.plugins.greyrelease.step.StepEnvironment#batch}. */
    default Optional<EnclosingBatch> batch() {
        return Optional.empty();
    }

    /** See {@link io.jenkins.plugins.greyrelease.step.StepEnvironment#buildMark}. */
    default Optional<BuildMark> buildMark() {
        return Optional.empty();
    }

    /** See {@link io.jenkins.plugins.greyrelease.step.StepEnvironment#ask}. */
    default CompletableFuture<StepOutcome> ask(String message) {
        return CompletableFuture.failedFuture(
                new IllegalStateException("this step cannot request an approval: " + message));
    }

    /** See {@link io.jenkins.plugins.greyrelease.step.StepEnvironment#kept}. */
    default Optional<String> kept(String name) {
        return Optional.empty();
    }

    /** See {@link io.jenkins.plugins.greyrelease.step.StepEnvironment#keep}. */
    default CompletableFuture<Void> keep(String name, String text) {
        return CompletableFuture.completedFuture(null);
    }

    /**
     * Runs the step's block once; see {@link io.jenkins.plugins.greyrelease.step.StepEnvironment#block}.
     */
    CompletableFuture<Verdict> block(Map<String, String> environment, String label);

    /** Called once, when the release has ended. */
    void ended(StepOutcome outcome);
}
