package io.jenkins.plugins.greyrelease.jenkins.release;

import io.jenkins.plugins.greyrelease.deploy.Deployer;
import io.jenkins.plugins.greyrelease.deploy.ProgramDeployer;
import io.jenkins.plugins.greyrelease.deploy.Programs;
import io.jenkins.plugins.greyrelease.image.Registries;
import io.jenkins.plugins.greyrelease.kube.fleet.Fleet;
import io.jenkins.plugins.greyrelease.kube.fleet.FleetMember;
import io.jenkins.plugins.greyrelease.manifest.ConfigFiles;
import io.jenkins.plugins.greyrelease.manifest.ManifestException;
import io.jenkins.plugins.greyrelease.manifest.ManifestSet;
import io.jenkins.plugins.greyrelease.manifest.ManifestSource;
import io.jenkins.plugins.greyrelease.manifest.ObjectContent;
import io.jenkins.plugins.greyrelease.picture.TimelineRecorder;
import io.jenkins.plugins.greyrelease.release.Release;
import io.jenkins.plugins.greyrelease.release.ReleaseEvent;
import io.jenkins.plugins.greyrelease.release.ReleaseHooks;
import io.jenkins.plugins.greyrelease.release.ReleaseHooks.Verdict;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec;
import io.jenkins.plugins.greyrelease.release.Releases.IfBusy;
import io.jenkins.plugins.greyrelease.runtime.Ids;
import io.jenkins.plugins.greyrelease.runtime.RandomIds;
import io.jenkins.plugins.greyrelease.runtime.Scheduler;
import io.jenkins.plugins.greyrelease.step.ExternalServices;
import io.jenkins.plugins.greyrelease.step.KnownFleet;
import io.jenkins.plugins.greyrelease.step.NotificationState;
import io.jenkins.plugins.greyrelease.step.RefusedException;
import io.jenkins.plugins.greyrelease.step.RegistryFailureLog;
import io.jenkins.plugins.greyrelease.step.RunNotifier;
import io.jenkins.plugins.greyrelease.step.RunRef;
import io.jenkins.plugins.greyrelease.step.RunReleases;
import io.jenkins.plugins.greyrelease.step.StepEnvironment;
import io.jenkins.plugins.greyrelease.step.StepSpec;
import io.jenkins.plugins.greyrelease.step.release.ReleaseRequest;
import io.jenkins.plugins.greyrelease.step.release.ReleaseRun;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/** Gives a release in Jenkins access to the run's log, the step's body and the release's saved state. */
final class ReleaseEnvironment implements StepEnvironment {
    private static final Ids IDS = new RandomIds();

    private final RegistryFailureLog registryFailures = new RegistryFailureLog(this::log);
    /** The name of the plan argument. The plan file's content is saved under the same name. */
    static final String PLAN = "plan";

    private static final String MANIFEST = "manifest";

    private final SavedUndertaking saved;
    private final ReleaseServices services;
    private final RunAttachment attendance;
    private final TimelineRecorder history;
    private final StoredManifests manifests;
    private final Deployer deployer;
    private final CompletableFuture<Release> inProgress;
    private final CompletableFuture<Release> release = new CompletableFuture<>();

    /** @param checkStarted a future that this class completes when the first batch check starts */
    ReleaseEnvironment(
            SavedUndertaking saved,
            ReleaseServices context,
            RunAttachment attachment,
            TimelineRecorder history,
            CompletableFuture<Release> checkStarted) {
        this.inProgress = checkStarted;
        this.saved = saved;
        this.services = context;
        this.attendance = attachment;
        this.history = history;
        this.manifests = new StoredManifests(saved, attachment, context.scheduler());
        this.deployer = new ProgramDeployer(new RunPrograms(attachment::runProgram, context.scheduler()));
    }

