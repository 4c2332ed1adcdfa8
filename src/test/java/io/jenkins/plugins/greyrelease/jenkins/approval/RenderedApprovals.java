package io.jenkins.plugins.greyrelease.jenkins.approval;

import io.jenkins.plugins.greyrelease.approval.Approval;
import io.jenkins.plugins.greyrelease.approval.FakeApproverDirectory;
import io.jenkins.plugins.greyrelease.jenkins.reader.Language;
import io.jenkins.plugins.greyrelease.jenkins.reader.PageReader;
import io.jenkins.plugins.greyrelease.runtime.Message;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;

/** Renders approvals for tests in other packages. */
public final class RenderedApprovals {
    private RenderedApprovals() {}

    /** Returns the HTML of the approval page and of the run summary, as shown to a user who may vote. */
    public static String of(Approval approval, List<String> briefing) {
        ApprovalsMarkup markup = new ApprovalsMarkup(new PageReader(Language.ENGLISH, ZoneOffset.UTC));
        PendingApproval pending = new PendingApproval(
                approval,
                Message.plain(briefing),
                PendingApproval.voters(approval, new FakeApproverDirectory()),
                Optional.empty(),
                new PendingApproval.Form("vote", "crumb", "c1"),
                approval.asked());
        return markup.page(List.of(approval), List.of(pending), each -> Optional.empty())
                + markup.summary(List.of(approval), "grey-approvals/");
    }
}
