package io.jenkins.plugins.greyrelease.step;

import io.jenkins.plugins.greyrelease.deploy.Deployer;
import io.jenkins.plugins.greyrelease.image.Registries;
import io.jenkins.plugins.greyrelease.kube.fleet.Fleet;
import io.jenkins.plugins.greyrelease.manifest.ConfigFiles;
import io.jenkins.plugins.greyrelease.manifest.ManifestSet;
import io.jenkins.plugins.greyrelease.manifest.ManifestSource;
import io.jenkins.plugins.greyrelease.release.BuildMark;
import io.jenkins.plugins.greyrelease.release.Release;
import io.jenkins.plugins.greyrelease.release.ReleaseEvent;
import io.jenkins.plugins.greyrelease.release.ReleaseHooks;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec;
import io.jenkins.plugins.greyrelease.release.Releases.IfBusy;
import io.jenkins.plugins.greyrelease.runtime.Ids;
import io.jenkins.plugins.greyrelease.runtime.Scheduler;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * The environment of a step, for the work on one member of a release group. Each member has its own log prefix and
 * state.
 */
public class MemberEnvironment implements StepEnvironment {

    private final StepEnvironment host;
    private final String app;

    public MemberEnvironment(StepEnvironment host, String app) {
        this.host = host;
        this.app = app;
    }

    @Override
    public void log(String line) {
        host.log(app + ": " + line);
    }

    @Override
    public Optional<String> kept(String name) {
        return host.kept(app + " " + name);
    }

    @Override
    public CompletableFuture<Void> keep(String name, String text) {
        return host.keep(app + " " + name, text);
    }

    @Override
    public void event(ReleaseEvent event) {
        host.event(event);
    }

    @Override
    public RunNotifier notifier() {
        return host.notifier();
    }

    @Override
    public Fleet fleet() {
        return host.fleet();
    }

    @Override
    public ExternalServices services() {
        return host.services();
    }

    @Override
    public Registries registries() {
        return host.registries();
    }

    @Override
    public RunRef run() {
        return host.run();
    }

    @Override
    public String by() {
        return host.by();
    }

    @Override
    public Scheduler scheduler() {
        return host.scheduler();
    }

    @Override
    public Ids ids() {
        return host.ids();
    }

    @Override
    public Optional<Release> enclosingRelease() {
        return host.enclosingRelease();
    }

    @Override
    public CompletableFuture<Release> awaitEnclosingRelease() {
        return host.awaitEnclosingRelease();
    }

    @Override
    public Optional<BuildMark> buildMark() {
        return host.buildMark();
    }

    @Override
    public boolean hasStartedRelease() {
        return host.hasStartedRelease();
    }

    @Override
    public List<String> denials(String namespace, List<String> clusters) {
        return host.denials(namespace, clusters);
    }

    @Override
    public Release release(ReleaseSpec spec, ReleaseHooks hooks, IfBusy ifBusy) {
        return host.release(spec, hooks, ifBusy);
    }

    @Override
    public CompletableFuture<String> readFile(String path) {
        return host.readFile(path);
    }

    @Override
    public CompletableFuture<String> readManifest(String path) {
        return host.readManifest(path);
    }

    @Override
    public CompletableFuture<ManifestSet> readManifests(ManifestSource source) {
        return host.readManifests(source);
    }

    @Override
    public CompletableFuture<ConfigFiles> readConfig(String path) {
        return host.readConfig(path);
    }

    @Override
    public CompletableFuture<ReleaseHooks.Verdict> block(Map<String, String> environment, String label) {
        return host.block(environment, label);
    }

    @Override
    public Deployer deployer() {
        return host.deployer();
    }
}
