package io.jenkins.plugins.greyrelease.jenkins.page;

import io.jenkins.plugins.greyrelease.jenkins.page.DashboardMarkup.Tab;
import io.jenkins.plugins.greyrelease.jenkins.page.FleetSnapshot.ClusterData;
import io.jenkins.plugins.greyrelease.jenkins.page.HistoryEntry.Details;
import io.jenkins.plugins.greyrelease.jenkins.page.HistoryEntry.Id;
import io.jenkins.plugins.greyrelease.jenkins.page.Surveys.CachedResult;
import io.jenkins.plugins.greyrelease.jenkins.reader.PageReader;
import io.jenkins.plugins.greyrelease.manifest.WorkloadKind;
import io.jenkins.plugins.greyrelease.release.overview.AppKey;
import io.jenkins.plugins.greyrelease.release.overview.ClusterProgress.Stage;
import io.jenkins.plugins.greyrelease.release.overview.FleetVersions.DeployedApp;
import io.jenkins.plugins.greyrelease.release.overview.PastRelease.End;
import io.jenkins.plugins.greyrelease.release.overview.ReleaseHistory;
import io.jenkins.plugins.greyrelease.release.overview.ReleaseHistory.AppAction;
import io.jenkins.plugins.greyrelease.release.state.AppActionLog;
import io.jenkins.plugins.greyrelease.runtime.Message;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Builds the cached data of clusters for the tests of the dashboard. */
final class Fleets {
    private Fleets() {}

    static <T> CachedResult<T> answered(T report) {
        return new CachedResult<>(Optional.of(report), Optional.of(Views.START), "", false);
    }

    static ClusterData cluster(String name, List<DeployedApp> apps, List<HistoryEntry> history) {
        return new ClusterData(name, answered(apps), answered(history));
    }

    static DeployedApp app(AppKey key, String image) {
        return new DeployedApp(key, WorkloadKind.DEPLOYMENT, Map.of("app", image), false);
    }

    static HistoryEntry release(Id id, String by, String cluster, Details details, String outcome, String reason) {
        return new HistoryEntry(
                id.key(),
                id.release(),
                Views.START,
                by,
                Optional.of(details),
                Map.of(cluster, Stage.NEW),
                List.of(),
                Optional.of(new End(Views.START, outcome, Message.plain(reason))));
    }

    static Details image(String image, String... workloads) {
        return new Details(List.of(image), "", false, List.of(workloads));
    }

    static HistoryEntry operation(AppKey key, String by, String cluster, String text) {
        AppAction action = new AppAction(key, cluster, new AppActionLog.Entry(Views.START, by, Message.plain(text)));
        return HistoryEntry.of(new ReleaseHistory(List.of(), List.of(action), Map.of()))
                .get(0);
    }

    /** @param parameters names and values in turn */
    static DashboardQuery query(String... parameters) {
        Map<String, String> all = new HashMap<>();
        for (int i = 0; i < parameters.length; i += 2) {
            all.put(parameters[i], parameters[i + 1]);
        }
        return DashboardQuery.of(all::get);
    }

    static DashboardPage page(FleetSnapshot fleet, DashboardQuery query, PageReader reader, boolean systemRead) {
        FleetMarkup markup = new FleetMarkup(fleet, query, reader, systemRead);
        return new DashboardPage(List.of(Tab.values()), FleetMarkup.tab(query), markup.live(), markup::content);
    }

    static String html(FleetSnapshot fleet, String... parameters) {
        return page(fleet, query(parameters), Views.ENGLISH, true).html("content", Views.ENGLISH);
    }
}
