package io.jenkins.plugins.greyrelease.step.release;

import io.jenkins.plugins.greyrelease.release.BuildMark;
import io.jenkins.plugins.greyrelease.release.Release;
import io.jenkins.plugins.greyrelease.release.TrafficShift;
import io.jenkins.plugins.greyrelease.runtime.Causes;
import io.jenkins.plugins.greyrelease.step.AbstractTask;
import io.jenkins.plugins.greyrelease.step.EnclosingBatch;
import io.jenkins.plugins.greyrelease.step.RefusedException;
import io.jenkins.plugins.greyrelease.step.StepEnvironment;
import io.jenkins.plugins.greyrelease.step.StepOutcome;
import io.jenkins.plugins.greyrelease.step.StepOutcome.Status;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;

/**
 * Runs {@code trafficShift}: asks the enclosing release to change the new version's share of traffic, and waits until
 * the gateways have applied the change.
 */
final class TrafficShiftRun extends AbstractTask {
    private final TrafficShiftArgs args;

    TrafficShiftRun(StepEnvironment host, TrafficShiftArgs args) {
        super(host);
        status = "waiting for the enclosing release to resume";
        this.args = args;
    }

    @Override
    public CompletableFuture<StepOutcome> start() {
        Optional<EnclosingBatch> batch = host.batch();
        if (batch.isEmpty()) {
            return finish(
                    Status.REFUSED,
                    "trafficShift requires an enclosing release. Call it inside the block of canaryBatch");
        }
        if (batch.get().isInPlace()) {
            return finish(
                    Status.REFUSED,
                    "trafficShift does not apply to a StatefulSet or DaemonSet, because both versions share its Services. Remove the step");
        }
        Optional<BuildMark> mark = host.buildMark();
        TrafficShift shift = new TrafficShift(
                batch.get().clusters().get(0), batch.get().batch(), args.share(), args.allowDecrease());
        // Store a value to force Jenkins to persist the pipeline's state. Otherwise, after a crash, the pipeline could
        // resume at an earlier step that sets a different traffic share.
        host.keep("started", "true")
                .thenCompose(saved -> host.awaitEnclosingRelease())
                .thenCompose(release -> shift(release, shift, mark))
                .whenComplete(this::onShifted);
        return outcome;
    }

    private CompletableFuture<String> shift(Release release, TrafficShift shift, Optional<BuildMark> mark) {
        if (outcome.isDone()) {
            return CompletableFuture.failedFuture(new CancellationException("the step was stopped"));
        }
        if (mark.isPresent() && release.failsOnUnstable() && shift.share() > 0) {
            return CompletableFuture.failedFuture(
                    new RefusedException(mark.get().describe() + ". The traffic split was not changed"));
        }
        status = "waiting for the gateways to apply the new weights";
        return release.shift(shift);
    }

    private void onShifted(String result, Throwable failure) {
        if (failure == null) {
            host.log("trafficShift: " + result);
            finish(Status.SUCCESS, "");
        } else if (Causes.of(failure) instanceof Release.DetachedException) {
            // Do not end the step here. If Jenkins is shutting down, it runs this step again after the restart.
            // Otherwise the enclosing release step will interrupt this step.
            status = "waiting for the enclosing release to resume";
        } else {
            finish(Status.FAILURE, Causes.describe(Causes.of(failure)));
        }
    }

    @Override
    public void stop(String by) {
        finish(Status.ABORTED, "stopped by " + by);
    }
}
