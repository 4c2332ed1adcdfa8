package io.jenkins.plugins.greyrelease.jenkins.page;

import static io.jenkins.plugins.greyrelease.runtime.Message.say;
import static j2html.TagCreator.a;
import static j2html.TagCreator.code;
import static j2html.TagCreator.div;
import static j2html.TagCreator.iff;
import static j2html.TagCreator.p;
import static j2html.TagCreator.span;
import static j2html.TagCreator.td;
import static j2html.TagCreator.text;
import static j2html.TagCreator.th;
import static j2html.TagCreator.tr;

import io.jenkins.plugins.greyrelease.jenkins.page.FleetSnapshot.ClusterData;
import io.jenkins.plugins.greyrelease.release.overview.FleetVersions.AppVersions;
import io.jenkins.plugins.greyrelease.release.overview.FleetVersions.Version;
import j2html.tags.ContainerTag;
import j2html.tags.DomContent;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Renders the version of each app in each cluster, and marks the clusters that differ from the others. */
final class MatrixMarkup {
    private static final String DRIFT = "drift";
    private static final String RELEASING = "releasing";

    /** With more clusters, the most common version gets its own column, and cells show a check mark for it. */
    private static final int MAX_FULL_COLUMNS = 6;

    private final FleetSnapshot fleet;
    private final DashboardQuery query;
    private final List<ClusterData> columns;

    MatrixMarkup(FleetSnapshot fleet, DashboardQuery query) {
        this.fleet = fleet;
        this.query = query;
        this.columns = fleet.clusters().stream()
                .filter(each -> query.cluster().isEmpty() || query.cluster().equals(each.name()))
                .toList();
    }

    /** Returns empty if there is no app. */
    Optional<DomContent> content() {
        List<AppVersions> apps = fleet.versions();
        if (apps.isEmpty()) {
            return Optional.empty();
        }
        Map<String, String> statuses = new LinkedHashMap<>();
        statuses.put(
                DRIFT,
                say(
                        "dashboard.drift-count",
                        "Drift ({0})",
                        apps.stream().filter(AppVersions::drifts).count()));
        statuses.put(
                RELEASING,
                say(
                        "dashboard.releasing-count",
                        "Release in progress ({0})",
                        apps.stream().filter(MatrixMarkup::isReleasing).count()));
        return Optional.of(div(
                FilterMarkup.filters(
                        query, apps.stream().map(app -> app.key().namespace()), fleet.names().stream(), statuses),
                FilterMarkup.paged(query, apps.stream().filter(this::matches).toList(), this::matrix)));
    }

    private static boolean isReleasing(AppVersions app) {
        return app.versions().stream().anyMatch(each -> !each.releasing().isEmpty());
    }

    private boolean matches(AppVersions app) {
        boolean hasStatus =
                switch (query.status()) {
                    case DRIFT -> app.drifts();
                    case RELEASING -> isReleasing(app);
                    default -> query.status().isEmpty();
                };
        return hasStatus
                && query.matches(
                        app.key().namespace(),
                        app.versions().stream()
                                .flatMap(each -> each.clusters().stream())
                                .toList(),
                        () -> Stream.concat(
                                Stream.of(app.title()),
                                app.versions().stream().flatMap(each -> each.images().stream())));
    }

    private DomContent matrix(List<AppVersions> apps) {
        return div(
                p().withClass("grey-key grey-muted")
                        .with(
                                iff(
                                        isCompact(),
                                        span(
                                                span("✓").withClass("grey-same"),
                                                text(" " + say("dashboard.key-same", "runs the most common version")))),
                                span(
                                        DashboardMarkup.badge("tone-warn", "≠"),
                                        text(" " + say("dashboard.key-drift", "differs from the most common version"))),
                                span(
                                        DashboardMarkup.badge("tone-batch", "▸"),
                                        text(" " + say("page.a-release-is-under-way", "release in progress"))),
                                span("– " + say("dashboard.key-absent", "not deployed")),
                                span("? " + say("dashboard.key-unknown", "no data from the cluster"))),
                DashboardMarkup.scrollingTable(
                        isCompact() ? "grey-matrix grey-compact" : "grey-matrix",
                        say("page.which-version-runs-in-which", "Deployed versions by cluster"),
                        tr(
                                        th(say("page.app", "App")).attr("scope", "col"),
                                        th(say("dashboard.drift", "Drift")).attr("scope", "col"),
                                        iff(
                                                isCompact(),
                                                th(say("dashboard.common-version", "Most common version"))
                                                        .attr("scope", "col")))
                                .with(columns.stream().map(MatrixMarkup::heading)),
                        apps.stream().map(this::row)));
    }

    private static DomContent heading(ClusterData cluster) {
        return th(DashboardMarkup.name(cluster.name()))
                .attr("scope", "col")
                .with(iff(
                        !cluster.apps().problem().isEmpty(),
                        div(DashboardMarkup.badge("tone-bad", say("dashboard.unreachable", "unreachable")))));
    }

    private DomContent row(AppVersions app) {
        String history = new DashboardQuery(DashboardQuery.HISTORY, app.key().describe(), "", "", "", 1).url(".");
        Version common = app.versions().get(0);
        Map<String, DomContent> cells = new HashMap<>();
        for (Version version : app.versions()) {
            boolean differs = !version.equals(common);
            String label = isCompact() && !differs ? "" : label(version);
            version.clusters()
                    .forEach(name -> cells.put(
                            name,
                            cell(version, label, differs, version.releasing().contains(name))));
        }
        return tr(
                        th(a(app.title()).withHref(history).attr("title", app.title()))
                                .attr("scope", "row")
                                .attr("translate", "no"),
                        td(
                                app.drifts()
                                        ? DashboardMarkup.badge(
                                                "tone-warn",
                                                say(
                                                        "dashboard.version-count",
                                                        "{0} versions",
                                                        app.versions().size()))
                                        : span(say("dashboard.in-sync", "in sync"))
                                                .withClass("grey-muted")),
                        iff(
                                isCompact(),
                                cell(common, label(common), false, false).withClass("grey-common")))
                .with(columns.stream()
                        .map(cluster -> cells.getOrDefault(
                                cluster.name(),
                                td(cluster.apps().report().isPresent() ? "–" : "?")
                                        .withClass("grey-muted"))));
    }

    private boolean isCompact() {
        return columns.size() > MAX_FULL_COLUMNS;
    }

    /** Returns the tags, or the full references if the matrix is filtered to one cluster. */
    private String label(Version version) {
        return version.images().stream()
                .map(image -> query.cluster().isEmpty() ? DashboardMarkup.version(image) : image)
                .collect(Collectors.joining(", "));
    }

    /** @param label empty for the common version in a compact matrix */
    private ContainerTag<?> cell(Version version, String label, boolean differs, boolean releasing) {
        if (label.isEmpty()) {
            return releasing ? td(DashboardMarkup.badge("tone-batch", "▸")) : td("✓").withClass("grey-same");
        }
        String tone = differs ? " grey-badge tone-warn" : releasing ? " grey-badge tone-batch" : "";
        return td(code((releasing ? "▸ " : "") + (differs ? "≠ " : "") + label)
                .withClass((query.cluster().isEmpty() ? "grey-version" : "grey-reference") + tone)
                .attr("title", String.join("\n", version.images())));
    }
}
