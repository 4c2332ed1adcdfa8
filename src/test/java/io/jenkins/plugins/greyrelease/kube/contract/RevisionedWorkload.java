package io.jenkins.plugins.greyrelease.kube.contract;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.apps.ControllerRevision;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudgetStatus;
import io.jenkins.plugins.greyrelease.kube.DeleteOptions;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.kube.KubeException;
import io.jenkins.plugins.greyrelease.kube.Patch;
import io.jenkins.plugins.greyrelease.kube.Selector;
import io.jenkins.plugins.greyrelease.kube.WriteOptions;
import io.jenkins.plugins.greyrelease.runtime.Json;
import io.jenkins.plugins.greyrelease.simulator.controllers.PodQueries;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** A StatefulSet or DaemonSet in a contract test. The versions of its pods are the tags of its image. */
final class RevisionedWorkload<T extends HasMetadata> {
    static final String NAME = "db";
    static final String HASH = "controller-revision-hash";

    /** The version whose pods never become ready. */
    static final String BROKEN = "broken";

    private static final LabelSelector SELECTOR = Selector.of(Map.of("app", NAME));

    private final ClusterUnderTest test;
    private final Kind<T> kind;

    RevisionedWorkload(ClusterUnderTest test, Kind<T> kind) {
        this.test = test;
        this.kind = kind;
    }

    /** Creates the workload with the version {@code v1}. All JSON arguments use single quotes. */
    T create(String specFields, String podFields) {
        String json = """
                {'metadata': {'name': 'db', 'namespace': '%s'},
                 'spec': {%s 'selector': {'matchLabels': {'app': 'db'}},
                   'template': {'metadata': {'labels': {'app': 'db'}},
                     'spec': {%s 'terminationGracePeriodSeconds': 1, 'containers': [%s]}}}}
                """.formatted(test.ns(), withComma(specFields), withComma(podFields), container("v1"));
        return test.await(
                test.cluster().create(kind, Json.convertValue(json(json), kind.type()), WriteOptions.FOR_REAL));
    }

    T read() {
        return test.await(test.cluster().get(kind, test.ns(), NAME));
    }

    /** Merges the fields into the spec, and waits until the controller has observed them. */
    T change(String specFields) {
        T changed = test.await(patch(specFields));
        test.until(
                "the new generation",
                () -> status().path("observedGeneration").asLong()
                        >= changed.getMetadata().getGeneration());
        return changed;
    }

    T release(String version) {
        return change("'template': {'spec': {'containers': [" + container(version) + "]}}");
    }

    void assertRejects(String specFields, String message) {
        KubeException error = test.failureOf(patch(specFields));
        assertThat(error.reason()).isEqualTo(KubeException.Reason.INVALID);
        assertThat(error.answer()).contains(message);
    }

    private JsonNode status() {
        return Json.valueToTree(read()).path("status");
    }

    /** Waits until the status has the given fields. A field with the value null must be absent. */
    void untilStatus(String fields) {
        JsonNode wanted = json("{" + fields + "}");
        test.until("the status " + fields, () -> {
            JsonNode status = status();
            return wanted.properties().stream()
                    .allMatch(each -> each.getValue().isNull()
                            ? !status.has(each.getKey())
                            : each.getValue()
                                    .asText()
                                    .equals(status.path(each.getKey()).asText()));
        });
    }

    List<Pod> pods() {
        return test.await(test.cluster().list(Kind.POD, test.ns(), SELECTOR)).items();
    }

    /** Waits until the pods are exactly as {@link #describe} describes them, in any order. */
    void untilPods(Function<Pod, String> label, String... wanted) {
        List<String> sorted = Stream.of(wanted).sorted().toList();
        test.until(
                "the pods " + sorted,
                () -> sorted.equals(pods().stream()
                        .map(pod -> label.apply(pod) + describe(pod))
                        .sorted()
                        .toList()));
    }

    /** Deletes a pod and waits until it is gone. */
    void delete(Pod pod) {
        test.await(test.cluster().delete(Kind.POD, test.ns(), pod.getMetadata().getName(), DeleteOptions.BACKGROUND));
        test.until("the deletion", () -> !uids().contains(pod.getMetadata().getUid()));
    }

    List<String> uids() {
        return pods().stream().map(pod -> pod.getMetadata().getUid()).toList();
    }

