package io.jenkins.plugins.greyrelease.metric;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import hudson.Extension;
import io.jenkins.plugins.greyrelease.http.HttpAnswer;
import io.jenkins.plugins.greyrelease.runtime.Futures;
import io.jenkins.plugins.greyrelease.runtime.Json;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Reads the per-minute call and error counts from Apache SkyWalking 9.5 or newer. A SkyWalking instance corresponds to
 * a pod. In a service mesh, the instance is named after the pod. With a SkyWalking agent, the pod name is taken from
 * the host name that the agent reports.
 */
@Extension
public final class SkyWalkingSource implements MetricSource {
    private static final DateTimeFormatter MINUTE = DateTimeFormatter.ofPattern("yyyy-MM-dd HHmm");

    /**
     * The number of instances in one query. SkyWalking 9.5 rejects queries with more than 1,000 fields, and each
     * instance needs 12 fields.
     */
    private static final int INSTANCES_PER_QUERY = 80;

    /** The longest time range of one query for metrics. SkyWalking rejects a range of more than 500 minutes. */
    private static final Duration MAX_RANGE = Duration.ofMinutes(500);

    /** {@code service_instance_sla} reports the success rate in parts per 10,000, rounded down. */
    private static final int SLA_SCALE = 10_000;

    /**
     * An instance of a service.
     *
     * @param service the full name of the service
     * @param name the instance name in SkyWalking
     * @param pod the pod name
     */
    private record Instance(String service, String name, String pod) {}

    @Override
    public String name() {
        return "skywalking";
    }

    @Override
    public Optional<String> objection(CountedRequests requests) {
        return requests.own().isPresent() || requests.slowerThan().isPresent()
                ? Optional.of("SkyWalking provides only the call and error counts of"
                        + " pods. Remove 'requests', 'bad' and 'slowerThan'")
                : Optional.empty();
    }

    @Override
    public CompletableFuture<Map<String, PodCount>> counts(MetricServer server, MetricQuestion question) {
        return graphQl(
                        server,
                        "list services",
                        "getTimeInfo { timezone currentTimestamp } listServices { id name shortName }")
                .thenCompose(response -> {
                    Minutes minutes = range(response, question);
                    return instances(server, question.pods(), response.data().path("listServices"), minutes.toGraphQl())
                            .thenCompose(pods -> counts(server, pods, minutes));
                });
    }

    /**
     * A GraphQL response without errors.
     *
     * @param response the raw response, for error messages
     */
    private record GraphQlResponse(HttpAnswer response, JsonNode data) {}

    private static CompletableFuture<GraphQlResponse> graphQl(MetricServer server, String operation, String query) {
        ObjectNode question = Json.createObjectNode().put("query", "{ " + query + " }");
        return server.post(operation, "/graphql", question).thenApply(response -> {
            JsonNode json = response.json();
            if (!json.path("errors").isEmpty() || !json.path("data").isObject()) {
                throw response.unexpected("SkyWalking returned an error: "
                        + json.path("errors").path(0).path("message").asText("no error message"));
            }
            return new GraphQlResponse(response, json.path("data"));
        });
    }

    /** A range of whole minutes in the server's time zone. It includes both the first and the last minute. */
    private record Minutes(OffsetDateTime first, OffsetDateTime last) {
        String toGraphQl() {
            return "{start: \"" + MINUTE.format(first) + "\", end: \"" + MINUTE.format(last) + "\", step: MINUTE}";
        }

        /** Splits this range into ranges that SkyWalking accepts. No minute is in two of them. */
        List<Minutes> split() {
            List<Minutes> parts = new ArrayList<>();
            OffsetDateTime from = first;
            for (; !from.plus(MAX_RANGE).isAfter(last); from = from.plus(MAX_RANGE)) {
                parts.add(new Minutes(from, from.plus(MAX_RANGE).minusMinutes(1)));
            }
            parts.add(new Minutes(from, last));
            return parts;
        }
    }

    /** The time range from the gate's first minute to the current minute, according to the server's clock. */
    private static Minutes range(GraphQlResponse response, MetricQuestion question) {
        JsonNode time = response.data().path("getTimeInfo");
        try {
            ZoneOffset zone = ZoneOffset.of(time.path("timezone").asText());
            Instant until = question.until()
                    .orElseGet(() ->
                            Instant.ofEpochMilli(time.path("currentTimestamp").asLong()));
            return new Minutes(
                    question.since().truncatedTo(ChronoUnit.MINUTES).atOffset(zone),
                    until.truncatedTo(ChronoUnit.MINUTES).atOffset(zone));
        } catch (DateTimeException e) {
            throw response.response().unexpected("cannot parse the server's time zone: " + time);
        }
    }

