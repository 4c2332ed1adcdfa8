package io.jenkins.plugins.greyrelease.step;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Describes the current batch for a step that runs inside the block of a release step. The values come directly from
 * the release. Steps never read them from environment variables, because a pipeline can overwrite any variable.
 *
 * @param release the ID of the release
 * @param plan the hash of the release's plan
 * @param batch the number of this batch, starting at 1
 * @param selectors a label selector for the new pods of each cluster
 * @param stableSelectors a label selector for the old pods of each cluster
 * @param hasServices whether each version has its own Service
 * @param stage the stage of a release group, or 0. A stage has one cluster, and its apps, images and selectors are
 *     listed by member
 */
public record EnclosingBatch(
        String release,
        String namespace,
        String app,
        String image,
        String plan,
        int batch,
        int batches,
        List<String> clusters,
        List<String> selectors,
        List<String> stableSelectors,
        boolean hasServices,
        int stage) {

    /**
     * Reads the variables that a release passed to its block. A running pipeline stores its current batch in the form
     * of these variables. Some variables are missing if an older plugin version persisted the batch.
     *
     * @param variables the variables exactly as the release passed them, never the environment of a step
     * @return empty if the block does not belong to a release step
     */
    public static Optional<EnclosingBatch> of(Map<String, String> variables) {
        if (variables.getOrDefault("GREY_RELEASE", "").isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(new EnclosingBatch(
                variables.get("GREY_RELEASE"),
                variables.getOrDefault("GREY_NAMESPACE", ""),
                variables.getOrDefault("GREY_APP", ""),
                variables.getOrDefault("GREY_IMAGE", ""),
                variables.getOrDefault("GREY_PLAN", ""),
                Integer.parseInt(variables.getOrDefault("GREY_BATCH", "1")),
                Integer.parseInt(variables.getOrDefault("GREY_BATCHES", "1")),
                list(variables, "GREY_CLUSTER"),
                list(variables, "GREY_SELECTOR"),
                list(variables, "GREY_STABLE_SELECTOR"),
                !list(variables, "GREY_PREVIEW").isEmpty(),
                Integer.parseInt(variables.getOrDefault("GREY_STAGE", "0"))));
    }

    /** Returns the batch of each member of a group's stage, or an empty list for a single app. */
    public List<EnclosingBatch> members() {
        String[] apps = app.split(" ");
        String[] images = image.split(" ");
        return IntStream.range(0, stage == 0 ? 0 : apps.length)
                .mapToObj(i -> new EnclosingBatch(
                        release,
                        namespace,
                        apps[i],
                        images[i],
                        plan,
                        batch,
                        batches,
                        clusters,
                        List.of(selectors.get(i)),
                        List.of(stableSelectors.get(i)),
                        hasServices,
                        stage))
                .toList();
    }

    /** Keeps the notes that checks store for the members of a group apart. */
    public String notePrefix() {
        return stage == 0 ? "" : app + " ";
    }

    /**
     * Whether the app is a StatefulSet or DaemonSet. Only their selectors end with the label of a ControllerRevision.
     */
    public boolean isInPlace() {
        return selectors.stream().anyMatch(selector -> selector.matches("(.*,)?controller-revision-hash=[^,]*"));
    }

    private static List<String> list(Map<String, String> variables, String name) {
        return Arrays.stream(variables.getOrDefault(name, "").split(" "))
                .filter(word -> !word.isEmpty())
                .toList();
    }
}
