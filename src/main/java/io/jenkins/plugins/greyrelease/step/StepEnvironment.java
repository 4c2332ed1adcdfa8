package io.jenkins.plugins.greyrelease.step;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.jenkins.plugins.greyrelease.deploy.DeployException;
import io.jenkins.plugins.greyrelease.deploy.Deployer;
import io.jenkins.plugins.greyrelease.deploy.HelmChart;
import io.jenkins.plugins.greyrelease.extension.Extensions;
import io.jenkins.plugins.greyrelease.failover.MoveProgress;
import io.jenkins.plugins.greyrelease.image.ImageRef;
import io.jenkins.plugins.greyrelease.image.Registries;
import io.jenkins.plugins.greyrelease.image.build.ImageLocation;
import io.jenkins.plugins.greyrelease.image.layer.LayerSpec;
import io.jenkins.plugins.greyrelease.image.layer.Layers;
import io.jenkins.plugins.greyrelease.kube.KubernetesVersion;
import io.jenkins.plugins.greyrelease.kube.fleet.Fleet;
import io.jenkins.plugins.greyrelease.manifest.ConfigFiles;
import io.jenkins.plugins.greyrelease.manifest.ManifestSet;
import io.jenkins.plugins.greyrelease.manifest.ManifestSource;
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
 * The services that a step needs from the process that runs the step. Jenkins and the {@code grey} command each
 * implement this interface.
 *
 * <p>A step calls these methods from the threads of {@link #scheduler}, one call at a time. No method blocks.
 */
public interface StepEnvironment {

    /** Writes a line to the run's log. */
    void log(String line);

    /** Writes a release event to the run's log. */
    default void log(ReleaseEvent event) {
        log(line(event));
    }

    /** Formats an event for the run's log. */
    static String line(ReleaseEvent event) {
        return event.cluster().map(cluster -> "[" + cluster + "] ").orElse("") + event.text();
    }

    /** Called for each event of a release, after the event has been logged. */
    void event(ReleaseEvent event);

    /** Sends a notification about the run; never blocks. */
    default void sendNotification(Notice notice) {
        notifier().onNotice(notice);
    }

    /** Returns the notifier that reports the run to external systems. */
    RunNotifier notifier();

    /**
     * Returns the state of this step's notifications: the ongoing conditions, such as a pause, that have already been
     * reported.
     */
    default NotificationState notificationState() {
        return NotificationState.ofThisProcess();
    }

    /** Shows how far a failover has moved each app. The progress appears on the run's page, if the run has a page. */
    default void moves(List<MoveProgress> moves) {}

    /** Called just before a failover step ends, with the apps that were selected but not moved. */
    default void leftBehind(Set<AppKey> apps) {}

    Fleet fleet();

    /** The configured external services. */
    ExternalServices services();

    /** The registries that images come from. */
    Registries registries();

    /** The installed extensions. */
    default Extensions extensions() {
        return Extensions.INCLUDED;
    }

    /** The run that the step is part of. */
    RunRef run();

    /** The run or user that started the step, as displayed to other users. */
    default String by() {
        return ReleaseOrigin.ofRun(run().id(), run().url());
    }

    /** Like {@link #by}, but also names the users who started the run. For records that must outlive the run. */
    default String byUser() {
        return by();
    }

    /** Clock and executor. */
    Scheduler scheduler();

    /** The name of the Jenkins agent that the step occupies while it runs, if any. */
    default Optional<String> agent() {
        return Optional.empty();
    }

    /** Returns the current batch if the step runs inside the block of a release step, otherwise empty. */
    default Optional<EnclosingBatch> batch() {
        return Optional.empty();
    }

    /**
     * Returns the release that {@link #batch} belongs to. After a restart, the result is empty until the release has
     * been resumed.
     */
    default Optional<Release> enclosingRelease() {
        return Optional.empty();
    }

    /**
     * Returns a future for the release that {@link #batch} belongs to. The future completes when the release runs a
     * check in this process. Waiting is necessary because, after a restart, a step inside the block can resume before
     * the release does.
     */
    default CompletableFuture<Release> awaitEnclosingRelease() {
        return enclosingRelease()
                .map(CompletableFuture::completedFuture)
                .orElseGet(
                        () -> CompletableFuture.failedFuture(new RefusedException("the enclosing release has ended")));
    }

    /** Returns the worst build result that any step has set so far during the check of the current {@link #batch}. */
    default Optional<BuildMark> buildMark() {
        return Optional.empty();
    }

    /**
     * Whether the outcome of a release is visible only to those who see the log. If the outcome is also published
     * elsewhere, {@link CheckMessages} removes the error messages of failed checks from the outcome.
     */
    default boolean isOutcomePrivate() {
        return false;
    }

    Ids ids();

    /** Whether this environment uses the same clusters that a saved release plan was created for. */
    default boolean hasPlannedClusters() {
        return true;
    }

    /** Whether the step has already started its release, for example before a restart. */
    default boolean hasStartedRelease() {
        return false;
    }

    /**
     * Returns the reasons why the step's run is not allowed to use a namespace in these clusters; empty if it is
     * allowed.
     */
    default List<String> denials(String namespace, List<String> clusters) {
        return List.of();
    }

    /** Returns the releases of an app that the step's run has started. This method might read files. */
    default RunReleases runReleases(String namespace, String app) {
        return RunReleases.NONE;
    }

    /** Starts a release, or attaches to the one in progress. */
    Release release(ReleaseSpec spec, ReleaseHooks hooks, IfBusy ifBusy);

    /**
     * Reads a text file from the workspace.
     *
     * @param path relative to the current directory
     * @return a future that fails with a user-facing message if the file cannot be read
     */
    CompletableFuture<String> readFile(String path);

    /**
     * Like {@link #readFile}, for a file of Kubernetes objects. After a restart of the process, Secrets in the result
     * can lack their values; see {@link io.jenkins.plugins.greyrelease.manifest.ObjectContent#storable}.
     */
    default CompletableFuture<String> readManifest(String path) {
        return readFile(path);
    }

    /**
     * Reads or renders all objects of an app, on the machine that has the workspace. After a restart of the process,
     * Secrets in the result can lack their values; see {@link ManifestSet#hasWithheldValues}.
     *
     * @return a future that fails with a user-facing message if the objects cannot be read or are invalid
     */
    default CompletableFuture<ManifestSet> readManifests(ManifestSource source) {
        return CompletableFuture.failedFuture(
                new IllegalStateException("cannot read " + source.path() + ": no workspace is available"));
    }

    /**
     * Renders a chart on the machine that has the workspace, without access to a cluster.
     *
     * @return a future that fails with a {@link DeployException}
     */
    default CompletableFuture<List<HasMetadata>> renderChart(
            HelmChart chart, String namespace, KubernetesVersion version) {
        return CompletableFuture.failedFuture(DeployException.failed("no workspace is available"));
    }

    /**
     * Writes a text file to the workspace, replacing any existing file.
     *
     * @param path relative to the current directory
     * @return a future that fails with a user-facing message if the file cannot be written
     */
    default CompletableFuture<Void> writeFile(String path, String text) {
        return CompletableFuture.failedFuture(
                new IllegalStateException("cannot write " + path + ": no writable workspace is available"));
    }

    /**
     * Reads a directory or a single file from the workspace as the content of a ConfigMap.
     *
     * @param path relative to the current directory
     * @return a future that fails with a user-facing message if the files cannot be stored in a ConfigMap
     */
    default CompletableFuture<ConfigFiles> readConfig(String path) {
        return CompletableFuture.failedFuture(
                new IllegalStateException("cannot read " + path + ": no workspace is available"));
    }

    /** Whether the step only shows what it would do. The clients of the clusters then change nothing. */
    default boolean isDryRun() {
        return false;
    }

    /** Whether the step was called with a block. Relevant for steps whose block is optional. */
    default boolean hasBlock() {
        return false;
    }

    /**
     * Whether this step resumes a release that an earlier plugin version started. Only versions that parsed manifests
     * more leniently than {@code kubectl} count.
     */
    default boolean hasEarlierManifest() {
        return false;
    }

    /**
     * Creates image layers from workspace files, on the machine that has the workspace.
     *
     * @return a future that fails with a {@link io.jenkins.plugins.greyrelease.image.layer.LayerException} listing
     *     every problem with the files, or with a user-facing message if there is no workspace
     */
    default CompletableFuture<Layers> layers(LayerSpec order) {
        return CompletableFuture.failedFuture(
                new IllegalStateException("cannot create image layers from " + order + ": no workspace is available"));
    }

    /**
     * Locates a base image. In a rehearsal, an image that is missing from the simulated registries is generated.
     *
     * @return empty if the image's registry is not configured
     */
    default Optional<ImageLocation> base(ImageRef image) {
        return registries().reach(image).map(registry -> new ImageLocation(registry, image));
    }

    /**
     * Requests approval, like a {@code manualApproval} call whose only argument is the message.
     *
     * @return a future for the outcome that {@code manualApproval} would have. Cancelling the future withdraws the
     *     request. The future fails with a user-facing message if this environment does not support approvals
     */
    default CompletableFuture<StepOutcome> ask(String message) {
        return CompletableFuture.failedFuture(
                new IllegalStateException("this step cannot request approval in this environment: " + message));
    }

    /**
     * Returns the string that the step stored under this name with {@link #keep}. The string may have been stored
     * before a restart of the process.
     */
    default Optional<String> kept(String name) {
        return Optional.empty();
    }

    /**
     * Stores a short, non-secret string that the step can read again after a restart of the process. Does nothing in
     * environments where steps do not survive a restart.
     *
     * @return a future that completes when the string is stored
     */
    default CompletableFuture<Void> keep(String name, String text) {
        return CompletableFuture.completedFuture(null);
    }

    /**
     * Runs the step's block once. The step calls this method again only after the previous execution has ended.
     *
     * @param environment the environment variables for the block
     * @param label the name of this execution, such as {@code batch 2/3 gd9-a}
     * @return a future for the block's verdict; cancelling the future interrupts the block
     */
    CompletableFuture<ReleaseHooks.Verdict> block(Map<String, String> environment, String label);

    /** Returns a deployer that runs commands on the machine that has the workspace. */
    default Deployer deployer() {
        return Deployer.NONE;
    }
}
