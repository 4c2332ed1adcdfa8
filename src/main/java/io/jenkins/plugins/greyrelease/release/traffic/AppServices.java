package io.jenkins.plugins.greyrelease.release.traffic;

import io.fabric8.kubernetes.api.model.Service;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Distinguishes the Services of an app from those of other apps and from those that a release generated.
 *
 * @param candidates Services with a selector. A candidate does not belong to the app merely because it shares a label
 *     with the app's pods
 * @param podLabels the labels common to the pods of both versions
 * @param endpoints for each Service name, the template hashes of the app's pods that are ready endpoints
 */
public record AppServices(
        String release, List<Service> candidates, Map<String, String> podLabels, Map<String, Set<String>> endpoints) {
    public AppServices {
        candidates = List.copyOf(candidates);
        podLabels = Map.copyOf(podLabels);
        endpoints = Map.copyOf(endpoints);
    }

    /**
     * The user's Services that select the pods of both versions, or would do so if this release had not pinned their
     * selectors.
     */
    public List<Service> own() {
        return candidates.stream()
                .filter(service -> !VersionServices.isGenerated(service))
                .filter(service -> ServicePins.hash(service).isEmpty() || isPinned(service))
                .filter(service -> matchesPods(ServicePins.selector(service)))
                .toList();
    }

    boolean matchesPods(Map<String, String> selector) {
        return podLabels.entrySet().containsAll(selector.entrySet());
    }

    /** The Services that this release generated. */
    public List<Service> generated() {
        return candidates.stream()
                .filter(service -> VersionServices.isGeneratedBy(service, release))
                .toList();
    }

    /** The Service that this release generated from a Service for one version. */
    public Optional<Service> generated(Service own, Track track) {
        String name = names().of(own.getMetadata().getName(), track);
        return generated().stream()
                .filter(service -> service.getMetadata().getName().equals(name))
                .findFirst();
    }

    /** The names of the Services from which this release generated per-version Services. */
    Set<String> origins() {
        return generated().stream()
                .map(service -> names().origin(service.getMetadata().getName()))
                .collect(Collectors.toSet());
    }

    private VersionNames names() {
        return new VersionNames(release, Set.of());
    }

    /** The Services that this release pinned to one version. In format 2, these can belong to other apps. */
    public List<Service> pinned() {
        return candidates.stream().filter(this::isPinned).toList();
    }

    /** Format 2 did not mark pinned Services, but it always generated per-version Services before pinning. */
    private boolean isPinned(Service service) {
        return ServicePins.isMarked(service, release)
                || ServicePins.hash(service).isPresent()
                        && origins().contains(service.getMetadata().getName());
    }

    /** The template hashes of the app's pods that are ready endpoints of this Service. */
    public Set<String> versionsBehind(Service service) {
        return endpoints.getOrDefault(service.getMetadata().getName(), Set.of());
    }
}
