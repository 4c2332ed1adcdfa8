package io.jenkins.plugins.greyrelease.cli.option;

import edu.umd.cs.findbugs.annotations.CheckForNull;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.ManagedFieldsEntry;
import io.jenkins.plugins.greyrelease.kube.Cluster;
import io.jenkins.plugins.greyrelease.kube.DeleteOptions;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.kube.KubernetesVersion;
import io.jenkins.plugins.greyrelease.kube.Listing;
import io.jenkins.plugins.greyrelease.kube.LogListener;
import io.jenkins.plugins.greyrelease.kube.LogSource;
import io.jenkins.plugins.greyrelease.kube.Patch;
import io.jenkins.plugins.greyrelease.kube.PodCommand;
import io.jenkins.plugins.greyrelease.kube.PodRequest;
import io.jenkins.plugins.greyrelease.kube.Watch;
import io.jenkins.plugins.greyrelease.kube.WatchListener;
import io.jenkins.plugins.greyrelease.kube.WriteOptions;
import io.jenkins.plugins.greyrelease.kube.fleet.Fleet;
import io.jenkins.plugins.greyrelease.kube.fleet.FleetMember;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * A client that cannot change its cluster. Writes become server-side dry runs, so that permissions, validation and
 * admission still apply. Calls without a dry run fail, because a command that makes one has a bug.
 */
record DryRunCluster(Cluster inner) implements Cluster {
    static Fleet around(Fleet fleet) {
        return new Fleet(
                fleet.members().stream()
                        .map(each -> new FleetMember(each.spec(), new DryRunCluster(each.cluster())))
                        .toList(),
                fleet.builds(),
                fleet.hidden());
    }

    @Override
    public <T extends HasMetadata> CompletableFuture<T> create(Kind<T> kind, T object, WriteOptions options) {
        // A review is a query that the server does not store.
        boolean isReview = List.of(
                        Kind.SELF_SUBJECT_ACCESS_REVIEW, Kind.SELF_SUBJECT_RULES_REVIEW, Kind.SELF_SUBJECT_REVIEW)
                .contains(kind);
        return inner.create(kind, object, isReview ? options : WriteOptions.DRY_RUN);
    }

    @Override
    public <T extends HasMetadata> CompletableFuture<T> update(Kind<T> kind, T seen, T wanted, WriteOptions options) {
        return inner.update(kind, seen, wanted, WriteOptions.DRY_RUN);
    }

    @Override
    public <T extends HasMetadata> CompletableFuture<T> patch(
            Kind<T> kind, String namespace, String name, Patch patch, WriteOptions options) {
        return inner.patch(kind, namespace, name, patch, WriteOptions.DRY_RUN);
    }

    @Override
    public <T extends HasMetadata> CompletableFuture<T> scale(
            Kind<T> kind, String namespace, String name, int replicas) {
        return blocked("scale " + kind.named(name));
    }

    @Override
    public <T extends HasMetadata> CompletableFuture<Void> delete(
            Kind<T> kind, String namespace, String name, DeleteOptions options) {
        return blocked("delete " + kind.named(name));
    }

    @Override
    public CompletableFuture<Void> evict(String namespace, String pod, DeleteOptions options) {
        return blocked("evict pod " + pod);
    }

    @Override
    public CompletableFuture<PodCommand.Result> exec(PodCommand command) {
        return blocked("run a command in pod " + command.pod());
    }

    @Override
    public CompletableFuture<String> redirect(PodRequest request) {
        return blocked("send a request to pod " + request.pod());
    }

    private <T> CompletableFuture<T> blocked(String operation) {
        return CompletableFuture.failedFuture(new IllegalStateException(
                "a dry run tried to " + operation + " in " + name() + ". The request was not sent"));
    }

    @Override
    public String name() {
        return inner.name();
    }

    @Override
    public CompletableFuture<KubernetesVersion> version() {
        return inner.version();
    }

    @Override
    public <T extends HasMetadata> CompletableFuture<T> get(Kind<T> kind, String namespace, String name) {
        return inner.get(kind, namespace, name);
    }

    @Override
    public <T extends HasMetadata> CompletableFuture<List<ManagedFieldsEntry>> owners(
            Kind<T> kind, String namespace, String name) {
        return inner.owners(kind, namespace, name);
    }

    @Override
    public <T extends HasMetadata> CompletableFuture<Listing<T>> list(
            Kind<T> kind, @CheckForNull String namespace, LabelSelector selector) {
        return inner.list(kind, namespace, selector);
    }

    @Override
    public <T extends HasMetadata> Watch watch(
            Kind<T> kind,
            @CheckForNull String namespace,
            LabelSelector selector,
            String resourceVersion,
            WatchListener<T> listener) {
        return inner.watch(kind, namespace, selector, resourceVersion, listener);
    }

    @Override
    public Watch log(LogSource source, LogListener listener) {
        return inner.log(source, listener);
    }
}
