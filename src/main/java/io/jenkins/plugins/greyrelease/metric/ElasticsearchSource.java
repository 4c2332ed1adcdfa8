package io.jenkins.plugins.greyrelease.metric;

import static io.jenkins.plugins.greyrelease.metric.CountedRequests.PODS;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import hudson.Extension;
import io.jenkins.plugins.greyrelease.http.HttpAnswer;
import io.jenkins.plugins.greyrelease.metric.CountedRequests.Own;
import io.jenkins.plugins.greyrelease.metric.CounterQueries.Preset;
import io.jenkins.plugins.greyrelease.runtime.Json;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Counts documents in Elasticsearch or OpenSearch. Each document represents one request, as in an access log shipped by
 * Filebeat or Fluent Bit. The path of the URL names the index. Queries use the {@code query_string} syntax.
 */
@Extension
public final class ElasticsearchSource implements MetricSource {
    private static final String TIME = "@timestamp";

    /** The Elastic Common Schema fields for the response status and the request duration in nanoseconds. */
    private static final String STATUS = "http.response.status_code";

    private static final String TOOK = "event.duration";

    /** Phrases, regular expressions and ranges of a query. A colon in them does not follow a field name. */
    private static final Pattern LITERAL =
            Pattern.compile("\"(?:[^\"\\\\]|\\\\.)*+\"|(?<=:)/[^/]*+/|[\\[{][^]}]*+[]}]");

    private static final Pattern FIELD = Pattern.compile("(?<![^\\s(+!-])([@\\w][\\w.-]*+):([\\w.@-]*+)");

    /** More pods than any app has. A search may return up to 65,536 buckets. */
    private static final int MOST_PODS = 10_000;

    /** The names of the fields that identify the pod that a document came from. */
    private record Fields(String pod, String namespace) {}

    /** The field names that Filebeat, Fluent Bit and OpenTelemetry use, with and without an index template. */
    private static final List<Fields> KNOWN = List.of(
            new Fields("kubernetes.pod.name", "kubernetes.namespace"),
            new Fields("kubernetes.pod.name.keyword", "kubernetes.namespace.keyword"),
            new Fields("kubernetes.pod_name", "kubernetes.namespace_name"),
            new Fields("kubernetes.pod_name.keyword", "kubernetes.namespace_name.keyword"),
            new Fields("resource.attributes.k8s.pod.name", "resource.attributes.k8s.namespace.name"));

    @Override
    public String name() {
        return "elasticsearch";
    }

    @Override
    public Optional<String> objection(CountedRequests requests) {
        return requests.own().isEmpty() && requests.preset() != Preset.HTTP
                ? Optional.of("the preset is for Prometheus; leave it out, or give 'requests' and 'bad'")
                : Optional.empty();
    }

    @Override
    public CompletableFuture<Map<String, PodCount>> counts(MetricServer server, MetricQuestion question) {
        Own counted = question.requests().own().orElseGet(() -> usual(question.requests()));
        List<String> needed = fieldsOf(counted.requests() + " " + counted.bad());
        String names = Stream.of(
                        KNOWN.stream().flatMap(fields -> Stream.of(fields.pod(), fields.namespace())),
                        needed.stream().flatMap(ElasticsearchSource::withParents),
                        needed.stream().map(field -> "*" + lastSegment(field)))
                .flatMap(Function.identity())
                .collect(Collectors.joining(","));
        return server.get("read the fields of the index", "/_field_caps?fields=" + names)
                .thenCompose(answer -> {
                    JsonNode there = answer.json().path("fields");
                    if (!there.isObject()) {
                        throw answer.unexpected("the answer has no fields");
                    }
                    if (answer.json().path("indices").isEmpty()) {
                        throw new QueryMismatchException(
                                "no index matches " + server.url().replaceFirst("^https?://[^/]*", "")
                                        + "; the address ends with the name of the index");
                    }
                    needed.forEach(field -> require(field, there));
                    return server.post(
                            "count documents of " + question.pods().app(),
                            "/_search",
                            search(question, counted, fields(there)));
                })
                .thenApply(ElasticsearchSource::counts);
    }

    /** The fields that a query refers to. */
    private static List<String> fieldsOf(String query) {
        return FIELD.matcher(LITERAL.matcher(query).replaceAll(" "))
                .results()
                .map(term -> term.group(term.group(1).equals("_exists_") ? 2 : 1))
                .filter(field -> !field.isEmpty())
                .distinct()
                .toList();
    }

