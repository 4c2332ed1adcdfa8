package io.jenkins.plugins.greyrelease.failover;

import io.jenkins.plugins.greyrelease.failover.FailoverPlan.Move;
import io.jenkins.plugins.greyrelease.failover.FailoverPlan.Refusal;
import io.jenkins.plugins.greyrelease.release.overview.AppKey;

/**
 * The state of one move, for the page of a run.
 *
 * @param app {@code namespace/name}
 * @param from the cluster that the pods leave; empty if no pods move
 * @param to the cluster in which they start; empty if no pods move
 * @param message why the app has not moved; empty if it has
 */
public record MoveProgress(String app, String from, String to, int pods, State state, String message) {

    /** Jenkins runs store the names of these constants. */
    public enum State {
        MOVING,
        FAILED_OVER,
        RETURNED,
        /** The app was already in the destination when the run started, or when Jenkins restarted the run. */
        ARRIVED,
        /** The pods run in the target, and the source could not be scaled down. */
        SOURCE_OFF,
        /** The run has ended before the move was complete. */
        INCOMPLETE,
        /** The plan has rejected the app, and the other apps move without it. */
        REJECTED
    }

    static MoveProgress of(Move move, State state, String message) {
        return new MoveProgress(move.app().describe(), move.giver(), move.receiver(), move.pods(), state, message);
    }

    static MoveProgress arrived(AppKey app) {
        return new MoveProgress(app.describe(), "", "", 0, State.ARRIVED, "");
    }

    static MoveProgress of(Refusal refusal) {
        return new MoveProgress(
                refusal.app().describe(), refusal.from(), "", 0, State.REJECTED, String.join("; ", refusal.reasons()));
    }
}
