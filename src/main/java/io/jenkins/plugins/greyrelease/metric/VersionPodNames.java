package io.jenkins.plugins.greyrelease.metric;

import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Distinguishes the pods of an app's two versions by the template hash in the pod name, as in
 * {@code cart-79445f78-abcde}. If a release created the pod, the name also has the release id before the hash, as in
 * {@code cart-x7f2a-86b9c8f58f-fghij}.
 *
 * <p>The pod names of a StatefulSet or DaemonSet contain no hash, so the gate lists the pods of each version instead.
 *
 * @param app the name of the workload
 * @param stable the hash of the old version; empty if that version has no pods
 * @param canary the hash of the new version
 * @param listed present for a StatefulSet or DaemonSet. Not part of the public API
 */
public record VersionPodNames(
        String namespace, String app, String stable, String canary, Optional<ListedPodNames> listed) {
    /** Kubernetes truncates a generated name to this length before it appends the random suffix. */
    private static final int MAX_PREFIX_LENGTH = 58;

    private static final String RELEASE = ".....-";

    public VersionPodNames {
        int room = MAX_PREFIX_LENGTH - app.length() - 1 - RELEASE.length();
        if (listed.isEmpty()) {
            stable = truncate(stable, room);
            canary = truncate(canary, room);
        }
    }

    /** Describes the pods of a Deployment. */
    public VersionPodNames(String namespace, String app, String stable, String canary) {
        this(namespace, app, stable, canary, Optional.empty());
    }

    VersionPodNames withListed(Set<String> newPods, Set<String> oldPods) {
        return new VersionPodNames(
                namespace,
                app,
                stable,
                canary,
                listed.map(each -> new ListedPodNames(each.hasOrdinals(), newPods, oldPods)));
    }

    private static String truncate(String hash, int room) {
        return hash.substring(0, Math.min(hash.length(), Math.max(0, room)));
    }

    /**
     * A regular expression for the pod names of both versions. It uses only letters, digits and {@code -.?*|[]()},
     * which mean the same in Java, Prometheus and Lucene. For a StatefulSet or DaemonSet, it can also match other pods,
     * which {@link #has} rejects.
     */
    public String pattern() {
        if (listed.isPresent()) {
            // A list of all names could exceed the length limits of the servers.
            return listed.get().hasOrdinals()
                    ? app.replace(".", "[.]") + "-[0-9][0-9]*"
                    : truncate(app + "-", MAX_PREFIX_LENGTH).replace(".", "[.]") + ".....";
        }
        return stable.isEmpty() ? pattern(canary) : pattern(canary + "|" + stable);
    }

    /** A regular expression for the pod names of one version. */
    String pattern(boolean isCanary) {
        return listed.map(each -> each.sample(isCanary)).orElseGet(() -> pattern(isCanary ? canary : stable));
    }

    boolean isCanary(String name) {
        return listed.map(each -> each.canary().contains(name)).orElseGet(() -> name.matches(pattern(true)));
    }

    private String pattern(String hashes) {
        return app.replace(".", "[.]") + "-(" + RELEASE + ")?(" + hashes + ").*";
    }

    /** Whether a pod with this name belongs to either version. */
    public boolean has(String name) {
        return listed.map(each -> each.has(name)).orElseGet(() -> Pattern.matches(pattern(), name));
    }
}
