package io.jenkins.plugins.greyrelease.release;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.jenkins.plugins.greyrelease.runtime.Message;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** A release in progress. Thread-safe. */
public interface Release {

    /** Returns the release ID, which survives restarts. Empty until the preflight checks have passed. */
    String id();

    /**
     * Returns a future that completes when the release has ended. If this process stops running the release before the
     * release has ended, the future completes with the outcome {@code OPEN}. The future never fails.
     */
    CompletableFuture<ReleaseResult> result();

    /**
     * Executes an operator's command. The future describes what will happen, or fails with the reason for the
     * rejection.
     */
    CompletableFuture<String> command(Command command, String by);

    /**
     * Changes the new version's share of traffic while the check of a batch runs.
     *
     * @return completes with a message when the gateways have applied the change, or fails with the reason, which can
     *     be a {@link DetachedException}
     */
    default CompletableFuture<String> shift(TrafficShift shift) {
        return CompletableFuture.failedFuture(
                new IllegalStateException("this release does not support shifting traffic"));
    }

    /**
     * Thrown if this process has stopped running a release that has not ended. The process that resumes the release can
     * repeat the call.
     */
    final class DetachedException extends IllegalStateException {
        private static final long serialVersionUID = 1L;

        public DetachedException(String release) {
            super("this process is no longer running release " + release);
        }
    }

    default TrafficPolicy traffic() {
        return TrafficPolicy.DEFAULT;
    }

    /** Whether a {@link BuildMark} fails a check. */
    default boolean failsOnUnstable() {
        return false;
    }

    /** Returns the notes that the checks of this release have stored for later checks. */
    default CheckNotes notes() {
        return CheckNotes.NONE;
    }

    /**
     * Writes the votes on a batch to the release record of each cluster and publishes them as an event. The call does
     * not approve or reject the batch, and has no effect after the release has ended.
     */
    void approval(ApprovalNote note);

    /**
     * A vote on a batch, or the outcome of the vote.
     *
     * @param clusters the clusters of the batch
     * @param batch counted from 1
     * @param outcome {@link #REQUESTED}, or the state of the approval
     * @param json the details: who voted, when, and on what
     */
    record ApprovalNote(List<String> clusters, int batch, Message message, String outcome, ObjectNode json) {

        /** The outcome of a note that only requests votes. */
        public static final String REQUESTED = "requested";

        public ApprovalNote {
            clusters = List.copyOf(clusters);
        }
    }

    /**
     * Returns the changes to the pod template, one line per field. Only images and resources are shown with their
     * values. Empty until the preflight checks have passed. Thread-safe.
     */
    List<Message> changes();

    /**
     * Returns the changed lines of the configuration, without secrets. Empty until the preflight checks have passed.
     * Also empty for a release without configuration. Thread-safe.
     */
    default List<String> configChanges() {
        return List.of();
    }

    /**
     * The lines of the pod template that a patch or a manifest changes, without secrets. Empty until the preflight
     * checks have passed. Also empty for a release that has neither. Thread-safe.
     */
    default List<String> patchedLines() {
        return List.of();
    }

    /**
     * Returns the changes to the other objects and Deployments of a set of manifests, without secrets. Empty until the
     * preflight checks have passed. Thread-safe.
     */
    default List<String> objectChanges() {
        return List.of();
    }

    /** States the downtime of each Deployment that cannot run two versions. Thread-safe. */
    default List<String> downtime() {
        return List.of();
    }

    /**
     * Returns the old and new image of each container, such as {@code cart:1 → cart:2 in container cart}. Empty until
     * the preflight checks have passed. Thread-safe.
     */
    default List<String> images() {
        return List.of();
    }

    /**
     * Returns the old and new images for each cluster whose images are known. Empty until the preflight checks have
     * passed. Thread-safe.
     */
    default Map<String, ImageChange> imagesByCluster() {
        return Map.of();
    }

    /**
     * Returns the batches whose checks are still pending. An immediate promotion would skip those checks. An example
     * entry is {@code gd9-b, nh-a: batches 1 to 3 of 3}. Thread-safe.
     */
    default List<String> checksLeft() {
        return List.of();
    }

    /**
     * Returns the fields outside the pod template, and the other objects, that differ between the manifest and the
     * clusters. The result includes the commands that a user can run to apply those fields. Empty until the preflight
     * checks have passed. Thread-safe.
     */
    default List<String> notApplied() {
        return List.of();
    }

    /**
     * Returns the plan's warnings about batches that send too many requests to their new pods. Empty until the
     * preflight checks have passed. Thread-safe.
     */
    default List<String> overloads() {
        return List.of();
    }

    /**
     * Returns the results of batches and checks, oldest first. The list starts at the time when this process took over
     * the release. Thread-safe.
     */
    default List<ReleaseEvent> soFar() {
        return List.of();
    }

    /** Returns a human-readable status, one line per cluster. */
    String status();

    /** Returns a status snapshot, or the final one if the release has ended. Thread-safe, never blocks. */
    ReleaseStatus picture();

    /** Returns the versions and batches of each app and cluster. Thread-safe, never blocks. */
    default ReleaseOutline outline() {
        return ReleaseOutline.NONE;
    }

    /**
     * Stops running the release immediately, as if the process had died. After this call, the process only reports that
     * it has stopped and gives up its Leases.
     *
     * @return a future that completes when the Leases have been given up or the attempt has failed; it never fails
     */
    CompletableFuture<Void> detach();

    /** Operator commands. */
    enum Command {
        PAUSE,
        RESUME,
        /** Skip the remaining batches and checks and move all clusters to the new version. */
        PROMOTE_NOW,
        /** Start the next batch without waiting for the current check. Later batches are still checked. */
        NEXT,
        ROLL_BACK_NOW,
        /** Applies {@code onAbort}, as the stop button of a Jenkins run does. */
        ABORT
    }
}
