package io.jenkins.plugins.greyrelease.release.cluster;

import io.fabric8.kubernetes.api.model.Secret;
import io.jenkins.plugins.greyrelease.deploy.DeployException;
import io.jenkins.plugins.greyrelease.deploy.DeployScripts;
import io.jenkins.plugins.greyrelease.deploy.Deployer;
import io.jenkins.plugins.greyrelease.deploy.HelmChart;
import io.jenkins.plugins.greyrelease.deploy.HelmHistory;
import io.jenkins.plugins.greyrelease.deploy.HelmRevision;
import io.jenkins.plugins.greyrelease.deploy.HelmTarget;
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
record ToolCalls(Deployer deployer, String cluster, Supplier<ReleaseSpec.Change> change, BooleanSupplier isOwner) {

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
                cluster,
                settings.namespace(),
                plan.release(),
                plan.kubeContext(),
                Optional.of(HelmTarget.Proof.of(proof)),
                delegation.timeout());
        if (undoes || delegation.restores()) {
            return rollback(target, undoes ? plan.fromRevision() : plan.toRevision(), true, history);
        }
        // A pending revision was interrupted, and blocks all upgrades until a rollback replaces it.
        Optional<HelmHistory.Entry> pending = history.latest().filter(HelmHistory.Entry::isPending);
        if (pending.filter(entry -> entry.status().equals("pending-upgrade")
                        && entry.content().hasStartedLastHook())
                .isPresent()) {
            return rollback(target, pending.get().number(), false, history);
        }
        return pending.isEmpty()
                ? upgrade(target, settings.release())
                : rollback(target, plan.fromRevision(), false, history)
                        .thenCompose(done -> upgrade(target, settings.release()));
    }

    /** Renders again first, because the workspace or the repository can have changed since the plan was approved. */
    private CompletableFuture<Void> upgrade(HelmTarget target, String release) {
        ReleaseSpec.Change.Delegated delegated = delegated();
        HelmChart chart = delegated.chartIn(cluster);
        return deployer.render(target, chart).thenCompose(rendered -> {
            if (!delegated.isRenderedBy(rendered)) {
                throw DeployException.failed("the chart or its values have changed since the release started");
            }
            return withoutSecrets(
                    deployer.upgrade(target, chart.withVersion(rendered.chartVersion()), release, isOwner),
                    () -> Stream.of(rendered));
        });
    }

    /** Helm 3 fails if an object of the old revision exists although the current revision lacks it. A retry works. */
    private CompletableFuture<Void> rollback(HelmTarget target, int revision, boolean runsHooks, HelmHistory history) {
        Supplier<CompletableFuture<Void>> call = () -> deployer.rollback(target, revision, runsHooks, isOwner);
        return withoutSecrets(
                call.get()
                        .exceptionallyCompose(
                                failure -> Causes.describe(failure).matches(".*no \\w+ with the name .* found.*")
                                        ? call.get()
                                        : CompletableFuture.failedFuture(failure)),
                () -> history.entries().stream().map(HelmHistory.Entry::content));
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
            throw DeployException.failed("the step has no such command");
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
                cluster,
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