    private static CompletableFuture<List<Instance>> instances(
            MetricServer server, VersionPodNames pods, JsonNode services, String duration) {
        List<JsonNode> own = Json.elements(services)
                .filter(service -> isAppService(pods, service.path("shortName").asText()))
                .toList();
        if (own.isEmpty()) {
            // List only services with a similar name. Other services might belong to namespaces that the run is not
            // allowed to access.
            throw new QueryMismatchException("SkyWalking has no service named " + pods.app() + " or " + pods.app() + "."
                    + pods.namespace() + ". Services with a similar name: "
                    + services.findValuesAsText("shortName").stream()
                            .filter(name -> name.toLowerCase(Locale.ROOT).contains(pods.app()))
                            .sorted()
                            .limit(20)
                            .toList()
                    + ". Configure the SkyWalking agents to use the workload's name as the service name");
        }
        List<String> lists = new ArrayList<>();
        for (int i = 0; i < own.size(); i++) {
            lists.add(
                    "s" + i + ": listInstances(serviceId: " + quoted(own.get(i).path("id")) + ", duration: " + duration
                            + ") { name attributes { name value } }");
        }
        return graphQl(server, "list the pods of " + pods.app(), String.join(" ", lists))
                .thenApply(response -> {
                    List<Instance> found = new ArrayList<>();
                    for (int i = 0; i < own.size(); i++) {
                        String service = own.get(i).path("name").asText();
                        for (JsonNode instance : response.data().path("s" + i)) {
                            pod(instance, pods)
                                    .ifPresent(pod -> found.add(new Instance(
                                            service, instance.path("name").asText(), pod)));
                        }
                    }
                    return found;
                });
    }

    /**
     * Whether a SkyWalking service belongs to the app. A SkyWalking agent reports its configured service name. A
     * service mesh reports the name followed by the namespace.
     */
    private static boolean isAppService(VersionPodNames pods, String service) {
        return service.equals(pods.app()) || service.equals(pods.app() + "." + pods.namespace());
    }

    private static Optional<String> pod(JsonNode instance, VersionPodNames pods) {
        List<String> names = new ArrayList<>(List.of(instance.path("name").asText()));
        for (JsonNode attribute : instance.path("attributes")) {
            if (attribute.path("name").asText().equals("hostname")) {
                names.add(attribute.path("value").asText());
            }
        }
        return names.stream().filter(pods::has).findFirst();
    }

    private static CompletableFuture<Map<String, PodCount>> counts(
            MetricServer server, List<Instance> pods, Minutes minutes) {
        List<CompletableFuture<Map<String, PodCount>>> parts = new ArrayList<>();
        for (int i = 0; i < pods.size(); i += INSTANCES_PER_QUERY) {
            List<Instance> some = pods.subList(i, Math.min(pods.size(), i + INSTANCES_PER_QUERY));
            for (Minutes part : minutes.split()) {
                String duration = part.toGraphQl();
                String query = IntStream.range(0, some.size())
                        .mapToObj(j -> metric("calls" + j, "service_instance_cpm", some.get(j), duration)
                                + metric("good" + j, "service_instance_sla", some.get(j), duration))
                        .collect(Collectors.joining());
                parts.add(graphQl(server, "count calls", query).thenApply(response -> counts(response, some)));
            }
        }
        return Futures.all(parts).thenApply(all -> {
            Map<String, PodCount> counts = new HashMap<>();
            all.forEach(part -> part.forEach((pod, count) -> counts.merge(pod, count, PodCount::plus)));
            return counts;
        });
    }

    private static String metric(String alias, String name, Instance pod, String duration) {
        return alias + ": execExpression(expression: \"" + name + "\", entity: {serviceName: "
                + quoted(TextNode.valueOf(pod.service())) + ", normal: true, serviceInstanceName: "
                + quoted(TextNode.valueOf(pod.name())) + "}, duration: " + duration
                + ") { error results { values { id value } } } ";
    }

    /** Quotes a string for GraphQL, which uses the same syntax as JSON. */
    private static String quoted(JsonNode text) {
        return text.toString();
    }

    private static Map<String, PodCount> counts(GraphQlResponse response, List<Instance> pods) {
        Map<String, PodCount> counts = new HashMap<>();
        for (int i = 0; i < pods.size(); i++) {
            Map<String, Long> calls = minutes(response, "calls" + i);
            Map<String, Long> good = minutes(response, "good" + i);
            long all = 0;
            long bad = 0;
            for (Map.Entry<String, Long> minute : calls.entrySet()) {
                // SkyWalking writes two values for each minute, the call count and the success rate, and it writes them
                // separately. If the success rate is still missing, skip the minute; the next poll will count it.
                Long share = good.get(minute.getKey());
                if (share != null) {
                    all += minute.getValue();
                    bad += errors(minute.getValue(), share);
                }
            }
            counts.merge(pods.get(i).pod(), new PodCount(all, bad), PodCount::plus);
        }
        return counts;
    }

    /**
     * Returns the smallest number of errors that is consistent with the rounded success rate. The result is exact for
     * up to 10,000 calls a minute.
     */
    private static long errors(long calls, long good) {
        return good >= SLA_SCALE ? 0 : calls * (SLA_SCALE - good - 1) / SLA_SCALE + 1;
    }

    private static Map<String, Long> minutes(GraphQlResponse response, String alias) {
        JsonNode result = response.data().path(alias);
        if (result.path("error").isTextual()) {
            throw response.response()
                    .unexpected("SkyWalking returned an error: "
                            + result.path("error").asText());
        }
        Map<String, Long> minutes = new HashMap<>();
        for (JsonNode value : result.path("results").path(0).path("values")) {
            double number = value.path("value").asDouble(Double.NaN);
            if (Double.isFinite(number)) {
                minutes.put(value.path("id").asText(), Math.round(number));
            }
        }
        return minutes;
    }
}
