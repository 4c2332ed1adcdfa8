package io.jenkins.plugins.greyrelease.jenkins.page;

import hudson.model.Run;
import hudson.model.User;
import io.jenkins.plugins.greyrelease.approval.Approval;
import io.jenkins.plugins.greyrelease.approval.ApprovalOutcome;
import io.jenkins.plugins.greyrelease.approval.ApproverDirectory;
import io.jenkins.plugins.greyrelease.approval.Vote;
import io.jenkins.plugins.greyrelease.jenkins.approval.ApprovalsAction;
import io.jenkins.plugins.greyrelease.jenkins.approval.OpenApprovals;
import io.jenkins.plugins.greyrelease.jenkins.config.GreyPermissions;
import io.jenkins.plugins.greyrelease.jenkins.page.DashboardMarkup.Tab;
import io.jenkins.plugins.greyrelease.jenkins.page.ReleaseCard.Question;
import io.jenkins.plugins.greyrelease.jenkins.release.ManagedRelease;
import io.jenkins.plugins.greyrelease.jenkins.release.ReleaseManager;
import io.jenkins.plugins.greyrelease.release.ReleaseStatus;
import io.jenkins.plugins.greyrelease.runtime.Message;
import java.util.List;
import java.util.Optional;
import jenkins.model.Jenkins;

/** Finds the releases in progress that the current user may view, and what they wait for. */
final class ReleaseCards {
    private ReleaseCards() {}

    /** Returns the releases in progress that the current user may view. */
    static List<ManagedRelease> visible() {
        return ReleaseManager.get().all().stream()
                .filter(each -> each.outcome().isEmpty())
                .filter(each -> ReleasesWithoutRun.job(each)
                        .map(RunVisibility::mayView)
                        .orElseGet(() -> Jenkins.get().hasPermission(Jenkins.ADMINISTER)))
                .toList();
    }

    static List<ReleaseCard> current() {
        RunVisibility runs = RunVisibility.current();
        return visible().stream().map(each -> card(each, runs)).toList();
    }

    private static ReleaseCard card(ManagedRelease managed, RunVisibility runs) {
        ReleaseView view = ReleaseViews.of(managed, RunNames.link(managed.runId()));
        String runUrl = ".." + RunNames.url(managed.runId());
        Optional<Run<?, ?>> run = managed.withoutRun()
                ? Optional.empty()
                : Optional.ofNullable(Run.fromExternalizableId(managed.runId()));
        return new ReleaseCard(
                view,
                run.isEmpty() ? Tab.WITHOUT_RUN.url() + "#grey-" + managed.id() : runUrl + "grey-release/",
                runs.allows(view.describe().text()) ? view.describe() : Message.NONE,
                run.map(each -> questions(each, runUrl, view.picture())).orElse(List.of()),
                ReleasesWithoutRun.hasPermission(managed, GreyPermissions.CONTROL));
    }

    private static List<Question> questions(Run<?, ?> run, String runUrl, ReleaseStatus release) {
        List<Approval> open = ApprovalsAction.kept(run).stream()
                .filter(each -> !each.outcome().closed())
                .toList();
        // An approval is also an input, so list the inputs only if there is no approval.
        if (open.isEmpty() && run.getParent().hasPermission(GreyPermissions.APPROVE)) {
            return PendingInputs.of(run).stream()
                    .map(input -> new Question(input.words(), Message.NONE, runUrl + "input/", true))
                    .toList();
        }
        return open.stream()
                .filter(each -> each.ballot().release().isEmpty()
                        || each.ballot().release().equals(release.release()))
                .map(each -> new Question(
                        each.message(),
                        each.outcome() instanceof ApprovalOutcome.Open now
                                ? Message.of("dashboard.votes", "{0} of {1} approvals", now.yes(), now.quorum())
                                : Message.NONE,
                        runUrl + "grey-approvals/",
                        OpenApprovals.get()
                                .find(run.getExternalizableId(), each.id())
                                .filter(live -> awaitsVote(live.run().approval(), live.directory()))
                                .isPresent()))
                .toList();
    }

    private static boolean awaitsVote(Approval approval, ApproverDirectory directory) {
        User user = User.current();
        String id = user == null ? "anonymous" : user.getId();
        Vote yes = new Vote(id, true, ReleaseManager.get().scheduler().now(), "yes", Vote.PAGE, approval.ballot());
        return !approval.waitsForWindow()
                && approval.votes().stream()
                        .noneMatch(each -> directory.key(each.person()).equals(directory.key(id)))
                && approval.objection(yes, directory).isEmpty();
    }
}
