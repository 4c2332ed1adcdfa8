package io.jenkins.plugins.greyrelease.release.objects;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.kube.PodNeeds;
import io.jenkins.plugins.greyrelease.manifest.ObjectContent;
import io.jenkins.plugins.greyrelease.manifest.WorkloadFields;
import io.jenkins.plugins.greyrelease.release.state.ReleaseLabels;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import io.jenkins.plugins.greyrelease.runtime.Hashes;
import io.jenkins.plugins.greyrelease.runtime.Json;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The change that a release makes to one object. Only the fields that differ between {@code before} and {@code after}
 * are ever written, so changes that other clients make to other fields survive both the release and its rollback.
 *
 * <p>Stored in the {@link Journal}. The content of a Deployment that already exists excludes its pod template.
 *
 * @param before the content at preflight; an empty object if the release creates the object
 * @param after the content that the release writes
 * @param admitted the content that the API server returned for a dry run of that write
 */
public record ObjectChange(ObjectNode before, ObjectNode after, ObjectNode admitted) {
    /** Returns the declared content of an object, including the annotation of {@code kubectl apply}. */
    static ObjectNode content(HasMetadata object) {
        ObjectNode content = ObjectContent.of(object);
        Workloads.annotation(object, ObjectContent.LAST_APPLIED)
                .ifPresent(text -> FieldPath.LAST_APPLIED.set(text, content));
        return content;
    }

    /** Returns a change that writes no field of a workload. It only records which release had applied the workload. */
    public static ObjectChange none(HasMetadata workload) {
        ObjectNode content = ObjectContent.of(workload);
        return new ObjectChange(content, content, content).withoutTemplate();
    }

    /** Returns the part of the change that is outside the pod template. */
    public ObjectChange withoutTemplate() {
        ObjectChange copy = new ObjectChange(before.deepCopy(), after.deepCopy(), admitted.deepCopy());
        List.of(copy.before, copy.after, copy.admitted).forEach(FieldPath.TEMPLATE::remove);
        return copy;
    }

    public Kind<HasMetadata> kind() {
        return ObjectKinds.kindOf(after);
    }

    public String name() {
        return ObjectContent.name(after);
    }

    /** Returns the kind and name, such as {@code service/cart}. */
    public String named() {
        return ObjectContent.named(after);
    }

    public boolean creates() {
        return before.isEmpty();
    }

    /** Whether anything changes apart from the annotation of {@code kubectl apply}. */
    public boolean differs() {
        return FieldPath.differing(before, admitted).stream().anyMatch(path -> !path.equals(FieldPath.LAST_APPLIED));
    }

    /** Whether the object creates pods. */
    public boolean hasPods() {
        return after.findValue("containers") != null;
    }

    /** Returns the release that had applied the object before this change. */
    public Optional<AppliedBy> previous() {
        return AppliedBy.parse(FieldPath.APPLIED_BY.in(before).asText());
    }

    private List<FieldPath> written() {
        return FieldPath.differing(before, after);
    }

    /**
     * Returns a hash of the fields that this change overwrites, with their current values. The values of a Secret are
     * left out, because the hash could be used to guess them. Saved plans contain this hash, so never change how it is
     * computed.
     */
    public String overwrittenHash() {
        boolean isSecret = kind().equals(Kind.SECRET);
        String fields = written().stream()
                .filter(path -> !path.equals(FieldPath.LAST_APPLIED) && !path.equals(FieldPath.APPLIED_BY))
                .map(path -> path.names() + "=" + (isSecret ? path.in(before).isMissingNode() : path.in(before)))
                .collect(Collectors.joining("\n"));
        return Hashes.sha256(fields).substring(0, 16);
    }

    /** Whether the fields that this change writes still have their values from preflight. */
    public boolean matchesBefore(HasMetadata live) {
        ObjectNode now = content(live);
        return !creates() && written().stream().allMatch(path -> path.in(now).equals(path.in(before)));
    }

    /** Whether the fields that this change writes have the values that it writes. */
    public boolean matchesAfter(HasMetadata live) {
        ObjectNode now = content(live);
        if (creates() && !now.path("data").equals(admitted.path("data"))) {
            return false;
        }
        // An autoscaler may have scaled a Deployment that the release created.
        return written().stream().allMatch(path -> holds(path, now) || creates() && path.equals(FieldPath.REPLICAS));
    }

    private boolean holds(FieldPath path, JsonNode now) {
        // The dry run of a Service gets other node ports than the real write.
        return path.in(now).equals(path.in(admitted))
                || kind().equals(Kind.SERVICE) && covers(path.in(now), path.in(after));
    }

