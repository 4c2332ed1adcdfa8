package io.jenkins.plugins.greyrelease.metric;

import io.jenkins.plugins.greyrelease.metric.CounterQueries.Values;
import io.jenkins.plugins.greyrelease.metric.Prometheus.Series;
import io.jenkins.plugins.greyrelease.runtime.Futures;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds out why a counter has no series in Prometheus. An empty result can mean either that no errors occurred, or that
 * a metric or label name is wrong. The two cases look the same because exporters create a series only at the first
 * matching request.
 */
record QueryCheck(Prometheus prometheus, CounterQueries queries, MetricQuestion question) {
    /** How far back to search for a counter that has no series at present. */
    private static final String HISTORY = "7d";

    private static final int MAX_SERIES = 500;
    private static final int MAX_VALUES = 4;
    private static final int MAX_RELEVANT_VALUES = 80;

    /** Returns the reason why the queries can never match, or empty if the queries are able to match. */
    CompletableFuture<Optional<String>> problem(Values values) {
        if (values.all().isEmpty()) {
            return first(selectors(queries.all()).stream().map(this::requestsProblem));
        }
        // Each version is checked separately, because the new version might have renamed a label.
        return first(Stream.of(true, false)
                .filter(canary -> has(values.all(), canary) && !has(values.part(), canary))
                .map(this::partProblem));
    }

    private boolean has(Map<String, Double> values, boolean canary) {
        return values.keySet().stream().anyMatch(key -> question.includes(key) && question.isCanary(key) == canary);
    }

    private List<SeriesSelector> selectors(String expression) {
        return SeriesSelector.in(expression, CounterQueries.placeholder(question.requests()));
    }

    /**
     * Checks a request counter that has no series for the current pods. If the counter has had series for other pods of
     * the app, the query is correct, and the current pods might just be idle.
     */
    private CompletableFuture<Optional<String>> requestsProblem(SeriesSelector selector) {
        String scope = CounterQueries.matchers(question, CounterQueries.bothVersions(question));
        String app = question.requests().isByService()
                ? scope
                : CounterQueries.matchers(question, question.pods().app().replace(".", "[.]") + "-.*");
        return unless(existed(selector.exact(app)), () -> describe(selector, scope));
    }

    private CompletableFuture<Optional<String>> partProblem(boolean canary) {
        String scope = CounterQueries.matchers(
                question,
                question.requests().isByService()
                        ? question.scope().servicePattern(canary ? "canary" : "stable")
                        : question.pods().pattern(canary));
        List<SeriesSelector> selectors = selectors(queries.part());
        if (queries.partIsGood()) {
            return describe(selectors.get(0), scope).thenApply(Optional::of);
        }
        boolean alternatives = queries.part().contains(" or ");
        return Futures.all(selectors.stream()
                        .map(selector -> unless(canMatch(selector, scope), () -> describe(selector, scope)))
                        .toList())
                .thenApply(problems -> alternatives && problems.contains(Optional.<String>empty())
                        ? Optional.empty()
                        : problems.stream().flatMap(Optional::stream).findFirst());
    }

    /**
     * Whether the selector is able to match any series. A counter that counts only errors has no series until the first
     * error. A counter that has no series now is therefore accepted if it had a series earlier, anywhere in the
     * namespace.
     */
    private CompletableFuture<Boolean> canMatch(SeriesSelector selector, String scope) {
        String wider = question.requests().isByService()
                ? CounterQueries.matchers(question, ".+")
                : CounterQueries.namespaceMatcher(question);
        return exists(selector.any(scope))
                .thenCompose(
                        hasMetric -> hasMetric ? exists(selector.evidence(scope)) : existed(selector.evidence(wider)));
    }

