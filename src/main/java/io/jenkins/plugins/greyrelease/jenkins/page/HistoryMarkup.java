package io.jenkins.plugins.greyrelease.jenkins.page;

import static io.jenkins.plugins.greyrelease.runtime.Message.say;
import static j2html.TagCreator.a;
import static j2html.TagCreator.code;
import static j2html.TagCreator.details;
import static j2html.TagCreator.div;
import static j2html.TagCreator.iff;
import static j2html.TagCreator.span;
import static j2html.TagCreator.summary;
import static j2html.TagCreator.td;
import static j2html.TagCreator.th;
import static j2html.TagCreator.tr;

import io.jenkins.plugins.greyrelease.jenkins.reader.PageReader;
import io.jenkins.plugins.greyrelease.release.overview.AppKey;
import io.jenkins.plugins.greyrelease.release.overview.ClusterProgress.Stage;
import io.jenkins.plugins.greyrelease.release.overview.PastRelease.End;
import io.jenkins.plugins.greyrelease.release.overview.PastRelease.UserAction;
import io.jenkins.plugins.greyrelease.release.state.ReleaseOrigin;
import io.jenkins.plugins.greyrelease.runtime.Message;
import j2html.tags.DomContent;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Renders the past releases and the other operations on apps. */
final class HistoryMarkup {
    /** Longer lists of clusters are collapsed. */
    private static final int MAX_NAMED_CLUSTERS = 3;

    private final FleetSnapshot fleet;
    private final DashboardQuery query;
    private final PageReader reader;

    HistoryMarkup(FleetSnapshot fleet, DashboardQuery query, PageReader reader) {
        this.fleet = fleet;
        this.query = query;
        this.reader = reader;
    }

    /** Returns empty if there is no entry. */
    Optional<DomContent> content() {
        List<HistoryEntry> entries = fleet.history();
        if (entries.isEmpty()) {
            return Optional.empty();
        }
        Map<String, String> results = new LinkedHashMap<>();
        entries.stream()
                .map(HistoryResult::of)
                .distinct()
                .sorted()
                .forEach(each -> results.put(each.value(), each.label()));
        return Optional.of(div(
                FilterMarkup.filters(
                        query, entries.stream().map(each -> each.key().namespace()), fleet.names().stream(), results),
                FilterMarkup.paged(query, entries.stream().filter(this::matches).toList(), this::history)));
    }

    private boolean matches(HistoryEntry entry) {
        return (query.status().isEmpty()
                        || query.status().equals(HistoryResult.of(entry).value()))
                && query.matches(entry.key().namespace(), entry.clusters().keySet(), () -> Stream.of(
                                Stream.of(entry.key().describe(), entry.release(), entry.by()),
                                entry.workloadKeys().map(AppKey::describe),
                                entry.images().stream(),
                                notes(entry).map(Message::shown))
                        .flatMap(texts -> texts));
    }

    private static Stream<Message> notes(HistoryEntry entry) {
        return Stream.concat(
                        entry.end().map(End::message).stream(),
                        entry.actions().stream().map(UserAction::message))
                .filter(each -> !each.isEmpty());
    }

    private DomContent history(List<HistoryEntry> entries) {
        return DashboardMarkup.scrollingTable(
                "grey-history",
                say("page.releases-the-newest-first", "Releases and other operations, newest first"),
                tr().with(Stream.of(
                                say("page.app", "App"),
                                say("page.version", "Version"),
                                say("page.end-text", "Result"),
                                say("page.clusters", "Clusters"),
                                say("page.time", "Time"))
                        .map(each -> th(each).attr("scope", "col"))),
                entries.stream().map(this::row));
    }

    private DomContent row(HistoryEntry entry) {
        HistoryResult result = HistoryResult.of(entry);
        return tr(
                th(
                                div(entry.key().describe()),
                                iff(
                                        !entry.workloads().isEmpty(),
                                        div(String.join(", ", entry.workloads()))
                                                .withClass("grey-muted")))
                        .attr("scope", "row")
                        .attr("translate", "no"),
                version(entry),
                td(DashboardMarkup.badge(result.tone(), result.label()))
                        .with(notes(entry).map(note -> div(note.shown()).withClass("grey-muted grey-note"))),
                td().with(clusters(entry)),
                td(
                        div(reader.moment(entry.started())).withClass("grey-nowrap"),
                        div(ReleaseOrigin.link(entry.by())
                                        .<DomContent>map(run -> a(run.getKey()).withHref(run.getValue()))
                                        .orElse(span(entry.by())))
                                .withClass("grey-muted")
                                .attr("translate", "no")));
    }

    private static DomContent version(HistoryEntry entry) {
        return entry.details()
                .<DomContent>map(details -> td().with(details.images().stream().map(DashboardMarkup::image))
                        .with(iff(
                                !details.config().isEmpty(),
                                code(details.config()).withClass("grey-image"))))
                .orElseGet(() -> td(entry.isRelease() ? say("page.not-known", "unknown") : "")
                        .withClass("grey-muted"));
    }

    /** Renders the clusters, grouped by how far the release got in each cluster. */
    private static Stream<DomContent> clusters(HistoryEntry entry) {
        if (!entry.isRelease()) {
            return entry.clusters().keySet().stream().map(DashboardMarkup::name);
        }
        Map<Stage, List<String>> names = new EnumMap<>(Stage.class);
        new TreeMap<>(entry.clusters())
                .forEach((cluster, stage) ->
                        names.computeIfAbsent(stage, none -> new ArrayList<>()).add(cluster));
        return names.entrySet().stream().map(each -> {
            String stage = say("page.stage", "{0}:", describe(each.getKey(), entry.isRollback())) + " ";
            DomContent list = DashboardMarkup.name(String.join(", ", each.getValue()));
            return each.getValue().size() <= MAX_NAMED_CLUSTERS
                    ? div(span(stage), list)
                    : details(
                            summary(stage
                                    + say(
                                            "dashboard.cluster-count",
                                            "{0} clusters",
                                            each.getValue().size())),
                            list);
        });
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
}
