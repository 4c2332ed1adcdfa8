package io.jenkins.plugins.greyrelease.kube;

import java.util.List;

/**
 * The result of a list call.
 *
 * @param items in the server's order, by namespace and name
 * @param resourceVersion the version from which to start a watch; empty for APIs that store nothing and cannot be
 *     watched
 */
public record Listing<T>(List<T> items, String resourceVersion) {
    public Listing {
        items = List.copyOf(items);
    }
}
