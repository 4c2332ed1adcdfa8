package io.jenkins.plugins.greyrelease.metric;

import java.util.Optional;

/**
 * The names of Prometheus labels, where they differ from the defaults.
 *
 * @param cluster the label for the cluster name
 * @param namespace the label for the pod's namespace
 * @param pod the label for the pod name
 * @param service the label for the name of the backend Service
 * @param status the label for the response status
 */
public record SeriesLabels(
        Optional<String> cluster,
        Optional<String> namespace,
        Optional<String> pod,
        Optional<String> service,
        Optional<String> status) {
    public static final SeriesLabels DEFAULT =
            new SeriesLabels(Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());

    /** The configured or the default name of the cluster label. */
    public String clusterLabel() {
        return cluster.orElse("cluster");
    }
}
