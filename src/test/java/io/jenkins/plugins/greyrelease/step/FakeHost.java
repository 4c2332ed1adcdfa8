package io.jenkins.plugins.greyrelease.step;

import io.jenkins.plugins.greyrelease.image.Registries;
import io.jenkins.plugins.greyrelease.image.layer.LayerOrder;
import io.jenkins.plugins.greyrelease.image.layer.Layers;
import io.jenkins.plugins.greyrelease.image.layer.LocalLayers;
import io.jenkins.plugins.greyrelease.kube.fleet.Fleet;
import io.jenkins.plugins.greyrelease.kube.fleet.FleetSpec;
import io.jenkins.plugins.greyrelease.manifest.Manifests;
import io.jenkins.plugins.greyrelease.rehearsal.StandaloneClusters;
import io.jenkins.plugins.greyrelease.release.Release;
import io.jenkins.plugins.greyrelease.release.ReleaseEvent;
import io.jenkins.plugins.greyrelease.release.ReleaseHooks;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec;
import io.jenkins.plugins.greyrelease.release.Releases.IfBusy;
import io.jenkins.plugins.greyrelease.runtime.Ids;
import io.jenkins.plugins.greyrelease.runtime.Scheduler;
import io.jenkins.plugins.greyrelease.simulator.VirtualTime;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/** A fake environment for steps that release nothing. It provides a fleet, a clock, a log and optionally a block. */
public class FakeHost implements StepEnvironment {
    public final List<String> log = new ArrayList<>();
    private final Fleet fleet;
    /** The verdict of the step's block, or null if the step has no block. */
    CompletableFuture<ReleaseHooks.Verdict> verdict;
    /** Label and environment of each run of the block. */
    final List<String> blocks = new ArrayList<>();

    public ExternalServices services = ExternalServices.NONE;
    /** The workspace files, as content by path. */
    public final Map<String, String> files = new TreeMap<>();

    /** The variables that the enclosing release passed to its block; none outside a release. */
    public final Map<String, String> variables = new TreeMap<>();

    /** The enclosing release, or null if there is none or it has not been resumed yet. */
    public Release enclosingRelease;

    /** The values that the step has stored. */
    public final Map<String, String> notes = new TreeMap<>();

    public Registries registries = Registries.NONE;

    /** The outcome of each approval request, by message. */
    public final Map<String, CompletableFuture<StepOutcome>> approvalRequests = new LinkedHashMap<>();

    public RunNotifier notifier;

    /** The directory whose files become layers, or null if there is none. */
    Path workspace;

    /** The counter for generated IDs. Concurrent processes must start at different values. */
    int idCounter;

    private final Scheduler scheduler;

    /** Creates clusters {@code a} and {@code b}. Each runs ten pods of every given app, such as {@code shop/cart}. */
    public static StandaloneClusters clusters(VirtualTime time, String... apps) {
        return new StandaloneClusters(
                FleetSpec.simulated(List.of("a", "b")),
                new Manifests(List.of(), List.of(), List.of()),
                List.of(apps),
                time,
                1);
    }

    /** @param fleet may be null if the step is given its clusters directly */
    public FakeHost(Fleet fleet, Scheduler scheduler) {
        this.fleet = fleet;
        this.scheduler = scheduler;
        this.notifier = RunNotifiers.none(scheduler);
    }

    @Override
    public void log(String line) {
        log.add(line);
    }

    @Override
    public void event(ReleaseEvent event) {
        throw new AssertionError("an event of a release: " + event.text());
    }

    @Override
    public Fleet fleet() {
        return fleet;
    }

    @Override
    public RunRef run() {
        return new RunRef("shop/release#12", "https://jenkins.example/job/shop/job/release/12/");
    }

    @Override
    public RunNotifier notifier() {
        return notifier;
    }

    @Override
    public ExternalServices services() {
        return services;
    }

    @Override
    public CompletableFuture<StepOutcome> ask(String message) {
        return approvalRequests.computeIfAbsent(message, same -> new CompletableFuture<>());
    }

    @Override
    public Registries registries() {
        return registries;
    }

    @Override
    public Scheduler scheduler() {
        return scheduler;
    }

    @Override
    public Ids ids() {
        return length -> "h" + String.format("%0" + (length - 1) + "d", ++idCounter);
    }

    @Override
    public Release release(ReleaseSpec spec, ReleaseHooks hooks, IfBusy ifBusy) {
        throw new AssertionError("a release of " + spec.app());
    }

    @Override
    public CompletableFuture<String> readFile(String path) {
        return files.containsKey(path)
                ? CompletableFuture.completedFuture(files.get(path))
                : CompletableFuture.failedFuture(new IllegalStateException("there is no file '" + path + "'"));
    }

    @Override
    public CompletableFuture<Void> writeFile(String path, String text) {
        files.put(path, text);
        return CompletableFuture.completedFuture(null);
    }

    @Override
    public CompletableFuture<Layers> layers(LayerOrder order) {
        return workspace == null
                ? StepEnvironment.super.layers(order)
                : LocalLayers.make(workspace, order, scheduler, this::log);
    }

    @Override
    public Optional<EnclosingBatch> batch() {
        return EnclosingBatch.of(variables);
    }

    @Override
    public Optional<Release> enclosingRelease() {
        return Optional.ofNullable(enclosingRelease);
    }

    @Override
    public Optional<String> kept(String name) {
        return Optional.ofNullable(notes.get(name));
    }

    @Override
    public CompletableFuture<Void> keep(String name, String text) {
        notes.put(name, text);
        return CompletableFuture.completedFuture(null);
    }

    @Override
    public CompletableFuture<ReleaseHooks.Verdict> block(Map<String, String> environment, String label) {
        if (verdict == null) {
            throw new AssertionError("a block is run: " + label);
        }
        blocks.add(label + " " + environment);
        return verdict;
    }
}
