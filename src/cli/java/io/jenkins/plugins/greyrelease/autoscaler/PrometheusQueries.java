package io.jenkins.plugins.greyrelease.autoscaler;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import io.jenkins.plugins.greyrelease.http.BoundedBody;
import io.jenkins.plugins.greyrelease.metric.Prometheus;
import io.jenkins.plugins.greyrelease.metric.Prometheus.Series;
import io.jenkins.plugins.greyrelease.runtime.Causes;
import io.jenkins.plugins.greyrelease.runtime.Json;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Asks Prometheus servers. One client for all; what goes wrong is a reading that failed, with what came back. */
final class PrometheusQueries implements MetricQueries {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final int LONGEST = 8 << 20;
    private static final int SHOWN = 200;

    private HttpClient client;

    @Override
    public CompletableFuture<MetricReading> read(AutoscaledApp app, ScalingTarget.Query source) {
        return read(source);
    }

    /** The sum of all series that the query answers with. */
    CompletableFuture<MetricReading> read(ScalingTarget.Query source) {
        URI uri = URI.create(source.server() + Prometheus.path(source.query(), Optional.empty()));
        HttpRequest request = HttpRequest.newBuilder(uri).timeout(TIMEOUT).build();
        return client().sendAsync(request, BoundedBody.text(LONGEST))
                .handle((response, failure) -> failure == null
                        ? answered(source, response)
                        : failed(source, "no answer: " + Causes.words(failure)));
    }

    /** Made when the first query is asked: it has threads of its own. */
    private synchronized HttpClient client() {
        if (client == null) {
            client = HttpClient.newBuilder().connectTimeout(TIMEOUT).build();
        }
        return client;
    }

    private static MetricReading answered(ScalingTarget.Query source, HttpResponse<String> response) {
        if (response.statusCode() != 200) {
            return failed(source, response.statusCode() + " " + cut(response.body()));
        }
        return parsed(source, response.body());
    }

    /**
     * Reads an answer.
     *
     * <p>Example: a vector of two series, 120 and 80, with a target of 50 for each pod: 4 pods.
     */
    static MetricReading parsed(ScalingTarget.Query source, String body) {
        try {
            JsonNode response = Json.readTree(body);
            if (Prometheus.isPartial(response)) {
                return failed(source, "the response is partial");
            }
            JsonNode data = response.path("data");
            if (!List.of("scalar", "vector").contains(data.path("resultType").asText())) {
                return failed(source, "the answer is neither a vector nor a scalar: " + cut(body));
            }
            if (data.path("result").isEmpty()) {
                return failed(source, "the query finds no series");
            }
            double sum =
                    Prometheus.read(data).stream().mapToDouble(Series::value).sum();
            return sum >= 0 && !Double.isInfinite(sum)
                    ? MetricReading.whole(source.name(), source.target(), sum)
                    : failed(source, "the answer is " + sum);
        } catch (JsonProcessingException | NumberFormatException e) {
            return failed(source, "the answer cannot be read: " + cut(body));
        }
    }

    private static MetricReading failed(ScalingTarget.Query source, String why) {
        return new MetricReading.Failed(source.name(), source.server() + ": " + why);
    }

    private static String cut(String text) {
        String line = text.replaceAll("\\s+", " ").strip();
        return line.length() > SHOWN ? line.substring(0, SHOWN) + "…" : line;
    }
}
