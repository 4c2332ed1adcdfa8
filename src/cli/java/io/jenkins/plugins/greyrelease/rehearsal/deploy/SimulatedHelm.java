package io.jenkins.plugins.greyrelease.rehearsal.deploy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.jenkins.plugins.greyrelease.deploy.DeployException;
import io.jenkins.plugins.greyrelease.deploy.HelmHistory;
import io.jenkins.plugins.greyrelease.deploy.HelmOwnership;
import io.jenkins.plugins.greyrelease.deploy.HelmRevision;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.kube.KubeException;
import io.jenkins.plugins.greyrelease.kube.Selector;
import io.jenkins.plugins.greyrelease.manifest.ManifestSet;
import io.jenkins.plugins.greyrelease.manifest.ObjectContent;
import io.jenkins.plugins.greyrelease.release.objects.KeptObject;
import io.jenkins.plugins.greyrelease.release.preflight.ChartChanges;
import io.jenkins.plugins.greyrelease.runtime.Json;
import io.jenkins.plugins.greyrelease.simulator.apiserver.ApiServer;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** One Helm release in a simulated cluster. Its revisions are stored in Secrets, in Helm's format. Hooks do not run. */
public record SimulatedHelm(ApiServer server, String namespace, String release) {

    public HelmHistory history() {
        return HelmHistory.of(
                server.list(Kind.SECRET, namespace, Selector.of(Map.of("owner", "helm", "name", release))));
    }

    /** Stores a pending revision. If {@link #finish} is not called, the effect is that of a killed Helm process. */
    public void startUpgrade(HelmRevision rendered, Map<String, String> labels) {
        requireIdle();
        Optional<HelmHistory.Entry> latest = history().latest();
        Map<String, String> all = new TreeMap<>(
                latest.map(entry -> entry.secret().getMetadata().getLabels()).orElse(Map.of()));
        all.putAll(labels);
        store(
                rendered,
                nextNumber(),
                latest.isEmpty() ? "pending-install" : "pending-upgrade",
                "Preparing upgrade",
                all);
    }

    void requireIdle() {
        if (history().latest().filter(HelmHistory.Entry::isPending).isPresent()) {
            throw DeployException.failed("another operation (install/upgrade/rollback) is in progress");
        }
    }

    /** Applies the objects of the pending revision. */
    public void finish(String description) {
        finish(description, history().deployed());
    }

    private void finish(String description, Optional<HelmHistory.Entry> base) {
        HelmHistory.Entry pending = history().latest().orElseThrow();
        try {
            apply(
                    base.map(entry -> entry.content().objects()).orElse(List.of()),
                    pending.content().objects());
        } catch (KubeException e) {
            throw fail(e.getMessage());
        }
        history().deployed().ifPresent(entry -> setStatus(entry, "superseded", entry.description()));
        setStatus(pending, "deployed", description);
    }

    /** Marks the pending revision as failed, and returns the error that Helm reports. */
    public DeployException fail(String reason) {
        HelmHistory.Entry pending = history().latest().orElseThrow();
        setStatus(
                pending,
                "failed",
                (pending.status().endsWith("rollback") ? "Rollback" : "Upgrade") + " \"" + release + "\" failed: "
                        + reason);
        return DeployException.failed(reason);
    }

    public void upgrade(HelmRevision rendered) {
        startUpgrade(rendered, Map.of());
        finish("Upgrade complete");
    }

    public void rollback(int revision) {
        Optional<HelmHistory.Entry> current = history().latest();
        HelmHistory.Entry target = history()
                .revision(revision)
                .orElseThrow(() -> DeployException.failed("release has no " + revision + " version"));
        String description = "Rollback to " + revision;
        store(
                target.content(),
                nextNumber(),
                "pending-rollback",
                description,
                target.secret().getMetadata().getLabels());
        finish(description, current);
    }

    private void apply(List<HasMetadata> before, List<HasMetadata> after) {
        SimulatedApply objects = new SimulatedApply(server);
        ChartChanges changes = new ChartChanges(namespace, before, after);
        // Like Helm, create configuration before the workloads that read it.
        for (HasMetadata object : after.stream()
                .sorted(Comparator.comparing(ManifestSet::isWorkload))
                .toList()) {
            objects.apply(changes.previous(object), HelmOwnership.of(ObjectContent.of(object), release, namespace));
        }
        changes.dropped().forEach(object -> objects.find(ObjectContent.of(object))
                .filter(live -> !KeptObject.hasPolicy(live))
                .ifPresent(objects::delete));
    }

    private int nextNumber() {
        return history().latest().map(HelmHistory.Entry::number).orElse(0) + 1;
    }

    private void setStatus(HelmHistory.Entry entry, String status, String description) {
        store(
                entry.content(),
                entry.number(),
                status,
                description,
                entry.secret().getMetadata().getLabels());
    }

    private void store(
            HelmRevision revision, int number, String status, String description, Map<String, String> labels) {
        ObjectNode json = revision.json().deepCopy();
        json.put("version", number)
                .withObjectProperty("info")
                .put("status", status)
                .put("description", description);
        Secret secret = new SecretBuilder()
                .withNewMetadata()
                .withName("sh.helm.release.v1." + release + ".v" + number)
                .withNamespace(namespace)
                .addToLabels(labels)
                .addToLabels("owner", "helm")
                .addToLabels("name", release)
                .addToLabels("status", status)
                .addToLabels("version", Integer.toString(number))
                .endMetadata()
                .withType("helm.sh/release.v1")
                .withData(Map.of(
                        "release",
                        Base64.getEncoder().encodeToString(Base64.getEncoder().encode(Json.gzip(json)))))
                .build();
        new SimulatedApply(server).apply(Json.createObjectNode(), ObjectContent.of(secret));
    }
}
