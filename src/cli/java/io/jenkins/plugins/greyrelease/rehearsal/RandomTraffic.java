package io.jenkins.plugins.greyrelease.rehearsal;

import io.jenkins.plugins.greyrelease.manifest.Manifests;
import io.jenkins.plugins.greyrelease.plan.BatchSize;
import io.jenkins.plugins.greyrelease.plan.Spread;
import io.jenkins.plugins.greyrelease.rehearsal.scene.AssumedGateways;
import io.jenkins.plugins.greyrelease.release.Batches;
import io.jenkins.plugins.greyrelease.release.FailurePolicy;
import io.jenkins.plugins.greyrelease.release.PodLimits;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec;
import io.jenkins.plugins.greyrelease.release.Timing;
import io.jenkins.plugins.greyrelease.release.TrafficPolicy;
import io.jenkins.plugins.greyrelease.release.WorkloadPolicy;
import io.jenkins.plugins.greyrelease.runtime.Scheduler;
import io.jenkins.plugins.greyrelease.simulator.SimulatedCluster;
import io.jenkins.plugins.greyrelease.simulator.fault.ControllerProcess.CrashPoint;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.Collectors;

/**
 * A scenario with one or two releases that shift traffic. The releases run in a namespace that has several apps. The
 * scenario is generated from a seed, and the same seed gives the same scenario.
 */
final class RandomTraffic implements RandomScenario {
    /** The approximate number of API writes that one generated release makes. */
    private static final int WRITES = 45;

    private final RandomChoices random;
    private final RandomForms forms;
    private final RandomNamespace namespace;
    private final List<RandomRelease> releases = new ArrayList<>();
    private final List<RandomEdit> edits = new ArrayList<>();
    private final Duration secondStart;
    private final Duration endpointsLag;
    private final Duration controllersLag;

    RandomTraffic(long seed) {
        random = new RandomChoices(new SplittableRandom(seed));
        forms = RandomForms.of(seed);
        boolean routed = random.chance(90);
        namespace = new RandomNamespace(random, routed ? random.between(1, 3) : 0, forms);
        List<String> clusters = random.chance(5) ? List.of("c0", "c1") : List.of("c0");
        releases.add(release(RandomRelease.APP, clusters, routed));
        if (random.chance(20)) {
            releases.add(release(RandomNamespace.SECOND_APP, clusters, routed));
        }
        secondStart = Duration.ofSeconds(random.chance(30) ? 0 : random.between(1, 40));
        endpointsLag = Duration.ofMillis(random.chance(30) ? random.between(200, 3000) : 20);
        controllersLag = Duration.ofMillis(random.chance(20) ? random.between(50, 2000) : 1);
        List<String> editable = namespace.routes().stream()
                .filter(route -> !route.startsWith("ConfigMap"))
                .toList();
        while (!editable.isEmpty() && edits.size() < 2 && random.chance(30)) {
            edits.add(new RandomEdit(
                    random.pick(RandomEdit.Type.OF_ROUTES),
                    random.pick(editable),
                    Duration.ofMillis(random.between(0, 70_000))));
        }
        if (forms.elsewhere() && !editable.isEmpty() && random.chance(30)) {
            edits.add(new RandomEdit(
                    RandomEdit.Type.NARROW_GRANT, editable.get(0), Duration.ofMillis(random.between(0, 70_000))));
        }
    }

    private RandomRelease release(String app, List<String> clusters, boolean routed) {
        Map<String, Integer> replicas = new LinkedHashMap<>();
        clusters.forEach(cluster -> replicas.put(cluster, random.between(1, 3)));
        boolean blueGreen = random.chance(routed ? 20 : 90);
        boolean oneBatch = blueGreen || random.chance(15);
        List<BatchSize> batches =
                oneBatch ? List.of(new BatchSize.Rest()) : List.of(new BatchSize.Pods(1), new BatchSize.Rest());
        ReleaseSpec spec = new ReleaseSpec(
                app,
                RandomRelease.NAMESPACE,
                new ReleaseSpec.Change.Image(Optional.empty(), RandomRelease.image(app, 2)),
                clusters,
                new Batches(batches, blueGreen ? Spread.SEQUENCE : random.pick(List.of(Spread.values())), 1, false),
                PodLimits.DEFAULT.withLimits(Optional.empty(), Optional.of("0")),
                Timing.DEFAULT
                        .withProgressDeadline(Duration.ofMinutes(3))
                        .withSoak(Duration.ofSeconds(random.chance(20) ? 20 : 0)),
                FailurePolicy.DEFAULT,
                policy(blueGreen, batches.size(), routed),
                WorkloadPolicy.DEFAULT,
                false,
                List.of());
        int rejectedAt = random.chance(20) ? random.between(1, batches.size()) : Integer.MAX_VALUE;
        List<RandomRelease.Death> deaths = new ArrayList<>();
        while (deaths.size() < 2 && random.chance(35)) {
            deaths.add(new RandomRelease.Death(
                    true,
                    random.between(1, WRITES),
                    random.pick(List.of(CrashPoint.BEFORE, CrashPoint.AFTER)),
                    Duration.ofSeconds(random.between(0, 20))));
        }
        return new RandomRelease(replicas, spec, rejectedAt, faults(app), deaths);
    }

