package io.jenkins.plugins.greyrelease.cli.live;

import io.jenkins.plugins.greyrelease.cli.option.TextFiles;
import io.jenkins.plugins.greyrelease.deploy.Deployer;
import io.jenkins.plugins.greyrelease.deploy.ProgramDeployer;
import io.jenkins.plugins.greyrelease.image.Registries;
import io.jenkins.plugins.greyrelease.kube.fleet.Fleet;
import io.jenkins.plugins.greyrelease.manifest.ConfigFiles;
import io.jenkins.plugins.greyrelease.manifest.ManifestException;
import io.jenkins.plugins.greyrelease.manifest.ManifestSet;
import io.jenkins.plugins.greyrelease.manifest.ManifestSource;
import io.jenkins.plugins.greyrelease.pipeline.plugin.LocalManifests;
import io.jenkins.plugins.greyrelease.release.Release;
import io.jenkins.plugins.greyrelease.release.ReleaseEvent;
import io.jenkins.plugins.greyrelease.release.ReleaseHooks;
import io.jenkins.plugins.greyrelease.release.ReleaseHooks.Verdict;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec;
import io.jenkins.plugins.greyrelease.release.Releases;
import io.jenkins.plugins.greyrelease.release.Releases.IfBusy;
import io.jenkins.plugins.greyrelease.runtime.Causes;
import io.jenkins.plugins.greyrelease.runtime.Ids;
import io.jenkins.plugins.greyrelease.runtime.RandomIds;
import io.jenkins.plugins.greyrelease.runtime.Scheduler;
import io.jenkins.plugins.greyrelease.step.ExternalServices;
import io.jenkins.plugins.greyrelease.step.RefusedException;
import io.jenkins.plugins.greyrelease.step.RegistryFailureLog;
import io.jenkins.plugins.greyrelease.step.RunNotifier;
import io.jenkins.plugins.greyrelease.step.RunRef;
import io.jenkins.plugins.greyrelease.step.StepEnvironment;
import io.jenkins.plugins.greyrelease.step.StepOutcome;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** The step environment for a release that is run from the command line. */
public class LiveHost implements StepEnvironment {
    private static final Ids IDS = new RandomIds();

    private final RegistryFailureLog registryErrors = new RegistryFailureLog(this::log);
    private final LiveSession session;
    private final Releases releases;
    private final BatchCheck check;
    private final PrintWriter out;
    private final ReleaseLines lines;
    private final Deployer deployer;
    private Consumer<ReleaseEvent> listener = event -> {};
    private volatile Release release;

    /** @param releases the engine that starts or resumes the release */
    public LiveHost(LiveSession session, Releases releases, BatchCheck check, PrintWriter out) {
        this.session = session;
        this.releases = releases;
        this.check = check;
        this.out = out;
        this.lines = new ReleaseLines(
                session.scheduler(), (at, line) -> ReleaseLines.print(out, at, session.withOptions(line)));
        this.deployer = new ProgramDeployer(session.programs(Path.of(""), Map.of(), this::print));
    }

    /** Stops the running check without a verdict. */
    void stop() {
        check.stop();
        lines.flush();
    }

    /** Sets a listener for release events. */
    public void listen(Consumer<ReleaseEvent> eventListener) {
        listener = eventListener;
    }

    /** Replaces step parameter names in the message with command-line options. See {@link LiveSession#withOptions}. */
    String withOptions(String message) {
        return session.withOptions(message);
    }

    void setResult(StepOutcome outcome) {
        session.setResult(outcome.result());
    }

    /** Whether the log includes every write request to the clusters. */
    boolean verbose() {
        return check.verbose();
    }

    @Override
    public void log(String line) {
        print(session.withOptions(line));
    }

    private void print(String line) {
        lines.flush();
        ReleaseLines.print(out, session.scheduler().now(), line);
    }

    @Override
    public void log(ReleaseEvent event) {
        if (verbose()) {
            StepEnvironment.super.log(event);
        } else {
            lines.event(event);
        }
    }

    @Override
    public void event(ReleaseEvent event) {
        listener.accept(event);
    }

    @Override
    public boolean isOutcomePrivate() {
        return true;
    }

    @Override
    public boolean isDryRun() {
        return session.isDryRun();
    }

    @Override
    public Fleet fleet() {
        return session.fleet();
    }

    @Override
    public Registries registries() {
        return registryErrors.of(session.registries(), scheduler());
    }

    @Override
    public Deployer deployer() {
        return deployer;
    }

    @Override
    public Ids ids() {
        return IDS;
    }

    @Override
    public ExternalServices services() {
        return session.services();
    }

    @Override
    public RunNotifier notifier() {
        return session.notifier();
    }

    @Override
    public RunRef run() {
        return session.run();
    }

    @Override
    public String by() {
        return session.by();
    }

    @Override
    public Scheduler scheduler() {
        return session.scheduler();
    }

    @Override
    public Release release(ReleaseSpec spec, ReleaseHooks hooks, IfBusy ifBusy) {
        release = releases.start(spec, hooks, ifBusy);
        return release;
    }

    @Override
    public CompletableFuture<String> readFile(String path) {
        try {
            return CompletableFuture.completedFuture(TextFiles.read(Path.of(path)));
        } catch (FileSystemException e) {
            return CompletableFuture.failedFuture(new RefusedException(TextFiles.describe(e)));
        } catch (IOException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    @Override
    public CompletableFuture<Void> writeFile(String path, String text) {
        try {
            Files.writeString(Path.of(path), text);
            return CompletableFuture.completedFuture(null);
        } catch (IOException e) {
            return CompletableFuture.failedFuture(
                    new IOException("cannot write '" + path + "': " + Causes.describe(e), e));
        }
    }

    @Override
    public CompletableFuture<ConfigFiles> readConfig(String path) {
        try {
            return CompletableFuture.completedFuture(ConfigFiles.read(path, Path.of(path)));
        } catch (IOException | ManifestException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    @Override
    public CompletableFuture<ManifestSet> readManifests(ManifestSource source) {
        return LocalManifests.readAsync(source, Path::of, Map.of());
    }

    @Override
    public CompletableFuture<Verdict> block(Map<String, String> environment, String label) {
        return check.run(
                environment,
                label,
                String.join("; ", release.images()),
                this::log,
                () -> Optional.of(TerminalVote.ask(release, environment, session.person(), scheduler())));
    }
}
