package io.jenkins.plugins.greyrelease.rehearsal;

import io.jenkins.plugins.greyrelease.plan.BatchSize;
import io.jenkins.plugins.greyrelease.plan.Spread;
import io.jenkins.plugins.greyrelease.rehearsal.scene.GeneratedApp;
import io.jenkins.plugins.greyrelease.release.Batches;
import io.jenkins.plugins.greyrelease.release.FailurePolicy;
import io.jenkins.plugins.greyrelease.release.PodLimits;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec.OnFailure;
import io.jenkins.plugins.greyrelease.release.Timing;
import io.jenkins.plugins.greyrelease.release.TrafficPolicy;
import io.jenkins.plugins.greyrelease.release.WorkloadPolicy;
import io.jenkins.plugins.greyrelease.simulator.SimulatedCluster;
import io.jenkins.plugins.greyrelease.simulator.fault.ControllerProcess.CrashPoint;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;

/**
 * A release scenario generated from a seed. The same seed gives the same scenario. The scenario defines the clusters
 * and their sizes, and how the batches are distributed over the clusters. It can also include a failing check, injected
 * faults, and crashes of the process that runs the release.
 *
 * @param replicas the number of pods in each cluster, in the fleet's order
 * @param rejectedAt the number of the check that fails, starting at 1; {@link Integer#MAX_VALUE} if all checks pass
 * @param faults the faults, in the syntax of {@code --fault}. All faults end after half an hour
 * @param deaths the crashes of successive processes
 */
