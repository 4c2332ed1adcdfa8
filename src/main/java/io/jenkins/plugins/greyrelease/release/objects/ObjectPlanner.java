package io.jenkins.plugins.greyrelease.release.objects;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.jenkins.plugins.greyrelease.kube.Cluster;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.kube.KubeException;
import io.jenkins.plugins.greyrelease.kube.WriteOptions;
import io.jenkins.plugins.greyrelease.manifest.ObjectContent;
import io.jenkins.plugins.greyrelease.manifest.ObjectShape;
import io.jenkins.plugins.greyrelease.release.state.KubeCalls;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import io.jenkins.plugins.greyrelease.runtime.Json;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;

/** Computes the change to each object in one cluster, using only reads and dry runs. */
public record ObjectPlanner(Cluster cluster, String namespace) {
    /**
     * The plan for one object.
     *
     * @param problems the reasons why the API server would reject the change
     * @param lacksNamespace whether the reason is that the namespace does not exist
     */
    public record Planned(
            ObjectChange change, Optional<HasMetadata> live, List<String> problems, boolean lacksNamespace) {
        public Planned(ObjectChange change, Optional<HasMetadata> live, List<String> problems) {
            this(change, live, problems, false);
        }

        public HasMetadata predicted() {
            return change.predicted(live);
        }
    }

    /** Reads an object. Its field owners are included if they are the only record of what was applied last. */
    public CompletableFuture<Optional<HasMetadata>> find(JsonNode object) {
        Kind<HasMetadata> kind = ObjectKinds.kindOf(object);
        String name = ObjectContent.name(object);
        return KubeCalls.find(cluster, kind, namespace, name).thenCompose(found -> found.filter(live ->
                        Workloads.annotation(live, ObjectContent.LAST_APPLIED).isEmpty())
                .map(live -> cluster.owners(kind, namespace, name)
                        .thenApply(owners -> Optional.of(withMetadata(live, "managedFields", owners))))
                .orElseGet(() -> CompletableFuture.completedFuture(found)));
    }

    private static HasMetadata withMetadata(HasMetadata object, String field, Object value) {
        return ObjectShape.with(object, "metadata", ObjectShape.with(object.getMetadata(), field, value));
    }

    /** Whether applying the file would change a live object. Needs no permission to write the object. */
    public static boolean differs(ObjectNode file, HasMetadata live) {
        return !ObjectMerge.differingFields(ObjectKinds.kindOf(file), file, live)
                .isEmpty();
    }

    /** Whether the last applied manifest had this field of {@code spec}. The object must come from {@link #find}. */
    public static boolean wasApplied(HasMetadata live, String field) {
        return ObjectMerge.lastApplied(live).path("spec").has(field)
                || live.getMetadata().getManagedFields().stream()
                        .anyMatch(entry -> "Apply".equals(entry.getOperation())
                                && Json.<JsonNode>valueToTree(entry)
                                        .at("/fieldsV1/f:spec")
                                        .has("f:" + field));
    }

    /** Plans to apply an object as {@code kubectl apply} would. */
    public CompletableFuture<Planned> apply(ObjectNode file, Optional<HasMetadata> live) {
        ObjectNode before = live.map(ObjectChange::content).orElseGet(Json::createObjectNode);
        if (ObjectContent.isWithheld(file)) {
            return CompletableFuture.completedFuture(withheld(file, before, live));
        }
        return dryRun(before, merged(file, live), live, content -> {});
    }

    /**
     * Plans to apply an existing Deployment, except for its pod template. Unlike {@code kubectl apply}, this keeps the
     * replica count if the manifest stops setting it, or if something else scales the Deployment.
     */
    public CompletableFuture<Planned> applyWorkload(ObjectNode file, HasMetadata live, boolean keepsReplicas) {
        ObjectNode before = ObjectChange.content(live);
        ObjectNode after = merged(file, Optional.of(live));
        FieldPath.PAUSED.copy(before, after);
        if (keepsReplicas || FieldPath.REPLICAS.in(file).isMissingNode()) {
            FieldPath.REPLICAS.copy(before, after);
        }
        if (file.at("/spec/strategy/type").asText().equals("Recreate")) {
            after.withObject("/spec/strategy").remove("rollingUpdate");
        }
        return dryRun(before, after, Optional.of(live), FieldPath.TEMPLATE::remove);
    }

