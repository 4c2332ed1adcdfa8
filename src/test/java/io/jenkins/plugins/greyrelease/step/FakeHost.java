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

/** Surroundings of a step that releases nothing: a fleet, a clock, a log and perhaps a block. */
public class FakeHost implements StepEnvironment {
    public final List<String> log = new ArrayList<>();
    private final Fleet fleet;
    /** Of its block; null: it has none. */
    CompletableFuture<ReleaseHooks.Verdict> verdict;
    /** Label and environment of each run of the block. */
    final List<String> blocks = new ArrayList<>();

    /** The other systems. */
    public ExternalServices services = ExternalServices.NONE;
    /** The workspace: path and content. */
    public final Map<String, String> files = new TreeMap<>();

    /** The variables that the enclosing release passed to its block; none outside a release. */
    public final Map<String, String> variables = new TreeMap<>();

    /** The enclosing release; null: none, or it has not been resumed yet. */
    public Release surrounding;

    /** What the step has kept. */
    public final Map<String, String> notes = new TreeMap<>();

    public Registries registries = Registries.NONE;

    /** Questions to people, with the answers. */
    public final Map<String, CompletableFuture<StepOutcome>> asked = new LinkedHashMap<>();

    /** Who hears what happens. */
    public RunNotifier news;

    /** Folder whose files become layers; null: there is none. */
    Path workspace;

    /** How many names were given; processes beside each other begin at different ones. */
    int named;

    private final Scheduler scheduler;

    /** Clusters {@code a} and {@code b}; each runs ten pods of each of these apps, such as {@code shop/cart}. */
    public static StandaloneClusters clusters(VirtualTime time, String... apps) {
        return new StandaloneClusters(
                FleetSpec.simulated(List.of("a", "b")),
                new Manifests(List.of(), List.of(), List.of()),
                List.of(apps),
                time,
                1);
    }

    /** @param fleet may be null where the step was given its clusters */
    public FakeHost(Fleet fleet, Scheduler scheduler) {
        this.fleet = fleet;
        this.scheduler = scheduler;
        this.news = RunNotifiers.nobody(scheduler);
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
    public RunNotifier news() {
        return news;
    }

    @Override
    public ExternalServices services() {
        return services;
    }

    @Override
    public CompletableFuture<StepOutcome> ask(String message) {
        return asked.computeIfAbsent(message, same -> new CompletableFuture<>());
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
        return length -> "h" + String.format("%0" + (length - 1) + "d", ++named);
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
    public Optional<Release> surrounding() {
        return Optional.ofNullable(surrounding);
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
