package io.jenkins.plugins.greyrelease.step.approval;

import io.jenkins.plugins.greyrelease.approval.Approval;
import io.jenkins.plugins.greyrelease.approval.Vote;
import io.jenkins.plugins.greyrelease.approval.VoteSubject;
import io.jenkins.plugins.greyrelease.runtime.Message;
import java.time.Instant;

/** A place outside the run where people vote, such as a change ticket. */
@FunctionalInterface
public interface VoteSource {

    /** Begins to watch for votes on an approval, from its start or after a restart. */
    Watch watch(Taker taker);

    /** A watch that is under way. Thread-safe, never blocks. */
    interface Watch {
        /** Called when the question has changed: show it again. */
        void changed();

        /** Called when the approval is decided or withdrawn. */
        void end(Approval closed);
    }

    /** Receives the votes. Thread-safe; may take a while, because people are looked up. */
    interface Taker {
        /** The record. */
        Approval approval();

        /** Called when the place shows the question. @param ballot ignored if the question has changed since */
        void seen(VoteSubject ballot, String place, Instant since);

        /** Counts a vote. Ignores one that the same place and person gave before, perhaps before a restart. */
        void vote(Vote vote);

        /** Called when a vote was withdrawn where it was given. @param from see {@link Vote#from} */
        void takenBack(String from, String why);

        /** Adds a line to the record and the log, once. */
        void note(Message text);
    }
}