    List<ControllerRevision> revisions() {
        return test.await(test.cluster().list(Kind.CONTROLLER_REVISION, test.ns(), SELECTOR)).items().stream()
                .sorted(Comparator.comparing(ControllerRevision::getRevision))
                .toList();
    }

    /** Waits for exactly these revisions, each written as its number and version. */
    void untilRevisions(String... wanted) {
        test.until("the revisions " + List.of(wanted), () -> List.of(wanted)
                .equals(revisions().stream()
                        .map(each -> each.getRevision() + " "
                                + tag(Json.valueToTree(each)
                                        .at("/data/spec/template/spec/containers/0/image")
                                        .asText()))
                        .toList()));
    }

    /** Checks that a revision holds the workload's template as a patch, and that its name ends with its hash. */
    void assertStoresTemplate(ControllerRevision revision, String hashLabel) {
        ObjectNode template = (ObjectNode) Json.valueToTree(read()).at("/spec/template");
        JsonNode stored = Json.valueToTree(revision).at("/data/spec/template");
        assertThat(Json.convertValue(stored, PodTemplateSpec.class))
                .isEqualTo(Json.convertValue(template.put("$patch", "replace"), PodTemplateSpec.class));
        Map<String, String> labels = revision.getMetadata().getLabels();
        assertThat(labels).containsOnlyKeys("app", hashLabel);
        assertThat(revision.getMetadata().getName()).isEqualTo("db-" + labels.get(hashLabel));
        assertThat(revision.getMetadata().getOwnerReferences())
                .extracting(OwnerReference::getKind)
                .containsExactly(kind.kind());
    }

    /** Deletes the workload and waits until it is gone. */
    void remove(DeleteOptions.Propagation propagation) {
        test.await(test.cluster()
                .delete(
                        kind,
                        test.ns(),
                        NAME,
                        DeleteOptions.of(propagation, read().getMetadata().getUid())));
        test.until("the deletion", () -> test.await(test.cluster().list(kind, test.ns(), Selector.EVERYTHING))
                .items()
                .isEmpty());
    }

    /** Creates a PodDisruptionBudget over the pods, and returns its status once the condition holds. */
    PodDisruptionBudgetStatus budget(String limit, Predicate<PodDisruptionBudgetStatus> condition) {
        JsonNode budget = json(
                "{'metadata': {'name': 'db', 'namespace': '%s'}, 'spec': {%s, 'selector': {'matchLabels': {'app': 'db'}}}}"
                        .formatted(test.ns(), limit));
        test.await(test.cluster().create(Kind.PDB, Json.convertValue(budget, Kind.PDB.type()), WriteOptions.FOR_REAL));
        Supplier<PodDisruptionBudgetStatus> status =
                () -> test.await(test.cluster().get(Kind.PDB, test.ns(), NAME)).getStatus();
        test.until("the budget's status", () -> status.get() != null && condition.test(status.get()));
        return status.get();
    }

    CompletableFuture<Void> evict(Pod pod) {
        return test.cluster().evict(test.ns(), pod.getMetadata().getName(), DeleteOptions.BACKGROUND);
    }

    static JsonNode json(String text) {
        try {
            return Json.readTree(text.replace('\'', '"'));
        } catch (JsonProcessingException e) {
            throw new AssertionError(text, e);
        }
    }

    /** The pod's version, followed by "unready" or "terminating" if that applies. */
    static String describe(Pod pod) {
        String version = tag(pod.getSpec().getContainers().get(0).getImage());
        if (pod.getMetadata().getDeletionTimestamp() != null) {
            return version + " terminating";
        }
        return PodQueries.isReady(pod) ? version : version + " unready";
    }

    private CompletableFuture<T> patch(String specFields) {
        Patch patch = Patch.merge(json("{'spec': {" + specFields + "}}").toString());
        return test.cluster().patch(kind, test.ns(), NAME, patch, WriteOptions.FOR_REAL);
    }

    private static String container(String version) {
        String probe = version.equals(BROKEN)
                ? ", 'readinessProbe': {'initialDelaySeconds': 86400, 'tcpSocket': {'port': 80}}"
                : "";
        return "{'name': 'server', 'image': 'registry.example/db:" + version + "'" + probe + "}";
    }

    private static String tag(String image) {
        return image.substring(image.indexOf(':') + 1);
    }

    private static String withComma(String fields) {
        return fields.isEmpty() ? "" : fields + ",";
    }
}
