package io.jenkins.plugins.greyrelease.release.preflight;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.kube.KubeException;
import io.jenkins.plugins.greyrelease.kube.Role;
import io.jenkins.plugins.greyrelease.kube.WriteOptions;
import io.jenkins.plugins.greyrelease.manifest.ObjectContent;
import io.jenkins.plugins.greyrelease.release.workload.PreflightResult;
import io.jenkins.plugins.greyrelease.runtime.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Checks whether a first installation may create the app's missing namespace. Uses only reads and dry runs. */
record NamespacePreflight(Preflight app) {
    static final String ADVICE = "create it first, or ask an administrator for the permissions in examples/rbac/"
            + Role.CREATE_NAMESPACES.file();

    /** Keys in these domains configure admission and scheduling, such as the Pod Security level. */
    private static final Pattern RESERVED =
            Pattern.compile("(?!app\\.kubernetes\\.io/)([^/]*\\.)?(kubernetes|k8s)\\.io/.*", Pattern.CASE_INSENSITIVE);

    /** Returns the app's Namespace, if it is one of the objects. */
    Optional<ObjectNode> declaredIn(List<HasMetadata> objects) {
        return objects.stream()
                .map(ObjectContent::of)
                .filter(each -> ManifestRules.isOwnNamespace(each, app.spec().namespace()))
                .findFirst();
    }

    /**
     * Returns a rejection, which includes the Namespace to create if there is no other problem.
     *
     * @param declared the object whose labels and annotations the Namespace gets
     * @param known the problems that the caller has found without the namespace
     */
    CompletableFuture<PreflightResult> check(ObjectNode declared, PodTemplateSpec template, List<String> known) {
        String name = app.spec().namespace();
        ObjectNode metadata = declared.deepCopy()
                .withObjectProperty("metadata")
                .retain("labels", "annotations")
                .put("name", name);
        List<String> problems = new ArrayList<>(known);
        List<String> reserved = Stream.of("labels", "annotations")
                .flatMap(map -> metadata.path(map).properties().stream())
                .map(Map.Entry::getKey)
                .filter(RESERVED.asMatchPredicate())
                .toList();
        if (!reserved.isEmpty()) {
            problems.add("cannot create namespace " + name + " with " + String.join(", ", reserved)
                    + ", because keys in the kubernetes.io and k8s.io domains can grant privileges."
                    + " Remove those keys, or ask an administrator to create the namespace");
        }
        HasMetadata namespace = Json.convertValue(
                Json.createObjectNode()
                        .put("apiVersion", Kind.NAMESPACE.apiVersion())
                        .put("kind", Kind.NAMESPACE.kind())
                        .set("metadata", metadata),
                Kind.NAMESPACE.type());
        return app.missingImages(template).thenCompose(images -> {
            problems.addAll(images);
            return problems.isEmpty()
                    ? dryRun(namespace)
                    : CompletableFuture.completedFuture(app.refused(Optional.empty(), problems));
        });
    }

    private CompletableFuture<PreflightResult> dryRun(HasMetadata namespace) {
        String cluster = app.member().name();
        String missing = "namespace " + app.spec().namespace() + " does not exist";
        return app.member()
                .cluster()
                .create(Kind.NAMESPACE.untyped(), namespace, WriteOptions.DRY_RUN)
                .handle((admitted, failure) -> {
                    if (failure != null) {
                        KubeException cause = KubeException.of(cluster, "create the namespace", failure);
                        if (cause.reason() == KubeException.Reason.FORBIDDEN) {
                            return app.refused(
                                    Optional.empty(),
                                    List.of(missing + ", and the release is not allowed to create it (" + cause.answer()
                                            + "). Either " + ADVICE));
                        }
                        if (cause.reason() != KubeException.Reason.ALREADY_EXISTS) {
                            throw cause;
                        }
                    }
                    return new PreflightResult.Refused(
                            cluster,
                            List.of(
                                    missing
                                            + ". A new release would create it. The API server cannot validate the app's objects until it exists"),
                            Optional.empty(),
                            Optional.of(namespace));
                });
    }
}
