package io.jenkins.plugins.greyrelease.step.approval;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.jenkins.plugins.greyrelease.approval.Approval;
import io.jenkins.plugins.greyrelease.approval.ApprovalJson;
import io.jenkins.plugins.greyrelease.approval.VoteSubject;
import io.jenkins.plugins.greyrelease.release.Release.ApprovalNote;
import io.jenkins.plugins.greyrelease.step.EnclosingBatch;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Connects approvals with their release. */
public final class ApprovalNotes {
    private ApprovalNotes() {}

    /**
     * What a vote is for.
     *
     * @param batch empty: the vote belongs to no release
     */
    public static VoteSubject ballot(Optional<EnclosingBatch> batch) {
        return batch.map(each -> new VoteSubject(
                        each.release(),
                        each.app(),
                        each.plan(),
                        each.image(),
                        each.batch() + "/" + each.batches(),
                        String.join(" ", each.clusters())))
                .orElse(VoteSubject.NONE);
    }

    /**
     * What the records of the batch's clusters get: the newest vote, or at the end the whole approval.
     *
     * @param approval of a release
     * @param news the notes since the last time
     */
    public static ApprovalNote note(Approval approval, List<Approval.Note> news) {
        VoteSubject ballot = approval.ballot();
        String text = news.isEmpty()
                ? "waits for " + people(approval) + ": " + approval.message()
                : news.stream().map(Approval.Note::text).collect(Collectors.joining("; "));
        boolean voted = !approval.casts().isEmpty();
        ObjectNode json = approval.outcome().closed() || !voted
                ? ApprovalJson.tree(approval)
                : ApprovalJson.vote(
                        approval.casts().get(approval.casts().size() - 1).vote());
        return new ApprovalNote(List.of(ballot.cluster().split(" ")), batch(ballot.batch()), text, json);
    }

    private static String people(Approval approval) {
        List<String> approvers = approval.rules().approvers();
        return approvers.isEmpty() ? "approval" : "the approval of " + String.join(", ", approvers);
    }

    private static int batch(String ofBatches) {
        String number = ofBatches.split("/", 2)[0];
        return number.matches("\\d{1,9}") ? Integer.parseInt(number) : 0;
    }
}
