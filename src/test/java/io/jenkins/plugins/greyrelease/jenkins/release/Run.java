package io.jenkins.plugins.greyrelease.jenkins.release;

import static org.assertj.core.api.Assertions.assertThat;

import io.jenkins.plugins.greyrelease.manifest.ManifestSet;
import io.jenkins.plugins.greyrelease.manifest.ManifestSource;
import io.jenkins.plugins.greyrelease.release.ReleaseHooks.Verdict;
import io.jenkins.plugins.greyrelease.release.Rig;
import io.jenkins.plugins.greyrelease.simulator.fault.ControllerProcess;
import io.jenkins.plugins.greyrelease.step.EnclosingBatch;
import io.jenkins.plugins.greyrelease.step.ExternalServices;
import io.jenkins.plugins.greyrelease.step.RunNotifier;
import io.jenkins.plugins.greyrelease.step.RunNotifiers;
import io.jenkins.plugins.greyrelease.step.StepOutcome;
import io.jenkins.plugins.greyrelease.step.catalog.StepCatalog;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;

/** A fake run that waits for a release. It records the callbacks and supplies the block's verdicts. */
final class Run implements RunCallbacks {
    private final Rig rig;
    final List<String> log = new ArrayList<>();
    final List<String> blocks = new ArrayList<>();
    /** The workspace content by path. */
    final Map<String, String> files = new TreeMap<>();

    StepOutcome outcome;
    boolean failing;

    /** The batch for which the block ran most recently. */
    Optional<EnclosingBatch> batch = Optional.empty();

    Function<String, CompletableFuture<Verdict>> judge =
            label -> CompletableFuture.completedFuture(new Verdict.Passed());

    @Override
    public void log(String line) {
        log.add(line);
    }

    @Override
    public Optional<EnclosingBatch> batch() {
        return batch;
    }

    @Override
    public boolean isFailing() {
        return failing;
    }

    @Override
    public CompletableFuture<String> readFile(String path) {
        return files.containsKey(path)
                ? CompletableFuture.completedFuture(files.get(path))
                : CompletableFuture.failedFuture(new IllegalStateException("no " + path));
    }

    @Override
    public CompletableFuture<ManifestSet> readManifests(ManifestSource source) {
        return readFile(source.path()).thenApply(text -> source.parse(Map.of(source.path(), text)));
    }

    @Override
    public CompletableFuture<Verdict> block(Map<String, String> environment, String label) {
        blocks.add(label);
        batch = EnclosingBatch.of(environment);
        return judge.apply(label).thenApply(verdict -> {
            if (verdict.good()) {
                for (String app : environment.get("GREY_APP").split(" ")) {
                    rig.invariants.permit(
                            environment.get("GREY_CLUSTER"), app, Integer.parseInt(environment.get("GREY_BATCH")) + 1);
                }
            }
            return verdict;
        });
    }

    @Override
    public void ended(StepOutcome end) {
        assertThat(outcome).as("told once").isNull();
        outcome = end;
    }

    Run(Rig rig) {
        this.rig = rig;
    }

    /** Creates a controller that stops with the given process and persists to the given store. */
    static ManagedReleases controller(
            Rig rig,
            ControllerProcess process,
            MemoryStore disk,
            RecordingReceiver ops,
            Supplier<List<String>> forbidden) {
        return controller(rig, process, disk, ops, forbidden, () -> ExternalServices.NONE);
    }

    /** Creates a controller with external services. */
    static ManagedReleases controller(
            Rig rig,
            ControllerProcess process,
            MemoryStore disk,
            RecordingReceiver ops,
            Supplier<List<String>> forbidden,
            Supplier<ExternalServices> services) {
        return new ManagedReleases(
                new ReleaseServices(
                        rig.createEngine(process),
                        () -> rig.fleet(process),
                        () -> rig.registries,
                        services,
                        process.scheduler(rig.time),
                        disk,
                        (run, namespace, clusters) -> forbidden.get(),
                        new RunNotifier(
                                ops.sender(process.scheduler(rig.time)),
                                RunNotifiers.none(process.scheduler(rig.time)).tickets(),
                                RunNotifiers.none(process.scheduler(rig.time)).commits()),
                        run -> "https://jenkins.example/" + run),
                rig.ids(),
                name -> StepCatalog.named(name).orElseThrow());
    }
}