    private static Stream<String> withParents(String field) {
        return Stream.iterate(
                field, name -> !name.isEmpty(), name -> name.substring(0, Math.max(0, name.lastIndexOf('.'))));
    }

    private static String lastSegment(String field) {
        return field.substring(field.lastIndexOf('.') + 1);
    }

    /** A query on an unknown field matches nothing, without an error. */
    private static void require(String field, JsonNode found) {
        // The keys below a flattened field are not listed, only the field itself.
        boolean known = found.has(field)
                || found.properties().stream()
                        .anyMatch(parent -> field.startsWith(parent.getKey() + ".")
                                && (parent.getValue().has("flattened")
                                        || parent.getValue().has("flat_object")));
        if (!known) {
            List<String> similar = found.properties().stream()
                    .map(Map.Entry::getKey)
                    .filter(name -> name.endsWith(lastSegment(field)))
                    .sorted()
                    .toList();
            throw new QueryMismatchException("no document has the field " + field + ". Similar fields: "
                    + (similar.isEmpty() ? "none" : String.join(", ", similar))
                    + ". Specify what to count with 'requests' and 'bad', such as 'PODS' and 'PODS AND level:ERROR'");
        }
    }

    private static Fields fields(JsonNode there) {
        return KNOWN.stream()
                .filter(fields -> isWhole(there.path(fields.pod())) && isWhole(there.path(fields.namespace())))
                .findFirst()
                .orElseThrow(() -> new QueryMismatchException("no document says which pod it is from; known are the"
                        + " fields " + KNOWN.stream().map(Fields::pod).collect(Collectors.joining(", "))));
    }

    /** Whether the field is aggregatable in every index that has it. */
    private static boolean isWhole(JsonNode types) {
        return !types.isEmpty()
                && types.properties().stream()
                        .allMatch(type -> type.getValue().path("aggregatable").asBoolean());
    }

    private static JsonNode search(MetricQuestion question, Own what, Fields fields) {
        VersionPodNames pods = question.pods();
        String chosen = "(" + fields.namespace() + ":\"" + pods.namespace() + "\" AND " + fields.pod() + ":/"
                + pods.pattern() + "/)";
        ObjectNode search = Json.createObjectNode().put("size", 0);
        ArrayNode filter = search.putObject("query").putObject("bool").putArray("filter");
        filter.add(query(what.requests().replace(PODS, chosen)));
        ObjectNode time = filter.addObject().putObject("range").putObject(TIME);
        time.put("gte", question.since().toString());
        question.until().ifPresent(until -> time.put("lt", until.toString()));
        // A custom query such as "PODS OR *" must not reach the documents of other pods.
        filter.add(query(chosen));
        ObjectNode each = search.putObject("aggs").putObject("pods");
        each.putObject("terms").put("field", fields.pod()).put("size", MOST_PODS);
        each.putObject("aggs").putObject("bad").set("filter", query(what.bad().replace(PODS, chosen)));
        return search;
    }

    private static Own usual(CountedRequests requests) {
        // An index such as filebeat-* also has the other log lines of the pods, which are not requests.
        return new Own(
                PODS + " AND _exists_:" + (requests.slowerThan().isPresent() ? TOOK : STATUS),
                PODS + " AND "
                        + requests.slowerThan()
                                .map(Duration::toNanos)
                                .map(limit -> TOOK + ":{" + limit + " TO *}")
                                .orElse(STATUS + ":[500 TO *]"));
    }

    private static JsonNode query(String text) {
        ObjectNode query = Json.createObjectNode();
        query.putObject("query_string").put("query", text);
        return query;
    }

    private static Map<String, PodCount> counts(HttpAnswer answer) {
        JsonNode found = answer.json();
        if (found.path("timed_out").asBoolean()
                || found.path("_shards").path("failed").asInt() > 0
                || found.path("_clusters").path("skipped").asInt() > 0) {
            throw answer.unexpected("only a part of the index was searched");
        }
        JsonNode pods = found.path("aggregations").path("pods").path("buckets");
        if (!pods.isArray()) {
            throw answer.unexpected("the answer has no counts");
        }
        Map<String, PodCount> counts = new HashMap<>();
        for (JsonNode pod : pods) {
            counts.put(
                    pod.path("key").asText(),
                    new PodCount(
                            pod.path("doc_count").asDouble(),
                            pod.path("bad").path("doc_count").asDouble()));
        }
        return counts;
    }
}
