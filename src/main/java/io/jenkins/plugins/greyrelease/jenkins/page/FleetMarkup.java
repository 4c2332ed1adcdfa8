package io.jenkins.plugins.greyrelease.jenkins.page;

import static io.jenkins.plugins.greyrelease.runtime.Message.say;
import static j2html.TagCreator.a;
import static j2html.TagCreator.caption;
import static j2html.TagCreator.code;
import static j2html.TagCreator.div;
import static j2html.TagCreator.each;
import static j2html.TagCreator.h2;
import static j2html.TagCreator.iff;
import static j2html.TagCreator.p;
import static j2html.TagCreator.section;
import static j2html.TagCreator.span;
import static j2html.TagCreator.table;
import static j2html.TagCreator.tbody;
import static j2html.TagCreator.td;
import static j2html.TagCreator.tr;

import io.jenkins.plugins.greyrelease.jenkins.reader.PageReader;
import io.jenkins.plugins.greyrelease.release.overview.ClusterProgress.Stage;
import io.jenkins.plugins.greyrelease.release.overview.FleetVersions.AppVersions;
import io.jenkins.plugins.greyrelease.release.overview.FleetVersions.Version;
import io.jenkins.plugins.greyrelease.release.overview.PastRelease;
import io.jenkins.plugins.greyrelease.release.overview.ReleaseHistory.AppAction;
import io.jenkins.plugins.greyrelease.release.state.ReleaseOrigin;
import j2html.tags.ContainerTag;
import j2html.tags.DomContent;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Renders what was read from the clusters: the running app versions, the past releases, and other operations on apps.
 */
final class FleetMarkup {
    /** The maximum number of rows in a history table. Older entries are available from {@code grey history}. */
    private static final int MAX_ROWS = 200;

    private final PageReader reader;

    FleetMarkup(PageReader reader) {
        this.reader = reader;
    }

    /** Renders the whole page: the content, and the surrounding frame that stays in place during a refresh. */
    String page(Surveys.CachedResult<FleetSnapshot> snapshot) {
        return reader.page(() ->
                PageBody.frame("state", snapshot.running(), content(snapshot)).render());
    }

    /** Renders the content without the frame. */
    String html(Surveys.CachedResult<FleetSnapshot> snapshot) {
        return reader.page(() -> content(snapshot).render());
    }

    private ContainerTag<?> content(Surveys.CachedResult<FleetSnapshot> snapshot) {
        return div().withId("grey-content")
                .with(
                        p(progress(snapshot)).withClass("grey-muted"),
                        iff(
                                !snapshot.problem().isEmpty(),
                                p(say("page.list-failed", "Failed to load the list: {0}", snapshot.problem()))))
                .with(snapshot.report().map(this::report).orElse(List.of()));
    }

    private static String progress(Surveys.CachedResult<FleetSnapshot> snapshot) {
        String running = say("page.the-clusters-are-being-asked", "Querying the clusters.");
        return snapshot.at()
                .map(at -> say("page.as-of", "As of {0}.", at) + (snapshot.running() ? " " + running : ""))
                .orElse(snapshot.running() ? running : "");
    }

    private List<DomContent> report(FleetSnapshot snapshot) {
        List<PastRelease> newest = snapshot.releases()
                .subList(0, Math.min(MAX_ROWS, snapshot.releases().size()));
        return List.of(
                div(each(snapshot.errors().entrySet(), error -> p(say(
                                "page.cluster-missing",
                                "No data from cluster {0}: {1}",
                                error.getKey(),
                                error.getValue()))
                        .withClass("grey-stale"))),
                section(
                        h2(say("page.versions-in-service", "Deployed versions")),
                        iff(
                                snapshot.versions().isEmpty(),
                                p(say("page.the-clusters-have-no-such", "No matching app was found in the clusters."))),
                        iff(
                                !snapshot.versions().isEmpty(),
                                scrollableTable(
                                        say("page.which-version-runs-in-which", "Deployed versions by cluster"),
                                        List.of(
                                                say("page.app", "App"),
                                                say("page.version", "Version"),
                                                say("page.clusters", "Clusters")),
                                        snapshot.versions().stream()
                                                .<ContainerTag<?>>flatMap(app ->
                                                        app.versions().stream().map(one -> version(app, one)))
                                                .toList()))),
                section(
                        h2(say("page.history", "History")),
                        iff(
                                newest.isEmpty(),
                                p(say(
                                        "page.the-clusters-keep-no-release",
                                        "No releases are recorded in the clusters."))),
                        iff(
                                !newest.isEmpty(),
                                scrollableTable(
                                        say("page.releases-the-newest-first", "Releases, newest first"),
                                        List.of(
                                                say("page.time", "Time"),
                                                say("page.app", "App"),
                                                say("page.version", "Version"),
                                                say("page.clusters", "Clusters"),
                                                say("page.end-text", "Outcome")),
                                        newest.stream()
                                                .<ContainerTag<?>>map(this::release)
                                                .toList()))),
                snapshot.actions().isEmpty() ? div() : actionsSection(snapshot.actions()));
    }

