package io.jenkins.plugins.greyrelease.step.approval;

import io.jenkins.plugins.greyrelease.approval.ApprovalRules;
import io.jenkins.plugins.greyrelease.approval.VoteSubject;
import io.jenkins.plugins.greyrelease.runtime.Message;
import io.jenkins.plugins.greyrelease.step.approval.ManualApprovalArgs.Comment;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The question that asks for one vote.
 *
 * @param question one line
 * @param briefing what voters should know, in lines of plain text
 * @param number counted from 1 within the approval, since each vote has its own question; the same when it is asked
 *     again after a restart
 * @param ballot what the answer is for
 * @param rules who may answer
 * @param comment whether the answer has one
 */
public record VoteRequest(
        Message question,
        List<Message> briefing,
        int number,
        VoteSubject ballot,
        ApprovalRules rules,
        Comment comment) {
    public VoteRequest {
        briefing = List.copyOf(briefing);
    }

    /** All of it, in lines of plain text. */
    public String message() {
        return Stream.concat(Stream.of(question), briefing.stream())
                .map(Message::text)
                .collect(Collectors.joining("\n"));
    }
}
