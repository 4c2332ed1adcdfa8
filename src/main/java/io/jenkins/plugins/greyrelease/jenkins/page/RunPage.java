package io.jenkins.plugins.greyrelease.jenkins.page;

import static j2html.TagCreator.div;
import static j2html.TagCreator.each;

import hudson.model.Action;
import hudson.model.Run;
import io.jenkins.plugins.greyrelease.approval.Approval;
import io.jenkins.plugins.greyrelease.jenkins.approval.ApprovalsAction;
import io.jenkins.plugins.greyrelease.jenkins.approval.PendingApproval;
import io.jenkins.plugins.greyrelease.jenkins.config.GreyPermissions;
import io.jenkins.plugins.greyrelease.jenkins.reader.Language;
import io.jenkins.plugins.greyrelease.jenkins.reader.PageReader;
import io.jenkins.plugins.greyrelease.jenkins.release.ManagedRelease;
import io.jenkins.plugins.greyrelease.jenkins.release.ReleaseManager;
import io.jenkins.plugins.greyrelease.runtime.Message;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** The "Grey release" page of a run, with the current state or the history of its releases. */
public class RunPage extends ReleasesPage implements Action {
    private final Run<?, ?> run;

    RunPage(Run<?, ?> run) {
        this.run = run;
    }

    /** Used by the page layout. */
    public Run<?, ?> getRun() {
        return run;
    }

    @Override
    public String getIconFileName() {
        return run.getParent().hasPermission(GreyPermissions.VIEW) ? "symbol-grey-release plugin-grey-release" : null;
    }

    @Override
    public String getDisplayName() {
        return Language.current().say("page.grey-release", "Grey release");
    }

    @Override
    public String getUrlName() {
        return "grey-release";
    }

    /**
     * Renders a two-line summary of each release for the run's main page. Empty if the user lacks the View permission.
     */
    public String glance() {
        if (!run.getParent().hasPermission(GreyPermissions.VIEW)) {
            return "";
        }
        List<Approval> approvals = ApprovalsAction.kept(run);
        return PageReader.current().page(() -> div().withClass("grey-page")
                .with(each(
                        managedReleases(),
                        release -> SummaryMarkup.of(ReleaseViews.of(release, null), getUrlName() + "/", approvals)))
                .render());
    }

    @Override
    List<ManagedRelease> managedReleases() {
        return ReleaseManager.get().of(run);
    }

    @Override
    PageBody body(List<ManagedRelease> shown) {
        boolean mayAnswer = run.getParent().hasPermission(GreyPermissions.APPROVE);
        List<PendingApproval> approvals = ApprovalsAction.pending(run);
        Set<String> ids = approvals.stream().map(each -> each.approval().id()).collect(Collectors.toSet());
        return new PageBody(
                shown.stream().map(managed -> ReleaseViews.of(managed, null)).toList(),
                mayAnswer ? PendingInputs.of(run) : List.of(),
                List.of(),
                run.isBuilding(),
                Message.of("page.no-release", "This run has not released anything."),
                new PageBody.Input(approvals, mayAnswer ? PendingInputs.except(run, ids) : List.of()));
    }

    @Override
    void checkView() {
        run.getParent().checkPermission(GreyPermissions.VIEW);
    }

    @Override
    void checkControl(ManagedRelease managed) {
        run.getParent().checkPermission(GreyPermissions.CONTROL);
    }

    @Override
    boolean mayControl(ManagedRelease managed) {
        return run.getParent().hasPermission(GreyPermissions.CONTROL);
    }
}
