package io.jenkins.plugins.greyrelease.rehearsal;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.jenkins.plugins.greyrelease.kube.fleet.FleetSpec;
import io.jenkins.plugins.greyrelease.manifest.Manifests;
import io.jenkins.plugins.greyrelease.manifest.WorkloadKind;
import io.jenkins.plugins.greyrelease.plan.Problems;
import io.jenkins.plugins.greyrelease.rehearsal.scene.ClusterFaults;
import io.jenkins.plugins.greyrelease.rehearsal.scene.ClusterSetup;
import io.jenkins.plugins.greyrelease.rehearsal.scene.Discovery;
import io.jenkins.plugins.greyrelease.rehearsal.scene.ExpectedRelease;
import io.jenkins.plugins.greyrelease.simulator.OffsetScheduler;
import io.jenkins.plugins.greyrelease.simulator.SeededIds;
import io.jenkins.plugins.greyrelease.simulator.SimulatedCluster;
import io.jenkins.plugins.greyrelease.simulator.SimulatedFleet;
import io.jenkins.plugins.greyrelease.simulator.VirtualTime;
import io.jenkins.plugins.greyrelease.simulator.fault.FaultPlan;
import io.jenkins.plugins.greyrelease.simulator.fault.FaultSpec;
import io.jenkins.plugins.greyrelease.simulator.fault.FaultSyntax;
import io.jenkins.plugins.greyrelease.simulator.registry.SimulatedHttpService;
import io.jenkins.plugins.greyrelease.step.AppName;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Simulated clusters without a pipeline. All apps are running, and faults can be scheduled.
 *
 * <p>Use it only on the simulation thread.
 */
public final class StandaloneClusters {
    private final VirtualTime time;
    private final FleetSpec spec;

    private final long seed;
    private final ClusterSetup setup;

    /**
     * Builds the clusters and advances virtual time until all apps are running.
     *
     * @param manifests the objects for each cluster
     * @param apps apps to generate, each as {@code namespace/name}, with ten pods, a Service and a disruption budget
     * @param seed the seed for all randomness
     * @throws io.jenkins.plugins.greyrelease.manifest.ManifestException if a cluster rejects an object
     */
    public StandaloneClusters(FleetSpec fleet, Manifests manifests, List<String> apps, VirtualTime time, long seed) {
        this(
                fleet,
                apps.isEmpty() ? Optional.of(manifests) : Optional.empty(),
                Discovery.Found.of(
                        apps.stream().map(StandaloneClusters::generatedApp).toList(), List.of()),
                time,
                seed);
    }

    /**
     * Builds the clusters in the same way as a rehearsal of a Jenkinsfile.
     *
     * @param manifests the objects for each cluster. If empty, the apps named in the Jenkinsfile are generated
     * @param found the requirements of the Jenkinsfile
     */
    public StandaloneClusters(
            FleetSpec fleet, Optional<Manifests> manifests, Discovery.Found found, VirtualTime time, long seed) {
        this.time = time;
        this.spec = fleet;

        this.seed = seed;
        setup = ClusterSetup.create(
                Optional.of(fleet), Optional.empty(), manifests, found, time, new SplittableRandom(seed));
    }

    /** Creates the registries and services that the fleet configures. Call it at most once. */
    public List<SimulatedHttpService> createServices() {
        return StandaloneServices.create(spec, fleet(), setup.found(), time, new SeededIds(new SplittableRandom(seed)));
    }

    public SimulatedFleet fleet() {
        return setup.fleet();
    }

    /** Human-readable notes on objects that were generated or skipped. */
    public List<String> remarks() {
        return setup.remarks();
    }

    /**
     * Schedules faults, with their times relative to the current time.
     *
     * @param texts the faults in the syntax of {@code --fault}
     * @param newImages the images that {@code broken-image} and {@code slow-start} apply to; {@code *} is a wildcard
     * @param log receives a message when a fault starts or ends
     * @throws io.jenkins.plugins.greyrelease.plan.BadArgumentsException listing all invalid faults
     */
    public void start(List<String> texts, List<String> newImages, Consumer<String> log) {
        List<String> names =
                fleet().clusters().stream().map(SimulatedCluster::name).toList();
        List<FaultSpec> faults = FaultSyntax.parse(texts, names);
        Problems problems = new Problems();
        faults.forEach(fault -> check(fault, newImages, problems));
        problems.throwIfAny("faults");
        List<ClusterFaults> targets = fleet().clusters().stream()
                .map(cluster -> new ClusterFaults(cluster, expectedReleases(cluster, newImages), time))
                .toList();
        FaultPlan.Listener listener = (cluster, fault, starts) ->
                log.accept(cluster + ": " + (starts ? fault.describe() : "fault ended: " + fault.describe()));
        new FaultPlan(new OffsetScheduler(time, time.elapsed()), targets, listener).start(faults);
    }

    private static void check(FaultSpec fault, List<String> newImages, Problems problems) {
        boolean ofImage = fault instanceof FaultSpec.BrokenImage || fault instanceof FaultSpec.SlowStart;
        if (fault instanceof FaultSpec.Registry) {
            problems.bad("--fault", fault.describe(), "registry faults are supported only in rehearsals");
        } else if (fault instanceof FaultSpec.ServiceFault) {
            problems.bad("--fault", fault.describe(), "faults of external services are supported only in rehearsals");
        } else if (fault instanceof FaultSpec.Operate) {
            problems.bad(
                    "--fault",
                    fault.describe(),
                    "faults that simulate a user's command are supported only in rehearsals. Run the corresponding command instead, such as 'grey pause'");
        } else if (fault.when().trigger() instanceof FaultSpec.AtBatch) {
            problems.bad(
                    "--fault",
                    fault.describe(),
                    "faults that are triggered by a batch are supported only in rehearsals. Specify a time instead, such as @30s");
        } else if (ofImage && newImages.isEmpty()) {
            problems.bad("--fault", fault.describe(), "requires --new-image to specify the affected image");
        }
    }

    private static ExpectedRelease generatedApp(String app) {
        AppName name = AppName.of(app.substring(app.indexOf('/') + 1));
        return new ExpectedRelease(
                app.substring(0, app.indexOf('/')),
                name,
                List.of(),
                Optional.empty(),
                Optional.of(name.name() + ":2"),
                Optional.empty());
    }

    /**
     * Returns one expected release for each pair of a workload and a new image, because a client might update any
     * workload to any of the new images.
     */
    private static List<ExpectedRelease> expectedReleases(SimulatedCluster cluster, List<String> newImages) {
        List<Optional<String>> images = newImages.isEmpty()
                ? List.of(Optional.empty())
                : newImages.stream().map(Optional::of).toList();
        List<ExpectedRelease> expected = new ArrayList<>();
        List<HasMetadata> workloads = Stream.of(WorkloadKind.values())
                .flatMap(kind -> cluster.server().list(kind.kind(), null, null).stream())
                .toList();
        for (HasMetadata each : workloads) {
            for (Optional<String> image : images) {
                expected.add(new ExpectedRelease(
                        each.getMetadata().getNamespace(),
                        new AppName(
                                WorkloadKind.of(each).orElseThrow(),
                                each.getMetadata().getName()),
                        List.of(),
                        Optional.empty(),
                        image,
                        Optional.empty()));
            }
        }
        return expected;
    }
}
