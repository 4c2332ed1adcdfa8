package io.jenkins.plugins.greyrelease.release;

import java.util.List;
import java.util.Optional;

/**
 * The input of a check. It describes a batch whose pods are all serving.
 *
 * @param release the release ID
 * @param batch the batch number, counted from 1
 * @param batches the total number of batches
 * @param places the clusters of the batch: a single cluster for the spread {@code sequence}, and all clusters of the
 *     wave for {@code even} and {@code fill}
 * @param image the resolved image of the changed container
 * @param planHash the full hash of the plan
 * @param stage present for a release group. Its batch is in one cluster, and {@code places} has one entry for each
 *     member
 */
public record BatchReport(
        String release,
        int batch,
        int batches,
        List<ClusterEntry> places,
        String image,
        String planHash,
        Optional<Stage> stage) {
    public BatchReport {
        places = List.copyOf(places);
    }

    /** Creates the report for a single app. */
    public BatchReport(
            String release, int batch, int batches, List<ClusterEntry> places, String image, String planHash) {
        this(release, batch, batches, places, image, planHash, Optional.empty());
    }

    /**
     * The stage of a release group.
     *
     * @param number counted from 1
     * @param images the image of each entry of {@code places}
     */
    public record Stage(int number, int stages, List<String> images) {

        public Stage {
            images = List.copyOf(images);
        }
    }

    /**
     * One cluster of the batch.
     *
     * @param canary name of the canary Deployment. A StatefulSet or DaemonSet has no canary, so this is its own name
     * @param stable name of the app's workload
     * @param selector label selector of the canary pods, such as {@code app=cart,pod-template-hash=5d8f}
     * @param stableSelector label selector of the stable pods; matches nothing if there are none
     * @param canaryPods the number of serving canary pods
     * @param stablePods the number of serving stable pods
     * @param preview address of a Service that selects only the canary pods, such as {@code cart-canary-x7f2.shop:80};
     *     empty if there is none
     */
    public record ClusterEntry(
            String cluster,
            String canary,
            String stable,
            String selector,
            String stableSelector,
            int canaryPods,
            int stablePods,
            String preview) {}
}
