package io.jenkins.plugins.greyrelease.release.decide;

import io.jenkins.plugins.greyrelease.release.TrafficPolicy;
import io.jenkins.plugins.greyrelease.release.action.RolloutAction;
import io.jenkins.plugins.greyrelease.release.action.WorkloadEdit;
import io.jenkins.plugins.greyrelease.release.snapshot.RolloutView;
import io.jenkins.plugins.greyrelease.release.state.CheckProgress;
import io.jenkins.plugins.greyrelease.release.state.ReleaseLabels;
import java.util.Optional;

/**
 * Stores a {@link CheckProgress} in the workload's labels. The labels are written before the routes change. A process
 * that resumes the release can therefore always determine why the routes have their current weights.
 */
public final class CheckProgressDecision {
    private CheckProgressDecision() {}

    /** Returns the write that stores the progress, or empty if the labels are up to date. */
    public static Optional<RolloutAction> store(RolloutView view, CheckProgress wanted) {
        CheckProgress stored = CheckProgress.read(view.stable(), wanted.batch());
        if (stored.labels().equals(wanted.labels())) {
            return Optional.empty();
        }
        WorkloadEdit edit = view.edit();
        ReleaseLabels.OF_CHECKS.forEach(edit::without);
        wanted.labels().forEach(edit::label);
        return Optional.of(edit.write("recording on " + view.settings().title() + " that " + describe(wanted, stored)));
    }

    private static String describe(CheckProgress wanted, CheckProgress stored) {
        String check = "the check of batch " + wanted.batch();
        if (wanted.passed()) {
            return stored.passed() ? "the soak after batch " + wanted.batch() + " has started" : check + " has passed";
        }
        return wanted.share().isPresent()
                ? check + " sets the new version's traffic share to "
                        + TrafficPolicy.percent(wanted.share().getAsInt())
                : check + " is running again";
    }
}
