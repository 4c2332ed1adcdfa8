package io.jenkins.plugins.greyrelease.release;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.jenkins.plugins.greyrelease.runtime.Message;
import java.util.List;

/**
 * The state of a release at one moment, in numbers and words: what pages and commands show.
 *
 * @param release its id; empty until preflight has passed
 * @param app the Deployment's name
 * @param namespace in every cluster
 * @param image what is released, as resolved; until preflight has passed as it was asked for
 * @param course where it goes
 * @param state the same in whole sentences: why it is paused and what the choices are, why it rolls back, how it ended
 * @param clusters in the release's order
 * @param message the state with its code; plain text in the timelines of earlier versions
 */
public record ReleaseStatus(
        String release,
        String app,
        String namespace,
        String image,
        Course course,
        String state,
        List<ClusterPicture> clusters,
        Message message) {

    public ReleaseStatus {
        clusters = List.copyOf(clusters);
        message = message == null ? Message.plain(state) : message;
    }

    /** Where a release goes. */
    public enum Course {
        /** Nothing was changed yet. */
        PREFLIGHT,
        /** Batch by batch to the new version. */
        FORWARD,
        /** A person has to say how to go on. */
        PAUSED,
        /** Straight to the new version, without further checks. */
        PROMOTING,
        /** Rolls back to the old version. */
        BACK,
        /** Ended, or left by this process. */
        ENDED
    }

    /** How far a cluster is. */
    public enum Part {
        /** Not its turn yet. */
        NOT_BEGUN,
        /** Part of its pods are new. */
        UNDER_WAY,
        /** It runs the new version; nothing is left to do. */
        NEW,
        /** Rolls back to the old version. */
        GOING_BACK,
        /** It runs the old version again. */
        OLD
    }

    /**
     * One cluster. Pods are counted as last seen. Where the release has not begun, or ended before this process went on
     * with it, the count is the desired number, all ready.
     *
     * @param cluster its name
     * @param batch the batch that is under way or was done last, counted from 1; 0: none yet
     * @param batches how many batches concern the cluster
     * @param desired pods that the app wants
     * @param oldPods pods of the version before, also those that start or end
     * @param oldReady those of them that are ready
     * @param newPods pods of the version that is released, also those that start or end
     * @param newReady those of them that are ready
     * @param part how far it is
     * @param standing the same in words, with what it does or waits for now
     * @param paused whether the release does not go on there: it is paused, the cluster does not answer, or a person
     *     has to do something
     * @param routed the share of requests, 0 to 1, that routes send to the new version; null: each pod gets the same
     * @param message the standing with its code; plain text in the timelines of earlier versions
     */
    public record ClusterPicture(
            String cluster,
            int batch,
            int batches,
            int desired,
            int oldPods,
            int oldReady,
            int newPods,
            int newReady,
            Part part,
            String standing,
            boolean paused,
            @JsonInclude(JsonInclude.Include.NON_NULL) Double routed,
            Message message) {
        public ClusterPicture {
            message = message == null ? Message.plain(standing) : message;
        }
    }
}
