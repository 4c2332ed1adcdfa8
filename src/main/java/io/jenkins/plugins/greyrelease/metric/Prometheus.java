package io.jenkins.plugins.greyrelease.metric;

import com.fasterxml.jackson.databind.JsonNode;
import io.jenkins.plugins.greyrelease.http.HttpAnswer;
import io.jenkins.plugins.greyrelease.http.HttpFailure;
import io.jenkins.plugins.greyrelease.runtime.Json;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/** A Prometheus server, or another one that answers its HTTP API. Thread-safe; no call blocks. */
public record Prometheus(MetricServer server) {
    /** Servers give up after two minutes themselves, if nobody has set another time, and say why. */
    private static final Duration LONGEST = Duration.ofSeconds(130);

    /**
     * Makes Thanos and VictoriaMetrics fail a query when a store is down. By default they return the data of the other
     * stores. Prometheus ignores both parameters.
     */
    private static final String COMPLETE = "&partial_response=false&deny_partial_response=1";

    /**
     * One series of an answer.
     *
     * @param value may be no number, as Prometheus' own may
     */
    public record Series(Map<String, String> labels, double value) {}

    /**
     * One series of an answer over time.
     *
     * @param values by the moment they are of; those without a number are left out
     */
    public record SeriesOverTime(Map<String, String> labels, SortedMap<Instant, Double> values) {}

    /**
     * Asks for the values of a query at one moment.
     *
     * @param doing for messages, instead of a long query
     * @param query whose answer is a vector
     * @param at in the past; empty: now, by the server's clock
     * @return fails with {@link HttpFailure}
     */
    public CompletableFuture<List<Series>> series(String doing, String query, Optional<Instant> at) {
        return server.get(doing, path(query, at)).thenApply(answer -> read(data(doing, answer, "vector")));
    }

    /**
     * As above, for queries that may take minutes.
     *
     * @param doing for messages, instead of a long query
     */
    public CompletableFuture<List<Series>> series(String doing, String query, Instant at) {
        return server.get(doing, path(query, Optional.of(at)), LONGEST)
                .thenApply(answer -> read(data(doing, answer, "vector")));
    }

    /**
     * Asks for the values of a query at many moments: {@code from}, a step later, and so on, at most until {@code to}.
     * The query may take minutes.
     *
     * @param doing for messages
     * @return fails with {@link HttpFailure}
     */
    public CompletableFuture<List<SeriesOverTime>> overTime(
            String doing, String query, Instant from, Instant to, Duration step) {
        String path = "/api/v1/query_range?query=" + URLEncoder.encode(query, StandardCharsets.UTF_8) + COMPLETE
                + "&start=" + from + "&end=" + to + "&step=" + step.toSeconds();
        return server.get(doing, path, LONGEST).thenApply(answer -> {
            List<SeriesOverTime> all = new ArrayList<>();
            for (JsonNode series : data(doing, answer, "matrix").path("result")) {
                SortedMap<Instant, Double> values = new TreeMap<>();
                for (JsonNode value : series.path("values")) {
                    double number = number(value.path(1).asText());
                    if (Double.isFinite(number)) {
                        values.put(Instant.ofEpochSecond(value.path(0).asLong()), number);
                    }
                }
                all.add(new SeriesOverTime(labels(series), values));
            }
            return all;
        });
    }

    /** The current values of a query that returns a vector or a scalar. Fails with {@link HttpFailure}. */
    public CompletableFuture<List<Series>> current(String doing, String query) {
        return server.get(doing, path(query, Optional.empty()))
                .thenApply(answer -> read(data(doing, answer, "vector", "scalar")));
    }

    /** @param types the accepted result types */
    private JsonNode data(String doing, HttpAnswer answer, String... types) {
        JsonNode response = answer.json();
        if (response.path("isPartial").asBoolean()) {
            throw unexpected(doing, "the response is partial", "check the server's storage nodes");
        }
        JsonNode data = response.path("data");
        String type = data.path("resultType").asText();
        if (!List.of(types).contains(type)) {
            throw unexpected(
                    doing,
                    "the answer is no " + String.join(" or ", types) + " but '" + type + "'",
                    "check address and query");
        }
        return data;
    }

    /** Where a server answers a query, after its address; see {@link #series}. */
    private static String path(String query, Optional<Instant> at) {
        return "/api/v1/query?query=" + URLEncoder.encode(query, StandardCharsets.UTF_8) + COMPLETE
                + at.map(moment -> "&time=" + moment).orElse("");
    }

    /**
     * Reads an answer: the series of a vector, or a scalar as one without labels.
     *
     * @param data of the answer
     * @throws NumberFormatException if a value is none
     */
    private static List<Series> read(JsonNode data) {
        JsonNode result = data.path("result");
        if ("scalar".equals(data.path("resultType").asText())) {
            return List.of(new Series(Map.of(), number(result.path(1).asText())));
        }
        List<Series> all = new ArrayList<>();
        for (JsonNode series : result) {
            all.add(new Series(
                    labels(series), number(series.path("value").path(1).asText())));
        }
        return all;
    }

    private static Map<String, String> labels(JsonNode series) {
        return new TreeMap<>(Json.textFields(series.path("metric")));
    }

    /** Prometheus writes infinity otherwise than Java. */
    private static double number(String text) {
        return Double.parseDouble(text.replace("Inf", "Infinity"));
    }

    private HttpFailure unexpected(String doing, String what, String advice) {
        return HttpFailure.unexpected(server.caller().system(), doing, what, advice);
    }
}
