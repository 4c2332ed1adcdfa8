package io.jenkins.plugins.greyrelease.jenkins.page;

import static j2html.TagCreator.div;

import io.jenkins.plugins.greyrelease.jenkins.config.GreyReleaseConfiguration;
import io.jenkins.plugins.greyrelease.jenkins.page.DashboardMarkup.Tab;
import io.jenkins.plugins.greyrelease.jenkins.reader.PageReader;
import io.jenkins.plugins.greyrelease.jenkins.release.ManagedRelease;
import j2html.tags.ContainerTag;
import j2html.tags.DomContent;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import jenkins.model.Jenkins;

/**
 * One tab of the dashboard for one request, as a whole page or as an update for the page's script.
 *
 * @param live whether the script keeps polling for updates
 * @param body renders the content below the tabs
 */
record DashboardPage(List<Tab> tabs, Tab active, boolean live, Supplier<DomContent> body) {

    /** Creates a tab of the dashboard for all of Jenkins. Without a cluster, the tab explains how to add one. */
    static DashboardPage global(Tab active, boolean live, Supplier<DomContent> body) {
        // A release in progress continues even if its clusters are removed from the configuration.
        boolean unconfigured = GreyReleaseConfiguration.get().getClusters().isEmpty()
                && (active != Tab.IN_PROGRESS || ReleaseCards.visible().isEmpty());
        boolean mayConfigure = Jenkins.get().hasPermission(Jenkins.ADMINISTER);
        return new DashboardPage(
                globalTabs(active), active, live, unconfigured ? () -> DashboardMarkup.noClusters(mayConfigure) : body);
    }

    /** Returns the tabs. Releases without a run are rare, so their tab is shown only when it is needed. */
    static List<Tab> globalTabs(Tab active) {
        boolean withoutRun =
                active == Tab.WITHOUT_RUN || ReleaseCards.visible().stream().anyMatch(ManagedRelease::withoutRun);
        return withoutRun ? List.of(Tab.values()) : List.of(Tab.IN_PROGRESS, Tab.VERSIONS, Tab.HISTORY);
    }

    /** @param state the URL that serves {@link #json}, relative to the page */
    String html(String state, PageReader reader) {
        return reader.page(() -> PageBody.frame(state, live, content()).render());
    }

    String json(PageReader reader) {
        Map<String, Object> state = new LinkedHashMap<>();
        state.put("live", live);
        state.put("html", reader.page(() -> content().render()));
        return PageBody.plain(state);
    }

    private ContainerTag<?> content() {
        return div(DashboardMarkup.tabs(tabs, active), body.get()).withId("grey-content");
    }
}
