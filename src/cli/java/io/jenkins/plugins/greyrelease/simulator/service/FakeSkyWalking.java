package io.jenkins.plugins.greyrelease.simulator.service;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.Pod;
import io.jenkins.plugins.greyrelease.runtime.Json;
import io.jenkins.plugins.greyrelease.simulator.registry.HttpCall;
import io.jenkins.plugins.greyrelease.simulator.registry.HttpReply;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A fake SkyWalking server in time zone UTC+8. Each app appears as a SkyWalking service with the app's name. The names
 * of the SkyWalking agents differ from the pod names. Responses follow {@code metadata-v2.graphqls} and
 * {@code metrics-v3.graphqls} in apache/skywalking-query-protocol. Values are calculated in the same way as
 * {@code CPMMetrics} and {@code PercentMetrics} in apache/skywalking.
 */
final class FakeSkyWalking {
    private static final int FIELDS_PER_METRIC = 6;
    private static final int MAX_FIELDS = 1000;
    private static final int MAX_MINUTES = 500;
    private static final ZoneOffset ZONE = ZoneOffset.ofHours(8);
    private static final DateTimeFormatter MINUTE = DateTimeFormatter.ofPattern("yyyy-MM-dd HHmm");
    private static final Pattern INSTANCES = Pattern.compile("(s\\d+): listInstances\\(serviceId: \"([^\"]*)\"");
    private static final Pattern METRIC = Pattern.compile("(\\w+): execExpression\\(expression: \"(\\w+)\", entity:"
            + " \\{serviceName: \"([^\"]*)\", normal: true, serviceInstanceName: \"([^\"]*)\"}, duration: \\{start:"
            + " \"([^\"]*)\", end: \"([^\"]*)\", step: MINUTE}");

    private final PodTraffic traffic;

    FakeSkyWalking(PodTraffic traffic) {
        this.traffic = traffic;
    }

    HttpReply handle(HttpCall call) {
        String query;
        try {
            query = Json.readTree(call.body()).path("query").asText();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        ObjectNode response = Json.createObjectNode();
        Optional<String> rejection = rejection(query);
        if (rejection.isPresent()) {
            response.putArray("errors").addObject().put("message", rejection.get());
            return HttpReply.json(200, response);
        }
        ObjectNode data = response.putObject("data");
        if (query.contains("listServices")) {
            data.putObject("getTimeInfo")
                    .put("timezone", "+0800")
                    .put("currentTimestamp", traffic.now().toEpochMilli());
            ArrayNode services = data.putArray("listServices");
            services().forEach(app -> services.addObject()
                    .put("id", app)
                    .put("name", "gd9::" + app)
                    .put("shortName", app));
        }
        for (Matcher list = INSTANCES.matcher(query); list.find(); ) {
            ArrayNode instances = data.putArray(list.group(1));
            pods(list.group(2)).forEach(pod -> {
                ObjectNode instance = instances.addObject().put("name", agent(pod));
                instance.putArray("attributes")
                        .addObject()
                        .put("name", "hostname")
                        .put("value", pod.getMetadata().getName());
            });
        }
        for (Matcher metric = METRIC.matcher(query); metric.find(); ) {
            addValues(metric, data.putObject(metric.group(1)));
        }
        return HttpReply.json(200, response);
    }

    /** Applies the default {@code maxQueryComplexity} of SkyWalking 9.5, and the limit of its {@code DurationUtils}. */
    private static Optional<String> rejection(String query) {
        long fields = METRIC.matcher(query).results().count() * FIELDS_PER_METRIC;
        if (fields > MAX_FIELDS) {
            return Optional.of("maximum query complexity exceeded " + fields + " > " + MAX_FIELDS);
        }
        return METRIC.matcher(query)
                .results()
                .filter(metric ->
                        ChronoUnit.MINUTES.between(minute(metric.group(5)), minute(metric.group(6))) > MAX_MINUTES)
                .findFirst()
                .map(metric -> "Duration data error, the range between the start time and the end time can't exceed "
                        + MAX_MINUTES + " minutes");
    }

    private Stream<String> services() {
        return traffic.pods(null, ".*").stream().map(FakeSkyWalking::app).distinct();
    }

    private List<Pod> pods(String app) {
        return traffic.pods(null, ".*").stream()
                .filter(pod -> app(pod).equals(app))
                .toList();
    }

    /** Agents use the name of the workload as their service name. */
    private static String app(Pod pod) {
        return pod.getMetadata().getOwnerReferences().stream()
                .filter(owner -> owner.getKind().matches("StatefulSet|DaemonSet"))
                .map(OwnerReference::getName)
                .findFirst()
                .orElseGet(() -> pod.getMetadata().getName().replaceFirst("(-.....)?-[^-]+-[^-]+$", ""));
    }

    private static String agent(Pod pod) {
        return Integer.toHexString(pod.getMetadata().getName().hashCode()) + "@10.0.0.1";
    }

    private void addValues(Matcher metric, ObjectNode result) {
        result.putNull("error");
        ArrayNode values = result.putArray("results").addObject().putArray("values");
        String app = metric.group(3).replaceFirst("^gd9::", "");
        Pod pod = pods(app).stream()
                .filter(each -> agent(each).equals(metric.group(4)))
                .findFirst()
                .orElseThrow();
        Instant end = minute(metric.group(6));
        for (Instant from = minute(metric.group(5)); !from.isAfter(end); from = from.plus(1, ChronoUnit.MINUTES)) {
            Instant to = from.plus(1, ChronoUnit.MINUTES);
            long calls = traffic.requests(pod, from, to.isAfter(traffic.now()) ? traffic.now() : to);
            long good = calls - (long) (calls * traffic.errors(pod));
            ObjectNode value = values.addObject().put("id", String.valueOf(from.toEpochMilli()));
            if (calls == 0) {
                value.putNull("value");
            } else {
                value.put("value", String.valueOf(metric.group(2).endsWith("_cpm") ? calls : good * 10_000 / calls));
            }
        }
    }

    private static Instant minute(String text) {
        return LocalDateTime.parse(text, MINUTE).toInstant(ZONE);
    }
}
