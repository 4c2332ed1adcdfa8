package io.jenkins.plugins.greyrelease.jenkins.page;

import static io.jenkins.plugins.greyrelease.runtime.Message.say;
import static j2html.TagCreator.div;
import static j2html.TagCreator.iff;
import static j2html.TagCreator.p;
import static j2html.TagCreator.strong;

import io.jenkins.plugins.greyrelease.jenkins.page.DashboardMarkup.Tab;
import io.jenkins.plugins.greyrelease.jenkins.page.FleetSnapshot.ClusterData;
import io.jenkins.plugins.greyrelease.jenkins.page.Surveys.CachedResult;
import io.jenkins.plugins.greyrelease.jenkins.reader.PageReader;
import j2html.tags.DomContent;
import java.util.Comparator;
import java.util.Optional;

/** Renders the versions or the history, below a note on the age of the data and on unreachable clusters. */
final class FleetMarkup {
    private final FleetSnapshot fleet;
    private final DashboardQuery query;
    private final PageReader reader;
    private final boolean systemRead;

    /**
     * @param fleet the data that the viewer may see
     * @param systemRead whether the viewer has Overall/SystemRead. Other viewers do not see the errors of clusters,
     *     which can name any namespace or app
     */
    FleetMarkup(FleetSnapshot fleet, DashboardQuery query, PageReader reader, boolean systemRead) {
        this.fleet = fleet;
        this.query = query;
        this.reader = reader;
        this.systemRead = systemRead;
    }

    static Tab tab(DashboardQuery query) {
        return query.view().equals(DashboardQuery.HISTORY) ? Tab.HISTORY : Tab.VERSIONS;
    }

    /** Whether the content will change without a reload. */
    boolean live() {
        return fleet.running();
    }

    DomContent content() {
        if (fleet.clusters().isEmpty()) {
            return DashboardMarkup.note(say(
                    "dashboard.nothing-visible",
                    "No job that you may view has released an app to a configured cluster."));
        }
        Optional<DomContent> list = tab(query) == Tab.HISTORY
                ? new HistoryMarkup(fleet, query, reader).content()
                : new MatrixMarkup(fleet, query).content();
        return div(
                p(progress()).withId("grey-progress").withClass("grey-muted"),
                div().withId("grey-problems")
                        .with(fleet.clusters().stream()
                                .filter(each -> !data(each).problem().isEmpty())
                                .map(this::problem)),
                div(list.orElseGet(this::nothing)).withId("grey-list"));
    }

    private CachedResult<?> data(ClusterData cluster) {
        return tab(query) == Tab.HISTORY ? cluster.history() : cluster.apps();
    }

    private String progress() {
        String age = fleet.clusters().stream()
                .map(this::data)
                .filter(each -> each.problem().isEmpty())
                .flatMap(each -> each.at().stream())
                .min(Comparator.naturalOrder())
                .map(at -> say("page.as-of", "As of {0}.", at) + " ")
                .orElse("");
        long running =
                fleet.clusters().stream().filter(each -> data(each).running()).count();
        return running == 0
                ? age
                : age
                        + say(
                                "dashboard.querying",
                                "Querying {0} of {1} clusters.",
                                running,
                                fleet.clusters().size());
    }

    private DomContent problem(ClusterData cluster) {
        CachedResult<?> data = data(cluster);
        String summary = data.at()
                .map(at -> say(
                        "dashboard.cluster-outdated",
                        "Cannot read cluster {0}. Its data is from {1}.",
                        cluster.name(),
                        at))
                .orElseGet(() -> say(
                        "dashboard.cluster-missing", "Cannot read cluster {0}. Its data is missing.", cluster.name()));
        return p(strong(summary), iff(systemRead, DashboardMarkup.name(" " + data.problem())))
                .withClass("grey-stale");
    }

    private DomContent nothing() {
        if (fleet.clusters().stream().allMatch(each -> data(each).report().isEmpty())) {
            return DashboardMarkup.note(say("dashboard.no-response", "No cluster has responded yet."));
        }
        return DashboardMarkup.note(
                tab(query) == Tab.HISTORY
                        ? say("page.the-clusters-keep-no-release", "No releases are recorded in the clusters.")
                        : say("page.the-clusters-have-no-such", "No app was found in the clusters."));
    }
}
