package io.jenkins.plugins.greyrelease.jenkins.config;

import java.util.List;

/**
 * The registries and registry projects that jobs may push to.
 *
 * @param places registry names, each optionally followed by a slash and a path prefix; {@code *} matches any registry
 */
record PushScope(List<String> places) {
    private static final String ANY = "*";

    PushScope {
        places = List.copyOf(places);
    }

    /**
     * Whether any prefix contains the repository.
     *
     * <p>Example: {@code test/shop} contains {@code test/shop/cart}, but not {@code test/shopping/cart}.
     *
     * @param repository the repository path, starting with the registry name
     */
    boolean allows(String repository) {
        return places.stream().anyMatch(place -> has(place, repository));
    }

    private static boolean has(String place, String repository) {
        String whole = place.equals(ANY) || place.startsWith(ANY + "/")
                ? registry(repository) + place.substring(ANY.length())
                : place;
        return (repository + "/").startsWith(whole.endsWith("/") ? whole : whole + "/");
    }

    /** Returns the registry name of a prefix. */
    static String registry(String place) {
        int slash = place.indexOf('/');
        return slash < 0 ? place : place.substring(0, slash);
    }

    /** Returns the referenced registries that are not in the given list. */
    List<String> unknown(List<String> registries) {
        return places.stream()
                .map(PushScope::registry)
                .filter(name -> !name.equals(ANY) && !registries.contains(name))
                .distinct()
                .toList();
    }
}
