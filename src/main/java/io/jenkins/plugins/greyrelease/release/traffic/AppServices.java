package io.jenkins.plugins.greyrelease.release.traffic;

import edu.umd.cs.findbugs.annotations.CheckForNull;
import io.fabric8.kubernetes.api.model.Service;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Distinguishes the Services of an app from the Services of other apps and from the Services that a release generated.
 *
 * @param candidates the Services that have a selector. Some of them can belong to other apps that share a label with
 *     this app's pods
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
     * Returns the app's own Services, which select the pods of both versions. This includes Services whose selector
     * this release has temporarily limited to one version.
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

    /** Returns the per-version copy that this release generated for one of the app's Services. */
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

    /**
     * Returns the Services whose selector this release has limited to one version. If an older version of this program
     * (format 2) started the release, these can include Services of other apps.
     */
    public List<Service> pinned() {
        return candidates.stream().filter(this::isPinned).toList();
    }

    /**
     * Whether this release has limited the Service's selector to one version. Older versions of this program (format 2)
     * did not mark such Services. An unmarked Service is recognised by its per-version copies, which those versions
     * always generated before they changed the selector.
     */
    private boolean isPinned(Service service) {
        return ServicePins.isMarked(service, release)
                || ServicePins.hash(service).isPresent()
                        && origins().contains(service.getMetadata().getName());
    }

    /** Returns 1 if a switched Service selects the new version, 0 if it selects the old one, and null if unknown. */
    @CheckForNull
    public Double switchedShare() {
        return pinned().stream()
                .flatMap(own -> generated(own, Track.CANARY).stream()
                        .map(canary -> ServicePins.hash(canary).equals(ServicePins.hash(own)) ? 1.0 : 0.0))
                .findFirst()
                .orElse(null);
    }

    /** The template hashes of the app's pods that are ready endpoints of this Service. */
    public Set<String> versionsBehind(Service service) {
        return endpoints.getOrDefault(service.getMetadata().getName(), Set.of());
    }

    /**
     * Whether the stable Service that was generated from this Service has endpoints of the new version. Once the canary
     * Service is deleted, the hash of that version is unknown, and the stable Service's selector decides.
     */
    public boolean hasNewPodsInStable(Service own) {
        Optional<String> hash = generated(own, Track.CANARY).flatMap(ServicePins::hash);
        return generated(own, Track.STABLE)
                .filter(stable -> hash.map(versionsBehind(stable)::contains)
                        .orElse(ServicePins.hash(stable).isEmpty()))
                .isPresent();
    }
}
