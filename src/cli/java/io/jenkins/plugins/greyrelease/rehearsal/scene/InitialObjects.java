package io.jenkins.plugins.greyrelease.rehearsal.scene;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.manifest.KnownKinds;
import io.jenkins.plugins.greyrelease.manifest.ManifestSet;
import io.jenkins.plugins.greyrelease.manifest.Manifests;
import io.jenkins.plugins.greyrelease.manifest.PodTemplateField;
import io.jenkins.plugins.greyrelease.manifest.WorkloadFields;
import io.jenkins.plugins.greyrelease.manifest.WorkloadKind;
import io.jenkins.plugins.greyrelease.release.PodImages;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec;
import io.jenkins.plugins.greyrelease.simulator.SimulatedCluster;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The objects that a simulated cluster has before a release of manifests or a chart: the objects of
 * the release at an earlier version.
 *
 * @param cluster the only cluster that the objects are for, if the release's path differs by cluster
 * @param objects none if the app is generated instead. Only a chart has kinds that the simulator does not serve
 */
public record InitialObjects(Optional<String> cluster, List<HasMetadata> objects) {
    static final InitialObjects NONE = new InitialObjects(Optional.empty(), List.of());

    public InitialObjects {
        objects = List.copyOf(objects);
    }

    /**
     * Derives the earlier version. The released image gets the tag {@code before}. If the step sets no image, the
     * containers of the app's workload get that tag.
     */
    static InitialObjects before(Optional<String> cluster, ReleaseSpec.Change.Apply change, Optional<String> image) {
        HasMetadata app = change.manifests().app(change.app()).orElseThrow();
        List<String> released = image.map(List::of)
                .orElseGet(() -> WorkloadFields.template(app).getSpec().getContainers().stream()
                        .map(Container::getImage)
                        .toList());
        List<HasMetadata> objects = earlier(
                change.manifests(), released, each -> image.isPresent() ? ManifestSet.isWorkload(each) : each == app);
        objects.removeIf(each -> kind(each).isEmpty());
        return new InitialObjects(cluster, objects);
    }

    /**
     * Derives the earlier version of a chart. If the step sets no image, the workloads with the app's image change.
     */
    static InitialObjects ofChart(String cluster, ManifestSet chart, HasMetadata app, Optional<String> image) {
        List<String> released = PodImages.of(WorkloadFields.template(app)).stream()
                .filter(each -> image.isEmpty() || PodImages.path(each).equals(PodImages.path(image.get())))
                .toList();
        return new InitialObjects(
                Optional.of(cluster),
                earlier(
                        chart,
                        released,
                        each -> image.isPresent()
                                ? ManifestSet.isWorkload(each)
                                : WorkloadKind.of(each).isPresent()));
    }

    private static List<HasMetadata> earlier(ManifestSet set, List<String> released, Predicate<HasMetadata> mayChange) {
        List<HasMetadata> objects = new ArrayList<>();
        for (HasMetadata object : set.objects()) {
            boolean changes = mayChange.test(object)
                    && PodTemplateField.containers(object).stream()
                            .anyMatch(each -> released.contains(each.getImage()));
            if (!changes) {
                objects.add(object);
            } else if (!(object instanceof Job)) {
                // The template of a Job cannot be changed, so a Job with the new image is left for the release to
                // create.
                objects.add(PodTemplateField.withImages(
                        object,
                        each -> released.contains(each.getImage())
                                ? GeneratedApp.imageBefore(each.getImage())
                                : each.getImage()));
            }
        }
        return objects;
    }

    boolean isFor(String name) {
        return cluster.map(name::equals).orElse(true);
    }

    /** Creates the objects that the cluster does not have yet. The manifests of several apps can share an object. */
    void createIn(SimulatedCluster simulated) {
        List<HasMetadata> missing = objects.stream()
                .filter(each -> simulated
                        .server()
                        .find(
                                kind(each).orElseThrow(),
                                each.getMetadata().getNamespace(),
                                each.getMetadata().getName())
                        .isEmpty())
                .toList();
        simulated.apply(new Manifests(missing, List.of(), List.of()));
    }

    private static Optional<Kind<?>> kind(HasMetadata object) {
        return KnownKinds.find(object.getApiVersion(), object.getKind());
    }
}
