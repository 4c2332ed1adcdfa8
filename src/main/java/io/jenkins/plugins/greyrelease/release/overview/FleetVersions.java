package io.jenkins.plugins.greyrelease.release.overview;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.jenkins.plugins.greyrelease.kube.Selector;
import io.jenkins.plugins.greyrelease.kube.fleet.Fleet;
import io.jenkins.plugins.greyrelease.manifest.WorkloadFields;
import io.jenkins.plugins.greyrelease.manifest.WorkloadKind;
import io.jenkins.plugins.greyrelease.release.state.ReleaseLabels;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import io.jenkins.plugins.greyrelease.release.version.ImageKeys;
import io.jenkins.plugins.greyrelease.runtime.Futures;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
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

    /** Queries all clusters. Never fails. */
    public static CompletableFuture<FleetVersions> of(Fleet fleet) {
        return FleetResponses.all(
                        fleet, member -> FleetResponses.workloads(member, Selector.EVERYTHING, OptionalReads.once())
                                .thenCompose(all -> Futures.all(all.stream()
                                        .map(each -> HeldOrigin.asRunning(member.cluster(), each))
                                        .toList())))
                .thenApply(responses -> new FleetVersions(
                        apps(responses.answers()),
                        List.copyOf(responses.answers().keySet()),
                        responses.errors()));
    }

    private static List<AppVersions> apps(Map<String, List<HasMetadata>> clusters) {
        return Stream.of(WorkloadKind.values())
                .flatMap(kind -> apps(kind, clusters).stream())
                .sorted(Comparator.comparing(AppVersions::key))
                .toList();
    }

    private static List<AppVersions> apps(WorkloadKind kind, Map<String, List<HasMetadata>> clusters) {
        Map<AppKey, Map<String, HasMetadata>> apps = new TreeMap<>();
        clusters.forEach((cluster, workloads) -> workloads.stream()
                .filter(each -> !each.getMetadata().getNamespace().startsWith(SYSTEM_NAMESPACE_PREFIX))
                .filter(each -> kind.kind().type().isInstance(each) && !Workloads.isCanary(each))
                .forEach(each -> apps.computeIfAbsent(AppKey.of(each), none -> new LinkedHashMap<>())
                        .put(cluster, each)));
        return apps.entrySet().stream()
                .map(app -> new AppVersions(app.getKey(), kind, versions(app.getValue())))
                .toList();
    }

    private static List<Version> versions(Map<String, HasMetadata> app) {
        Set<String> common = app.values().stream()
                .map(each -> containers(each).stream().map(Container::getName).collect(Collectors.toSet()))
                .reduce((one, other) -> one.stream().filter(other::contains).collect(Collectors.toSet()))
                .orElse(Set.of());
        Map<String, List<String>> images = new LinkedHashMap<>();
        app.forEach((cluster, workload) -> images.put(
                cluster,
                containers(workload).stream()
                        .filter(each -> common.contains(each.getName()))
                        .map(Container::getImage)
                        .toList()));
        ImageKeys same =
                new ImageKeys(images.values().stream().flatMap(List::stream).toList());
        Map<Set<String>, List<String>> groups = new LinkedHashMap<>();
        images.forEach((cluster, all) ->
                groups.computeIfAbsent(same.of(all), none -> new ArrayList<>()).add(cluster));
        return groups.values().stream()
                .sorted(Comparator.comparing((List<String> names) -> -names.size()))
                .map(names -> new Version(
                        images.get(names.get(0)),
                        names,
                        names.stream()
                                .filter(name -> !Workloads.label(app.get(name), ReleaseLabels.RELEASE)
                                        .isEmpty())
                                .toList()))
                .toList();
    }

    private static List<Container> containers(HasMetadata workload) {
        return WorkloadFields.template(workload).getSpec().getContainers();
    }
}
