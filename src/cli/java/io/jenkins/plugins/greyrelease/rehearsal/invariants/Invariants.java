package io.jenkins.plugins.greyrelease.rehearsal.invariants;

import edu.umd.cs.findbugs.annotations.CheckForNull;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apps.DaemonSet;
import io.jenkins.plugins.greyrelease.deploy.DeployScripts;
import io.jenkins.plugins.greyrelease.deploy.DeployTool;
import io.jenkins.plugins.greyrelease.deploy.HelmChart;
import io.jenkins.plugins.greyrelease.manifest.WorkloadFields;
import io.jenkins.plugins.greyrelease.manifest.WorkloadKind;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec;
import io.jenkins.plugins.greyrelease.release.objects.KeptObject;
import io.jenkins.plugins.greyrelease.release.workload.registry.WorkloadStrategies;
import io.jenkins.plugins.greyrelease.runtime.CountText;
import io.jenkins.plugins.greyrelease.runtime.Scheduler;
import io.jenkins.plugins.greyrelease.simulator.apiserver.ApiServer;
import io.jenkins.plugins.greyrelease.simulator.apiserver.SimulatedApi;
import io.jenkins.plugins.greyrelease.simulator.apiserver.StoredChange;
import java.time.Duration;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Checks the invariants from the design document whenever a simulated API server stores a change. The checks cost
 * nothing for a cluster in which nothing changes.
 *
 * <p>Use this class only on the simulation thread.
 */
public final class Invariants {
    private final Scheduler time;
    private final String replay;
    private final Violations violations;
    private final List<AppView> apps = new ArrayList<>();
    private final ExposureInvariant exposure = new ExposureInvariant(apps);
    private final IdentityInvariant identity = new IdentityInvariant();
    private final List<Invariant> all;
    private final Map<ApiServer, AppIndex> servers = new IdentityHashMap<>();
    /** The traffic views, keyed by API server and then by namespace. */
    private final Map<SimulatedApi, Map<String, TrafficView>> traffic = new IdentityHashMap<>();

    private final List<WritesInvariant> writes = new ArrayList<>();
    /** The checks of StatefulSets and DaemonSets, by cluster. */
    private final Map<String, List<InPlaceInvariants>> inPlace = new TreeMap<>();

    private FailoverInvariants failovers;

    /**
     * @param replay the command that repeats this run, including its seed; it appears in the message of
     *     {@link #throwIfAny}
     */
    public Invariants(Scheduler time, String replay) {
        this.time = time;
        this.replay = replay;
        this.violations = new Violations(time);
        this.all = List.of(
                new CapacityInvariant(),
                exposure,
                new FinalStateInvariant(),
                identity,
                new OneReleaseInvariant(),
                new ExternalEditsInvariant(),
                new AutoscalerInvariant(),
                new HoldInvariant(),
                new RecreateInvariant());
    }

    /** Starts watching an app in a cluster. The Deployment must exist, and the release must not have changed it yet. */
    public void watch(ApiServer server, WatchedApp app) {
        AppView view = new AppView(server, app, time);
        apps.add(view);
        index(server, app.namespace()).add(view);
    }

    /** Like {@link #watch}, for any kind of workload. {@link #agreed} sets the limits. */
    public void watchWorkload(ApiServer server, HasMetadata workload) {
        String namespace = workload.getMetadata().getNamespace();
        String name = workload.getMetadata().getName();
        WorkloadKind kind = WorkloadKind.of(workload).orElseThrow();
        if (!kind.updatesInPlace()) {
            watch(server, new WatchedApp(namespace, name, "0", Duration.ZERO));
            return;
        }
        index(server, namespace);
        // A violation already names its cluster.
        Consumer<String> report = text ->
                violations.add("in-place", server.cluster(), text.substring((server.cluster() + ": ").length()));
        inPlace.computeIfAbsent(server.cluster(), cluster -> new ArrayList<>())
                .add(new InPlaceInvariants(server, kind.kind(), namespace, name, 1, report));
    }

    /** Starts watching a cluster and a namespace, unless they are already watched. */
    private AppIndex index(ApiServer server, String namespace) {
        AppIndex known = servers.get(server);
        if (known == null) {
            AppIndex index = new AppIndex();
            server.observe(change ->
                    index.touchedBy(change).forEach(each -> onChange(each, ManifestWrites.attributed(change))));
            servers.put(server, index);
            known = index;
            watchTraffic(server);
        }
        traffic.get(server).computeIfAbsent(namespace, same -> new TrafficView(server, namespace, time));
        return known;
    }

    /** Starts watching how failovers move the apps of these namespaces between the clusters. Call it once. */
    public void watchFailovers(List<ApiServer> clusters, Set<String> namespaces) {
        failovers = new FailoverInvariants(clusters, namespaces, violations);
    }

    /** The invariants of failovers; empty before {@link #watchFailovers}. */
    public Optional<FailoverInvariants> failovers() {
        return Optional.ofNullable(failovers);
    }

    private void watchTraffic(ApiServer server) {
        Map<String, TrafficView> namespaces = new TreeMap<>();
        traffic.put(server, namespaces);
        server.observe(stored -> {
            ObjectsInvariant.changed(server, stored, violations);
            StoredChange<?> change = ManifestWrites.attributed(stored);
            String namespace = change.object().getMetadata().getNamespace();
            TrafficView view = namespace == null ? null : namespaces.get(namespace);
            if (TrafficObject.reachesOtherNamespaces(change.kind())) {
                namespaces.values().forEach(each -> each.stored(change, violations));
            } else if (view != null) {
                view.stored(change, violations);
            }
            if (view != null) {
                OtherWorkloadsInvariant.changed(server, change, violations);
            }
        });
        WritesInvariant bound = new WritesInvariant(server.cluster(), time, violations);
        server.webhook(bound);
        server.observe(bound);
        writes.add(bound);
    }

