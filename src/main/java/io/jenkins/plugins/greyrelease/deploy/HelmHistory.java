package io.jenkins.plugins.greyrelease.deploy;

import io.fabric8.kubernetes.api.model.Secret;
import io.jenkins.plugins.greyrelease.kube.Cluster;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.kube.Selector;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;

/** The revisions of a Helm release, oldest first. They are read from Helm's Secrets, so no agent is needed. */
public record HelmHistory(List<Entry> entries) {

    public static final HelmHistory EMPTY = new HelmHistory(List.of());

    /** The label with the ID of the grey release that created a revision. Later revisions inherit it. */
    public static final String RELEASE_LABEL = "grey-release";

    public HelmHistory {
        entries = List.copyOf(entries);
    }

    /** One stored revision. Its content is large, and is decoded only on demand. */
    public record Entry(Secret secret, int number, String description) {

        public String status() {
            return secret.getMetadata().getLabels().getOrDefault("status", "");
        }

        public boolean isDeployed() {
            return status().equals("deployed");
        }

        public boolean isPending() {
            return status().startsWith("pending");
        }

        public boolean hasLabelOf(String releaseId) {
            return releaseId.equals(secret.getMetadata().getLabels().get(RELEASE_LABEL));
        }

        public boolean isRollbackTo(int revision) {
            return description.equals("Rollback to " + revision);
        }

        /** Whether this is a rollback that has failed or was interrupted. */
        public boolean isIncompleteRollback() {
            return status().equals("pending-rollback") || description.startsWith("Rollback \"");
        }

        public HelmRevision content() {
            return HelmRevision.of(secret).orElseThrow();
        }

        /** Omits the Secret. */
        @Override
        public String toString() {
            return "revision " + number + " (" + status() + ")";
        }
    }

    /** The text that {@code helm history} shows. It is stored, and identifies the revision of a release. */
    public static String description(String releaseId) {
        return "Grey release " + releaseId;
    }

    public static CompletableFuture<HelmHistory> read(Cluster cluster, String namespace, String release) {
        return cluster.list(
                        Kind.SECRET, namespace, Selector.of(new TreeMap<>(Map.of("owner", "helm", "name", release))))
                .thenApply(listing -> of(listing.items()));
    }

    public static HelmHistory of(List<Secret> secrets) {
        return new HelmHistory(secrets.stream()
                .flatMap(secret -> HelmRevision.of(secret)
                        .map(content ->
                                new Entry(secret, content.json().path("version").asInt(), content.description()))
                        .stream())
                .sorted(Comparator.comparingInt(Entry::number))
                .toList());
    }

    public Optional<Entry> latest() {
        return newest(entry -> true);
    }

    /** The revision that Helm compares an upgrade with. */
    public Optional<Entry> deployed() {
        return newest(Entry::isDeployed);
    }

    public Optional<Entry> revision(int number) {
        return newest(entry -> entry.number() == number);
    }

    Optional<Entry> newest(Predicate<Entry> condition) {
        return entries.stream().filter(condition).reduce((older, newer) -> newer);
    }

    /** Renders the chart for the cluster that has this history. */
    public CompletableFuture<HelmRevision> render(
            Deployer deployer, String cluster, String namespace, HelmChart chart) {
        Optional<HelmTarget.Proof> proof = latest().map(entry -> HelmTarget.Proof.of(entry.secret()));
        return deployer.render(
                new HelmTarget(cluster, namespace, chart.release(), chart.kubeContext(), proof, chart.timeout()),
                chart);
    }
}
