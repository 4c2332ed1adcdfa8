package io.jenkins.plugins.greyrelease.plan;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.exc.MismatchedInputException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/** Serializes a plan to JSON and parses it again. */
public final class PlanJson {
    private static final String KIND = "grey-release/plan/v1";

    private static final ObjectMapper MAPPER = new ObjectMapper()
            .enable(SerializationFeature.INDENT_OUTPUT)
            .enable(DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES)
            .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS);

    /** The key of optional release data that is stored next to the plan; see {@code SavedRelease}. */
    public static final String RELEASE = "release";

    private PlanJson() {}

    /**
     * Serializes the whole plan, with a trailing newline.
     *
     * @throws IllegalArgumentException if the plan was resized during its release. The waves of a resized plan no
     *     longer match its request, so {@link #read} would reject the file as edited
     */
    public static String write(Plan plan) {
        if (!followsFromItsRequest(plan)) {
            throw new IllegalArgumentException(
                    "cannot save the plan of " + plan.request().app()
                            + ", because its pod counts were changed during the release. Save the release's original plan instead");
        }
        try {
            return MAPPER.writeValueAsString(Document.of(plan)) + "\n";
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("cannot serialize the plan as JSON", e);
        }
    }

    /**
     * Parses the output of {@link #write}.
     *
     * @param file the file name for error messages
     * @throws BadArgumentsException if the text is not a valid plan, or if its waves or hash do not match its request
     */
    public static Plan read(String file, String text) {
        Document document;
        try {
            document = MAPPER.readValue(text, Document.class);
        } catch (MismatchedInputException e) {
            throw invalidPlan(file + ": not a plan file written by grey: " + describe(e));
        } catch (JsonProcessingException e) {
            String at = e.getLocation() == null
                    ? ""
                    : ":" + e.getLocation().getLineNr() + ":" + e.getLocation().getColumnNr();
            throw invalidPlan(file + at + ": not a valid plan file: "
                    + e.getOriginalMessage().replaceFirst(" \\(start marker.*", ""));
        }
        if (document == null || !document.kind().equals(KIND)) {
            throw invalidPlan(file + ": not a valid plan file: 'kind' must be " + KIND);
        }
        Plan plan = document.plan(file);
        if (!plan.hash().equals(document.hash()) || !Document.of(plan).equals(document)) {
            throw invalidPlan(
                    file
                            + ": the plan was modified after it was saved: the hash or the list of waves does not match the other fields. Create the plan again");
        }
        return plan;
    }

    private static boolean followsFromItsRequest(Plan plan) {
        try {
            return Plan.of(plan.request(), plan.desired(), plan.whole()).equals(plan);
        } catch (BadArgumentsException e) {
            // The batches no longer cover the desired pods.
            return false;
        }
    }

    /** Describes the invalid field by its JSON path, because Jackson's own message would name Java classes. */
    private static String describe(MismatchedInputException e) {
        String where = e.getPath().stream()
                .map(part -> part.getFieldName() == null ? "[" + part.getIndex() + "]" : "." + part.getFieldName())
                .collect(Collectors.joining());
        return where.isEmpty()
                ? "expected a JSON object with the fields of a plan"
                : "field " + where.substring(1) + " is unknown, missing or of the wrong type";
    }

    private static BadArgumentsException invalidPlan(String problem) {
        return new BadArgumentsException("plan", List.of(problem));
    }

    @JsonIgnoreProperties(RELEASE)
    private record Document(
            String kind,
            String hash,
            String app,
            String namespace,
            List<Pods> clusters,
            List<String> batches,
            String spread,
            int maxParallel,
            boolean strict,
            String policy,
            List<Wave> waves) {

        private record Pods(
                String name,
                int pods,

                @JsonInclude(JsonInclude.Include.NON_DEFAULT)
                boolean whole) {}

        static Document of(Plan plan) {
            PlanRequest request = plan.request();
            List<Pods> clusters = new ArrayList<>();
            plan.desired()
                    .forEach((name, pods) ->
                            clusters.add(new Pods(name, pods, plan.whole().contains(name))));
            return new Document(
                    KIND,
                    plan.hash(),
                    request.app(),
                    request.namespace(),
                    clusters,
                    request.batches().stream().map(BatchSize::toString).toList(),
                    request.spread().name().toLowerCase(Locale.ROOT),
                    request.maxParallel(),
                    request.strict(),
                    request.policy(),
                    plan.waves());
        }

        Plan plan(String file) {
            try {
                Map<String, Integer> desired = new LinkedHashMap<>();
                clusters.forEach(each -> desired.put(each.name(), each.pods()));
                return Plan.of(
                        new PlanRequest(
                                app,
                                namespace,
                                List.copyOf(desired.keySet()),
                                batches.stream().map(BatchSize::parse).toList(),
                                Spread.valueOf(spread.toUpperCase(Locale.ROOT)),
                                maxParallel,
                                strict,
                                policy),
                        desired,
                        clusters.stream().filter(Pods::whole).map(Pods::name).collect(Collectors.toSet()));
            } catch (IllegalArgumentException e) {
                throw invalidPlan(file + ": not a valid plan file: " + e.getMessage());
            }
        }
    }
}
