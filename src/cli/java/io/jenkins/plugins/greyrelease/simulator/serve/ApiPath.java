package io.jenkins.plugins.greyrelease.simulator.serve;

import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.manifest.KnownKinds;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;

/**
 * A parsed Kubernetes API path.
 *
 * @param namespace null for all namespaces
 * @param name null for the whole collection
 * @param subresource such as {@code scale}, or empty
 */
record ApiPath(Kind<?> kind, String namespace, String name, String subresource) {

    /**
     * Parses a path. Returns empty if no resource is served at that path.
     *
     * <p>Example: {@code /apis/apps/v1/namespaces/shop/deployments/cart/scale} is the scale subresource of Deployment
     * cart in namespace shop.
     */
    static Optional<ApiPath> of(String rawPath) {
        Deque<String> segments = new ArrayDeque<>();
        for (String segment : rawPath.split("/")) {
            if (!segment.isEmpty()) {
                segments.add(URLDecoder.decode(segment, StandardCharsets.UTF_8));
            }
        }
        String root = segments.isEmpty() ? "" : segments.remove();
        if (!root.equals("api") && !root.equals("apis") || segments.size() < (root.equals("api") ? 2 : 3)) {
            return Optional.empty();
        }
        String group = root.equals("api") ? "" : segments.remove();
        String version = segments.remove();
        String namespace = null;
        if (segments.peek().equals("namespaces") && segments.size() >= 3) {
            segments.remove();
            namespace = segments.remove();
        }
        String plural = segments.remove();
        String name = segments.poll();
        String subresource = segments.isEmpty() ? "" : segments.remove();
        String inside = namespace;
        Optional<Kind<?>> served = group.isEmpty() && plural.equals(Kind.NAMESPACE.plural())
                ? Optional.of(Kind.NAMESPACE)
                : KnownKinds.served(group, version, plural);
        return segments.isEmpty() ? served.map(kind -> new ApiPath(kind, inside, name, subresource)) : Optional.empty();
    }
}
