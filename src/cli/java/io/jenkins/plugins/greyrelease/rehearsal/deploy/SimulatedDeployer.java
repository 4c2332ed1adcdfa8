package io.jenkins.plugins.greyrelease.rehearsal.deploy;

import io.jenkins.plugins.greyrelease.deploy.DeployException;
import io.jenkins.plugins.greyrelease.deploy.Deployer;
import io.jenkins.plugins.greyrelease.deploy.HelmChart;
import io.jenkins.plugins.greyrelease.deploy.HelmHistory;
import io.jenkins.plugins.greyrelease.deploy.HelmRevision;
import io.jenkins.plugins.greyrelease.deploy.HelmTarget;
import io.jenkins.plugins.greyrelease.runtime.Futures;
import io.jenkins.plugins.greyrelease.runtime.Scheduler;
import io.jenkins.plugins.greyrelease.simulator.apiserver.ApiServer;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/**
 * Runs deploy tools against simulated clusters, in virtual time. A command that has started always runs to its end,
 * like a process on an agent whose controller has died.
 *
 * @param servers returns the API server for a cluster name
 * @param charts renders a chart
 * @param scripts produces the effect of a script with the given variables
 */
public record SimulatedDeployer(
        Scheduler time,
        Function<String, ApiServer> servers,
        BiFunction<HelmTarget, HelmChart, HelmRevision> charts,
        BiConsumer<String, Map<String, String>> scripts)
        implements Deployer {

    private static final Duration COMMAND_TIME = Duration.ofSeconds(3);

    @Override
    public CompletableFuture<HelmRevision> render(HelmTarget target, HelmChart chart) {
        return Futures.attempt(() -> {
            helm(target).requireIdle();
            return CompletableFuture.completedFuture(charts.apply(target, chart));
        });
    }

    @Override
    public CompletableFuture<Void> upgrade(
            HelmTarget target, HelmChart chart, String releaseId, BooleanSupplier isWanted) {
        return run(
                isWanted,
                () -> helm(target)
                        .startUpgrade(charts.apply(target, chart), Map.of(HelmHistory.RELEASE_LABEL, releaseId)),
                () -> helm(target).finish(HelmHistory.description(releaseId)));
    }

    @Override
    public CompletableFuture<Void> rollback(
            HelmTarget target, int revision, boolean runsHooks, BooleanSupplier isWanted) {
        return run(isWanted, () -> {}, () -> helm(target).rollback(revision));
    }

    @Override
    public CompletableFuture<Void> script(
            String script, Map<String, String> variables, Duration timeout, BooleanSupplier isWanted) {
        return run(isWanted, () -> {}, () -> scripts.accept(script, variables));
    }

    private CompletableFuture<Void> run(BooleanSupplier isWanted, Runnable start, Runnable end) {
        if (!isWanted.getAsBoolean()) {
            return CompletableFuture.failedFuture(DeployException.failed("this process no longer owns the release"));
        }
        return CompletableFuture.runAsync(start, Runnable::run)
                .thenRunAsync(end, task -> time.after(COMMAND_TIME, task));
    }

    private SimulatedHelm helm(HelmTarget target) {
        return new SimulatedHelm(servers.apply(target.cluster()), target.namespace(), target.release());
    }
}
