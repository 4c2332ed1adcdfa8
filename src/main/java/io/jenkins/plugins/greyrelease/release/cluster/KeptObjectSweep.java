package io.jenkins.plugins.greyrelease.release.cluster;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Secret;
import io.jenkins.plugins.greyrelease.deploy.HelmHistory;
import io.jenkins.plugins.greyrelease.kube.Cluster;
import io.jenkins.plugins.greyrelease.kube.DeleteOptions;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.kube.KubeException;
import io.jenkins.plugins.greyrelease.kube.Selector;
import io.jenkins.plugins.greyrelease.kube.WriteOptions;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec;
import io.jenkins.plugins.greyrelease.release.objects.AppliedBy;
import io.jenkins.plugins.greyrelease.release.objects.HelmPlan;
import io.jenkins.plugins.greyrelease.release.objects.Journal;
import io.jenkins.plugins.greyrelease.release.objects.KeptObject;
import io.jenkins.plugins.greyrelease.release.preflight.ProcessContext;
import io.jenkins.plugins.greyrelease.release.state.KubeCalls;
import io.jenkins.plugins.greyrelease.release.state.ReleaseLabels;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import io.jenkins.plugins.greyrelease.runtime.Causes;
import io.jenkins.plugins.greyrelease.runtime.Futures;
import io.jenkins.plugins.greyrelease.runtime.Retry;
import java.time.Duration;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Deletes the objects that Helm would have deleted if the release had not protected them. This waits until the release
 * has ended in all clusters, so that a finished cluster can be rolled back without Helm.
 */
record KeptObjectSweep(ProcessContext process, Cluster cluster, ReleaseSpec spec, String release) {

    /**
     * Sweeps for this release first, and then for earlier ones, whose processes can have died before their sweep.
     *
     * @return a warning if objects might remain. The future never fails
     */
    CompletableFuture<Optional<String>> run() {
        Retry retry = new Retry(
                process.scheduler(),
                10,
                Duration.ofSeconds(1),
                cause -> cause instanceof KubeException kube
                        && (kube.passing() || kube.reason() == KubeException.Reason.CONFLICT)
                        && kube.reason() != KubeException.Reason.UNREACHABLE);
        return retry.call(() -> cluster.list(
                        Kind.SECRET, spec.namespace(), Selector.of(Map.of(ReleaseLabels.JOURNAL, spec.app()))))
                .thenCompose(journals -> Futures.inOrder(
                        journals.items().stream()
                                .sorted(Comparator.comparing(
                                        secret -> !releaseOf(secret).equals(release)))
                                .toList(),
                        secret -> Journal.read(secret)
                                .flatMap(Journal::helmPlan)
                                .map(plan -> Futures.inOrder(
                                        plan.kept(),
                                        object -> retry.call(
                                                () -> new KeptObjectSweep(process, cluster, spec, releaseOf(secret))
                                                        .sweep(plan, object))))
                                .orElseGet(() -> CompletableFuture.completedFuture(null))))
                .handle((done, failure) -> Optional.ofNullable(failure)
                        .map(error -> "cannot clean up the objects that have the annotation " + ReleaseLabels.KEPT
                                + " (" + Causes.describe(error)
                                + "). Delete those that 'helm get manifest' does not list"));
    }

    private static String releaseOf(Secret journal) {
        return journal.getMetadata().getName().replaceFirst(".*-", "");
    }

    /** The object is read first, so that its resourceVersion guards against a later upgrade that adopts it. */
    private CompletableFuture<Void> sweep(HelmPlan plan, KeptObject object) {
        return KubeCalls.find(cluster, object.kind(), spec.namespace(), object.name())
                .thenCompose(found -> found.filter(
                                live -> KeptObject.wasKept(live) && KeptObject.belongsTo(plan.release(), live))
                        .map(live -> process.strategy(spec)
                                .find(cluster, spec.namespace(), spec.app())
                                .thenCompose(app -> HelmHistory.read(cluster, spec.namespace(), plan.release())
                                        .thenCompose(history ->
                                                sweep(plan, object, live, app, plan.state(history, release)))))
                        .orElseGet(() -> CompletableFuture.completedFuture(null)));
    }

    private CompletableFuture<Void> sweep(
            HelmPlan plan, KeptObject object, HasMetadata live, Optional<HasMetadata> app, HelmPlan.State state) {
        if (app.filter(each -> Workloads.label(each, ReleaseLabels.RELEASE).isEmpty())
                .isEmpty()) {
            return CompletableFuture.completedFuture(null);
        }
        boolean isUnused = plan.dropped().contains(object)
                ? state == HelmPlan.State.APPLIED && AppliedBy.hasFinished(release, app.get())
                : state == HelmPlan.State.UNDONE && !AppliedBy.isBy(release, app.get());
        ObjectMeta meta = live.getMetadata();
        return isUnused
                ? cluster.delete(
                        object.kind(),
                        spec.namespace(),
                        object.name(),
                        DeleteOptions.of(DeleteOptions.Propagation.BACKGROUND, meta.getUid())
                                .at(meta.getResourceVersion()))
                : cluster.update(object.kind(), live, KeptObject.withPolicy(live, false), WriteOptions.LAST)
                        .thenApply(updated -> null);
    }
}
