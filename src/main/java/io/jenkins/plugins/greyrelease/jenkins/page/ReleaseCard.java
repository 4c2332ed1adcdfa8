package io.jenkins.plugins.greyrelease.jenkins.page;

import io.jenkins.plugins.greyrelease.release.ReleaseStatus.ClusterStatus;
import io.jenkins.plugins.greyrelease.release.ReleaseStatus.Phase;
import io.jenkins.plugins.greyrelease.runtime.Message;
import java.util.List;

/**
 * A release in progress as one viewer sees it on the dashboard.
 *
 * @param link the URL of the page with the release's details and controls
 * @param message the state in full sentences; empty if there is nothing to add to the title
 * @param questions the approvals and inputs for which the release waits
 * @param mayControl whether the viewer may control the release
 */
record ReleaseCard(ReleaseView view, String link, Message message, List<Question> questions, boolean mayControl) {

    /**
     * An open approval or input.
     *
     * @param votes the votes so far and the quorum; empty for an input
     * @param link the URL of the page on which to respond
     * @param forViewer whether the viewer can respond and has not done so yet
     */
    record Question(String text, Message votes, String link, boolean forViewer) {}

    /** Whether the release stands still until a user issues a command or fixes a problem. */
    boolean isPaused() {
        return view.phase() == Phase.PAUSED || view.stuck();
    }

    boolean waitsForViewer() {
        return mayControl && isPaused() || questions.stream().anyMatch(Question::forViewer);
    }

    boolean waits() {
        return isPaused() || !questions.isEmpty();
    }

    List<String> clusters() {
        return view.picture().clusters().stream().map(ClusterStatus::cluster).toList();
    }
}
