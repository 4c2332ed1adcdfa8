package io.jenkins.plugins.greyrelease.jenkins.release;

import hudson.Extension;
import hudson.ExtensionList;
import hudson.model.Job;
import hudson.model.Result;
import hudson.model.Run;
import hudson.security.ACL;
import hudson.security.ACLContext;
import io.jenkins.plugins.greyrelease.gitlab.Commits;
import io.jenkins.plugins.greyrelease.image.Registries;
import io.jenkins.plugins.greyrelease.jenkins.config.FoldersAbove;
import io.jenkins.plugins.greyrelease.jenkins.config.GreyReleaseConfiguration;
import io.jenkins.plugins.greyrelease.jenkins.config.InstalledExtensions;
import io.jenkins.plugins.greyrelease.jira.Tickets;
import io.jenkins.plugins.greyrelease.kube.fleet.Fleet;
import io.jenkins.plugins.greyrelease.notify.NotificationSender;
import io.jenkins.plugins.greyrelease.release.Release;
import io.jenkins.plugins.greyrelease.release.fleet.ReleaseEngine;
import io.jenkins.plugins.greyrelease.runtime.HomeLock;
import io.jenkins.plugins.greyrelease.runtime.Ids;
import io.jenkins.plugins.greyrelease.runtime.LiveScheduler;
import io.jenkins.plugins.greyrelease.runtime.RandomIds;
import io.jenkins.plugins.greyrelease.runtime.Scheduler;
import io.jenkins.plugins.greyrelease.step.RunNotifier;
import io.jenkins.plugins.greyrelease.step.StepSpec;
import io.jenkins.plugins.greyrelease.step.catalog.StepCatalog;
import java.io.File;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.logging.Level;
import java.util.logging.Logger;
import jenkins.model.Jenkins;

/**
 * Owns all releases of this controller: steps and builders begin them here and wait for their end. After a restart of
 * the controller it continues them, with or without their runs. Thread-safe.
 */
@Extension
public class ReleaseManager {
    /** The directory inside a run's directory that exists if the run has had a release. */
    public static final String RUN_DIRECTORY = "grey-release";

    private static final Logger LOGGER = Logger.getLogger(ReleaseManager.class.getName());
    /** Few are enough: tasks block only to write a log line or a small file. */
    private static final int THREADS = 4;

    private final Scheduler scheduler;
    private final ManagedReleases managedReleases;
    private final RunNotifier news;

    /** Created once by Jenkins; starts nothing. */
    public ReleaseManager() {
        scheduler = new LiveScheduler(
                THREADS, failure -> LOGGER.log(Level.SEVERE, "A task of a release broke; please report this", failure));
        Ids ids = new RandomIds();
        String url = Objects.requireNonNullElse(Jenkins.get().getRootUrl(), "jenkins");
        Supplier<Fleet> fleet = () -> GreyReleaseConfiguration.get().fleet();
        Supplier<Registries> registries = () -> GreyReleaseConfiguration.get().registries();
        news = new RunNotifier(
                new NotificationSender(() -> GreyReleaseConfiguration.get().destinations(), scheduler, LOGGER::warning),
                new Tickets(
                        () -> GreyReleaseConfiguration.get().services().jira(),
                        scheduler,
                        LinkFiles.ofTickets(Jenkins.get().getRootDir().toPath()),
                        ReleaseManager::warn,
                        this::releases),
                new Commits(
                        () -> GreyReleaseConfiguration.get().services().gitlab(),
                        scheduler,
                        LinkFiles.ofCommits(Jenkins.get().getRootDir().toPath()),
                        ReleaseManager::warn,
                        this::releases));
        File directory = new File(Jenkins.get().getRootDir(), "grey-release");
        ReleaseServices setting = new ReleaseServices(
                new ReleaseEngine(fleet, registries, scheduler, ids, new InstalledExtensions(), url)
                        .provenBy(HomeLock.take(directory.toPath(), ids)),
                fleet,
                registries,
                () -> GreyReleaseConfiguration.get().services(),
                scheduler,
                new XmlReleaseStore(
                        directory,
                        run -> find(run).map(Run::getRootDir),
                        new JobLedger(
                                ReleaseManager::jobDirectory,
                                run -> find(run).map(RunCommits::revisions).orElse(List.of()))),
                (run, namespace, clusters) -> find(run)
                        .map(found -> FoldersAbove.problems(found.getParent(), namespace, clusters, List.of()))
                        .orElse(List.of("the run " + run + " is gone")),
                news,
                run -> find(run).map(found -> StepTasks.ref(found).url()).orElse(""));
        managedReleases = new ManagedReleases(setting, ids, name -> StepCatalog.named(name)
                .orElseThrow(() -> new IllegalStateException("no step " + name)));
    }