    /** Whether a live value equals a written value, apart from fields that the API server has added. */
    private static boolean covers(JsonNode live, JsonNode written) {
        if (written.isArray()) {
            return live.size() == written.size()
                    && IntStream.range(0, written.size()).allMatch(i -> covers(live.path(i), written.get(i)));
        }
        return written.isObject()
                ? written.properties().stream().allMatch(field -> covers(live.path(field.getKey()), field.getValue()))
                : live.equals(written);
    }

    /** Returns the object to create. */
    public HasMetadata created(AppliedBy mark) {
        ObjectNode object = after.deepCopy();
        FieldPath.APPLIED_BY.set(mark.toString(), object);
        return typed(object);
    }

    /** Returns the Deployment that a first installation starts from. It has no pods, so creating it is harmless. */
    public HasMetadata placeholder() {
        ObjectNode object = after.deepCopy();
        object.withObjectProperty("spec").put("replicas", 0);
        FieldPath.INSTALLED_BY.set(ReleaseLabels.INCOMPLETE, object);
        return typed(object);
    }

    /** Returns the live object with this change. A field that another client has modified since keeps its value. */
    public HasMetadata applied(HasMetadata live, AppliedBy mark) {
        ObjectNode now = content(live);
        List<FieldPath> unmodified = written().stream()
                .filter(path -> path.in(now).equals(path.in(before)))
                .toList();
        return marked(with(live, unmodified, after), mark);
    }

    /** Returns the live object with the release's annotation and no other change. */
    public static HasMetadata marked(HasMetadata live, AppliedBy mark) {
        return Workloads.annotated(live, ReleaseLabels.APPLIED_BY, mark.toString());
    }

    /** Returns the live object without this change. A field that another client has modified since keeps its value. */
    public HasMetadata restored(HasMetadata live) {
        return restored(live, Set.of());
    }

    /** Like {@link #restored(HasMetadata)}, but keeps the given keys of a ConfigMap or Secret. */
    public HasMetadata restored(HasMetadata live, Set<String> kept) {
        ObjectNode now = content(live);
        Stream<FieldPath> unmodified = Stream.concat(written().stream(), FieldPath.differing(before, admitted).stream())
                .filter(path -> holds(path, now))
                .filter(path -> kept.stream().noneMatch(key -> path.names().equals(List.of("data", key))));
        return with(
                live, Stream.concat(unmodified, Stream.of(FieldPath.APPLIED_BY)).toList(), before);
    }

    /**
     * Returns the keys that this change adds to a ConfigMap or Secret, and without which these workloads cannot start.
     */
    public Set<String> addedKeysNeededBy(List<HasMetadata> workloads) {
        return workloads.stream()
                .flatMap(each -> PodNeeds.of(WorkloadFields.template(each).getSpec()).stream())
                .filter(need -> need.kind().named(need.name()).equals(named()))
                .map(PodNeeds.Need::entry)
                .filter(key ->
                        after.path("data").has(key) && !before.path("data").has(key))
                .collect(Collectors.toSet());
    }

    /** Whether the object sends requests to Services. */
    public boolean routes() {
        return kind().kind().matches("Ingress|.+Route|VirtualService");
    }

    /** Whether the specification of an object names another object. The kind of that object is not compared. */
    public static boolean mentions(JsonNode object, String name) {
        return Stream.of("name", "host", "secretName", "serviceAccountName")
                .flatMap(field -> object.path("spec").findValuesAsText(field).stream())
                .anyMatch(value -> value.equals(name) || value.startsWith(name + "."));
    }

    /** Returns the live object as it would be after this change. */
    public HasMetadata predicted(Optional<HasMetadata> live) {
        return live.map(each -> with(each, FieldPath.differing(before, admitted), admitted))
                .orElseGet(() -> typed(admitted));
    }

    HasMetadata with(HasMetadata live, List<FieldPath> paths, JsonNode source) {
        ObjectNode object = Json.valueToTree(live);
        paths.forEach(path -> path.copy(source, object));
        return typed(object);
    }

    HasMetadata typed(ObjectNode object) {
        try {
            return Json.treeToValue(object, kind().type());
        } catch (JsonProcessingException e) {
            // Do not pass on the parser's message, which can quote a value of a Secret.
            throw new IllegalStateException("the content of " + named() + " is not a valid " + kind().kind());
        }
    }

    /** Omits the content, because it can be secret. */
    @Override
    public String toString() {
        return named();
    }
}
