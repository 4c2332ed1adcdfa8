package io.jenkins.plugins.greyrelease.release.overview;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.jenkins.plugins.greyrelease.kube.Selector;
import io.jenkins.plugins.greyrelease.kube.fleet.Fleet;
import io.jenkins.plugins.greyrelease.kube.fleet.FleetMember;
import io.jenkins.plugins.greyrelease.manifest.WorkloadFields;
import io.jenkins.plugins.greyrelease.manifest.WorkloadKind;
import io.jenkins.plugins.greyrelease.release.state.ReleaseLabels;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import io.jenkins.plugins.greyrelease.release.version.ImageKeys;
import io.jenkins.plugins.greyrelease.runtime.Futures;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/**
 * The version of each app in each cluster.
 *
 * @param apps sorted by name
 * @param clusters the clusters that responded
 * @param errors the error for each cluster that did not respond. The data of these clusters is missing
 */
public record FleetVersions(List<AppVersions> apps, List<String> clusters, Map<String, String> errors) {
    /** System namespaces are skipped, because Kubernetes components differ between clusters. */
    private static final String SYSTEM_NAMESPACE_PREFIX = "kube-";

    public FleetVersions {
        apps = List.copyOf(apps);
        clusters = List.copyOf(clusters);
    }

    /**
     * The versions of one app.
     *
     * @param versions the app's versions; the version that runs in the most clusters comes first
     */
    public record AppVersions(AppKey key, WorkloadKind kind, List<Version> versions) {
        public AppVersions {
            versions = List.copyOf(versions);
        }

        /** Returns the app as {@code --app} accepts it. */
        public String title() {
            return key.describe(kind);
        }

        /** Whether clusters run different versions. */
        public boolean drifts() {
            return versions.size() > 1;
        }
    }

    /**
     * One version of an app.
     *
     * @param images the image references, taken from one of the clusters. Only containers that the app has in every
     *     cluster are included
     * @param clusters the clusters that run this version
     * @param releasing the subset of {@code clusters} in which a release of the app is in progress
     */
    public record Version(List<String> images, List<String> clusters, List<String> releasing) {
        public Version {
            images = List.copyOf(images);
            clusters = List.copyOf(clusters);
            releasing = List.copyOf(releasing);
        }
    }

    /**
     * An app as it runs in one cluster.
     *
     * @param images the image of each container, by container name, in the order of the pod template
     * @param releasing whether a release of the app is in progress in the cluster
     */
    public record DeployedApp(AppKey key, WorkloadKind kind, Map<String, String> images, boolean releasing) {
        private static DeployedApp of(HasMetadata workload) {
            Map<String, String> images = new LinkedHashMap<>();
            WorkloadFields.template(workload)
                    .getSpec()
                    .getContainers()
                    .forEach(each -> images.put(each.getName(), each.getImage()));
            return new DeployedApp(
                    AppKey.of(workload),
                    WorkloadKind.of(workload).orElseThrow(),
                    Collections.unmodifiableMap(images),
                    !Workloads.label(workload, ReleaseLabels.RELEASE).isEmpty());
        }
    }

    /** Queries all clusters. Never fails. */
    public static CompletableFuture<FleetVersions> of(Fleet fleet) {
        return FleetResponses.all(fleet, FleetVersions::read)
                .thenApply(responses -> new FleetVersions(
                        compare(responses.answers()),
                        List.copyOf(responses.answers().keySet()),
                        responses.errors()));
    }

    /** Reads the apps of one cluster. Fails if the cluster does not respond. */
    public static CompletableFuture<List<DeployedApp>> read(FleetMember member) {
        return FleetResponses.workloads(member, Selector.EVERYTHING, OptionalReads.once())
                .thenCompose(all -> Futures.all(all.stream()
                        .map(each -> HeldOrigin.asRunning(member.cluster(), each))
                        .toList()))
                .thenApply(all -> all.stream()
                        .filter(each -> !each.getMetadata().getNamespace().startsWith(SYSTEM_NAMESPACE_PREFIX))
                        .filter(each -> !Workloads.isCanary(each))
                        .map(DeployedApp::of)
                        .toList());
    }

    /**
     * Groups the clusters of each app by version.
     *
     * @param clusters the apps, by cluster
     * @return the apps, sorted by name
     */
    public static List<AppVersions> compare(Map<String, List<DeployedApp>> clusters) {
        return Stream.of(WorkloadKind.values())
                .flatMap(kind -> compare(kind, clusters))
                .sorted(Comparator.comparing(AppVersions::key))
                .toList();
    }

    private static Stream<AppVersions> compare(WorkloadKind kind, Map<String, List<DeployedApp>> clusters) {
        Map<AppKey, Map<String, DeployedApp>> apps = new LinkedHashMap<>();
        clusters.forEach((cluster, deployed) -> deployed.stream()
                .filter(each -> each.kind() == kind)
                .forEach(each -> apps.computeIfAbsent(each.key(), none -> new LinkedHashMap<>())
                        .put(cluster, each)));
        return apps.entrySet().stream().map(app -> new AppVersions(app.getKey(), kind, versions(app.getValue())));
    }

    private static List<Version> versions(Map<String, DeployedApp> app) {
        Set<String> common =
                new HashSet<>(app.values().iterator().next().images().keySet());
        app.values().forEach(each -> common.retainAll(each.images().keySet()));
        Map<String, List<String>> images = new LinkedHashMap<>();
        app.forEach((cluster, deployed) -> images.put(
                cluster,
                deployed.images().entrySet().stream()
                        .filter(each -> common.contains(each.getKey()))
                        .map(Map.Entry::getValue)
                        .toList()));
        ImageKeys same = new ImageKeys(
                images.values().stream().flatMap(List::stream).distinct().toList());
        // Most clusters run the same images, and parsing a reference is the slowest part of the comparison.
        Map<List<String>, Set<String>> keys = new HashMap<>();
        Map<Set<String>, List<String>> groups = new LinkedHashMap<>();
        images.forEach(
                (cluster, all) -> groups.computeIfAbsent(keys.computeIfAbsent(all, same::of), none -> new ArrayList<>())
                        .add(cluster));
        return groups.values().stream()
                .sorted(Comparator.comparing((List<String> names) -> -names.size()))
                .map(names -> new Version(
                        images.get(names.get(0)),
                        names,
                        names.stream().filter(name -> app.get(name).releasing()).toList()))
                .toList();
    }
}
