package io.jenkins.plugins.greyrelease.step.release;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.jenkins.plugins.greyrelease.image.ImageRef;
import io.jenkins.plugins.greyrelease.manifest.ManifestSet;
import io.jenkins.plugins.greyrelease.manifest.PodTemplateField;
import io.jenkins.plugins.greyrelease.manifest.WorkloadFields;
import io.jenkins.plugins.greyrelease.plan.Problems;
import io.jenkins.plugins.greyrelease.release.PodImages;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Sets the image of a release in a set of manifests, and finds images that are still placeholders. */
final class ManifestImages {
    /** Matches the placeholders of envsubst, template engines and typical sed commands. */
    private static final Pattern PLACEHOLDER =
            Pattern.compile("\\$\\{[^}]*}|\\$\\([^)]*\\)|\\$\\w+|\\{\\{[^}]*}}|<[^>]*>|%\\w+%|@\\w+@|__[A-Z][A-Z_]*__");

    private ManifestImages() {}

    /**
     * Sets the image in the containers that use its repository. If no container does, the image is meant for the app's
     * only container. That container, or the one that the user names, changes together with all containers that have
     * the same image text.
     *
     * @param problems receives a problem if the containers are ambiguous
     */
    static ManifestSet set(ManifestSet set, String app, ReleaseSpec.Change.Image change, Problems problems) {
        HasMetadata workload = set.app(app).orElseThrow();
        Set<String> replaced = sameRepository(set, change.image());
        Optional<HasMetadata> ambiguous = set.workloads().stream()
                .filter(each ->
                        images(each).filter(replaced::contains).distinct().count() > 1)
                .findFirst();
        List<Container> own = WorkloadFields.template(workload).getSpec().getContainers();
        if (change.container().isPresent()) {
            if (ambiguous.isPresent()) {
                replaced.clear();
            }
            named(workload, change.container().get(), problems)
                    .map(ManifestImages::image)
                    .ifPresent(replaced::add);
        } else if (ambiguous.isPresent()) {
            problems.add("container: " + Workloads.named(ambiguous.get()) + " in " + set.source()
                    + " uses different images from "
                    + PodImages.repository(change.image()) + ": "
                    + images(ambiguous.get())
                            .filter(replaced::contains)
                            .distinct()
                            .collect(Collectors.joining(", "))
                    + ". Set 'container' to the app's container whose image is replaced");
        } else if (replaced.isEmpty() && own.size() == 1) {
            replaced.add(image(own.get(0)));
        } else if (replaced.isEmpty()) {
            problems.add("container: no container in " + set.source() + " uses an image from "
                    + PodImages.repository(change.image()) + ", and " + Workloads.named(workload)
                    + " has the containers "
                    + names(own) + ". Set 'container' to the container to update");
        }
        return new ManifestSet(
                set.source(),
                set.objects().stream()
                        .map(object -> ManifestSet.isWorkload(object)
                                ? PodTemplateField.withImages(
                                        object,
                                        each -> replaced.contains(image(each)) ? change.image() : each.getImage())
                                : object)
                        .toList());
    }

    /** Returns the images from the same repository. If no image matches, the registry is ignored. */
    private static Set<String> sameRepository(ManifestSet set, String image) {
        Set<String> same = matching(set, image, PodImages::repository);
        return same.isEmpty() ? matching(set, image, PodImages::path) : same;
    }

    private static Set<String> matching(ManifestSet set, String image, UnaryOperator<String> part) {
        // The replacement is valid both as a registry and as a tag.
        return set.workloads().stream()
                .flatMap(ManifestImages::images)
                .filter(each -> part.apply(PLACEHOLDER.matcher(each).replaceAll("any.value"))
                        .equals(part.apply(image)))
                .collect(Collectors.toCollection(HashSet::new));
    }

    private static Optional<Container> named(HasMetadata workload, String name, Problems problems) {
        List<Container> all = PodTemplateField.containers(workload);
        Optional<Container> found =
                all.stream().filter(each -> name.equals(each.getName())).findFirst();
        if (found.isEmpty()) {
            problems.bad(
                    "container",
                    name,
                    "no such container. The containers of " + Workloads.named(workload) + " are " + names(all));
        }
        return found;
    }

    /**
     * Describes each container whose image is missing, invalid or a placeholder.
     *
     * @param hasImage whether the step has already set an image
     */
    static List<String> unusable(ManifestSet set, boolean hasImage) {
        List<String> problems = new ArrayList<>();
        for (HasMetadata object : set.objects()) {
            String advice = !ManifestSet.isWorkload(object)
                    ? "Write the image into the manifest"
                    : hasImage
                            ? "Write the image into the manifest, or use the repository of the released image there"
                            : "Set 'image' to the image to release, or write the image into the manifest";
            for (Container container : PodTemplateField.containers(object)) {
                problem(image(container))
                        .ifPresent(problem -> problems.add("container '" + container.getName() + "' of "
                                + Workloads.named(object) + " " + problem + ". " + advice));
            }
        }
        return problems;
    }

    private static Optional<String> problem(String image) {
        if (image.isEmpty()) {
            return Optional.of("has no image");
        }
        if (PLACEHOLDER.matcher(image).find()) {
            return Optional.of("has an unreplaced placeholder in its image '" + image + "'");
        }
        return ImageRef.parse(image).isEmpty()
                ? Optional.of("has the invalid image '" + image + "'")
                : Optional.empty();
    }

    /** Returns the names of the workloads that run the image. */
    static List<String> users(ManifestSet set, String image) {
        return set.workloads().stream()
                .filter(each -> images(each).anyMatch(image::equals))
                .map(Workloads::named)
                .toList();
    }

    private static Stream<String> images(HasMetadata object) {
        return PodTemplateField.containers(object).stream().map(ManifestImages::image);
    }

    private static String image(Container container) {
        return Objects.requireNonNullElse(container.getImage(), "");
    }

    private static String names(List<Container> containers) {
        return containers.stream().map(Container::getName).collect(Collectors.joining(", "));
    }
}
