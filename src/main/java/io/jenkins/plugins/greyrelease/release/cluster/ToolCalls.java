package io.jenkins.plugins.greyrelease.release.cluster;

import io.fabric8.kubernetes.api.model.Secret;
import io.jenkins.plugins.greyrelease.deploy.DeployException;
import io.jenkins.plugins.greyrelease.deploy.DeployScripts;
import io.jenkins.plugins.greyrelease.deploy.Deployer;
import io.jenkins.plugins.greyrelease.deploy.HelmChart;
import io.jenkins.plugins.greyrelease.deploy.HelmHistory;
import io.jenkins.plugins.greyrelease.deploy.HelmRevision;
import io.jenkins.plugins.greyrelease.deploy.HelmTarget;
import io.jenkins.plugins.greyrelease.kube.Cluster;
import io.jenkins.plugins.greyrelease.manifest.ObjectContent;
import io.jenkins.plugins.greyrelease.release.PodImages;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec;
import io.jenkins.plugins.greyrelease.release.lockstep.ObjectsSnapshot;
import io.jenkins.plugins.greyrelease.release.objects.Delegation;
import io.jenkins.plugins.greyrelease.release.objects.HelmPlan;
import io.jenkins.plugins.greyrelease.release.objects.Journal;
import io.jenkins.plugins.greyrelease.release.state.RolloutSettings;
import io.jenkins.plugins.greyrelease.runtime.Causes;
import io.jenkins.plugins.greyrelease.runtime.NamePatterns;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Turns an apply or an undo in one cluster into calls of the {@link Deployer}.
 *
 * @param change the step's change for this cluster. A process that only rolls back a release does not have its commands
 * @param isOwner whether this process still owns the release
 */
record ToolCalls(Deployer deployer, Cluster cluster, Supplier<ReleaseSpec.Change> change, BooleanSupplier isOwner) {

    CompletableFuture<Void> run(boolean undoes, RolloutSettings settings, Journal journal, ObjectsSnapshot read) {
        Delegation delegation = journal.delegated().orElseThrow();
        if (journal.helmPlan().isEmpty()) {
            return script(undoes, settings, delegation);
        }
        HelmPlan plan = journal.helmPlan().get();
        HelmHistory history = read.helm()
                .orElseThrow(() -> DeployException.failed("the history of the Helm release could not be read"));
        Secret proof = read.secret()
                .or(() -> history.latest().map(HelmHistory.Entry::secret))
                .orElseThrow(() -> DeployException.failed("the Secret with the release's journal could not be read"));
        HelmTarget target = new HelmTarget(
                cluster.name(),
                settings.namespace(),
                plan.release(),
                plan.kubeContext(),
                Optional.of(HelmTarget.Proof.of(proof)),
                delegation.timeout());
        HelmRollback helm = new HelmRollback(deployer, cluster, target, plan, settings.release(), isOwner);
        if (undoes || delegation.restores()) {
            return rollback(helm, undoes ? plan.fromRevision() : plan.toRevision(), true, history);
        }
        // A pending revision was interrupted, and blocks all upgrades until a rollback replaces it.
        Optional<HelmHistory.Entry> pending = history.latest().filter(HelmHistory.Entry::isPending);
        if (pending.filter(entry -> entry.status().equals("pending-upgrade")
                        && entry.content().hasStartedLastHook())
                .isPresent()) {
            return rollback(helm, pending.get().number(), false, history);
        }
        return pending.isEmpty()
                ? upgrade(target, settings.release())
                : rollback(helm, plan.fromRevision(), false, history)
                        .thenCompose(done -> upgrade(target, settings.release()));
    }

    /** Renders again first, because the workspace or the repository can have changed since the plan was approved. */
    private CompletableFuture<Void> upgrade(HelmTarget target, String release) {
        ReleaseSpec.Change.Delegated delegated = delegated();
        HelmChart chart = delegated.chartIn(cluster.name());
        return deployer.render(target, chart).thenCompose(rendered -> {
            if (!delegated.isRenderedBy(rendered)) {
                throw DeployException.failed("the chart or its values have changed since the release started");
            }
            return withoutSecrets(
                    deployer.upgrade(target, chart.withVersion(rendered.chartVersion()), release, isOwner),
                    () -> Stream.of(rendered));
        });
    }

    private static CompletableFuture<Void> rollback(
            HelmRollback helm, int revision, boolean runsHooks, HelmHistory history) {
        return withoutSecrets(helm.run(revision, runsHooks, history), () -> history.entries().stream()
                .map(HelmHistory.Entry::content));
    }

    private static CompletableFuture<Void> withoutSecrets(
            CompletableFuture<Void> call, Supplier<Stream<HelmRevision>> revisions) {
        return call.exceptionallyCompose(failure -> CompletableFuture.failedFuture(
                DeployException.mayStillRun(failure)
                        ? failure
                        : DeployException.failed(ObjectContent.withoutValues(
                                Causes.describe(failure),
                                revisions
                                        .get()
                                        .flatMap(each -> each.objects().stream())
                                        .map(ObjectContent::of)
                                        .toList()))));
    }

    private CompletableFuture<Void> script(boolean undoes, RolloutSettings settings, Delegation delegation) {
        ReleaseSpec.Change.Delegated delegated = delegated();
        if (!(delegated.tool() instanceof DeployScripts scripts)
                || undoes && scripts.undo().isEmpty()) {
            throw DeployException.failed("the key \"undo\" of 'deploy' is not set");
        }
        String image = undoes
                ? PodImages.released(settings.app(), Optional.of(delegation.newTemplate()), delegation.oldTemplate())
                : delegated.image().map(ReleaseSpec.Change.Image::image).orElse("");
        if (!image.isEmpty() && !NamePatterns.IMAGE.matcher(image).matches()) {
            // The old image comes from the cluster, and scripts often insert it into other commands.
            throw DeployException.failed("the app's previous image is not a valid image reference");
        }
        Map<String, String> variables = Map.of(
                "GREY_APP",
                settings.app(),
                "GREY_NAMESPACE",
                settings.namespace(),
                "GREY_RELEASE",
                settings.release(),
                "GREY_CLUSTER",
                cluster.name(),
                "GREY_IMAGE",
                image);
        return deployer.script(undoes ? scripts.undo() : scripts.apply(), variables, scripts.timeout(), isOwner);
    }

    private ReleaseSpec.Change.Delegated delegated() {
        if (change.get() instanceof ReleaseSpec.Change.Delegated delegated) {
            return delegated;
        }
        throw DeployException.failed("only the step that started the release has that command");
    }
}