record RandomRelease(
        Map<String, Integer> replicas, ReleaseSpec spec, int rejectedAt, List<String> faults, List<Death> deaths)
        implements RandomScenario {
    static final String APP = "cart";
    static final String NAMESPACE = "shop";

    /** A long release makes about {@code CALLS} API calls, of which about {@code WRITES} are writes. */
    private static final int CALLS = 600;

    private static final int WRITES = 60;

    /**
     * A crash of the process that runs the release.
     *
     * @param writes whether only writes are counted, instead of all calls
     * @param call the number of the API call at which the process dies, starting at 1; the process survives if it makes
     *     fewer calls
     * @param away the downtime until the next process starts
     */
    record Death(boolean writes, int call, CrashPoint moment, Duration away) {}

    /** The image of an app. Version 1 is the old version, and version 2 is the new version that the release deploys. */
    static String image(String app, int version) {
        return NAMESPACE + "/" + app + ":" + version;
    }

    static RandomRelease of(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        Map<String, Integer> replicas = new LinkedHashMap<>();
        for (int i = random.nextInt(1, 4); i > 0; i--) {
            replicas.put("c" + replicas.size(), random.nextInt(0, 9));
        }
        List<String> clusters = List.copyOf(replicas.keySet());
        ReleaseSpec spec = spec(random, clusters);
        int rejectedAt = random.nextInt(4) == 0 ? random.nextInt(1, 4) : Integer.MAX_VALUE;
        List<String> faults = new ArrayList<>();
        replicas.forEach((cluster, pods) -> addFaults(random, cluster, pods, faults));
        List<Death> deaths = new ArrayList<>();
        for (int i = Math.max(0, random.nextInt(4) - 1); i > 0; i--) {
            boolean writes = random.nextBoolean();
            deaths.add(new Death(
                    writes,
                    random.nextInt(1, writes ? WRITES : CALLS),
                    random.nextBoolean() ? CrashPoint.BEFORE : CrashPoint.AFTER,
                    Duration.ofSeconds(random.nextInt(60))));
        }
        return new RandomRelease(replicas, spec, rejectedAt, List.copyOf(faults), List.copyOf(deaths));
    }

    private static ReleaseSpec spec(SplittableRandom random, List<String> clusters) {
        List<BatchSize> batches = new ArrayList<>();
        for (int i = random.nextInt(3); i > 0; i--) {
            batches.add(
                    random.nextBoolean()
                            ? new BatchSize.Pods(random.nextInt(1, 5))
                            : new BatchSize.Percent(random.nextInt(1, 60)));
        }
        batches.add(new BatchSize.Rest());
        Spread spread = Spread.values()[random.nextInt(Spread.values().length)];
        boolean mayContinue = spread == Spread.SEQUENCE && random.nextInt(4) == 0;
        return new ReleaseSpec(
                APP,
                NAMESPACE,
                new ReleaseSpec.Change.Image(Optional.empty(), image(APP, 2)),
                clusters,
                new Batches(batches, spread, random.nextInt(1, 3), false),
                PodLimits.DEFAULT.withLimits(
                        random.nextBoolean() ? Optional.empty() : Optional.of(String.valueOf(random.nextInt(1, 4))),
                        Optional.of(List.of("0", "0", "1", "25%").get(random.nextInt(4)))),
                Timing.DEFAULT
                        .withProgressDeadline(Duration.ofMinutes(2))
                        .withSoak(Duration.ofSeconds(random.nextInt(2) * 30L)),
                mayContinue
                        ? FailurePolicy.DEFAULT.with(OnFailure.CONTINUE, OnFailure.ROLLBACK, 1)
                        : FailurePolicy.DEFAULT,
                TrafficPolicy.DEFAULT,
                WorkloadPolicy.DEFAULT,
                false,
                List.of());
    }

    /**
     * Generates the faults of one cluster. A fault affects the image, the API server, the network or the nodes, or
     * simulates an action by the app's owner.
     */
    private static void addFaults(SplittableRandom random, String cluster, int pods, List<String> faults) {
        String clusterSuffix = "/" + cluster;
        switch (random.nextInt(10)) {
            case 0 -> faults.add("broken-image:never-ready" + clusterSuffix);
            case 1 -> faults.add("broken-image:never-pulls" + clusterSuffix);
            case 2 -> faults.add("broken-image:crashes-after=" + random.nextInt(1, 120) + "s" + clusterSuffix);
            case 3 -> faults.add("slow-start=" + random.nextInt(5, 60) + "s" + clusterSuffix);
            default -> {
                // No image fault.
            }
        }
        // Inject slow writes only if the new pods do not crash. If pods crashed while a write was stuck in a webhook,
        // even a correct release could not keep the app available.
        boolean slow =
                pods % 2 == 0 && faults.stream().noneMatch(each -> each.matches(".*crashes-after.*" + clusterSuffix));
        switch (random.nextInt(7)) {
            case 0 -> faults.add("errors=409:20%" + clusterSuffix);
            case 1 -> faults.add("errors=500:1%" + clusterSuffix);
            case 2 -> faults.add("errors=429:1%" + clusterSuffix);
            case 3 -> faults.add("errors=timeout:2%" + clusterSuffix);
            case 4 -> faults.add("slow-api=" + random.nextInt(1, 800) + "ms" + clusterSuffix);
            case 5 ->
                faults.add(slow ? "slow-writes=12s" + clusterSuffix : "errors=404:100%" + clusterSuffix + "@40s+5s");
            default -> {
                // No API server fault.
            }
        }
        if (random.nextInt(4) == 0) {
            faults.add("cluster-down=" + cluster + "@" + random.nextInt(120) + "s+" + random.nextInt(1, 600) + "s");
        }
        if (random.nextInt(8) == 0) {
            String loss = "node-loss" + clusterSuffix + "@" + random.nextInt(120) + "s+" + random.nextInt(1, 600) + "s";
            if (!faults.contains("slow-writes=12s" + clusterSuffix)) {
                faults.add(loss);
            }
        }
        if (random.nextInt(8) == 0) {
            faults.add("quota=pods:" + (pods + random.nextInt(3)) + clusterSuffix + "@" + random.nextInt(1, 120) + "s+"
                    + random.nextInt(1, 600) + "s");
        }
        if (random.nextInt(8) == 0) {
            faults.add("edit=scale=" + random.nextInt(9) + clusterSuffix + "@" + random.nextInt(1, 120) + "s");
        }
    }

    @Override
    public List<RandomRelease> releases() {
        return List.of(this);
    }

    @Override
    public void createIn(SimulatedCluster cluster) {
        new GeneratedApp(NAMESPACE, APP, APP, image(APP, 1)).createIn(cluster.server());
    }

    @Override
    public List<String> describe() {
        return List.of(summary());
    }

    /** Whether a fault prevents the new version's pods from serving traffic. */
    boolean hasBrokenImage() {
        return faults.stream().anyMatch(fault -> fault.startsWith("broken-image"));
    }

    /** A human-readable summary for failure reports. */
    String summary() {
        return "pods " + replicas + ", batches " + spec.batches().sizes() + " "
                + spec.batches().spread() + " x" + spec.batches().maxParallel() + ", maxSurge "
                + spec.limits().maxSurge().orElse("from the Deployment") + ", maxUnavailable "
                + spec.limits().maxUnavailable().orElse("0") + ", soak "
                + spec.timing().soak().toSeconds() + " s, on failure "
                + spec.failures().onFailure()
                + (rejectedAt == Integer.MAX_VALUE ? "" : ", check " + rejectedAt + " fails") + ", faults " + faults
                + ", process crashes " + deaths;
    }
}
