package io.jenkins.plugins.greyrelease.rehearsal.invariants;

import io.jenkins.plugins.greyrelease.release.ReleaseSpec;
import io.jenkins.plugins.greyrelease.release.workload.registry.WorkloadStrategies;
import io.jenkins.plugins.greyrelease.runtime.Scheduler;
import io.jenkins.plugins.greyrelease.simulator.apiserver.ApiServer;
import io.jenkins.plugins.greyrelease.simulator.apiserver.SimulatedApi;
import io.jenkins.plugins.greyrelease.simulator.apiserver.StoredChange;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The design's invariants, held against every change that the simulated API servers store. A cluster in which nothing
 * changes costs nothing.
 *
 * <p>Threads: that of the simulation only.
 */
public final class Invariants {
    private final Scheduler time;
    private final String replay;
    private final Violations violations;
    private final List<AppView> apps = new ArrayList<>();
    private final ExposureInvariant exposure = new ExposureInvariant(apps);
    private final List<Invariant> all;
    private final Map<ApiServer, AppIndex> servers = new IdentityHashMap<>();
    /** By server, then by namespace. */
    private final Map<SimulatedApi, Map<String, TrafficView>> traffic = new IdentityHashMap<>();

    private final List<WritesInvariant> writes = new ArrayList<>();
    private FailoverInvariants failovers;

    /**
     * @param replay the command that shows this run again, seed and all; stands in {@link #throwIfAny}'s message
     */
    public Invariants(Scheduler time, String replay) {
        this.time = time;
        this.replay = replay;
        this.violations = new Violations(time);
        this.all = List.of(
                new CapacityInvariant(),
                exposure,
                new EndsInvariant(),
                new IdentityInvariant(),
                new OneReleaseInvariant(),
                new NotAloneInvariant(),
                new AutoscalerInvariant());
    }

    /** Watches an app in a cluster from now on; its Deployment must be there, in the state before the release. */
    public void watch(ApiServer server, WatchedApp app) {
        AppView view = new AppView(server, app, time);
        apps.add(view);
        AppIndex known = servers.get(server);
        if (known == null) {
            AppIndex fresh = new AppIndex();
            server.observe(change -> fresh.touchedBy(change).forEach(each -> stored(each, change)));
            servers.put(server, fresh);
            known = fresh;
            watchTraffic(server);
        }
        known.add(view);
        traffic.get(server).computeIfAbsent(app.namespace(), namespace -> new TrafficView(server, namespace, time));
    }

    /** Watches from now on how failovers move the apps of these namespaces between the clusters. Call it once. */
    public void watchFailovers(List<ApiServer> clusters, Set<String> namespaces) {
        failovers = new FailoverInvariants(clusters, namespaces, violations);
    }

    /** The invariants of failovers; empty before {@link #watchFailovers}. */
    public Optional<FailoverInvariants> failovers() {
        return Optional.ofNullable(failovers);
    }

    private void watchTraffic(ApiServer server) {
        Map<String, TrafficView> namespaces = new HashMap<>();
        traffic.put(server, namespaces);
        server.observe(change -> {
            TrafficView view = namespaces.get(change.object().getMetadata().getNamespace());
            if (view != null) {
                view.stored(change, violations);
                OtherWorkloadsInvariant.changed(server, change, violations);
            }
        });
        WritesInvariant bound = new WritesInvariant(server.cluster(), time, violations);
        server.webhook(bound);
        server.observe(bound);
        writes.add(bound);
    }

    /** Whether a release has exceeded the bound on writes. It may never end, so the simulation should stop. */
    public boolean hasRunawayWrites() {
        return violations.count() > 0 && writes.stream().anyMatch(WritesInvariant::isExceeded);
    }

    /**
     * Allows a release of {@code app} to bring batch {@code batch} to this cluster; batch 1 is allowed from the
     * beginning. To be called where a batch is approved, by who answers the approval, not by the engine.
     */
    public void permit(String cluster, String app, int batch) {
        exposure.permit(cluster, app, batch);
    }

    /** Another release of {@code app} begins in all clusters; see {@link #began(String, String)}. */
    public void began(String app) {
        apps.forEach(view -> exposure.began(view.cluster(), app));
    }

    /** Another release of {@code app} begins here: what was allowed to the one before does not hold for it. */
    public void began(String cluster, String app) {
        exposure.began(cluster, app);
    }

    /** What is agreed for a release of an app that is watched in this cluster, from now on. */
    public void agreed(String cluster, ReleaseSpec spec) {
        apps.stream()
                .filter(view -> view.cluster().equals(cluster)
                        && view.app().namespace().equals(spec.namespace())
                        && view.app().name().equals(spec.app()))
                .forEach(view -> view.agreed(new WatchedApp(
                        spec.namespace(),
                        spec.app(),
                        WorkloadStrategies.DEFAULT
                                .limits(spec, view.first())
                                .surgeLimits()
                                .maxUnavailable(),
                        spec.timing().minReady().orElse(Duration.ZERO))));
    }

    /** A check that needs the end: to be called once, with the clusters that are listed as open. */
    public void ended(Set<String> open) {
        for (AppView app : apps) {
            if (!open.contains(app.cluster())) {
                ended(app);
            }
        }
    }

    /** The same check for one app in one cluster. */
    public void ended(String cluster, String app) {
        apps.stream()
                .filter(view ->
                        view.cluster().equals(cluster) && view.app().name().equals(app))
                .forEach(this::ended);
    }

    private void ended(AppView app) {
        all.forEach(each -> each.ended(app, violations.of(each.name(), app.cluster())));
        traffic.get(app.api()).get(app.app().namespace()).ended(violations);
    }

    /** What was violated so far. */
    public Violations violations() {
        return violations;
    }

    /**
     * Speaks, if anything was violated.
     *
     * @throws AssertionError with every violation kept, and the command to see it again
     */
    public void throwIfAny() {
        if (violations.count() > 0) {
            throw new AssertionError(violations.count() + " violations of the invariants. To see them again: " + replay
                    + violations.found().stream().map(each -> "\n  " + each).collect(Collectors.joining()));
        }
    }

    private void stored(AppView view, StoredChange<?> change) {
        view.see(change);
        if (view.concerns(change)) {
            for (Invariant each : all) {
                each.changed(view, change, violations.of(each.name(), view.cluster()));
            }
            view.took(change);
        }
    }
}
