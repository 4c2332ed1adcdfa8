package io.jenkins.plugins.greyrelease.image.build;

import io.jenkins.plugins.greyrelease.image.ImageRef;
import io.jenkins.plugins.greyrelease.image.Registries;
import io.jenkins.plugins.greyrelease.image.Registry;
import java.util.Optional;

/**
 * Where images go: a configured registry, and what their repositories begin with there.
 *
 * @param host as image references name it
 * @param prefix such as {@code shop}, a project of a Harbor; empty: none
 */
public record ImageDestination(Registry registry, String host, String prefix) {
    private static final String BASES = "base/";

    /**
     * Reads {@code registry}: the name of a configured registry or its host, and behind a slash a prefix.
     *
     * @param given empty: the only registry, or the first that gets its images from no other
     * @throws BuildFailure if it means none of them
     */
    public static ImageDestination of(Registries registries, Optional<String> given) {
        if (given.isEmpty()) {
            return registries.all().stream()
                    .filter(each -> each.spec().upstream().isEmpty())
                    .findFirst()
                    .map(member -> new ImageDestination(
                            member.registry(), member.spec().host(), ""))
                    .orElseThrow(() -> new BuildFailure("registry: none is configured; add the registry to the fleet"
                            + " (registries: in fleet.yaml, Grey Release on Jenkins' system page)"));
        }
        String text = given.get();
        int slash = text.indexOf('/');
        String first = slash < 0 ? text : text.substring(0, slash);
        String prefix = prefix(text);
        try {
            Registries.Member member = registries.byHost(first).orElseGet(() -> registries.byName(first));
            return new ImageDestination(member.registry(), member.spec().host(), prefix);
        } catch (IllegalArgumentException e) {
            throw new BuildFailure("registry: '" + text + "': " + e.getMessage());
        }
    }

    private static String prefix(String given) {
        int slash = given.indexOf('/');
        return slash < 0 ? "" : given.substring(slash + 1);
    }

    /** The path that an image of this name has in the registry, whichever is meant by {@code given}. */
    public static String path(Optional<String> given, String name) {
        return under(given.map(ImageDestination::prefix).orElse(""), name);
    }

    /** An image of this name, under a tag. */
    ImageRef image(String name, String tag) {
        return new ImageRef(host, under(prefix, name), Optional.of(tag), Optional.empty());
    }

    /** A version of the base image of a type. */
    public ImageRef base(String type, String tag) {
        return image(BASES + type, tag);
    }

    /** The repository of an image of this name, behind the registry's name: {@code test/shop/cart}. */
    public String repository(String name) {
        return registry.name() + "/" + under(prefix, name);
    }

    /** That of the base image of a type. */
    public String baseRepository(String type) {
        return repository(BASES + type);
    }

    /** The same place without the prefix, where base images for all projects may be. */
    ImageDestination top() {
        return new ImageDestination(registry, host, "");
    }

    private static String under(String prefix, String name) {
        return prefix.isEmpty() ? name : prefix + "/" + name;
    }
}
