package io.jenkins.plugins.greyrelease.jenkins.page;

import hudson.model.Action;
import hudson.model.Job;
import io.jenkins.plugins.greyrelease.jenkins.config.GreyPermissions;
import io.jenkins.plugins.greyrelease.jenkins.page.DashboardMarkup.Tab;
import io.jenkins.plugins.greyrelease.jenkins.reader.Language;
import io.jenkins.plugins.greyrelease.jenkins.reader.PageReader;
import io.jenkins.plugins.greyrelease.jenkins.release.JobLedger;
import java.io.IOException;
import java.util.List;
import jenkins.model.Jenkins;
import org.kohsuke.stapler.StaplerProxy;
import org.kohsuke.stapler.StaplerRequest2;
import org.kohsuke.stapler.StaplerResponse2;

/**
 * The "Versions and history" page of a job. The page shows the apps that the job has released, each in the clusters to
 * which the job released it. Later releases of those apps are shown too, unless they belong to a job that is
 * hidden from the viewer.
 */
public class JobFleetPage implements Action, StaplerProxy {
    private final Job<?, ?> job;

    JobFleetPage(Job<?, ?> job) {
        this.job = job;
    }

    /** Used by the page layout. */
    public Job<?, ?> getJob() {
        return job;
    }

    @Override
    public String getIconFileName() {
        return job.hasPermission(GreyPermissions.VIEW) ? "symbol-grey-release plugin-grey-release" : null;
    }

    @Override
    public String getDisplayName() {
        return Language.current().say("page.versions-and-history", "Versions and history");
    }

    @Override
    public String getUrlName() {
        return "grey-fleet";
    }

    /** Checks the permission for everything below this URL. */
    @Override
    public Object getTarget() {
        job.checkPermission(GreyPermissions.VIEW);
        return this;
    }

    public String markup(StaplerRequest2 request) {
        DashboardQuery query = DashboardQuery.of(request::getParameter);
        return page(query).html(query.url("state"), PageReader.current());
    }

    /** Serves the content to the page's script. */
    public void doState(StaplerRequest2 request, StaplerResponse2 response) throws IOException {
        ReleasesPage.state(
                request,
                response,
                page(DashboardQuery.of(request::getParameter)).json(PageReader.current()));
    }

    private DashboardPage page(DashboardQuery query) {
        boolean systemRead = Jenkins.get().hasPermission(Jenkins.SYSTEM_READ);
        FleetScope scope = new FleetScope().add(JobLedger.read(job.getRootDir()));
        FleetSnapshot all = FleetPage.get().read();
        FleetSnapshot visible = systemRead ? scope.select(all) : scope.restrict(all, RunVisibility.current());
        FleetMarkup markup = new FleetMarkup(visible, query, PageReader.current(), systemRead);
        return new DashboardPage(
                List.of(Tab.VERSIONS, Tab.HISTORY), FleetMarkup.tab(query), markup.live(), markup::content);
    }
}
