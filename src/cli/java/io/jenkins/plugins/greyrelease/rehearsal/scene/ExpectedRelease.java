package io.jenkins.plugins.greyrelease.rehearsal.scene;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.jenkins.plugins.greyrelease.deploy.HelmChart;
import io.jenkins.plugins.greyrelease.rehearsal.deploy.ToolStep;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A release that the pipeline is expected to request, with the details that are known before the run.
 *
 * @param clusters names or {@code label:value} selectors; if empty, all clusters that run the app
 * @param container the container whose image changes, if the step specifies it
 * @param image the new image; empty if the step has a manifest or rolls back
 * @param manifest the new Deployment, if the step has a manifest
 * @param routes the routes whose weights the step sets, each in the form {@code HTTPRoute/cart}
 * @param hasConfigOrPatch whether the step releases configuration, a patch or all objects of the app. In that case, the
 *     image may stay the same
 * @param requiredConfigMap the ConfigMap that the new configuration replaces, if any. The app's pods must already use
 *     this ConfigMap
 * @param initial the objects that the clusters start with, if the step releases all objects of the app
 * @param tool the step, if Helm or a script applies the new version
 */
public record ExpectedRelease(
        String namespace,
        String app,
        List<String> clusters,
        Optional<String> container,
        Optional<String> image,
        Optional<Deployment> manifest,
        List<String> routes,
        boolean hasConfigOrPatch,
        Optional<String> requiredConfigMap,
        InitialObjects initial,
        Optional<ToolStep> tool) {
    public ExpectedRelease {
        clusters = List.copyOf(clusters);
        routes = List.copyOf(routes);
    }

    /** Creates a release that changes only the image or the manifest. */
    public ExpectedRelease(
            String namespace,
            String app,
            List<String> clusters,
            Optional<String> container,
            Optional<String> image,
            Optional<Deployment> manifest) {
        this(
                namespace,
                app,
                clusters,
                container,
                image,
                manifest,
                List.of(),
                false,
                Optional.empty(),
                InitialObjects.NONE,
                Optional.empty());
    }

    /** The app as {@code namespace/name}. */
    public String key() {
        return namespace + "/" + app;
    }

    /** The images that the release introduces. */
    public List<String> newImages() {
        return image.map(List::of)
                .or(() ->
                        manifest.map(deployment -> deployment.getSpec().getTemplate().getSpec().getContainers().stream()
                                .map(Container::getImage)
                                .toList()))
                .orElse(List.of());
    }

    /** Whether the release rolls back to an earlier version. */
    boolean rollsBack() {
        return newImages().isEmpty() && !hasConfigOrPatch;
    }

    Optional<HelmChart> chart() {
        return tool.map(ToolStep::tool).filter(HelmChart.class::isInstance).map(HelmChart.class::cast);
    }

    ExpectedRelease with(Deployment rendered, InitialObjects earlier) {
        return new ExpectedRelease(
                namespace,
                app,
                clusters,
                container,
                image,
                Optional.of(rendered),
                routes,
                hasConfigOrPatch,
                requiredConfigMap,
                earlier,
                tool);
    }

    /** Returns the other Deployments that the release can change. */
    public List<String> followers() {
        return Stream.concat(
                        tool.stream().flatMap(step -> step.workloads().stream()),
                        initial.objects().stream()
                                .filter(Deployment.class::isInstance)
                                .map(each -> each.getMetadata().getName()))
                .filter(name -> !name.equals(app))
                .toList();
    }
}