    private CompletableFuture<String> describe(SeriesSelector selector, String scope) {
        String problem = "no series can match " + selector.exact(scope) + ". ";
        return sample(selector.any(scope)).thenCompose(own -> {
            if (!own.isEmpty()) {
                return CompletableFuture.completedFuture(problem + "Labels found: " + labels(own, selector) + ". "
                        + (queries.partIsGood() && selector.metric().endsWith("_bucket")
                                ? "Set 'slowerThan' to a bucket bound that both versions have"
                                : "Correct 'preset' or 'statusLabel', or the matchers of 'requests' and 'bad'"));
            }
            return sample(selector.metric())
                    .thenCompose(others -> others.isEmpty()
                            ? missingMetric(selector, scope).thenApply(problem::concat)
                            : CompletableFuture.completedFuture(
                                    problem + "Other series of this metric have these labels: " + otherLabels(others)
                                            + ". Check that Prometheus scrapes the app. If your label names differ from those in the query, set "
                                            + (question.requests().isByService()
                                                    ? "'serviceLabel'"
                                                    : "'namespaceLabel' and 'podLabel'")));
        });
    }

    private CompletableFuture<String> missingMetric(SeriesSelector selector, String scope) {
        String query = "count by (__name__) ({" + scope + ",__name__=~\".*(request|handled|grpc|err|fail).*\"})";
        return series(query).thenApply(found -> {
            String names = found.stream()
                    .map(series -> series.labels().get("__name__"))
                    .sorted()
                    .limit(MAX_RELEVANT_VALUES)
                    .collect(Collectors.joining(", "));
            return "Prometheus has no metric " + selector.metric() + ". Similar metrics of the app: "
                    + (names.isEmpty() ? "none" : names)
                    + ". Correct 'preset', 'requests' or 'bad', or change the app to export the metric from startup";
        });
    }

    /**
     * Lists the label names of the given series. A label's value is shown only if it names a pod or Service of this
     * release. Other values might come from namespaces that the run is not allowed to access.
     */
    private String otherLabels(List<Series> found) {
        Pattern own = Pattern.compile(CounterQueries.bothVersions(question));
        return found.stream()
                .flatMap(series -> series.labels().keySet().stream())
                .filter(label -> !label.equals("__name__"))
                .distinct()
                .sorted()
                .map(label -> found.stream()
                        .map(series -> series.labels().getOrDefault(label, ""))
                        .filter(own.asMatchPredicate())
                        .min(Comparator.naturalOrder())
                        .map(value -> label + " (" + value + ")")
                        .orElse(label))
                .collect(Collectors.joining(", "));
    }

    private static String labels(List<Series> found, SeriesSelector selector) {
        Map<String, Set<String>> values = new TreeMap<>();
        found.forEach(series -> series.labels()
                .forEach((label, value) ->
                        values.computeIfAbsent(label, key -> new TreeSet<>()).add(value)));
        values.remove("__name__");
        return values.entrySet().stream()
                .map(label -> {
                    boolean relevant = selector.required().stream()
                            .anyMatch(matcher -> matcher.label().equals(label.getKey()));
                    int limit = relevant ? MAX_RELEVANT_VALUES : MAX_VALUES;
                    return label.getValue().stream()
                            .limit(limit)
                            .collect(Collectors.joining(
                                    ", ",
                                    label.getKey() + " (",
                                    label.getValue().size() > limit ? ", …)" : ")"));
                })
                .collect(Collectors.joining(", "));
    }

    private CompletableFuture<List<Series>> series(String query) {
        return prometheus.series("check the metrics of " + question.pods().app(), query, question.until());
    }

    private CompletableFuture<List<Series>> sample(String selector) {
        return series("topk(" + MAX_SERIES + ", " + selector + ")");
    }

    private CompletableFuture<Boolean> exists(String expression) {
        return series("count(" + expression + ")").thenApply(found -> !found.isEmpty());
    }

    private CompletableFuture<Boolean> existed(String selector) {
        return exists(selector)
                .thenCompose(exists -> exists
                        ? CompletableFuture.completedFuture(true)
                        : exists("last_over_time(" + selector + "[" + HISTORY + "])"));
    }

    private static CompletableFuture<Optional<String>> unless(
            CompletableFuture<Boolean> fine, Supplier<CompletableFuture<String>> problem) {
        return fine.thenCompose(isFine -> isFine
                ? CompletableFuture.completedFuture(Optional.empty())
                : problem.get().thenApply(Optional::of));
    }

    private static CompletableFuture<Optional<String>> first(Stream<CompletableFuture<Optional<String>>> problems) {
        return Futures.all(problems.toList())
                .thenApply(all -> all.stream().flatMap(Optional::stream).findFirst());
    }
}
