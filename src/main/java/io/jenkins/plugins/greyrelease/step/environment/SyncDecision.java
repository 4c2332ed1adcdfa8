package io.jenkins.plugins.greyrelease.step.environment;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ResourceQuota;
import io.fabric8.kubernetes.api.model.Service;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.manifest.ManifestJson;
import io.jenkins.plugins.greyrelease.manifest.ManifestSet;
import io.jenkins.plugins.greyrelease.manifest.ObjectContent;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import io.jenkins.plugins.greyrelease.runtime.Hashes;
import io.jenkins.plugins.greyrelease.runtime.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Decides on the next writes that bring an environment to its plan.
 *
 * <p>Every object is written once by each sync, even if its content stays the same. The new resourceVersion makes any
 * delayed write of an older build fail.
 *
 * @param sync the ID of the sync
 */
record SyncDecision(List<ObjectNode> wanted, String sync) {

    /** The kinds that restrict the environment. They are in effect before any other object is written. */
    private static final List<Kind<?>> GUARDS = List.of(Kind.RESOURCE_QUOTA, Kind.LIMIT_RANGE, Kind.NETWORK_POLICY);

    /** All kinds, in the order in which they are written. */
    static final List<Kind<?>> KINDS = Stream.concat(
                    GUARDS.stream(),
                    Stream.<Kind<?>>of(
                            Kind.SECRET,
                            Kind.SERVICE_ACCOUNT,
                            Kind.CONFIG_MAP,
                            Kind.PVC,
                            Kind.SERVICE,
                            Kind.STATEFUL_SET,
                            Kind.DEPLOYMENT,
                            Kind.JOB))
            .toList();

    /** A creation has only {@code after}, a deletion has only {@code before}, and an update has both. */
    record Write(Optional<HasMetadata> before, Optional<HasMetadata> after) {}

    /** @param awaited describes what the next writes must wait for. If both lists are empty, the sync is complete */
    record Next(List<Write> writes, List<String> awaited) {

        boolean isEmpty() {
            return writes.isEmpty() && awaited.isEmpty();
        }
    }

    /** @param existing all objects of the {@link #KINDS} in the namespace */
    Next next(List<HasMetadata> existing) {
        Map<String, HasMetadata> seen = new TreeMap<>();
        existing.forEach(each -> seen.put(Workloads.named(each), each));
        return Stream.<Supplier<Next>>of(
                        () -> new Next(writes(seen, GUARDS), List.of()),
                        () -> new Next(List.of(), unenforcedQuotas(existing)),
                        () -> removals(seen),
                        () -> new Next(writes(seen, KINDS), List.of()))
                .map(Supplier::get)
                .filter(each -> !each.isEmpty())
                .findFirst()
                .orElse(new Next(List.of(), List.of()));
    }

    /** Admission ignores a quota until its controller has written the status. */
    private static List<String> unenforcedQuotas(List<HasMetadata> existing) {
        return existing.stream()
                .filter(each -> each instanceof ResourceQuota quota
                        && (quota.getStatus() == null
                                || quota.getStatus().getHard().isEmpty()))
                .map(each -> Workloads.named(each) + " is not enforced yet")
                .toList();
    }

    /** Removals precede the other writes, so that they free the quota. Objects that a test has added remain. */
    private Next removals(Map<String, HasMetadata> seen) {
        Map<String, ObjectNode> byName = new TreeMap<>();
        wanted.forEach(each -> byName.put(ObjectContent.named(each), each));
        List<Write> writes = new ArrayList<>();
        List<String> awaited = new ArrayList<>();
        seen.forEach((name, object) -> {
            ObjectNode successor = byName.get(name);
            boolean isOwn = Workloads.annotation(object, EnvironmentLabels.SYNC).isPresent();
            if (object.getMetadata().getDeletionTimestamp() != null) {
                if (successor != null || isOwn && ManifestSet.isWorkload(object)) {
                    awaited.add(name + " is terminating");
                }
            } else if (successor == null ? isOwn : !isWritten(object) && needsReplacement(object, successor)) {
                writes.add(new Write(Optional.of(object), Optional.empty()));
            }
        });
        return new Next(writes, awaited);
    }

    private boolean isWritten(HasMetadata object) {
        return Workloads.annotation(object, EnvironmentLabels.SYNC).equals(Optional.of(sync));
    }

    /** A StatefulSet is replaced because its rolling update never gets past a pod that is not ready. */
    private static boolean needsReplacement(HasMetadata seen, ObjectNode wanted) {
        if (isFixed(wanted)) {
            return !Workloads.annotation(seen, EnvironmentLabels.HASH).equals(Optional.of(hash(wanted)))
                    || Readiness.hasFailed(seen);
        }
        return !immutablePart(ObjectContent.of(seen)).equals(immutablePart(wanted));
    }

    private static boolean isFixed(JsonNode object) {
        return Contents.is(object, Kind.JOB) || Contents.is(object, Kind.STATEFUL_SET);
    }

    private static String hash(ObjectNode object) {
        return Hashes.sha256(object.toString()).substring(0, 16);
    }

    private static List<Object> immutablePart(ObjectNode object) {
        if (Contents.is(object, Kind.SERVICE)) {
            return List.of(
                    Contents.isAlias(object),
                    object.at("/spec/clusterIP").asText().equals("None"));
        }
        return List.of(
                Contents.is(object, Kind.DEPLOYMENT)
                        ? object.at("/spec/selector")
                        : object.path("type").asText("Opaque"));
    }

    private List<Write> writes(Map<String, HasMetadata> seen, List<Kind<?>> kinds) {
        List<Write> writes = new ArrayList<>();
        for (Kind<?> kind : kinds) {
            wanted.stream().filter(each -> Contents.is(each, kind)).forEach(each -> {
                Optional<HasMetadata> before = Optional.ofNullable(seen.get(ObjectContent.named(each)));
                if (before.filter(this::isWritten).isEmpty()) {
                    ObjectNode after = before.map(old -> updated(old, each)).orElseGet(each::deepCopy);
                    ObjectNode annotations =
                            after.withObject("/metadata/annotations").put(EnvironmentLabels.SYNC, sync);
                    if (isFixed(each)) {
                        annotations.put(EnvironmentLabels.HASH, hash(each));
                    }
                    writes.add(new Write(before, Optional.of(ManifestJson.MAPPER.convertValue(after, kind.type()))));
                }
            });
        }
        return writes;
    }

    /** Keeps the fields that the cluster has assigned. A claim keeps its volume, whatever the branch requests now. */
    private static ObjectNode updated(HasMetadata seen, ObjectNode wanted) {
        ObjectNode before = Json.valueToTree(seen);
        if (isFixed(wanted) || Contents.is(wanted, Kind.PVC)) {
            return before;
        }
        ObjectNode after = wanted.deepCopy();
        before.withObject("/metadata/labels").setAll(after.withObject("/metadata/labels"));
        if (seen instanceof Service) {
            after.withObjectProperty("spec")
                    .setAll(before.withObjectProperty("spec")
                            .retain("clusterIP", "clusterIPs", "ipFamilies", "ipFamilyPolicy"));
        }
        return after.setAll(before.retain("metadata", "status", "secrets"));
    }

    /** Omits the objects, because they include Secrets. */
    @Override
    public String toString() {
        return "sync " + sync;
    }
}
