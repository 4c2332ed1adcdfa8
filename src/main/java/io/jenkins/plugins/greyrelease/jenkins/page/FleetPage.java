package io.jenkins.plugins.greyrelease.jenkins.page;

import hudson.Extension;
import hudson.ExtensionList;
import hudson.model.Job;
import hudson.model.RootAction;
import io.jenkins.plugins.greyrelease.jenkins.config.GreyReleaseConfiguration;
import io.jenkins.plugins.greyrelease.jenkins.reader.PageReader;
import io.jenkins.plugins.greyrelease.jenkins.release.JobLedger;
import io.jenkins.plugins.greyrelease.jenkins.release.ReleaseManager;
import java.io.IOException;
import jenkins.model.Jenkins;
import org.kohsuke.stapler.StaplerProxy;
import org.kohsuke.stapler.StaplerRequest2;
import org.kohsuke.stapler.StaplerResponse2;

/**
 * The tabs "Versions" and "History" of the dashboard. Without Overall/SystemRead, a user sees only the apps and
 * clusters of the jobs that the user may view.
 */
@Extension
public class FleetPage implements RootAction, StaplerProxy {
    private FleetCache cache;

    static FleetPage get() {
        return ExtensionList.lookupSingleton(FleetPage.class);
    }

    /** Hides the link, because the top bar links to the dashboard's first tab. */
    @Override
    public String getIconFileName() {
        return null;
    }

    @Override
    public String getDisplayName() {
        return DashboardMarkup.title();
    }

    @Override
    public String getUrlName() {
        return "grey-fleet";
    }

    /** Checks the permission for everything below this URL. */
    @Override
    public Object getTarget() {
        Jenkins.get().checkPermission(Jenkins.READ);
        return this;
    }

    public String markup(StaplerRequest2 request) {
        DashboardQuery query = DashboardQuery.of(request::getParameter);
        return page(query).html(query.url("content"), PageReader.current());
    }

    /** Serves the content to the page's script. */
    public void doContent(StaplerRequest2 request, StaplerResponse2 response) throws IOException {
        ReleasesPage.state(
                request,
                response,
                page(DashboardQuery.of(request::getParameter)).json(PageReader.current()));
    }

    /** Like {@link #doContent}, but always for the whole fleet. */
    public void doState(StaplerRequest2 request, StaplerResponse2 response) throws IOException {
        Jenkins.get().checkPermission(Jenkins.SYSTEM_READ);
        doContent(request, response);
    }

    private DashboardPage page(DashboardQuery query) {
        boolean systemRead = Jenkins.get().hasPermission(Jenkins.SYSTEM_READ);
        FleetSnapshot visible = systemRead ? read() : viewerScope().restrict(read(), RunVisibility.current());
        FleetMarkup markup = new FleetMarkup(visible, query, PageReader.current(), systemRead);
        return DashboardPage.global(FleetMarkup.tab(query), markup.live(), markup::content);
    }

    private static FleetScope viewerScope() {
        FleetScope scope = new FleetScope();
        for (Job<?, ?> job : Jenkins.get().allItems(Job.class)) {
            if (JobLedger.has(job.getRootDir()) && RunVisibility.mayView(job)) {
                scope.add(JobLedger.read(job.getRootDir()));
            }
        }
        ReleaseCards.visible()
                .forEach(each -> scope.add(ReleaseViews.of(each, null).picture()));
        return scope;
    }

    /** Returns the cached data of all clusters, and starts a refresh where it has expired. */
    synchronized FleetSnapshot read() {
        if (cache == null) {
            cache = new FleetCache(ReleaseManager.get().scheduler());
        }
        return cache.read(GreyReleaseConfiguration.get().fleet());
    }
}
