package io.jenkins.plugins.greyrelease.step;

import io.jenkins.plugins.greyrelease.failover.MoveProgress;
import io.jenkins.plugins.greyrelease.image.ImageRef;
import io.jenkins.plugins.greyrelease.image.Registries;
import io.jenkins.plugins.greyrelease.image.build.ImageLocation;
import io.jenkins.plugins.greyrelease.image.layer.LayerOrder;
import io.jenkins.plugins.greyrelease.image.layer.Layers;
import io.jenkins.plugins.greyrelease.kube.fleet.Fleet;
import io.jenkins.plugins.greyrelease.manifest.ConfigFiles;
import io.jenkins.plugins.greyrelease.notify.Notice;
import io.jenkins.plugins.greyrelease.release.BuildMark;
import io.jenkins.plugins.greyrelease.release.Release;
import io.jenkins.plugins.greyrelease.release.ReleaseEvent;
import io.jenkins.plugins.greyrelease.release.ReleaseHooks;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec;
import io.jenkins.plugins.greyrelease.release.Releases.IfBusy;
import io.jenkins.plugins.greyrelease.release.overview.AppKey;
import io.jenkins.plugins.greyrelease.release.state.ReleaseOrigin;
import io.jenkins.plugins.greyrelease.runtime.Ids;
import io.jenkins.plugins.greyrelease.runtime.Scheduler;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * Everything that a step needs from the process that runs it. Jenkins and the {@code grey} command each implement it.
 *
 * <p>Threads: a step calls it from the threads of {@link #scheduler}, one call at a time, and no call blocks.
 */
public interface StepEnvironment {

    /** A line for the person who reads the run's log. */
    void log(String line);

    /** An event of a release for the same person. */
    default void log(ReleaseEvent event) {
        log(event.cluster().map(cluster -> "[" + cluster + "] ").orElse("") + event.text());
    }

    /** Called for each event of a release, after its line was logged. */
    void event(ReleaseEvent event);

    /** Sends a notification about the run; never blocks. */
    default void tell(Notice notice) {
        news().hear(notice);
    }

    /** Sends notifications about the run. */
    RunNotifier news();

    /** Which states of this call's release were reported and still last. */
    default NotificationState newsMemory() {
        return NotificationState.ofThisProcess();
    }

    /** Shows the state of a failover's moves on the page of the run, if the run has a page. */
    default void moves(List<MoveProgress> moves) {}

    /** Receives the selected apps that a failover reports as not moved, just before the step ends. */
    default void leftBehind(Set<AppKey> apps) {}

    /** The clusters. */
    Fleet fleet();

    /** The other systems that are configured. */
    ExternalServices services();

    /** The registries that images come from. */
    Registries registries();

    /** The run that the step is part of. */
    RunRef run();

    /** The run or person behind the step, as shown to others. */
    default String by() {
        return ReleaseOrigin.ofRun(run().id(), run().url());
    }

    /** Clock and executor. */
    Scheduler scheduler();

    /** Name of Jenkins' agent that the step holds while it runs; empty: none. */
    default Optional<String> agent() {
        return Optional.empty();
    }

    /** The batch in whose block the step runs; empty outside the block of a release. */
    default Optional<EnclosingBatch> batch() {
        return Optional.empty();
    }

    /** The release of {@link #batch}. After a restart it is empty until the release has been resumed. */
    default Optional<Release> surrounding() {
        return Optional.empty();
    }

    /**
     * The release of {@link #batch}, as soon as it runs a check in this process. After a restart, a step in the block
     * can resume before its release does.
     */
    default CompletableFuture<Release> awaitSurrounding() {
        return surrounding()
                .map(CompletableFuture::completedFuture)
                .orElseGet(
                        () -> CompletableFuture.failedFuture(new RefusedException("the enclosing release has ended")));
    }

    /** The worst result that the check of {@link #batch} has given the build so far. */
    default Optional<BuildMark> buildMark() {
        return Optional.empty();
    }

    /** Whether the outcome of a release is shown only where its log is. If not, see {@link CheckMessages}. */
    default boolean isOutcomePrivate() {
        return false;
    }

    /** Creates ids. */
    Ids ids();

    /** Whether clusters are those that a saved plan was made against. */
    default boolean hasPlannedClusters() {
        return true;
    }

    /** Whether the step has begun its release already, for example before a restart. */
    default boolean hasBegunRelease() {
        return false;
    }

    /** What the step's run has released of an app. May read files. */
    default RunReleases runReleases(String namespace, String app) {
        return RunReleases.NONE;
    }

    /** Starts a release, or attaches to the one that is under way. */
    Release release(ReleaseSpec spec, ReleaseHooks hooks, IfBusy ifBusy);

    /**
     * Reads a text file of the workspace.
     *
     * @param path relative to the current directory
     * @return fails with a message for the user if it cannot be read
     */
    CompletableFuture<String> readFile(String path);

    /**
     * Writes a text file of the workspace, over one of the same name.
     *
     * @param path relative to the current directory
     * @return fails with a message for the user if it cannot be written
     */
    default CompletableFuture<Void> writeFile(String path, String text) {
        return CompletableFuture.failedFuture(new IllegalStateException("no files can be written here, not " + path));
    }

    /**
     * Reads a folder of the workspace, or one file, as the files of a ConfigMap.
     *
     * @param path relative to the current directory
     * @return fails with a message for the user if no ConfigMap takes what is there
     */
    default CompletableFuture<ConfigFiles> readConfig(String path) {
        return CompletableFuture.failedFuture(
                new IllegalStateException("no files are at hand here to read " + path + " from"));
    }

    /** Whether the step has a block, for those that need none. */
    default boolean hasBlock() {
        return false;
    }

    /**
     * Whether an earlier version accepted the manifest of the release that goes on here; that one read more than
     * {@code kubectl} does.
     */
    default boolean hasEarlierManifest() {
        return false;
    }

    /**
     * Creates image layers from files of the workspace, on the machine that has the workspace.
     *
     * @return fails with a {@link io.jenkins.plugins.greyrelease.image.layer.LayerException} that names every problem
     *     with the files, or with a message for the user if there is no workspace
     */
    default CompletableFuture<Layers> layers(LayerOrder order) {
        return CompletableFuture.failedFuture(
                new IllegalStateException("no files are at hand here to make layers of: " + order));
    }

    /**
     * The location of a base image. A rehearsal invents one if its simulated registries do not have it.
     *
     * @return empty: its registry is not configured
     */
    default Optional<ImageLocation> base(ImageRef image) {
        return registries().reach(image).map(registry -> new ImageLocation(registry, image));
    }

    /**
     * Asks people as {@code manualApproval} does with this message alone.
     *
     * @return ends as that step would; cancelling it takes the question back. Fails if nobody can be asked, with a
     *     message for the user
     */
    default CompletableFuture<StepOutcome> ask(String message) {
        return CompletableFuture.failedFuture(new IllegalStateException("a step cannot ask here: " + message));
    }

    /** The text that the step has stored under this name, perhaps before a restart of the process. */
    default Optional<String> kept(String name) {
        return Optional.empty();
    }

    /**
     * Stores a short text, not a secret, for when the step runs again after a restart of the process. Does nothing
     * where a step ends with its process.
     *
     * @return completes when the text is stored
     */
    default CompletableFuture<Void> keep(String name, String text) {
        return CompletableFuture.completedFuture(null);
    }

    /**
     * Runs the step's block once. The next run is requested only after the last one has ended.
     *
     * @param environment variables that the block sees
     * @param label the name of this run, such as {@code batch 2/3 gd9-a}
     * @return how it ended; cancelling it interrupts the block, because its answer is no longer needed
     */
    CompletableFuture<ReleaseHooks.Verdict> block(Map<String, String> environment, String label);
}
