package io.jenkins.plugins.greyrelease.jenkins.release;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.jenkins.plugins.greyrelease.deploy.ChartRenderer;
import io.jenkins.plugins.greyrelease.deploy.HelmChart;
import io.jenkins.plugins.greyrelease.extension.Extensions;
import io.jenkins.plugins.greyrelease.failover.MoveProgress;
import io.jenkins.plugins.greyrelease.image.Registries;
import io.jenkins.plugins.greyrelease.image.layer.LayerSpec;
import io.jenkins.plugins.greyrelease.image.layer.Layers;
import io.jenkins.plugins.greyrelease.jenkins.config.InstalledExtensions;
import io.jenkins.plugins.greyrelease.kube.KubernetesVersion;
import io.jenkins.plugins.greyrelease.kube.fleet.Fleet;
import io.jenkins.plugins.greyrelease.manifest.ManifestSet;
import io.jenkins.plugins.greyrelease.manifest.ManifestSource;
import io.jenkins.plugins.greyrelease.release.BuildMark;
import io.jenkins.plugins.greyrelease.release.Release;
import io.jenkins.plugins.greyrelease.release.ReleaseEvent;
import io.jenkins.plugins.greyrelease.release.ReleaseHooks;
import io.jenkins.plugins.greyrelease.release.ReleaseHooks.Verdict;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec;
import io.jenkins.plugins.greyrelease.release.Releases.IfBusy;
import io.jenkins.plugins.greyrelease.runtime.Ids;
import io.jenkins.plugins.greyrelease.runtime.RandomIds;
import io.jenkins.plugins.greyrelease.runtime.Scheduler;
import io.jenkins.plugins.greyrelease.step.EnclosingBatch;
import io.jenkins.plugins.greyrelease.step.ExternalServices;
import io.jenkins.plugins.greyrelease.step.RegistryFailureLog;
import io.jenkins.plugins.greyrelease.step.RunNotifier;
import io.jenkins.plugins.greyrelease.step.RunRef;
import io.jenkins.plugins.greyrelease.step.StepEnvironment;
import io.jenkins.plugins.greyrelease.step.StepOutcome;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** The environment of a task in Jenkins. */
final class TaskEnvironment implements StepEnvironment {
    private static final Ids IDS = new RandomIds();

    private final RegistryFailureLog registryFailures = new RegistryFailureLog(this::log);
    private final RunCallbacks callbacks;
    private final RunRef run;
    private final Controller controller;
    private final Supplier<List<String>> startingUsers;

    /**
     * The services that all tasks of a controller share. The suppliers return the current configuration.
     *
     * @param services supplies the Jira and SonarQube clients
     * @param notifier sends notifications
     * @param releases finds the release that encloses a step
     */
    record Controller(
            Supplier<Fleet> fleet,
            Supplier<ExternalServices> services,
            Supplier<Registries> registries,
            Scheduler scheduler,
            RunNotifier notifier,
            ManagedReleases releases) {}

    TaskEnvironment(RunRef run, RunCallbacks callbacks, Controller controller) {
        this(run, callbacks, controller, List::of);
    }

    /** @param startingUsers supplies the IDs of the users who started the run */
    TaskEnvironment(RunRef run, RunCallbacks callbacks, Controller controller, Supplier<List<String>> startingUsers) {
        this.startingUsers = startingUsers;
        this.callbacks = callbacks;
        this.run = run;
        this.controller = controller;
    }

    @Override
    public void log(String line) {
        callbacks.log(line);
    }

    @Override
    public void event(ReleaseEvent event) {
        throw new IllegalStateException("a task cannot report release events: " + event.text());
    }

    @Override
    public Fleet fleet() {
        return controller.fleet().get();
    }

    @Override
    public Registries registries() {
        return registryFailures.of(controller.registries().get(), scheduler());
    }

    @Override
    public Extensions extensions() {
        return new InstalledExtensions();
    }

    @Override
    public RunNotifier notifier() {
        return controller.notifier();
    }

    @Override
    public Ids ids() {
        return IDS;
    }

    @Override
    public ExternalServices services() {
        return controller.services().get();
    }

    @Override
    public RunRef run() {
        return run;
    }

    @Override
    public String byUser() {
        List<String> users = startingUsers.get();
        return users.isEmpty() ? by() : String.join(", ", users) + " in " + by();
    }

    @Override
    public Optional<String> agent() {
        return callbacks.agent();
    }

    @Override
    public Optional<EnclosingBatch> batch() {
        return callbacks.batch();
    }

    @Override
    public Optional<Release> enclosingRelease() {
        return batch().flatMap(batch -> controller.releases().release(run.id(), batch.release()));
    }

    @Override
    public CompletableFuture<Release> awaitEnclosingRelease() {
        return batch().map(batch -> controller.releases().awaitCheck(run.id(), batch.release()))
                .orElseGet(StepEnvironment.super::awaitEnclosingRelease);
    }

    @Override
    public Optional<BuildMark> buildMark() {
        return callbacks.buildMark();
    }

    @Override
    public Scheduler scheduler() {
        return controller.scheduler();
    }

    @Override
    public Release release(ReleaseSpec spec, ReleaseHooks hooks, IfBusy ifBusy) {
        throw new IllegalStateException("a task cannot start a release of " + spec.app());
    }

    @Override
    public CompletableFuture<String> readFile(String path) {
        return callbacks.readFile(path);
    }

    @Override
    public CompletableFuture<Void> writeFile(String path, String text) {
        return callbacks.writeFile(path, text);
    }

    @Override
    public CompletableFuture<ManifestSet> readManifests(ManifestSource source) {
        return callbacks.readManifests(source);
    }

    @Override
    public CompletableFuture<List<HasMetadata>> renderChart(
            HelmChart chart, String namespace, KubernetesVersion version) {
        return new ChartRenderer(new RunPrograms(callbacks::runProgram, scheduler())).render(chart, namespace, version);
    }

    @Override
    public void moves(List<MoveProgress> moves) {
        callbacks.moves(moves);
    }

    @Override
    public CompletableFuture<Layers> layers(LayerSpec order) {
        return callbacks.layers(order);
    }

    @Override
    public CompletableFuture<StepOutcome> ask(String message) {
        return callbacks.ask(message);
    }

    @Override
    public Optional<String> kept(String name) {
        return callbacks.kept(name);
    }

    @Override
    public CompletableFuture<Void> keep(String name, String text) {
        return callbacks.keep(name, text);
    }

    @Override
    public boolean hasBlock() {
        return callbacks.hasBlock();
    }

    @Override
    public CompletableFuture<Verdict> block(Map<String, String> environment, String label) {
        return callbacks.block(environment, label);
    }
}
