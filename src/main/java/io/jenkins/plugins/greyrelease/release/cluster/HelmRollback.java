package io.jenkins.plugins.greyrelease.release.cluster;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Secret;
import io.jenkins.plugins.greyrelease.deploy.DeployException;
import io.jenkins.plugins.greyrelease.deploy.Deployer;
import io.jenkins.plugins.greyrelease.deploy.HelmHistory;
import io.jenkins.plugins.greyrelease.deploy.HelmTarget;
import io.jenkins.plugins.greyrelease.deploy.RollbackBaseline;
import io.jenkins.plugins.greyrelease.kube.Cluster;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.kube.WriteOptions;
import io.jenkins.plugins.greyrelease.release.objects.HelmPlan;
import io.jenkins.plugins.greyrelease.release.objects.KeptObject;
import io.jenkins.plugins.greyrelease.release.state.KubeCalls;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import io.jenkins.plugins.greyrelease.runtime.AdminLog;
import io.jenkins.plugins.greyrelease.runtime.Causes;
import io.jenkins.plugins.greyrelease.runtime.Futures;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.logging.Level;

/**
 * Runs {@code helm rollback} with a {@link RollbackBaseline}. If Helm fails, the baseline stays for the command
 * that a user must run.
 */
record HelmRollback(
        Deployer deployer, Cluster cluster, HelmTarget target, HelmPlan plan, String release, BooleanSupplier isOwner) {

    private static final AdminLog LOG = new AdminLog(HelmRollback.class);

    /** @param known the history to use if it cannot be read again */
    CompletableFuture<Void> run(int revision, boolean runsHooks, HelmHistory known) {
        Function<HelmHistory, CompletableFuture<Void>> attempt = history ->
                amend(history, revision).thenCompose(done -> deployer.rollback(target, revision, runsHooks, isOwner));
        return history()
                .exceptionally(failure -> known)
                .thenCompose(attempt)
                // Helm 3 also fails on an object that the chart or a user has kept.
                .exceptionallyCompose(failure -> Causes.describe(failure).matches(".*no \\w+ with the name .* found.*")
                        ? history().thenCompose(attempt)
                        : CompletableFuture.failedFuture(failure))
                .exceptionallyCompose(failure -> DeployException.mayStillRun(failure)
                        ? CompletableFuture.failedFuture(failure)
                        : history()
                                .thenCompose(history -> amend(history, revision))
                                .thenCompose(done -> CompletableFuture.failedFuture(failure)))
                // The rollback has succeeded even if a superseded revision stays amended.
                .thenCompose(done -> restore().exceptionally(failure -> warn("restore", failure)));
    }

    private CompletableFuture<Void> amend(HelmHistory history, int revision) {
        if (plan.state(history, release) == HelmPlan.State.FOREIGN) {
            throw DeployException.failed("another client has changed Helm release " + plan.release());
        }
        return RollbackBaseline.amended(history, revision, this::wasKept)
                .map(secret -> amend(history.latest().orElseThrow(), secret))
                .orElseGet(() -> CompletableFuture.completedFuture(null));
    }

    /** Without its baseline, a first rollback works or fails. Only a repeated one would report a false success. */
    private CompletableFuture<Void> amend(HelmHistory.Entry latest, Secret amended) {
        return store(latest, amended).exceptionally(failure -> {
            if (latest.isIncompleteRollback()) {
                // Do not pass on the server's message, which can quote the Secret.
                throw DeployException.failed(
                        "Helm is at " + latest + ", and " + Workloads.named(amended)
                                + " could not be updated. Another rollback can leave fields and objects of the new version. Compare the cluster with 'helm get manifest' afterwards");
            }
            return warn("amend", failure);
        });
    }

    private boolean wasKept(HasMetadata object) {
        return KeptObject.of(object, target.namespace())
                .filter(plan.kept()::contains)
                .isPresent();
    }

    private CompletableFuture<Void> restore() {
        return history()
                .thenCompose(history -> Futures.inOrder(
                        history.entries().stream()
                                .filter(entry -> entry.number() >= plan.lastRevision() && !entry.isDeployed())
                                .toList(),
                        entry -> RollbackBaseline.restored(entry)
                                .map(secret -> store(entry, secret))
                                .orElseGet(() -> CompletableFuture.completedFuture(null))))
                .thenApply(done -> null);
    }

    private CompletableFuture<HelmHistory> history() {
        return HelmHistory.read(cluster, target.namespace(), target.release());
    }

    private CompletableFuture<Void> store(HelmHistory.Entry entry, Secret wanted) {
        return isOwner.getAsBoolean()
                ? cluster.update(Kind.SECRET, entry.secret(), wanted, WriteOptions.FOR_REAL)
                        .thenApply(stored -> null)
                : CompletableFuture.completedFuture(null);
    }

    /** Logs only the reason, because the server's message can quote the Secret. */
    private Void warn(String verb, Throwable failure) {
        LOG.line(
                Level.WARNING,
                () -> AdminLog.prefix(cluster.name(), target.namespace(), plan.release(), release) + "failed to " + verb
                        + " the manifest that Helm has stored: "
                        + KubeCalls.cause(cluster.name(), verb, failure).reason());
        return null;
    }
}
