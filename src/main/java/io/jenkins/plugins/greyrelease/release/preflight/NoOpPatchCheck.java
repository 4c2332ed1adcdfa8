package io.jenkins.plugins.greyrelease.release.preflight;

import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.kube.fleet.FleetMember;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec.Change;
import io.jenkins.plugins.greyrelease.release.preflight.ReleaseStart.Result;
import io.jenkins.plugins.greyrelease.release.state.KubeCalls;
import io.jenkins.plugins.greyrelease.release.state.ReleaseLabels;
import io.jenkins.plugins.greyrelease.release.state.ReleaseSpecJson;
import io.jenkins.plugins.greyrelease.release.workload.PreflightResult;
import io.jenkins.plugins.greyrelease.runtime.Futures;
import io.jenkins.plugins.greyrelease.runtime.Message;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Rejects a patch that changes nothing in any cluster, because that usually indicates an error in the patch. The
 * exception is a rerun: if the app's last release applied the same patch, the run succeeds, just as it does when the
 * same image is released again. A computed edit is never rejected, because it describes a state rather than a change.
 */
final class NoOpPatchCheck {
    private NoOpPatchCheck() {}

    /**
     * Returns the result that rejects the release. Returns empty if the patch changes something, if it accompanies
     * another change, or if the app's last release applied the same patch.
     */
    static CompletableFuture<Optional<Result>> refused(
            ReleaseSpec spec, Collection<FleetMember> clusters, List<PreflightResult> results) {
        Change change = spec.change();
        boolean patchOnly =
                change.patch().filter(patch -> patch.edit().isEmpty()).isPresent()
                        && change.code().isEmpty()
                        && change.config().isEmpty();
        if (!patchOnly || !results.stream().allMatch(PreflightResult.Done.class::isInstance)) {
            return CompletableFuture.completedFuture(Optional.empty());
        }
        return Futures.all(clusters.stream()
                        .map(member -> KubeCalls.find(
                                        member.cluster(),
                                        Kind.CONFIG_MAP,
                                        spec.namespace(),
                                        ReleaseLabels.objectName(spec.app()))
                                .thenApply(record -> ReleaseSpecJson.isOf(record, change)))
                        .toList())
                .thenApply(released -> released.contains(true)
                        ? Optional.empty()
                        : Optional.of(new Result.Refused(
                                List.of(Message.plain("patch: has no effect, because the pod template of " + spec.app()
                                        + " already has these values in every cluster")))));
    }
}
