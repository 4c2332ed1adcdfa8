package io.jenkins.plugins.greyrelease.step;

import io.jenkins.plugins.greyrelease.release.CheckNotes;
import io.jenkins.plugins.greyrelease.release.ReleaseEvent;
import io.jenkins.plugins.greyrelease.release.ReleaseHooks.Verdict;
import io.jenkins.plugins.greyrelease.release.ReleaseResult;
import io.jenkins.plugins.greyrelease.runtime.Printable;

/**
 * Keeps the message of a failed check inside the log of its run. Jenkins masks credentials in the log but not in
 * exceptions, and the events of a release go to chats, tickets, pages and the records in clusters. So the release gets
 * a placeholder, and the message is put back in log lines only. Verdicts of this plugin's gates pass unchanged.
 *
 * <p>Thread-safe.
 */
public final class CheckMessages {
    /** Published instead of the message. */
    public static final String WITHHELD = "the error is in the log of the run";

    private final CheckNotes notes;
    private volatile String last = WITHHELD;

    /** @param notes the release's notes, in which gates have recorded their verdicts */
    public CheckMessages(CheckNotes notes) {
        this.notes = notes;
    }

    /** The name of the note that marks a message as a gate's verdict. Jenkins indents the lines of a message. */
    static String noteFor(String message) {
        return "verdict " + Printable.line(Printable.text(message));
    }

    /** The verdict as the release may publish it. */
    public Verdict withheld(Verdict verdict) {
        if (verdict instanceof Verdict.Rejected rejected
                && notes.get(noteFor(rejected.reason())).isEmpty()) {
            last = rejected.reason();
            return new Verdict.Rejected(WITHHELD);
        }
        return verdict;
    }

    private String restored(String text) {
        return text.replace(WITHHELD, last);
    }

    /** The result with the message of the last failed check. */
    public ReleaseResult restored(ReleaseResult result) {
        return new ReleaseResult(
                result.release(),
                result.outcome(),
                result.image(),
                result.planHash(),
                result.clusters(),
                result.message().map(this::restored));
    }

    /** The event with the message of the last failed check, for the log of the run. */
    public ReleaseEvent restored(ReleaseEvent event) {
        return event.map(this::restored);
    }
}