    /** The instance of this Jenkins. */
    public static ReleaseManager get() {
        return ExtensionList.lookupSingleton(ReleaseManager.class);
    }

    private static void warn(String run, String line) {
        LOGGER.log(Level.WARNING, "{0}: {1}", new Object[] {run, line});
    }

    /** The run with this id, without a permission check; empty if it is gone. */
    static Optional<Run<?, ?>> find(String id) {
        try (ACLContext system = ACL.as2(ACL.SYSTEM2)) {
            return Optional.ofNullable(Run.fromExternalizableId(id));
        } catch (IllegalArgumentException e) {
            LOGGER.log(Level.FINE, e, () -> id + " is no run");
            return Optional.empty();
        }
    }

    /** The directory of a run's job, even if the run was deleted; empty if the job is gone. */
    private static Optional<File> jobDirectory(String run) {
        try (ACLContext system = ACL.as2(ACL.SYSTEM2)) {
            String name = run.substring(0, Math.max(0, run.lastIndexOf('#')));
            Job<?, ?> job = Jenkins.get().getItemByFullName(name, Job.class);
            return Optional.ofNullable(job).map(Job::getRootDir);
        }
    }

    /**
     * Begins a release for a step, or finds it again after a restart; see {@link ManagedReleases#attend}.
     *
     * @param id of the managed release, if the step has stored one; null otherwise
     */
    public ManagedRelease attend(
            String id, Run<?, ?> run, StepSpec step, Map<String, Object> arguments, RunCallbacks callbacks) {
        ManagedRelease begun = managedReleases.attend(id, run.getExternalizableId(), step, arguments, callbacks);
        if (id == null) {
            // If the plugin was installed into a running Jenkins, there is no event that jobs are loaded. But steps
            // begin only after that.
            resume();
        }
        return begun;
    }

    /** Continues the releases of the previous process. Call it when runs can be found; a second call does nothing. */
    void resume() {
        scheduler.execute(() ->
                managedReleases.resume(id -> find(id).filter(Run::isBuilding).isPresent()));
    }

    /** All releases of a run, oldest first, ended ones too. May read files. */
    public List<ManagedRelease> of(Run<?, ?> run) {
        return managedReleases.ofRun(run.getExternalizableId());
    }

    /** Releases that have not ended, and ended ones whose runs still go on. */
    public List<ManagedRelease> all() {
        return managedReleases.all();
    }

    /** Releases under way whose runs are gone. */
    public List<ManagedRelease> withoutRun() {
        return all().stream().filter(ManagedRelease::withoutRun).toList();
    }

    /** Finds one of {@link #all} by its id. */
    public Optional<ManagedRelease> managed(String id) {
        return all().stream().filter(each -> each.id().equals(id)).findFirst();
    }

    /** A release under way by its id, if this run began it. */
    public Optional<Release> release(Run<?, ?> run, String id) {
        return managedReleases.release(run.getExternalizableId(), id);
    }

    /**
     * The same, but waits until a batch serves in this process and its check begins; fails if the run has no such
     * release.
     */
    public CompletableFuture<Release> underWay(Run<?, ?> run, String id) {
        return managedReleases.underWay(run.getExternalizableId(), id);
    }

    /** Whether Jenkins is shutting down. */
    public boolean isShuttingDown() {
        return managedReleases.hasLetGo();
    }

    /** Sends notifications. */
    public RunNotifier news() {
        return news;
    }

    /** Whether a release of this run is under way. */
    private boolean releases(String run) {
        return all().stream()
                .anyMatch(each -> each.runId().equals(run) && each.outcome().isEmpty());
    }

    /** A run has ended. */
    void ended(Run<?, ?> run) {
        Result result = run.getResult();
        news.ended(run.getExternalizableId(), result == Result.SUCCESS, String.valueOf(result));
    }

    /** Sends the comments to tickets that the previous process had not sent. */
    void resumeTickets() {
        news.resume(id -> {
            Optional<Run<?, ?>> run = find(id);
            return run.filter(Run::isBuilding).isPresent()
                    ? Optional.empty()
                    : Optional.of(run.filter(ended -> ended.getResult() == Result.SUCCESS)
                            .isPresent());
        });
    }

    /** Time and threads of the releases. */
    public Scheduler scheduler() {
        return scheduler;
    }

    ManagedReleases managedReleases() {
        return managedReleases;
    }
}
