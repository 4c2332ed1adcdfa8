package io.jenkins.plugins.greyrelease.release.traffic;

import io.jenkins.plugins.greyrelease.kube.Kind;

/**
 * The destination of a backend reference in a route: a Service, or one of its Istio subsets.
 *
 * @param subset the subset name, or an empty string for the whole Service
 */
public record Target(String service, String subset) {
    public static Target of(String service) {
        return new Target(service, "");
    }

    /** Returns a description such as {@code service/cart} or {@code subset v1 of service/cart}. */
    public String describe() {
        return (subset.isEmpty() ? "" : "subset " + subset + " of ") + Kind.SERVICE.named(service);
    }
}
