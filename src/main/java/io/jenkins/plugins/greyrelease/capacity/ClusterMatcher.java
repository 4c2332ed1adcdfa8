package io.jenkins.plugins.greyrelease.capacity;

import java.util.Collection;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Chooses the metrics of one cluster where a server may have those of several. */
final class ClusterMatcher {
    private ClusterMatcher() {}

    /**
     * What to add to each selector of a query, with a comma behind it; empty: nothing, all metrics are of this cluster.
     *
     * @param cluster its name in the fleet
     * @param label by which metrics of several clusters are told apart
     * @param values of that label; an empty one: metrics without it
     * @param sharing how many clusters of the fleet have their metrics there
     * @param known the clusters that the caller may use. Other values are not quoted, because the label may be any
     *     label of any namespace, such as {@code pod}
     * @throws IllegalStateException if nobody can tell which metrics are those of the cluster, in words for people
     */
    static String of(String cluster, String label, Set<String> values, int sharing, Collection<String> known) {
        if (values.isEmpty()) {
            throw new IllegalStateException("its Prometheus has no container_memory_working_set_bytes of the last day;"
                    + " it must scrape /metrics/cadvisor of the kubelets");
        }
        if (values.contains(cluster)) {
            return label + "=\"" + cluster + "\",";
        }
        if (sharing == 1 && values.size() == 1) {
            return "";
        }
        SortedSet<String> named = new TreeSet<>(values);
        named.retainAll(known);
        throw new IllegalStateException("its Prometheus has the metrics of several clusters, and none has "
                + label + "=\"" + cluster + "\""
                + (named.isEmpty()
                        ? ""
                        : "; there are " + named.stream().limit(10).collect(Collectors.joining(", ")))
                + ". Name the label that has the fleet's names in 'clusterLabel', or give each cluster a Prometheus of"
                + " its own, with CLUSTER in the address");
    }
}