    private TrafficPolicy policy(boolean blueGreen, int batches, boolean routed) {
        List<String> routes = new ArrayList<>();
        if (forms.elsewhere() && routed) {
            routes.add(namespace.routes().get(0));
            namespace.routes().stream()
                    .skip(1)
                    .filter(route -> random.chance(30))
                    .forEach(routes::add);
        } else if (random.chance(10) && routed) {
            routes.add(namespace.routes().get(0));
        } else if (namespace.routes().stream().anyMatch(route -> route.startsWith("ConfigMap"))) {
            // A release uses a ConfigMap that holds proxy rules only if the release explicitly lists that ConfigMap as
            // a route.
            routes.addAll(namespace.routes().stream()
                    .filter(route -> route.startsWith("ConfigMap")
                            || route.equals(namespace.routes().get(0)))
                    .toList());
        }
        List<String> match = new ArrayList<>();
        while (match.size() < 2 && random.chance(routed ? 30 : 10)) {
            match.add(random.pick("header X-Canary: yes", "header X-Test: 1", "cookie canary: 1", "query canary: 1"));
        }
        boolean weights = !blueGreen && random.chance(65);
        boolean users = !blueGreen && random.chance(25);
        return new TrafficPolicy(
                true,
                routes,
                weights ? shares(batches, List.of(0, 5, 100, 333, 500), List.of(1000, 1000, 500)) : List.of(),
                match.stream().distinct().toList(),
                users ? random.pick("cookie uid", "header X-User-Id") : "",
                users && random.chance(20),
                false,
                users ? shares(batches, List.of(0, 1, 10, 50), List.of(100, 50)) : List.of(),
                !blueGreen && random.chance(10) ? 5 : 0,
                blueGreen,
                "",
                "");
    }

    private List<Integer> shares(int batches, List<Integer> first, List<Integer> last) {
        return batches == 1 ? List.of(random.pick(last)) : List.of(random.pick(first), random.pick(last));
    }

    /** Generates faults only for the first release, because a fault applies to a whole cluster. */
    private List<String> faults(String app) {
        List<String> faults = new ArrayList<>();
        if (app.equals(RandomRelease.APP)) {
            if (random.chance(10)) {
                faults.add(random.pick(
                        "broken-image:never-ready",
                        "broken-image:crashes-after=" + random.between(5, 40) + "s",
                        "slow-start=20s"));
            }
            if (random.chance(20)) {
                faults.add(random.pick("errors=409:20%", "errors=500:1%", "errors=timeout:5%", "slow-api=300ms"));
            }
        }
        return faults;
    }

    @Override
    public List<RandomRelease> releases() {
        return releases;
    }

    @Override
    public void createIn(SimulatedCluster cluster) {
        cluster.apply(Manifests.parse("generated.yaml", namespace.manifests(), RandomRelease.NAMESPACE));
        AssumedGateways.fill(cluster);
    }

    @Override
    public void start(SimulatedCluster cluster, Scheduler time) {
        cluster.controllers().endpointsDelay(() -> endpointsLag);
        cluster.controllers().thinkTime(() -> controllersLag);
        edits.forEach(edit -> time.after(edit.at(), edit.prepare(cluster.server())));
    }

    @Override
    public Duration timeLimit() {
        return Duration.ofMinutes(40);
    }

    @Override
    public Duration secondStart() {
        return secondStart;
    }

    @Override
    public boolean mayStopRelease() {
        return releases.size() > 1
                || edits.stream().anyMatch(edit -> edit.type().mayStopRelease());
    }

    @Override
    public boolean mayLoseRequests() {
        return edits.stream()
                .anyMatch(edit -> edit.type() == RandomEdit.Type.NARROW_GRANT || namespace.hasLimitedGrant());
    }

    @Override
    public List<String> describe() {
        List<String> lines = new ArrayList<>();
        lines.add(releases.stream()
                        .map(release -> release.spec().app() + ": " + release.summary() + ", "
                                + release.spec().traffic())
                        .collect(Collectors.joining("; after " + secondStart.toSeconds() + " s "))
                + "; endpoints lag " + endpointsLag.toMillis() + " ms, controllers lag " + controllersLag.toMillis()
                + " ms, edits " + edits);
        lines.addAll(namespace.manifests().lines().toList());
        return lines;
    }
}
