package io.jenkins.plugins.greyrelease.rehearsal.scene;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.jenkins.plugins.greyrelease.deploy.HelmChart;
import io.jenkins.plugins.greyrelease.manifest.WorkloadFields;
import io.jenkins.plugins.greyrelease.manifest.WorkloadKind;
import io.jenkins.plugins.greyrelease.rehearsal.deploy.ToolStep;
import io.jenkins.plugins.greyrelease.release.WorkloadPolicy;
import io.jenkins.plugins.greyrelease.simulator.apiserver.ApiServer;
import io.jenkins.plugins.greyrelease.step.AppName;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A release that the pipeline is expected to request, with the details that are known before the run.
 *
 * @param clusters names or {@code label:value} selectors; if empty, all clusters that run the app
 * @param container the container whose image changes, if the step specifies it
 * @param image the new image; empty if the step has a manifest or rolls back
 * @param manifest the new workload, if the step has a manifest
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
        WorkloadPolicy workload,
        List<String> clusters,
        Optional<String> container,
        Optional<String> image,
        Optional<HasMetadata> manifest,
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
            AppName app,
            List<String> clusters,
            Optional<String> container,
            Optional<String> image,
            Optional<HasMetadata> manifest) {
        this(
                namespace,
                app.name(),
                WorkloadPolicy.DEFAULT.with(app.kind()),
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

    /** Returns the app's workload, or empty if the cluster does not have it. */
    public Optional<HasMetadata> findIn(ApiServer server) {
        return server.find(workload.kind().kind(), namespace, app);
    }

    /** The images that the release introduces. */
    public List<String> newImages() {
        return image.map(List::of)
                .or(() -> manifest.map(each -> WorkloadFields.template(each).getSpec().getContainers().stream()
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

    ExpectedRelease with(HasMetadata rendered, InitialObjects earlier) {
        return new ExpectedRelease(
                namespace,
                app,
                workload,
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

    /** Returns the other workloads that the release can change. */
    public List<AppName> followers() {
        return Stream.concat(
                        tool.stream()
                                .flatMap(step -> step.workloads().stream())
                                .map(name -> new AppName(WorkloadKind.DEPLOYMENT, name)),
                        initial.objects().stream()
                                .flatMap(
                                        each -> WorkloadKind.of(each)
                                                .map(kind -> new AppName(
                                                        kind, each.getMetadata().getName()))
                                                .stream()))
                .filter(Predicate.not(new AppName(workload.kind(), app)::equals))
                .toList();
    }
}
