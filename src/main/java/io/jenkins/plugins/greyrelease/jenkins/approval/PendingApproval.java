package io.jenkins.plugins.greyrelease.jenkins.approval;

import io.jenkins.plugins.greyrelease.approval.Approval;
import io.jenkins.plugins.greyrelease.approval.ApprovalRules;
import io.jenkins.plugins.greyrelease.approval.Approver;
import io.jenkins.plugins.greyrelease.approval.ApproverDirectory;
import io.jenkins.plugins.greyrelease.runtime.Message;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * An open approval, as one user sees it.
 *
 * @param briefing the summary for voters
 * @param voters who can still vote
 * @param objection why the user cannot approve; empty if the user can
 */
public record PendingApproval(
        Approval approval,
        List<Message> briefing,
        List<Message> voters,
        Optional<Message> objection,
        Form form,
        Instant now) {
    public PendingApproval {
        briefing = List.copyOf(briefing);
        voters = List.copyOf(voters);
    }

    /**
     * @param url the URL to which votes are posted
     * @param crumbField the name of the CSRF crumb field; empty if forms need no crumb
     */
    public record Form(String url, String crumbField, String crumb) {}

    /**
     * Lists the approvers and delegates who have not voted. Groups are not expanded, because a security realm need not
     * list their members.
     */
    static List<Message> voters(Approval approval, ApproverDirectory directory) {
        ApprovalRules rules = approval.rules();
        Set<String> voted = approval.votes().stream()
                .map(vote -> directory.key(vote.person()))
                .collect(Collectors.toSet());
        Predicate<String> isEligible = person -> !voted.contains(directory.key(person))
                && !(rules.separateDuties() && directory.involved(person).isPresent());
        List<Message> voters = new ArrayList<>();
        if (rules.approvers().isEmpty()) {
            voters.add(Message.of("page.any-approver", "anyone with the Approve permission"));
        }
        for (String entry : rules.approvers()) {
            Approver approver = new Approver(entry);
            if (approver.isGroup()) {
                voters.add(Message.of("page.members-of", "members of {0}", approver.name()));
            } else if (isEligible.test(approver.name())) {
                voters.add(Message.of("page.voter", "{0}", approver.name()));
            }
        }
        rules.delegates().forEach((approver, delegate) -> {
            if (isEligible.test(approver) && isEligible.test(delegate)) {
                voters.add(Message.of("page.delegate", "{0} for {1}", delegate, approver));
            }
        });
        return voters;
    }
}
