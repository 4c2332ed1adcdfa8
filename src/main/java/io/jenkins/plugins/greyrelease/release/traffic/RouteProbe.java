package io.jenkins.plugins.greyrelease.release.traffic;

import io.jenkins.plugins.greyrelease.kube.PodRequest;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * A probe that detects which version of a route the pods of its Gateways have applied.
 *
 * @param route for example {@code HTTPRoute/cart}
 * @param epoch the epoch that a pod returns once it has applied the current route
 * @param host a host that the route matches, or an empty string if it matches any host
 */
public record RouteProbe(String route, String epoch, Set<GatewayName> gateways, String release, String host) {
    /** Builds the probe request for one gateway pod. */
    public PodRequest request(String namespace, String pod, int port) {
        Map<String, String> headers = new HashMap<>(Map.of(ProbeRule.HEADER, release));
        if (!host.isEmpty()) {
            headers.put("Host", host);
        }
        return new PodRequest(namespace, pod, port, ProbeRule.PATH, headers);
    }

    /** The epoch in a pod's redirect location, or empty if the redirect is not from a probe rule. */
    public static Optional<String> answer(String location) {
        return ProbeRule.epoch(location);
    }
}
