package io.jenkins.plugins.greyrelease.cli.pipeline;

import io.jenkins.plugins.greyrelease.approval.Account;
import io.jenkins.plugins.greyrelease.approval.Approver;
import io.jenkins.plugins.greyrelease.approval.ApproverDirectory;
import io.jenkins.plugins.greyrelease.pipeline.plugin.AnyoneMayApprove;
import io.jenkins.plugins.greyrelease.runtime.Message;
import java.util.List;
import java.util.Optional;

/**
 * Who counts where one person runs the pipeline: that one, if among the approvers, and of a ticket's people, whom Jira
 * has seen log in, those whom the approvers name by their names there or, in Cloud, by their e-mail addresses. Groups
 * are not known.
 *
 * @param approvers of what is asked now; empty: anybody
 * @param yes whether whoever runs the pipeline answers for the approvers, by {@code --yes}
 */
record TerminalPeople(List<String> approvers, boolean yes) implements ApproverDirectory {

    @Override
    public boolean isOneOf(String person, List<String> anyOf) {
        return yes || anyOf.isEmpty() || names(anyOf, person);
    }

    @Override
    public Optional<String> known(Account account) {
        return approvers.isEmpty()
                ? AnyoneMayApprove.MAY.known(account)
                : Optional.of(account.proof()).filter(person -> names(approvers, person));
    }

    static boolean names(List<String> approvers, String person) {
        return approvers.stream().anyMatch(each -> new Approver(each).is(person, List.of()));
    }

    @Override
    public Optional<Message> involved(String person) {
        return Optional.empty();
    }

    /** Who runs it can end it anyway. */
    @Override
    public boolean mayStop(String person) {
        return true;
    }
}