    /**
     * Whether a release has made more API writes than allowed. Such a release might never end, so the caller should
     * stop the simulation.
     */
    public boolean hasRunawayWrites() {
        return violations.count() > 0 && writes.stream().anyMatch(WritesInvariant::isExceeded);
    }

    /**
     * Allows a release of {@code app} to start batch {@code batch} in this cluster. Batch 1 is always allowed. This
     * method must be called by the code that grants the approval. The release engine under test must not call it.
     */
    public void permit(String cluster, String app, int batch) {
        exposure.permit(cluster, app, batch);
    }

    /**
     * Called when a new release of {@code app} starts in all clusters. The approvals of the previous release no longer
     * apply.
     */
    public void releaseStarted(String app) {
        apps.forEach(view -> exposure.reset(view.cluster(), app));
    }

    /**
     * Called when a new release of {@code app} starts in this cluster. The approvals of the previous release no longer
     * apply.
     */
    public void onReleaseStarted(String cluster, String app) {
        exposure.reset(cluster, app);
    }

    /**
     * Sets the limits that the invariants check for an app in this cluster. The limits, such as {@code maxUnavailable},
     * come from the release's spec.
     */
    public void agreed(String cluster, ReleaseSpec spec) {
        if (spec.change().code().orElse(null) instanceof ReleaseSpec.Change.PerCluster) {
            identity.perCluster();
        }
        inPlace.getOrDefault(cluster, List.of()).stream()
                .filter(each -> each.workload() instanceof DaemonSet && isReleasedBy(spec, cluster, each.workload()))
                .forEach(each -> each.allow(allowedUnavailable(spec, each.workload())));
        apps.stream()
                .filter(view -> view.cluster().equals(cluster)
                        && view.app().namespace().equals(spec.namespace())
                        && isReleasedBy(spec, view))
                .forEach(view -> view.agreed(new WatchedApp(
                        spec.namespace(),
                        view.app().name(),
                        WorkloadStrategies.DEFAULT
                                .limits(spec, view.first())
                                .surgeLimits()
                                .maxUnavailable(),
                        spec.timing().minReady().orElse(Duration.ZERO))));
    }

    /** Rounds a percentage up, as the DaemonSet controller does. */
    private static int allowedUnavailable(ReleaseSpec spec, HasMetadata daemonSet) {
        String amount = WorkloadStrategies.ALL
                .of(daemonSet)
                .limits(spec, daemonSet)
                .surgeLimits()
                .maxUnavailable();
        int number = Integer.parseInt(amount.replace("%", ""));
        return Math.max(1, amount.endsWith("%") ? (number * WorkloadFields.replicas(daemonSet) + 99) / 100 : number);
    }

    private static boolean isReleasedBy(ReleaseSpec spec, AppView view) {
        return isReleasedBy(spec, view.cluster(), view.first())
                || spec.isRollback() && wasAppliedBy(spec, view.stable().orElse(null));
    }

    /** Whether the workload is the release's app, or can be released together with it. */
    private static boolean isReleasedBy(ReleaseSpec spec, String cluster, HasMetadata workload) {
        String name = workload.getMetadata().getName();
        return workload.getMetadata().getNamespace().equals(spec.namespace())
                && (name.equals(spec.app())
                        || spec.change().in(cluster) instanceof ReleaseSpec.Change.Apply apply
                                && apply.manifests().app(name).isPresent()
                        || spec.change().in(cluster) instanceof ReleaseSpec.Change.Delegated delegated
                                && isDeployedBy(delegated.tool(), workload)
                        || spec.isRollback() && wasAppliedBy(spec, workload));
    }

    private static boolean wasAppliedBy(ReleaseSpec spec, @CheckForNull HasMetadata workload) {
        return ManifestWrites.appliedBy(workload).startsWith(spec.app() + "/");
    }

    private static boolean isDeployedBy(DeployTool tool, HasMetadata workload) {
        return tool instanceof HelmChart chart
                ? KeptObject.belongsTo(chart.release(), workload)
                : ((DeployScripts) tool)
                        .workloads()
                        .contains(workload.getMetadata().getName());
    }

    /**
     * Checks the final state of each cluster that is not listed in {@code open}. That set names the clusters in which
     * the release is unfinished. Call this method once.
     */
    public void ended(Set<String> open) {
        for (AppView app : apps) {
            if (!open.contains(app.cluster())) {
                ended(app);
            }
        }
    }

    /** Runs the checks of the final state for one app in one cluster. */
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

    /** The violations so far. */
    public Violations violations() {
        return violations;
    }

    /**
     * @throws AssertionError if any invariant was violated. The message lists the violations that were stored, and the
     *     command that reproduces them
     */
    public void throwIfAny() {
        if (violations.count() > 0) {
            throw new AssertionError(CountText.of(violations.count(), "invariant violation")
                    + ". To reproduce the failure, run: " + replay
                    + violations.found().stream().map(each -> "\n  " + each).collect(Collectors.joining()));
        }
    }

    private void onChange(AppView view, StoredChange<?> change) {
        view.see(change);
        if (view.concerns(change)) {
            for (Invariant each : all) {
                each.changed(view, change, violations.of(each.name(), view.cluster()));
            }
            view.afterChecks(change);
        }
    }
}
