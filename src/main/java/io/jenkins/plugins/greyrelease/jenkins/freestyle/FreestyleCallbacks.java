package io.jenkins.plugins.greyrelease.jenkins.freestyle;

import hudson.EnvVars;
import hudson.FilePath;
import hudson.Launcher;
import hudson.model.AbstractBuild;
import hudson.model.BuildListener;
import hudson.model.Computer;
import hudson.model.Result;
import io.jenkins.plugins.greyrelease.deploy.Programs;
import io.jenkins.plugins.greyrelease.image.layer.LayerSpec;
import io.jenkins.plugins.greyrelease.image.layer.Layers;
import io.jenkins.plugins.greyrelease.jenkins.release.AgentWorkspace;
import io.jenkins.plugins.greyrelease.jenkins.release.RunCallbacks;
import io.jenkins.plugins.greyrelease.jenkins.release.WorkspaceFiles;
import io.jenkins.plugins.greyrelease.jenkins.release.WorkspaceLayers;
import io.jenkins.plugins.greyrelease.jenkins.release.WorkspaceManifests;
import io.jenkins.plugins.greyrelease.manifest.ConfigFiles;
import io.jenkins.plugins.greyrelease.manifest.ManifestSet;
import io.jenkins.plugins.greyrelease.manifest.ManifestSource;
import io.jenkins.plugins.greyrelease.release.ReleaseHooks.Verdict;
import io.jenkins.plugins.greyrelease.runtime.Printable;
import io.jenkins.plugins.greyrelease.step.RefusedException;
import io.jenkins.plugins.greyrelease.step.StepOutcome;
import java.io.IOException;
import java.io.PrintStream;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * Gives a release access to the log and workspace of a freestyle build. Unlike a Pipeline step, a freestyle build step
 * has no body that could check each batch. Whether a batch passes therefore depends only on pod health.
 */
final class FreestyleCallbacks implements RunCallbacks {
    private final PrintStream log;
    private final FilePath workspace;
    private final Launcher launcher;
    private final EnvVars environment;
    private final Set<String> sensitive;
    private final Result result;
    private final CompletableFuture<StepOutcome> end = new CompletableFuture<>();

    FreestyleCallbacks(AbstractBuild<?, ?> build, Launcher launcher, BuildListener listener)
            throws IOException, InterruptedException {
        this.log = listener.getLogger();
        this.launcher = launcher;
        this.environment = build.getEnvironment(listener);
        this.sensitive = build.getSensitiveBuildVariables();
        this.workspace = build.getWorkspace();
        this.result = build.getResult();
    }

    /** Completes with the release's outcome, never exceptionally. */
    CompletableFuture<StepOutcome> end() {
        return end;
    }

    @Override
    public void log(String line) {
        log.println(Printable.entry(line));
    }

    @Override
    public boolean isFailing() {
        return result != null && result != Result.SUCCESS;
    }

    @Override
    public CompletableFuture<String> readFile(String path) {
        return CompletableFuture.supplyAsync(
                () -> WorkspaceFiles.read(workspace, path, "Check that the agent of the build is online"),
                Computer.threadPoolForRemoting);
    }

    @Override
    public CompletableFuture<Void> writeFile(String path, String text) {
        return CompletableFuture.runAsync(
                () -> WorkspaceFiles.write(workspace, path, text, "Check that the agent of the build is online"),
                Computer.threadPoolForRemoting);
    }

    @Override
    public CompletableFuture<ConfigFiles> readConfig(String path) {
        return CompletableFuture.supplyAsync(
                () -> WorkspaceFiles.config(workspace, path, "Check that the agent of the build is online"),
                Computer.threadPoolForRemoting);
    }

    @Override
    public CompletableFuture<ManifestSet> readManifests(ManifestSource source) {
        if (workspace == null) {
            return CompletableFuture.failedFuture(new RefusedException("cannot read '" + source.path()
                    + "' without a workspace. Check that the agent of the build is online"));
        }
        return CompletableFuture.supplyAsync(
                () -> new WorkspaceManifests(workspace, launcher, environment).read(source),
                Computer.threadPoolForRemoting);
    }

    @Override
    public CompletableFuture<Programs.Exit> runProgram(Programs.Call call) {
        return workspace == null
                ? RunCallbacks.super.runProgram(call)
                : AgentWorkspace.run(
                        () -> new AgentWorkspace(workspace, launcher, environment, sensitive), call, this::log);
    }

    @Override
    public CompletableFuture<Layers> layers(LayerSpec order) {
        return WorkspaceLayers.makeAsync(
                workspace, order, "build", "Check that the agent of the build is online", this::log);
    }

    @Override
    public CompletableFuture<Verdict> block(Map<String, String> environment, String label) {
        return CompletableFuture.completedFuture(new Verdict.Passed());
    }

    @Override
    public void ended(StepOutcome outcome) {
        end.complete(outcome);
    }
}
