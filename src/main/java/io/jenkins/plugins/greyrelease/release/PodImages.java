package io.jenkins.plugins.greyrelease.release;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.PodTemplateSpecBuilder;
import io.jenkins.plugins.greyrelease.image.ImageRef;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Pure functions on the images of a pod template, including those of init containers. */
public final class PodImages {
    private PodImages() {}

    /** Returns an image's repository without the registry. */
    public static String path(String image) {
        return ImageRef.parse(image).map(ImageRef::repository).orElse(image);
    }

    /** Whether both templates run the same images. Equal digests count as the same image, whatever the registry. */
    public static boolean same(PodTemplateSpec one, PodTemplateSpec other) {
        return identities(one).equals(identities(other));
    }

    private static List<String> identities(PodTemplateSpec template) {
        return containers(template.getSpec().getContainers())
                .map(container -> container.getImage().replaceFirst("^.*@", ""))
                .toList();
    }

    /** Returns the distinct images in order. */
    public static List<String> of(PodTemplateSpec template) {
        return Stream.concat(containers(template.getSpec().getContainers()), initContainers(template))
                .map(Container::getImage)
                .distinct()
                .toList();
    }

    /**
     * Returns the image that represents the release. This is the image of the app's main container. If only sidecars
     * change, it is the image of the first changed sidecar.
     */
    public static String released(String app, Optional<PodTemplateSpec> before, PodTemplateSpec after) {
        List<Container> own = mainContainerFirst(app, after);
        List<String> old = before.map(PodImages::of).orElse(List.of());
        return own.stream()
                .map(Container::getImage)
                .filter(image -> !old.contains(image))
                .findFirst()
                .orElse(own.get(0).getImage());
    }

    /**
     * Returns the containers with the main container first. The main container is the first of the following that
     * exists: the container named after the app, the default container of {@code kubectl logs}, the container whose
     * image is named after the app.
     */
    public static List<Container> mainContainerFirst(String app, PodTemplateSpec template) {
        Map<String, String> annotations =
                template.getMetadata() == null ? null : template.getMetadata().getAnnotations();
        String defaultContainer =
                annotations == null ? null : annotations.get("kubectl.kubernetes.io/default-container");
        return containers(template.getSpec().getContainers())
                .sorted(Comparator.comparing((Container each) -> !each.getName().equals(app))
                        .thenComparing(each -> !each.getName().equals(defaultContainer))
                        .thenComparing(each ->
                                !repository(String.valueOf(each.getImage())).endsWith("/" + app)))
                .toList();
    }

    /**
     * Returns the template with its image references replaced. If no reference changes, the same object is returned.
     */
    public static PodTemplateSpec replaced(PodTemplateSpec template, UnaryOperator<String> other) {
        if (of(template).stream().allMatch(image -> other.apply(image).equals(image))) {
            return template;
        }
        return new PodTemplateSpecBuilder(template)
                .editSpec()
                .withContainers(replaced(containers(template.getSpec().getContainers()), other))
                .withInitContainers(replaced(initContainers(template), other))
                .endSpec()
                .build();
    }

    private static List<Container> replaced(Stream<Container> containers, UnaryOperator<String> other) {
        return containers
                .map(container -> container
                        .edit()
                        .withImage(other.apply(container.getImage()))
                        .build())
                .toList();
    }

    private static Stream<Container> initContainers(PodTemplateSpec template) {
        return initContainers(template.getSpec());
    }

    public static Stream<Container> initContainers(PodSpec pod) {
        return containers(pod.getInitContainers());
    }

    private static Stream<Container> containers(List<Container> some) {
        return Optional.ofNullable(some).orElse(List.of()).stream();
    }

    /** An image reference without tag and digest. */
    public static String repository(String image) {
        String name = image.contains("@") ? image.substring(0, image.indexOf('@')) : image;
        int colon = name.lastIndexOf(':');
        return colon > name.lastIndexOf('/') ? name.substring(0, colon) : name;
    }

    /** Whether a container has this image. The registry is ignored, and so is the tag of an image with a digest. */
    public static boolean includes(PodTemplateSpec template, String image) {
        UnaryOperator<String> identity = each -> ImageRef.parse(each)
                .map(ref -> ref.repository() + " " + ref.reference())
                .orElse(each);
        return of(template).stream().map(identity).anyMatch(identity.apply(image)::equals);
    }
}
