package io.jenkins.plugins.greyrelease.jenkins.page;

import hudson.Extension;
import hudson.model.Job;
import hudson.model.RootAction;
import hudson.security.ACL;
import hudson.security.ACLContext;
import hudson.security.Permission;
import io.jenkins.plugins.greyrelease.jenkins.config.GreyPermissions;
import io.jenkins.plugins.greyrelease.jenkins.page.DashboardMarkup.Tab;
import io.jenkins.plugins.greyrelease.jenkins.reader.PageReader;
import io.jenkins.plugins.greyrelease.jenkins.release.ManagedRelease;
import io.jenkins.plugins.greyrelease.jenkins.release.ReleaseManager;
import io.jenkins.plugins.greyrelease.runtime.Message;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import jenkins.model.Jenkins;
import org.kohsuke.stapler.StaplerRequest2;
import org.kohsuke.stapler.StaplerResponse2;

/**
 * The dashboard's tabs for releases in progress. The inherited state and commands apply only to releases whose run has
 * ended or was deleted; all other releases are controlled on the pages of their runs. Access to a release depends on
 * the permissions of its job. If the job was deleted, only administrators may view and control the release.
 */
@Extension
public class ReleasesWithoutRun extends ReleasesPage implements RootAction {

    @Override
    public String getIconFileName() {
        return Jenkins.get().hasPermission(Jenkins.READ) ? "symbol-grey-release plugin-grey-release" : null;
    }

    /** Puts the link in the top bar instead of its overflow menu. */
    @Override
    public boolean isPrimaryAction() {
        return true;
    }

    @Override
    public String getDisplayName() {
        return DashboardMarkup.title();
    }

    @Override
    public String getUrlName() {
        return "grey-releases";
    }

    @Override
    public String markup(StaplerRequest2 request) {
        DashboardQuery query = DashboardQuery.of(request::getParameter);
        PageReader reader = PageReader.current();
        if (query.view().equals(DashboardQuery.WITHOUT_RUN) || request.getParameter("charts") != null) {
            List<Tab> tabs = DashboardPage.globalTabs(Tab.WITHOUT_RUN);
            return reader.page(() -> DashboardMarkup.tabs(tabs, Tab.WITHOUT_RUN).render()) + super.markup(request);
        }
        return inProgress(query).html(query.url("content"), reader);
    }

    /** Serves the tab "In progress" to the page's script. */
    public void doContent(StaplerRequest2 request, StaplerResponse2 response) throws IOException {
        state(
                request,
                response,
                inProgress(DashboardQuery.of(request::getParameter)).json(PageReader.current()));
    }

    private static DashboardPage inProgress(DashboardQuery query) {
        return DashboardPage.global(
                Tab.IN_PROGRESS,
                true,
                new ReleaseCardsMarkup(ReleaseCards.current(), query, PageReader.current())::content);
    }

    @Override
    List<ManagedRelease> managedReleases() {
        return ReleaseManager.get().withoutRun().stream()
                .filter(each -> hasPermission(each, GreyPermissions.VIEW))
                .toList();
    }

    @Override
    PageBody body(List<ManagedRelease> shown) {
        return new PageBody(
                shown.stream()
                        .map(each -> ReleaseViews.of(each, RunNames.link(each.runId())))
                        .toList(),
                List.of(),
                ReleaseManager.get().all().stream()
                        .filter(each -> !each.withoutRun() && each.outcome().isEmpty())
                        .filter(each -> hasPermission(each, GreyPermissions.VIEW))
                        .map(each -> RunNames.page(each.app(), each.runId()))
                        .toList(),
                true,
                Message.of("page.no-orphan", "Every release in progress belongs to a build that is still running."));
    }

    @Override
    void checkView() {
        Jenkins.get().checkPermission(Jenkins.READ);
    }

    @Override
    void checkControl(ManagedRelease managed) {
        Optional<Job<?, ?>> job = job(managed);
        if (job.isPresent()) {
            job.get().checkPermission(GreyPermissions.CONTROL);
        } else {
            Jenkins.get().checkPermission(Jenkins.ADMINISTER);
        }
    }

    @Override
    boolean mayControl(ManagedRelease managed) {
        return hasPermission(managed, GreyPermissions.CONTROL);
    }

    static boolean hasPermission(ManagedRelease managed, Permission permission) {
        return job(managed).map(job -> job.hasPermission(permission)).orElseGet(() -> Jenkins.get()
                .hasPermission(Jenkins.ADMINISTER));
    }

    /** Looks up the job as SYSTEM. Callers check permissions afterwards. */
    static Optional<Job<?, ?>> job(ManagedRelease managed) {
        try (ACLContext system = ACL.as2(ACL.SYSTEM2)) {
            Job<?, ?> job = Jenkins.get().getItemByFullName(RunNames.job(managed.runId()), Job.class);
            return Optional.ofNullable(job);
        }
    }
}
