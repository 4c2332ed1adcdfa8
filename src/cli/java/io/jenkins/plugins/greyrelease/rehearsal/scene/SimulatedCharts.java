package io.jenkins.plugins.greyrelease.rehearsal.scene;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.jenkins.plugins.greyrelease.deploy.DeployException;
import io.jenkins.plugins.greyrelease.deploy.HelmChart;
import io.jenkins.plugins.greyrelease.deploy.HelmRevision;
import io.jenkins.plugins.greyrelease.manifest.ManifestException;
import io.jenkins.plugins.greyrelease.manifest.ManifestSet;
import io.jenkins.plugins.greyrelease.manifest.Manifests;
import io.jenkins.plugins.greyrelease.manifest.ObjectContent;
import io.jenkins.plugins.greyrelease.manifest.PodTemplateField;
import io.jenkins.plugins.greyrelease.rehearsal.deploy.HelmTemplate;
import io.jenkins.plugins.greyrelease.rehearsal.deploy.SimulatedHelm;
import io.jenkins.plugins.greyrelease.rehearsal.deploy.ToolStep;
import io.jenkins.plugins.greyrelease.release.PodImages;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import io.jenkins.plugins.greyrelease.runtime.Hashes;
import io.jenkins.plugins.greyrelease.simulator.apiserver.ApiServer;
import io.jenkins.plugins.greyrelease.step.release.CanaryBatchArgs;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;

/** Renders the charts of a rehearsal, and installs their earlier versions. */
public final class SimulatedCharts {
    private final HelmTemplate helm = new HelmTemplate();
    private final Optional<Manifests> manifests;

    /** @param manifests the objects that the user has specified for the clusters */
    SimulatedCharts(Optional<Manifests> manifests) {
        this.manifests = manifests;
    }

    /**
     * Renders a chart, or generates a substitute if that is impossible here.
     *
     * @param image the step's image, with its digest once it is pinned
     * @throws DeployException if the chart or its values are invalid
     */
    public HelmRevision render(
            ToolStep step, HelmChart chart, ApiServer server, Optional<String> image, Consumer<String> assumed) {
        return helm.render(step, chart, server.kubernetes(), assumed).orElseGet(() -> generated(step, chart, image));
    }

    private HelmRevision generated(ToolStep step, HelmChart chart, Optional<String> image) {
        CanaryBatchArgs args = step.args();
        // Steps with different values release different versions.
        String tag = ":chart-"
                + Hashes.sha256(((HelmChart) step.tool()).arguments().toString())
                        .substring(0, 6);
        GeneratedApp app = new GeneratedApp(
                args.workload().kind(),
                args.namespace(),
                args.app(),
                args.container().orElse(args.app()),
                image.orElse(args.app() + tag),
                Optional.empty());
        List<HasMetadata> objects = specified(app.workload())
                .map(own -> List.of(PodTemplateField.replaced(
                        own,
                        template -> step.withImage(
                                own,
                                image.orElseGet(() ->
                                        PodImages.repository(PodImages.released(args.app(), Optional.empty(), template))
                                                + tag)))))
                .orElseGet(() -> app.objects().stream()
                        .map(each -> specified(each).orElse(each))
                        .toList());
        return new HelmRevision(HelmTemplate.revision(
                args.namespace(), chart, objects.stream().map(ObjectContent::of).toList()));
    }

    /** Returns the user's own version of an object. */
    private Optional<HasMetadata> specified(HasMetadata object) {
        return manifests.stream()
                .flatMap(all -> all.objects().stream())
                .filter(each -> Workloads.named(each).equals(Workloads.named(object))
                        && Objects.equals(
                                each.getMetadata().getNamespace(),
                                object.getMetadata().getNamespace()))
                .findFirst();
    }

    /** Completes a release with the objects of its chart in one cluster. */
    ExpectedRelease expectedIn(ApiServer server, ExpectedRelease release) {
        HelmChart chart = release.chart().orElseThrow().in(server.cluster(), release.image());
        try {
            ManifestSet rendered = new ManifestSet(
                    chart.chart(),
                    render(release.tool().orElseThrow(), chart, server, release.image(), text -> {})
                            .objects());
            return rendered.app(release.app())
                    .filter(app -> release.workload().kind().kind().type().isInstance(app)
                            && !PodTemplateField.containers(app).isEmpty())
                    .map(app ->
                            release.with(app, InitialObjects.ofChart(server.cluster(), rendered, app, release.image())))
                    .orElse(release);
        } catch (DeployException e) {
            // The step reports the error.
            return release;
        }
    }

    /**
     * Installs the earlier version as revision 1, unless the cluster is left for the step's {@code install}. Objects
     * from the user's manifests become part of that revision.
     */
    void install(ApiServer server, ExpectedRelease release) {
        HelmChart chart = release.chart().orElseThrow();
        SimulatedHelm installed = new SimulatedHelm(server, release.namespace(), chart.release());
        boolean isFirstInstall = manifests.isPresent()
                && release.manifest().flatMap(this::specified).isEmpty()
                && release.tool()
                        .flatMap(step -> step.args().tool())
                        .orElseThrow()
                        .installs();
        if (isFirstInstall || installed.history().latest().isPresent()) {
            return;
        }
        ObjectNode json = HelmTemplate.revision(
                release.namespace(),
                chart,
                release.initial().objects().stream()
                        .map(each -> ObjectContent.of(specified(each).orElse(each)))
                        .toList());
        json.withObject("/chart/metadata").put("version", "before");
        try {
            installed.upgrade(new HelmRevision(json));
        } catch (DeployException e) {
            throw new ManifestException(List.of("cannot install " + chart + ": " + e.getMessage()));
        }
    }
}
