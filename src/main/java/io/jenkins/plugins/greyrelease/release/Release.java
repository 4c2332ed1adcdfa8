package io.jenkins.plugins.greyrelease.release;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.jenkins.plugins.greyrelease.runtime.Message;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** A release in progress. Thread-safe. */
public interface Release {

    /** Its id; the same after a restart. Empty until preflight has passed. */
    String id();

    /** Completes when the release has ended or, with {@code OPEN}, when this process stops driving it. Never fails. */
    CompletableFuture<ReleaseResult> result();

    /** Carries out an operator's command. The answer says what will happen, or fails with the reason why not. */
    CompletableFuture<String> command(Command command, String by);

    /**
     * Gives the new version another share of the requests while the check of a batch runs.
     *
     * @return completes in words when the gateways follow, or fails with the reason why not, which may be a {@link
     *     DetachedException}
     */
    default CompletableFuture<String> shift(TrafficShift shift) {
        return CompletableFuture.failedFuture(new IllegalStateException("this release moves no requests"));
    }

    /** This process has stopped driving the release, which has not ended. The next process can be asked again. */
    final class DetachedException extends IllegalStateException {
        private static final long serialVersionUID = 1L;

        public DetachedException(String release) {
            super("this process stops driving release " + release);
        }
    }

    /** How the release divides requests between the versions. */
    default TrafficPolicy traffic() {
        return TrafficPolicy.DEFAULT;
    }

    /** Whether a {@link BuildMark} fails a check. */
    default boolean failsOnUnstable() {
        return false;
    }

    /** The texts that the checks of this release have stored for later checks. */
    default CheckNotes notes() {
        return CheckNotes.NONE;
    }

    /**
     * Writes votes on a batch to the records of the clusters and publishes them as an event. Decides nothing. Does
     * nothing after the release has ended.
     */
    void approval(ApprovalNote note);

    /**
     * A vote on a batch, or what the votes decided.
     *
     * @param clusters where the batch is
     * @param batch counted from 1
     * @param message what happened
     * @param outcome {@link #REQUESTED}, or the state of the approval
     * @param json an object with all of it: who, when, on what
     */
    record ApprovalNote(List<String> clusters, int batch, Message message, String outcome, ObjectNode json) {

        /** The outcome of a note that only asks for votes. */
        public static final String REQUESTED = "requested";

        public ApprovalNote {
            clusters = List.copyOf(clusters);
        }
    }

    /**
     * What differs in the pod template from the version before, one line for each field. Only images and resources are
     * shown with their values. Empty until preflight has passed. Thread-safe.
     */
    List<Message> changes();

    /**
     * The lines in which new configuration differs from the one before, without secrets. Empty until preflight has
     * passed, and for a release without configuration. Thread-safe.
     */
    default List<String> configChanges() {
        return List.of();
    }

    /**
     * The lines of the pod template that a patch changes, without secrets. Empty until preflight has passed, and for a
     * release without a patch. Thread-safe.
     */
    default List<String> patchedLines() {
        return List.of();
    }

    /**
     * Old and new images with their containers, {@code cart:1 → cart:2 in container cart}. Empty until preflight has
     * passed. Thread-safe.
     */
    default List<String> images() {
        return List.of();
    }

    /** Old and new images of each cluster, where it is known. Empty until preflight has passed. Thread-safe. */
    default Map<String, ImageChange> imagesByCluster() {
        return Map.of();
    }

    /**
     * The batches whose checks are still to come, {@code gd9-b, nh-a: batches 1 to 3 of 3}: those that promoting now
     * leaves out. Thread-safe.
     */
    default List<String> checksLeft() {
        return List.of();
    }

    /**
     * Fields outside the pod template that differ between the manifest and the clusters, with the commands that apply
     * them. Empty until preflight has passed. Thread-safe.
     */
    default List<String> notApplied() {
        return List.of();
    }

    /**
     * How batches and their checks went, the newest last. Only those since this process drives the release.
     * Thread-safe.
     */
    default List<ReleaseEvent> soFar() {
        return List.of();
    }

    /** What it is doing now, one line per cluster, in words. */
    String status();

    /** The release's state in numbers; the last one if it has ended. Thread-safe, never blocks. */
    ReleaseStatus picture();

    /**
     * Stops driving the release at once, as if the process died, but reports it and releases the Leases. Writes nothing
     * else.
     *
     * @return completes when the Leases are released, or cannot be; never fails
     */
    CompletableFuture<Void> detach();

    /** What operators can do. */
    enum Command {
        PAUSE,
        RESUME,
        /** Skip the remaining batches and checks: all clusters to the new version. */
        PROMOTE_NOW,
        /** Go on with the next batch without waiting for the check of this one; later ones are checked. */
        NEXT,
        ROLL_BACK_NOW,
        /** As the stop button: {@code onAbort}. */
        ABORT
    }
}
