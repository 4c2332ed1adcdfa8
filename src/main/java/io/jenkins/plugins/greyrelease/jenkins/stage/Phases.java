package io.jenkins.plugins.greyrelease.jenkins.stage;

import io.jenkins.plugins.greyrelease.jenkins.stage.Phase.Kind;
import io.jenkins.plugins.greyrelease.release.ReleaseEvent;
import io.jenkins.plugins.greyrelease.release.ReleaseResult;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Divides the events of a release into phases. The release does not wait for the pipeline to open a stage, so the
 * phases form a queue: the pipeline shows the first, and the release adds to the last. Not thread-safe.
 */
final class Phases implements Serializable {
    private static final long serialVersionUID = 1L;

    /** Never empty. */
    private final ArrayList<Phase> queue = new ArrayList<>(List.of(new Phase(Kind.PREFLIGHT, 0, "preflight")));

    Phase shown() {
        return queue.get(0);
    }

    Phase latest() {
        return queue.get(queue.size() - 1);
    }

    /** Whether the release has left the phase that is shown. */
    boolean hasNext() {
        return queue.size() > 1;
    }

    void next() {
        queue.remove(0);
    }

    /** Removes and returns the unwritten lines of all phases. */
    List<String> takeLines() {
        return queue.stream().flatMap(phase -> phase.takeLines().stream()).toList();
    }

    /** Whether the release is rolling back or has ended. The release has then cancelled any running check. */
    boolean isEnding() {
        return latest().kind == Kind.ROLLBACK || latest().kind == Kind.RESULT;
    }

    /** Applies an event, and returns the phase to which the event's log line belongs. */
    Phase apply(ReleaseEvent event) {
        switch (event.kind()) {
            case BATCH_STARTED -> event.cluster().ifPresent(cluster -> startBatch(cluster, event.batch()));
            case CHECK_FAILED -> setBatchFailure("This batch failed. The log above gives the reason.");
            case RESUMED -> setBatchFailure(null);
            case ROLLING_BACK -> {
                return startRollback();
            }
            case ENDED -> {
                if (latest().kind == Kind.ROLLBACK
                        && ReleaseResult.Outcome.OPEN.id().equals(event.outcome())) {
                    latest().failure = "The rollback is incomplete. The next stage gives the reason.";
                }
                end();
            }
            default -> {
                // Other events belong to the current phase.
            }
        }
        return latest();
    }

    /** Clusters that start the same batch together share a stage, because they also share a check. */
    private void startBatch(String cluster, int batch) {
        if (isEnding()) {
            return;
        }
        if (latest().batch != batch || latest().isReached || latest().failure != null) {
            queue.add(new Phase(Kind.BATCH, batch, "batch " + batch));
        }
        latest().clusters.add(cluster);
    }

    private void setBatchFailure(String failure) {
        if (latest().kind == Kind.BATCH) {
            latest().failure = failure;
        }
    }

    /** Returns the phase that shows the reason. That is the interrupted batch, because a viewer opens it first. */
    private Phase startRollback() {
        Phase interrupted = latest();
        if (!isEnding()) {
            setBatchFailure("The release stopped in this batch. The log above gives the reason.");
            queue.add(new Phase(Kind.ROLLBACK, 0, "rollback"));
        }
        return interrupted.kind == Kind.BATCH ? interrupted : latest();
    }

    /** Requests a check in the stage of its batch, or in a new stage if the release has already left that stage. */
    void requestCheck(Map<String, String> environment) {
        int batch = Integer.parseInt(environment.get("GREY_BATCH"));
        List<String> clusters = List.of(environment.get("GREY_CLUSTER").split(" "));
        if (latest().batch != batch || !latest().clusters.containsAll(clusters)) {
            queue.add(new Phase(Kind.BATCH, batch, ""));
        }
        Phase phase = latest();
        String stage = environment.containsKey("GREY_STAGE") ? "stage " + environment.get("GREY_STAGE") + ", " : "";
        phase.title = stage + "batch " + batch + "/" + environment.get("GREY_BATCHES");
        phase.clusters.addAll(clusters);
        phase.isReached = true;
        phase.isCheckDue = true;
    }

    /** Adds the last phase. A release that ends in preflight shows its result in that stage. */
    void end() {
        if (latest().kind != Kind.PREFLIGHT && latest().kind != Kind.RESULT) {
            queue.add(new Phase(Kind.RESULT, 0, "result"));
        }
    }
}
