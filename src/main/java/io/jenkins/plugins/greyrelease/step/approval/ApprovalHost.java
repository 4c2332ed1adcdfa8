package io.jenkins.plugins.greyrelease.step.approval;

import io.jenkins.plugins.greyrelease.approval.Approval;
import io.jenkins.plugins.greyrelease.approval.ApproverDirectory;
import io.jenkins.plugins.greyrelease.approval.VoteSubject;
import io.jenkins.plugins.greyrelease.runtime.Message;
import io.jenkins.plugins.greyrelease.runtime.Scheduler;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;

/**
 * Everything that an approval needs from the process that runs it: the people, where to ask them, and where to store
 * the record. The host passes votes to {@link ApprovalRun#vote}.
 *
 * <p>Threads: methods are called on the threads that bring votes, and on {@link #counting}; {@link #kept} is never
 * called twice at once.
 */
public interface ApprovalHost {

    /** A line for the person who reads the run's log. */
    void log(String line);

    /** Clock and timers. */
    Scheduler scheduler();

    /** Runs the counting of votes that a timer starts: looking people up can take a while. */
    default Executor counting() {
        return scheduler();
    }

    /** Looks people up. */
    ApproverDirectory people();

    /** What votes are for now. */
    VoteSubject ballot();

    /** The summary for voters, in lines of plain text. */
    default List<Message> briefing() {
        return List.of();
    }

    /** A warning if a step before the approval, in the same check, has made the build's result worse. */
    default Optional<Message> warning() {
        return Optional.empty();
    }

    /** Shows a question in place of the previous one: only one is open at a time. */
    void show(VoteRequest question);

    /** Removes the open question. */
    void hide();

    /**
     * Stores the record; called when votes are asked for, and whenever it has changed.
     *
     * @param news the notes since the last call; none at first
     */
    void kept(Approval approval, List<Approval.Note> news);

    /** Other places where people can vote, such as the change ticket in the arguments. */
    default List<VoteSource> sources(ManualApprovalArgs args) {
        return List.of();
    }
}
