package io.jenkins.plugins.greyrelease.pipeline.plugin;

import io.jenkins.plugins.greyrelease.approval.Account;
import io.jenkins.plugins.greyrelease.approval.ApproverDirectory;
import io.jenkins.plugins.greyrelease.runtime.Message;
import java.util.List;
import java.util.Optional;

/** Where nobody has been seen to log in: whoever answers is taken for the right person. */
public enum AnyoneMayApprove implements ApproverDirectory {
    MAY;

    @Override
    public boolean isOneOf(String person, List<String> approvers) {
        return true;
    }

    @Override
    public Optional<Message> involved(String person) {
        return Optional.empty();
    }

    /** By the name of the account: it is as good as any other here. */
    @Override
    public Optional<String> known(Account account) {
        return Optional.of(account.proof()).filter(name -> !name.isBlank());
    }

    @Override
    public boolean mayStop(String person) {
        return true;
    }
}