    /** Plans to change a live object to the given state. The pod template of a workload is left out. */
    public CompletableFuture<Planned> replace(HasMetadata live, HasMetadata wanted, boolean isWorkload) {
        ObjectNode before = ObjectChange.content(live);
        ObjectNode after = ObjectChange.content(wanted);
        FieldPath.APPLIED_BY.copy(before, after);
        return dryRun(before, after, Optional.of(live), isWorkload ? FieldPath.TEMPLATE::remove : content -> {});
    }

    /** Predicts what Helm makes of an object whose manifest changes from {@code previous} to {@code file}. */
    public CompletableFuture<Planned> upgrade(JsonNode previous, ObjectNode file, Optional<HasMetadata> live) {
        ObjectNode before = live.map(ObjectChange::content).orElseGet(Json::createObjectNode);
        ObjectNode after = live.map(each -> ObjectMerge.of(ObjectKinds.kindOf(file), previous, file, each))
                .orElse(file)
                .deepCopy();
        FieldPath.LAST_APPLIED.copy(before, after);
        return dryRun(before, after, live, content -> {});
    }

    private static ObjectNode merged(ObjectNode declared, Optional<HasMetadata> live) {
        ObjectNode file = declared.deepCopy();
        // A manifest that was exported from a cluster has the annotations of earlier releases.
        FieldPath.APPLIED_BY.remove(file);
        FieldPath.INSTALLED_BY.remove(file);
        ObjectNode merged = live.map(each -> ObjectMerge.of(ObjectKinds.kindOf(file), file, each))
                .orElse(file)
                .deepCopy();
        FieldPath.LAST_APPLIED.set(ObjectMerge.annotation(file), merged);
        return merged;
    }

    /** A Secret whose values are no longer known cannot be compared or written. */
    private static Planned withheld(ObjectNode file, ObjectNode before, Optional<HasMetadata> live) {
        ObjectNode same = live.isPresent() ? before : file;
        return new Planned(
                new ObjectChange(before, same, same),
                live,
                List.of("the values of " + ObjectContent.named(file)
                        + " are not stored in Jenkins, and could not be read"
                        + " from the workspace after Jenkins restarted. Roll back, and then run the release again"));
    }

    /** @param trim removes the fields that the change must not include */
    private CompletableFuture<Planned> dryRun(
            ObjectNode before, ObjectNode after, Optional<HasMetadata> live, Consumer<ObjectNode> trim) {
        trim.accept(before);
        trim.accept(after);
        ObjectChange change = new ObjectChange(before, after, after);
        if (!change.differs()) {
            return CompletableFuture.completedFuture(new Planned(change, live, List.of()));
        }
        return send(change, live).handle((response, failure) -> {
            if (failure != null) {
                return new Planned(change, live, List.of(rejection(change, failure)), lacksNamespace(change, failure));
            }
            ObjectNode admitted = ObjectChange.content(response);
            trim.accept(admitted);
            return new Planned(new ObjectChange(before, after, admitted), live, List.of());
        });
    }

    private CompletableFuture<HasMetadata> send(ObjectChange change, Optional<HasMetadata> live) {
        if (live.isEmpty()) {
            return cluster.create(change.kind(), change.typed(change.after()), WriteOptions.DRY_RUN);
        }
        // Omit the resourceVersion, so that the dry run does not conflict with status updates. Custom resources need
        // it.
        HasMetadata seen = change.kind().everywhere() ? withMetadata(live.get(), "resourceVersion", null) : live.get();
        return cluster.update(change.kind(), seen, change.predicted(Optional.of(seen)), WriteOptions.DRY_RUN);
    }

    private static boolean lacksNamespace(ObjectChange change, Throwable failure) {
        return change.creates()
                && change.kind().everywhere()
                && KubeCalls.cause("", "", failure).reason() == KubeException.Reason.NOT_FOUND;
    }

    private String rejection(ObjectChange change, Throwable failure) {
        String operation = (change.creates() ? "create " : "update ") + change.named();
        KubeException cause = KubeCalls.cause(cluster.name(), operation, failure);
        if (cause.passing()) {
            throw new CompletionException(cause);
        }
        if (lacksNamespace(change, cause)) {
            return "cannot " + operation + ", because namespace " + namespace
                    + " does not exist. Create the namespace first";
        }
        if (cause.reason() == KubeException.Reason.NOT_FOUND && change.creates()) {
            return "cannot " + operation + ", because the cluster does not serve " + ObjectKinds.resource(change.kind())
                    + " in version " + change.kind().version() + ". Install its CustomResourceDefinition first";
        }
        return "the API server rejected the request to " + operation + " ("
                + ObjectContent.withoutValues(cause.getMessage(), List.of(change.before(), change.after()))
                + "). Fix the reported problem, or change the policy that rejects the request";
    }
}
