package io.jenkins.plugins.greyrelease.release.objects;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.JsonNode;
import edu.umd.cs.findbugs.annotations.CheckForNull;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.jenkins.plugins.greyrelease.kube.Cluster;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.release.state.KubeCalls;
import io.jenkins.plugins.greyrelease.release.state.ReleaseLabels;
import io.jenkins.plugins.greyrelease.release.state.TemplateHash;
import io.jenkins.plugins.greyrelease.runtime.Json;
import java.io.IOException;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/**
 * Everything that a release changes in one cluster apart from the app's pod template. It is stored in the cluster
 * before the first change, so that any process can complete or undo the release without the manifests. It is stored in
 * a Secret, because it can contain the old and new values of Secrets.
 *
 * <p>The journal stays after a successful release, for later rollbacks. The annotation {@link AppliedBy} on the app's
 * Deployment names the newest journal, and {@code workload.previous()} names the one before it.
 *
 * @param fromRevision the revision number of the app's Deployment before the release
 * @param workload the change to the app's Deployment outside the pod template
 * @param objects the changes to all objects that are not released in batches
 * @param delegation null unless another tool applies the objects
 */
public record Journal(
        long fromRevision,
        ObjectChange workload,
        List<Follower> followers,
        List<ObjectChange> objects,

        @CheckForNull @JsonInclude(JsonInclude.Include.NON_NULL)
        Delegation delegation) {
    /** The maximum compressed size. A Secret can hold 1 MiB. */
    public static final int MAX_BYTES = 900_000;

    /** The number of journals that are kept for each app. It equals the default revision history of a Deployment. */
    public static final int HISTORY = 10;

    /** The value of {@code fromRevision} for a first installation. */
    public static final long NO_REVISION = -1;

    /** The key includes the format, so that a future format can be told apart. */
    private static final String KEY = "journal-v1.json.gz";

    public Journal {
        Objects.requireNonNull(workload);
        followers = List.copyOf(followers);
        objects = List.copyOf(objects);
    }

    public Journal(long fromRevision, ObjectChange workload, List<Follower> followers, List<ObjectChange> objects) {
        this(fromRevision, workload, followers, objects, null);
    }

    public Optional<Delegation> delegated() {
        return Optional.ofNullable(delegation);
    }

    /** See {@link Delegation#captured}. */
    public boolean hasCaptured() {
        return delegated().filter(Delegation::captured).isPresent();
    }

    public Optional<HelmPlan> helmPlan() {
        return delegated().flatMap(Delegation::helmPlan);
    }

    /** Returns a copy with the new pod templates that were read from the held workloads, by kind and name. */
    public Journal withCaptured(Map<String, PodTemplateSpec> templates) {
        PodTemplateSpec own = templates.get(workload.named());
        return new Journal(
                fromRevision,
                workload,
                followers.stream()
                        .map(each -> each.with(templates.get(each.named())))
                        .toList(),
                objects,
                delegated().orElseThrow().withCaptured(own));
    }

    /** Returns the followers whose pods can be replaced. The effect of a script is unknown until it has run. */
    public List<Follower> mayReplace() {
        boolean isKnown = hasCaptured() || helmPlan().isPresent();
        return followers.stream().filter(each -> each.changes() || !isKnown).toList();
    }

    /** Whether the release installs the app for the first time. */
    public boolean installs() {
        return fromRevision == NO_REVISION;
    }

    /** Returns a hash of the state that the release replaces, for each object that it changes. */
    public Map<String, String> overwrittenHashes() {
        Map<String, String> hashes = new TreeMap<>();
        hashes.put(workload.named(), workload.overwrittenHash());
        objects.forEach(each -> hashes.put(each.named(), each.overwrittenHash()));
        followers.forEach(each -> hashes.put(
                each.fields().named(), each.fields().overwrittenHash() + "-" + TemplateHash.of(each.oldTemplate())));
        helmPlan().ifPresent(plan -> hashes.putAll(plan.overwritten()));
        return hashes;
    }

    public static String secretName(String app, String release) {
        return ReleaseLabels.objectName(app) + "-" + release;
    }

    /** Reads a journal. Returns empty if its Secret does not exist or was corrupted. */
    public static CompletableFuture<Optional<Journal>> find(Cluster cluster, String namespace, String name) {
        return KubeCalls.find(cluster, Kind.SECRET, namespace, name).thenApply(secret -> secret.flatMap(Journal::read));
    }

    /** Reads the journals of the releases that led to the workload's current state, newest first. */
    public static CompletableFuture<Map<String, Journal>> history(Cluster cluster, HasMetadata workload) {
        return history(cluster, workload, AppliedBy.of(workload), new LinkedHashMap<>());
    }

    private static CompletableFuture<Map<String, Journal>> history(
            Cluster cluster, HasMetadata workload, Optional<AppliedBy> next, Map<String, Journal> found) {
        Optional<String> name = next.filter(
                        mark -> mark.app().equals(workload.getMetadata().getName()))
                .map(AppliedBy::journalName)
                .filter(each -> found.size() < HISTORY && !found.containsKey(each));
        if (name.isEmpty()) {
            return CompletableFuture.completedFuture(found);
        }
        return find(cluster, workload.getMetadata().getNamespace(), name.get()).thenCompose(journal -> {
            journal.ifPresent(each -> found.put(name.get(), each));
            return history(
                    cluster, workload, journal.flatMap(each -> each.workload().previous()), found);
        });
    }

    /** Parses the Secret. Returns empty if it was corrupted. */
    public static Optional<Journal> read(Secret secret) {
        try {
            JsonNode json =
                    Json.gunzip(Base64.getDecoder().decode(secret.getData().getOrDefault(KEY, "")));
            return Optional.ofNullable(Json.treeToValue(json, Journal.class));
        } catch (IOException | IllegalArgumentException e) {
            // Callers report a corrupted journal in the same way as a deleted one.
            return Optional.empty();
        }
    }

    public Secret toSecret(String namespace, String app, String release) {
        return new SecretBuilder()
                .withNewMetadata()
                .withName(secretName(app, release))
                .withNamespace(namespace)
                .withLabels(Map.of(ReleaseLabels.JOURNAL, app))
                .endMetadata()
                .withData(Map.of(KEY, Base64.getEncoder().encodeToString(compressed())))
                .build();
    }

    public byte[] compressed() {
        return Json.gzip(this);
    }
}
