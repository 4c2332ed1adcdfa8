package io.jenkins.plugins.greyrelease.jenkins.page;

import static io.jenkins.plugins.greyrelease.runtime.Message.say;
import static j2html.TagCreator.a;
import static j2html.TagCreator.button;
import static j2html.TagCreator.div;
import static j2html.TagCreator.form;
import static j2html.TagCreator.iff;
import static j2html.TagCreator.input;
import static j2html.TagCreator.nav;
import static j2html.TagCreator.option;
import static j2html.TagCreator.select;
import static j2html.TagCreator.span;

import j2html.tags.DomContent;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;

/** Renders the search form above a list of the dashboard, and the page links below the list. */
final class FilterMarkup {
    private FilterMarkup() {}

    /** @param statuses the label of each value of the status filter */
    static DomContent filters(
            DashboardQuery query, Stream<String> namespaces, Stream<String> clusters, Map<String, String> statuses) {
        String search = say("dashboard.search", "Search");
        return form().withId("grey-filters")
                .withClass("grey-filters no-json")
                .withMethod("get")
                .withAction(".")
                .attr("role", "search")
                .with(
                        iff(
                                !query.view().isEmpty(),
                                input().withType("hidden").withName("view").withValue(query.view())),
                        input().withType("search")
                                .withClass("jenkins-input")
                                .withName("q")
                                .withValue(query.search())
                                .attr("translate", "no")
                                .attr("placeholder", say("dashboard.search-hint", "Search apps, versions, …"))
                                .attr("aria-label", search),
                        choice(
                                "namespace",
                                say("dashboard.all-namespaces", "All namespaces"),
                                names(namespaces.distinct().sorted()),
                                query.namespace()),
                        choice(
                                "cluster",
                                say("dashboard.all-clusters", "All clusters"),
                                names(clusters),
                                query.cluster()),
                        choice("status", say("dashboard.any-status", "Any status"), statuses, query.status()),
                        button(search).withType("submit").withClass("jenkins-button"),
                        iff(
                                query.isFiltered(),
                                a(say("dashboard.clear", "Clear filters"))
                                        .withHref(query.cleared().url("."))));
    }

    private static Map<String, String> names(Stream<String> names) {
        Map<String, String> labels = new LinkedHashMap<>();
        names.forEach(each -> labels.put(each, each));
        return labels;
    }

    private static DomContent choice(String name, String all, Map<String, String> labels, String selected) {
        Map<String, String> options = new LinkedHashMap<>();
        options.put("", all);
        options.putAll(labels);
        // Show a filter from an outdated link, because it explains why the list is empty.
        options.putIfAbsent(selected, selected);
        return div().withClass("jenkins-select")
                .with(select().withClass("jenkins-select__input")
                        .withName(name)
                        .attr("translate", "no")
                        .attr("aria-label", all)
                        .with(options.entrySet().stream().map(each -> option(each.getValue())
                                .withValue(each.getKey())
                                .condAttr(each.getKey().equals(selected), "selected", "selected"))));
    }

    /** Renders the current page of the rows and the page links, or a note if no row matches. */
    static <T> DomContent paged(DashboardQuery query, List<T> rows, Function<List<T>, DomContent> list) {
        if (rows.isEmpty()) {
            return DashboardMarkup.note(say("dashboard.no-match", "Nothing matches the filters."));
        }
        int page = query.shownPage(rows.size());
        int last = DashboardQuery.lastPage(rows.size());
        int before = (page - 1) * DashboardQuery.PAGE_SIZE;
        List<T> shown = query.rowsOnPage(rows);
        return div(
                list.apply(shown),
                nav().withClass("grey-pager")
                        .attr("aria-label", say("dashboard.pages", "Pages"))
                        .with(
                                span(say(
                                                "dashboard.rows",
                                                "{0}–{1} of {2}",
                                                before + 1,
                                                before + shown.size(),
                                                rows.size()))
                                        .withClass("grey-muted"),
                                iff(page > 2, link(query, 1, say("dashboard.first", "First"))),
                                iff(page > 1, link(query, page - 1, say("dashboard.previous", "Previous"))),
                                iff(page < last, link(query, page + 1, say("dashboard.next", "Next"))),
                                iff(page < last - 1, link(query, last, say("dashboard.last", "Last")))));
    }

    private static DomContent link(DashboardQuery query, int page, String label) {
        return a(label).withClass("jenkins-button").withHref(query.onPage(page).url("."));
    }
}
