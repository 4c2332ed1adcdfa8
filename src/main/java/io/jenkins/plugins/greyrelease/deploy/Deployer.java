package io.jenkins.plugins.greyrelease.deploy;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

/**
 * Runs the deploy tools of one step. No method blocks, and each future fails with a {@link DeployException}.
 *
 * <p>A command can wait for its machine or for another command. It must not start once {@code isWanted} returns false,
 * because another process might then have lifted the hold.
 */
public interface Deployer {

    /** The deployer of a process without a workspace. */
    Deployer NONE = new ProgramDeployer(
            call -> CompletableFuture.failedFuture(DeployException.failed("no workspace is available")));

    /** Returns the revision that {@link #upgrade} would create. Changes nothing. */
    CompletableFuture<HelmRevision> render(HelmTarget target, HelmChart chart);

    /** Upgrades or installs the Helm release. The new revision gets a label and a description with the release ID. */
    CompletableFuture<Void> upgrade(HelmTarget target, HelmChart chart, String releaseId, BooleanSupplier isWanted);

    CompletableFuture<Void> rollback(HelmTarget target, int revision, boolean runsHooks, BooleanSupplier isWanted);

    /** Runs a shell command with additional environment variables. */
    CompletableFuture<Void> script(
            String script, Map<String, String> variables, Duration timeout, BooleanSupplier isWanted);
}