    /** Creates the {@link ReleaseRun} from the saved arguments. Any error is returned as a failed future. */
    CompletableFuture<ReleaseRun> run(StepSpec step) {
        try {
            ReleaseRequest request = ReleaseRequest.of(step, saved.givenArguments());
            checkNamedClusters();
            return request.run(this, step.takesBlock())
                    .thenCompose(run -> checkWorkspace(run.spec()).thenApply(checked -> run));
        } catch (RuntimeException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    /**
     * Checks the folder restrictions before the release is prepared. Preparation reads from the clusters, and its error
     * messages could reveal data from a cluster that the job is not allowed to use.
     */
    private void checkNamedClusters() {
        if (hasStartedRelease() || saved.clusters().isEmpty()) {
            return;
        }
        List<String> names =
                fleet().select(saved.clusters()).stream().map(FleetMember::name).toList();
        List<String> problems = services.rules().problems(saved.run, saved.namespace, names);
        if (!problems.isEmpty()) {
            throw new RefusedException(String.join("\n", problems));
        }
    }

    /** Runs an empty script, so that a release whose scripts cannot run is rejected before it holds any workload. */
    private CompletableFuture<Void> checkWorkspace(ReleaseSpec spec) {
        return !hasStartedRelease() && spec.holdsAllClusters()
                ? deployer.script("exit 0", Map.of(), Programs.START_TIMEOUT, () -> true)
                : CompletableFuture.completedFuture(null);
    }

    @Override
    public void log(String line) {
        attendance.log(line);
    }

    @Override
    public void log(ReleaseEvent event) {
        attendance.log(event, StepEnvironment.line(event));
    }

    @Override
    public void event(ReleaseEvent event) {
        if (event.kind() == ReleaseEvent.Kind.STARTED || event.kind() == ReleaseEvent.Kind.ATTACHED) {
            release.thenAccept(started -> {
                synchronized (saved) {
                    saved.release = started.id();
                    services.store().save(saved);
                }
            });
        }
    }

    @Override
    public boolean hasStartedRelease() {
        synchronized (saved) {
            return saved.release != null;
        }
    }

    @Override
    public List<String> denials(String namespace, List<String> clusters) {
        return services.rules().problems(saved.run, namespace, clusters);
    }

    @Override
    public RunReleases runReleases(String namespace, String app) {
        // Read the open releases before the ended ones, so that a release that ends between the two reads is not
        // missed.
        Map<String, SavedUndertaking> ofRun = new HashMap<>();
        services.store().open().forEach(each -> ofRun.put(each.id, each));
        services.store().ended(saved.run).forEach(each -> ofRun.put(each.id, each));
        List<SavedUndertaking> releases = ofRun.values().stream()
                .filter(each -> each.run.equals(saved.run) && each.releases(namespace, app))
                .sorted(Comparator.comparing(each -> Instant.parse(each.begun)))
                .toList();
        return new RunReleases(
                Boolean.TRUE.equals(saved.failing)
                        && (!releases.isEmpty() || services.store().jobHasReleased(saved.run, namespace, app)),
                releases.stream()
                        .filter(each -> each.release != null)
                        .map(each -> new RunReleases.Started(each.releaseOf(app), each.clusters(), each.ended == null))
                        .toList());
    }

    /**
     * Returns the fleet. Before the release has started, the result contains only the clusters that the run may use.
     */
    @Override
    public Fleet fleet() {
        Fleet fleet = services.fleet().get();
        return hasStartedRelease()
                ? fleet
                : KnownFleet.of(
                        fleet, saved.clusters(), names -> services.rules().problems(saved.run, saved.namespace, names));
    }

    @Override
    public Registries registries() {
        return registryFailures.of(services.registries().get(), scheduler());
    }

    @Override
    public Ids ids() {
        return IDS;
    }

    @Override
    public ExternalServices services() {
        return services.services().get();
    }

    @Override
    public RunRef run() {
        return new RunRef(saved.run, services.pages().apply(saved.run));
    }

    @Override
    public RunNotifier notifier() {
        return services.notifier();
    }

    @Override
    public NotificationState notificationState() {
        Map<String, String> open = new TreeMap<>();
        synchronized (saved) {
            JsonMaps.read(saved.news).forEach((state, since) -> open.put(state, String.valueOf(since)));
        }
        return new NotificationState(open, all -> {
            synchronized (saved) {
                saved.news = JsonMaps.write(new TreeMap<>(all));
                services.store().save(saved);
            }
        });
    }

    @Override
    public Scheduler scheduler() {
        return services.scheduler();
    }

    @Override
    public Release release(ReleaseSpec spec, ReleaseHooks hooks, IfBusy ifBusy) {
        Release newRelease = services.releases().start(spec, history.watching(hooks), ifBusy);
        history.follow(newRelease);
        release.complete(newRelease);
        return newRelease;
    }

    /**
     * Reads a workspace file and saves its content with the release. After a restart, the release uses the saved
     * content, even if the workspace has changed.
     */
    @Override
    public CompletableFuture<String> readFile(String path) {
        if (path.equals(saved.givenArguments().get(PLAN))) {
            return kept(PLAN).map(CompletableFuture::completedFuture).orElseGet(() -> attendance
                    .readFile(path)
                    .thenCompose(text -> keep(PLAN, text).thenApply(done -> text)));
        }
        return saved.group().isPresent()
                ? readByKey("file:" + path, () -> attendance.readFile(path), UnaryOperator.identity())
                : readOnce(path, UnaryOperator.identity());
    }

    /** Like {@link #readFile}, but does not save the values of Secrets. */
    @Override
    public CompletableFuture<String> readManifest(String path) {
        if (path.equals(saved.givenArguments().get(MANIFEST))) {
            return readOnce(path, text -> storable(path, text));
        }
        return readByKey(path, () -> attendance.readFile(path), text -> storable(path, text));
    }

    /** Reads one of the release's several files. */
    private CompletableFuture<String> readByKey(
            String key, Supplier<CompletableFuture<String>> read, UnaryOperator<String> storable) {
        synchronized (saved) {
            if (JsonMaps.read(saved.manifests).get(key) instanceof String text) {
                return CompletableFuture.completedFuture(text);
            }
        }
        return read.get().thenApply(text -> {
            synchronized (saved) {
                Map<String, Object> files = new TreeMap<>(JsonMaps.read(saved.manifests));
                files.put(key, storable.apply(text));
                saved.manifests = JsonMaps.write(files);
            }
            return text;
        });
    }

    @Override
    public CompletableFuture<ManifestSet> readManifests(ManifestSource source) {
        return manifests.read(source);
    }

    @Override
    public Deployer deployer() {
        return deployer;
    }

    private String storable(String path, String text) {
        try {
            return ObjectContent.storable(path, text, saved.namespace);
        } catch (ManifestException e) {
            // The step reports the error. It accepts such a file only to resume a release of an earlier plugin version,
            // whose plan hash depends on the exact text.
            return text;
        }
    }

    /** Reads the release's only manifest or patch file. */
    private CompletableFuture<String> readOnce(String path, UnaryOperator<String> storable) {
        synchronized (saved) {
            if (saved.manifest != null) {
                return CompletableFuture.completedFuture(saved.manifest);
            }
        }
        return attendance.readFile(path).thenApply(text -> {
            synchronized (saved) {
                saved.manifest = storable.apply(text);
                saved.manifestRules = "kubectl";
            }
            return text;
        });
    }

    /**
     * Reads the configuration files and saves their content, so that the release uses the same files after a restart.
     */
    @Override
    public CompletableFuture<ConfigFiles> readConfig(String path) {
        if (saved.group().isPresent()) {
            return readByKey(
                            "config:" + path,
                            () -> attendance.readConfig(path).thenApply(ConfigFiles::json),
                            UnaryOperator.identity())
                    .thenApply(ConfigFiles::ofJson);
        }
        synchronized (saved) {
            if (saved.config != null) {
                return CompletableFuture.completedFuture(ConfigFiles.ofJson(saved.config));
            }
        }
        return attendance.readConfig(path).thenApply(files -> {
            synchronized (saved) {
                saved.config = files.json();
            }
            return files;
        });
    }

    @Override
    public boolean hasEarlierManifest() {
        synchronized (saved) {
            return saved.manifest != null && saved.manifestRules == null;
        }
    }

    @Override
    public Optional<String> kept(String name) {
        synchronized (saved) {
            return Optional.ofNullable((String) JsonMaps.read(saved.notes).get(name));
        }
    }

    @Override
    public CompletableFuture<Void> keep(String name, String text) {
        synchronized (saved) {
            Map<String, Object> notes = new LinkedHashMap<>(JsonMaps.read(saved.notes));
            notes.put(name, text);
            saved.notes = JsonMaps.write(notes);
            services.store().save(saved);
        }
        return CompletableFuture.completedFuture(null);
    }

    @Override
    public CompletableFuture<Verdict> block(Map<String, String> environment, String label) {
        release.thenAccept(inProgress::complete);
        return attendance.block(environment, label);
    }
}