    private ContainerTag<?> actionsSection(List<AppAction> actions) {
        return section(
                h2(say("page.outside-of-releases", "Other operations")),
                scrollableTable(
                        say("page.what-else-was-done-to", "Operations on apps, excluding releases, newest first"),
                        List.of(
                                say("page.time", "Time"),
                                say("page.app", "App"),
                                say("page.cluster", "Cluster"),
                                say("page.what", "Event")),
                        actions.stream()
                                .limit(MAX_ROWS)
                                .<ContainerTag<?>>map(this::actionRow)
                                .toList()));
    }

    private ContainerTag<?> actionRow(AppAction done) {
        return tr(
                startCell(done.action().at(), done.action().by()),
                td(done.key().describe()).attr("role", "rowheader").attr("translate", "no"),
                td(done.cluster()).attr("translate", "no"),
                td(done.action().message().shown()));
    }

    private static ContainerTag<?> scrollableTable(String title, List<String> columns, List<ContainerTag<?>> rows) {
        return div().withClass("grey-scroll grey-whole")
                .attr("tabindex", "0")
                .attr("role", "region")
                .attr("aria-label", title)
                .with(table().withClass("jenkins-table")
                        .with(
                                caption(title).withClass("jenkins-visually-hidden"),
                                ClusterMarkup.head(columns.toArray(String[]::new)),
                                tbody().with(rows)));
    }

    private static ContainerTag<?> version(AppVersions app, Version version) {
        return tr(
                td(app.title()).attr("role", "rowheader").attr("translate", "no"),
                td(code(String.join(", ", version.images())))
                        .with(iff(
                                app.drifts(),
                                span(" " + say("page.differs-from-cluster-to-cluster", "differs between clusters"))
                                        .withClass("grey-muted"))),
                td(span(String.join(", ", version.clusters())).attr("translate", "no"))
                        .with(iff(
                                !version.releasing().isEmpty(),
                                span(" " + say("page.a-release-is-under-way", "release in progress"))
                                        .withClass("grey-muted"))));
    }

    private ContainerTag<?> release(PastRelease release) {
        return tr(
                startCell(release.started(), release.by()),
                td(release.key().describe()).attr("role", "rowheader").attr("translate", "no"),
                td(release.startDetails()
                        .map(what -> (DomContent) span(code(String.join(", ", what.to())))
                                .with(iff(
                                        !what.config().isEmpty(),
                                        code(" " + what.config()).attr("translate", "no")))
                                .with(iff(
                                        what.back(),
                                        span(" " + say("status.version-restored", "rolled back to an earlier version"))
                                                .withClass("grey-muted"))))
                        .orElse(span(say("page.not-known", "unknown")))),
                td().with(clusters(release)),
                td(release.end()
                                .map(end -> end(end, isRollback(release)))
                                .orElse(say("page.under-way-or-not-known", "in progress or unknown")))
                        .with(release.actions().stream()
                                .map(deed -> div(deed.message().shown()).withClass("grey-muted"))));
    }

    private static boolean isRollback(PastRelease release) {
        return release.startDetails().filter(details -> details.back()).isPresent();
    }

    /**
     * Renders the table cell that shows when an operation started and who started it. If a Jenkins run started it, the
     * cell links to that run.
     */
    private ContainerTag<?> startCell(Instant at, String by) {

        return td(
                div(reader.moment(at)).withClass("grey-nowrap"),
                div(ReleaseOrigin.link(by)
                                .<DomContent>map(run -> a(run.getKey()).withHref(run.getValue()))
                                .orElse(span(by)))
                        .withClass("grey-muted")
                        .attr("translate", "no"));
    }

    /** Renders the clusters, grouped by how far the release got in each cluster. */
    private static List<ContainerTag<?>> clusters(PastRelease release) {
        Map<Stage, String> names = new TreeMap<>();
        new TreeMap<>(release.clusters())
                .forEach((cluster, stage) -> names.merge(stage, cluster, (all, next) -> all + ", " + next));
        return names.entrySet().stream()
                .<ContainerTag<?>>map(each -> div(
                        span(say("page.stage", "{0}:", describe(each.getKey(), isRollback(release))) + " "),
                        span(each.getValue()).attr("translate", "no")))
                .toList();
    }

    private static String describe(Stage stage, boolean isRollback) {
        return switch (stage) {
            case TO_COME -> say("page.not-begun", "not started");
            case UNDER_WAY -> say("page.under-way", "in progress");
            case NEW ->
                isRollback ? say("page.restored-version", "restored version") : say("page.new-version", "new version");
            case OLD -> say("page.old-version", "old version");
            case UNSEEN -> say("page.not-known", "unknown");
        };
    }

    private static String end(PastRelease.End end, boolean isRollback) {
        String outcome =
                switch (end.outcome()) {
                    case "released" ->
                        isRollback
                                ? say("page.outcome.restored", "rollback completed")
                                : say("page.outcome.released", "released");
                    case "partly" ->
                        isRollback
                                ? say("page.outcome.partly-restored", "rollback partially completed")
                                : say("page.outcome.partly", "partially released");
                    case "rolled-back" -> say("page.outcome.rolled-back", "rolled back");
                    case "superseded" -> say("page.outcome.superseded", "superseded");
                    case "refused" -> say("page.outcome.refused", "rejected");
                    case "open" -> say("page.outcome.open", "unfinished");
                    default -> end.outcome().replace('-', ' ');
                };
        return end.reason().isEmpty() ? outcome : say("page.end", "{0}: {1}", outcome, end.message());
    }
}
