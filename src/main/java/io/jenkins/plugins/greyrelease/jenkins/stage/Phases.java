package io.jenkins.plugins.greyrelease.jenkins.stage;

import io.jenkins.plugins.greyrelease.jenkins.stage.Phase.Kind;
import io.jenkins.plugins.greyrelease.jenkins.stage.Phase.Progress;
import io.jenkins.plugins.greyrelease.release.ReleaseEvent;
import io.jenkins.plugins.greyrelease.release.ReleaseResult.Outcome;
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
    private static final String STOPPED = "The release stopped during this batch. The log gives the reason.";

    /** Never empty. */
    private final ArrayList<Phase> queue = new ArrayList<>(List.of(new Phase(Kind.PREFLIGHT, "preflight")));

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
            case CHECK_PASSED, UNCHECKED -> {
                if (latest().batch == event.batch()
                        && event.cluster().filter(latest().clusters::contains).isPresent()) {
                    latest().progress = Progress.JUDGED;
                    latest().failure = null;
                }
            }
            case CHECK_FAILED -> event.cluster().ifPresent(cluster -> failBatch(cluster, event.batch()));
            case ROLLING_BACK -> {
                return startRollback();
            }
            case ENDED -> ended(event.outcome());
            default -> {
                // Other events belong to the current phase.
            }
        }
        return latest();
    }

    /**
     * Clusters can run different batches at the same time, but stages run one after another. The batch of another
     * cluster therefore does not end a stage that has no verdict yet. That batch gets a stage with its check.
     */
    private void startBatch(String cluster, int batch) {
        if (isEnding()) {
            return;
        }
        Phase phase = latest();
        boolean hasLeftBatch = phase.clusters.contains(cluster) && phase.batch != batch;
        if (phase.kind != Kind.BATCH || phase.progress == Progress.JUDGED || hasLeftBatch) {
            queue.add(new Phase(Kind.BATCH, ""));
            latest().assign(batch, List.of(cluster));
        } else if (phase.batch == batch && phase.progress == Progress.STARTING) {
            phase.clusters.add(cluster);
        }
    }

    /** Assigns a stage to a batch: the latest stage if that only shows pods starting, otherwise a new stage. */
    private Phase claim(int batch, List<String> clusters) {
        if (latest().kind != Kind.BATCH || latest().progress != Progress.STARTING) {
            queue.add(new Phase(Kind.BATCH, ""));
        }
        latest().assign(batch, clusters);
        return latest();
    }

    private void failBatch(String cluster, int batch) {
        if (isEnding()) {
            return;
        }
        if (!latest().clusters.contains(cluster)) {
            claim(batch, List.of(cluster));
        }
        latest().progress = Progress.JUDGED;
        latest().failure = "This batch failed. The log gives the reason.";
    }

    /** Fails the batches that have no verdict, so that they do not appear to have passed. */
    private void stopBatches() {
        for (Phase phase : queue) {
            if (phase.kind == Kind.BATCH && phase.progress != Progress.JUDGED) {
                phase.failure = STOPPED;
            }
        }
    }

    /** Returns the phase that shows the reason. That is the interrupted batch, because a viewer opens it first. */
    private Phase startRollback() {
        stopBatches();
        Phase interrupted = latest();
        if (interrupted.kind == Kind.BATCH && interrupted.failure == null) {
            interrupted.failure = STOPPED;
        }
        if (!isEnding()) {
            queue.add(new Phase(Kind.ROLLBACK, "rollback"));
        }
        return interrupted.kind == Kind.BATCH ? interrupted : latest();
    }

    /** Requests a check. Each check has its own stage, which is named after the checked batch and clusters. */
    void requestCheck(Map<String, String> environment) {
        int batch = Integer.parseInt(environment.get("GREY_BATCH"));
        List<String> clusters = List.of(environment.get("GREY_CLUSTER").split(" "));
        Phase phase = claim(batch, clusters);
        String stage = environment.containsKey("GREY_STAGE") ? "stage " + environment.get("GREY_STAGE") + ", " : "";
        phase.title = stage + "batch " + batch + "/" + environment.get("GREY_BATCHES");
        phase.progress = Progress.CHECKING;
        phase.isCheckDue = true;
    }

    private void ended(String outcome) {
        if (latest().kind == Kind.ROLLBACK && Outcome.OPEN.id().equals(outcome)) {
            latest().failure = "The rollback is incomplete. The next stage gives the reason.";
        }
        if (!Outcome.RELEASED.id().equals(outcome) && !Outcome.PARTLY.id().equals(outcome)) {
            stopBatches();
        }
        end();
        // The event's line has the reason, so the stage need not repeat it in its error.
        latest().failure = "The release did not succeed. The log gives the reason.";
    }

    /** Adds the last phase. A release that ends in preflight shows its result in that stage. */
    void end() {
        if (latest().kind != Kind.PREFLIGHT && latest().kind != Kind.RESULT) {
            queue.add(new Phase(Kind.RESULT, "result"));
        }
    }
}
