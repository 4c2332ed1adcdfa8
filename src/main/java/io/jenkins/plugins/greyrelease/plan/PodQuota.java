package io.jenkins.plugins.greyrelease.plan;

import java.util.Comparator;
import java.util.Map;
import java.util.PriorityQueue;

/**
 * Assigns pods to clusters one at a time, in proportion to their desired counts. This is the quota method (Balinski and
 * Young, "The Quota Method of Apportionment", American Mathematical Monthly 82, 1975). A cluster always stays within
 * one pod of its share, and never loses a pod when the total grows. The largest remainder method would allow such a
 * loss (the Alabama paradox).
 *
 * <p>Among the clusters that are below their share of n pods, the n-th pod goes to the cluster with the smallest (pods
 * + 1) / desired. Ties go to the first cluster.
 *
 * <p>Example with clusters of 6 and 3 pods. Pod 1: the ratios are 1/6 and 1/3, so the first cluster gets it. Pod 2: the
 * first cluster has 1 pod and a share of 1.33, and the ratios 2/6 and 1/3 are equal, so the first cluster gets it. Pod
 * 3: the first cluster has 2 pods and a share of 2, so the second cluster gets it.
 */
final class PodQuota {
    private final long total;
    private long assigned;
    /** The clusters that currently have their share, ordered by when they will fall below it. */
    private final PriorityQueue<Place> served = new PriorityQueue<>(Comparator.comparingLong(this::belowShareFrom));
    /** The clusters that are below their share, ordered by when their next pod is due. */
    private final PriorityQueue<Place> below = new PriorityQueue<>(PodQuota::dueBefore);

    private record Place(String cluster, int order, long desired, long pods) {}

    /**
     * @param desired the desired pods of each cluster, in order
     * @param placed the pods already assigned to each cluster
     * @param assigned the total of assigned pods, excluding pods beyond a cluster's desired count
     */
    PodQuota(Map<String, Integer> desired, Map<String, Integer> placed, int assigned) {
        this.total = desired.values().stream().mapToInt(Integer::intValue).sum();
        this.assigned = assigned;
        int order = 0;
        for (Map.Entry<String, Integer> each : desired.entrySet()) {
            if (each.getValue() > 0) {
                served.add(new Place(each.getKey(), order++, each.getValue(), placed.get(each.getKey())));
            }
        }
    }

    /**
     * Returns the cluster that gets the next pod.
     *
     * @throws java.util.NoSuchElementException if all clusters have their desired count
     */
    String next() {
        assigned++;
        while (!served.isEmpty() && belowShareFrom(served.peek()) <= assigned) {
            below.add(served.remove());
        }
        Place next = below.remove();
        served.add(new Place(next.cluster(), next.order(), next.desired(), next.pods() + 1));
        return next.cluster();
    }

    /** The smallest n for which {@code pods < desired * n / total}. */
    private long belowShareFrom(Place place) {
        return place.pods() * total / place.desired() + 1;
    }

    private static int dueBefore(Place one, Place other) {
        int due = Long.compare((one.pods() + 1) * other.desired(), (other.pods() + 1) * one.desired());
        return due != 0 ? due : Integer.compare(one.order(), other.order());
    }
}
