package io.jenkins.plugins.greyrelease.rehearsal.scene;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import java.util.List;
import java.util.Optional;

/**
 * What one release step of a pipeline will ask of the clusters, as far as this shows before it runs.
 *
 * @param clusters names or {@code label:value}; empty: all that run the app
 * @param container whose image changes, if the step says so
 * @param image the new one; empty if the step brings a manifest or rolls back
 * @param manifest the new Deployment, if the step brings one
 * @param routes those whose weights it sets, each as {@code HTTPRoute/cart}
 * @param more whether the step brings configuration or a patch, with which the image may stay
 * @param reads the ConfigMap that the app's pods must read for that already; empty: none
 */
public record ExpectedRelease(
        String namespace,
        String app,
        List<String> clusters,
        Optional<String> container,
        Optional<String> image,
        Optional<Deployment> manifest,
        List<String> routes,
        boolean more,
        Optional<String> reads) {
    public ExpectedRelease {
        clusters = List.copyOf(clusters);
        routes = List.copyOf(routes);
    }

    /** One that leaves all but the image or the manifest alone. */
    public ExpectedRelease(
            String namespace,
            String app,
            List<String> clusters,
            Optional<String> container,
            Optional<String> image,
            Optional<Deployment> manifest) {
        this(namespace, app, clusters, container, image, manifest, List.of(), false, Optional.empty());
    }

    /** Its app, {@code namespace/name}. */
    public String key() {
        return namespace + "/" + app;
    }

    /** The images that are new with it. */
    List<String> newImages() {
        return image.map(List::of)
                .or(() ->
                        manifest.map(deployment -> deployment.getSpec().getTemplate().getSpec().getContainers().stream()
                                .map(Container::getImage)
                                .toList()))
                .orElse(List.of());
    }

    /** Whether it rolls back to an earlier version. */
    boolean goesBack() {
        return newImages().isEmpty() && !more;
    }
}
