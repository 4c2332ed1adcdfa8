package io.jenkins.plugins.greyrelease.jenkins.page;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The tab, the filters and the page number in the URL of a dashboard page. An empty filter matches everything.
 *
 * @param view the tab; empty for the default tab of the URL
 * @param search words that must all occur in a row
 * @param page counted from 1
 */
record DashboardQuery(String view, String search, String namespace, String cluster, String status, int page) {
    static final String HISTORY = "history";
    static final String WITHOUT_RUN = "without-run";
    static final int PAGE_SIZE = 50;

    /** @param parameters returns a request parameter, or null if it is absent */
    static DashboardQuery of(UnaryOperator<String> parameters) {
        UnaryOperator<String> text =
                name -> Objects.toString(parameters.apply(name), "").strip();
        String page = text.apply("page");
        return new DashboardQuery(
                text.apply("view"),
                text.apply("q"),
                text.apply("namespace"),
                text.apply("cluster"),
                text.apply("status"),
                page.matches("[1-9]\\d{0,8}") ? Integer.parseInt(page) : 1);
    }

    boolean isFiltered() {
        return !(search + namespace + cluster + status).isEmpty();
    }

    /** Returns the same tab without filters. */
    DashboardQuery cleared() {
        return new DashboardQuery(view, "", "", "", "", 1);
    }

    DashboardQuery onPage(int number) {
        return new DashboardQuery(view, search, namespace, cluster, status, number);
    }

    /** @param texts supplies the texts of the row; called only for a search */
    boolean matches(String rowNamespace, Collection<String> rowClusters, Supplier<Stream<String>> texts) {
        if (!namespace.isEmpty() && !namespace.equals(rowNamespace)
                || !cluster.isEmpty() && !rowClusters.contains(cluster)) {
            return false;
        }
        if (search.isEmpty()) {
            return true;
        }
        String row = texts.get().collect(Collectors.joining(" ")).toLowerCase(Locale.ROOT);
        return Stream.of(search.toLowerCase(Locale.ROOT).split("\\s+")).allMatch(row::contains);
    }

    static int lastPage(int rows) {
        return Math.max(1, (rows + PAGE_SIZE - 1) / PAGE_SIZE);
    }

    /** Returns the requested page, or the last page if there are fewer. */
    int shownPage(int rows) {
        return Math.min(page, lastPage(rows));
    }

    <T> List<T> rowsOnPage(List<T> rows) {
        int from = (shownPage(rows.size()) - 1) * PAGE_SIZE;
        return rows.subList(from, Math.min(rows.size(), from + PAGE_SIZE));
    }

    /** Appends the parameters to a relative URL. */
    String url(String path) {
        String parameters = Stream.of(
                        Map.entry("view", view),
                        Map.entry("q", search),
                        Map.entry("namespace", namespace),
                        Map.entry("cluster", cluster),
                        Map.entry("status", status),
                        Map.entry("page", page == 1 ? "" : Integer.toString(page)))
                .filter(each -> !each.getValue().isEmpty())
                .map(each -> each.getKey() + "=" + URLEncoder.encode(each.getValue(), StandardCharsets.UTF_8))
                .collect(Collectors.joining("&"));
        return parameters.isEmpty() ? path : path + "?" + parameters;
    }
}
