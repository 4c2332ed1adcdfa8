package io.jenkins.plugins.greyrelease.jenkins.release;

import io.jenkins.plugins.greyrelease.picture.TimelineRecorder;
import io.jenkins.plugins.greyrelease.release.Release;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec;
import io.jenkins.plugins.greyrelease.runtime.Causes;
import io.jenkins.plugins.greyrelease.runtime.Message;
import io.jenkins.plugins.greyrelease.step.StepOutcome;
import io.jenkins.plugins.greyrelease.step.StepOutcome.Status;
import io.jenkins.plugins.greyrelease.step.StepSpec;
import io.jenkins.plugins.greyrelease.step.release.ReleaseRun;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * One release that the Jenkins controller manages from start to end. The step's request is saved to disk before
 * anything is changed in a cluster. The release runs to completion even if the Jenkins run stops waiting for it.
 * Thread-safe.
 */
public final class ManagedRelease {
    /** The retry interval when the release cannot continue, for example because a cluster is no longer configured. */
    private static final Duration RETRY_INTERVAL = Duration.ofMinutes(1);

    private final SavedUndertaking saved;
    private final StepSpec step;
    private final ReleaseServices services;
    private final RunAttachment attendance = new RunAttachment();
    private final TimelineRecorder history;
    private final CompletableFuture<Release> inProgress = new CompletableFuture<>();
    private volatile ReleaseRun run;
    private volatile String stuck = "";
    private volatile boolean closing;

    ManagedRelease(SavedUndertaking saved, StepSpec step, ReleaseServices context) {
        this.saved = saved;
        this.step = step;
        this.services = context;
        this.history = new TimelineRecorder(context.scheduler(), context.store().timelineArchive(saved));
        outcome().ifPresent(attendance::ended);
    }

    /** An alphanumeric ID that is unique within the controller. */
    public String id() {
        return saved.id;
    }

    /** The {@code Run.getExternalizableId()} of the run that started the release. */
    public String runId() {
        return saved.run;
    }

    /** The step's name. */
    public String step() {
        return saved.step;
    }

    public String app() {
        return saved.app;
    }

    public String namespace() {
        return saved.namespace;
    }

    String appId() {
        return saved.namespace + "/" + saved.app;
    }

    /** Returns the cluster names in order, or the step's selectors if they have not been resolved yet. */
    public List<String> clusters() {
        synchronized (saved) {
            return saved.clusters();
        }
    }

    /** When the step started the release. */
    public Instant startedAt() {
        return Instant.parse(saved.begun);
    }

    /**
     * Returns the running release. The result is empty if the release has not started in this Jenkins process yet, or
     * has ended.
     */
    public Optional<Release> release() {
        ReleaseRun running = run;
        return outcome().isPresent() || running == null ? Optional.empty() : Optional.ofNullable(running.release());
    }

    /**
     * Returns a future that completes with the running {@link Release} when the first batch check starts in this
     * Jenkins process. Returns null if the argument is not the ID of this release.
     */
    CompletableFuture<Release> awaitCheck(String release) {
        return release.equals(saved.release) ? inProgress : null;
    }

    /** The timeline for the charts. */
    public TimelineRecorder history() {
        return history;
    }

    /** Empty until the release has ended. */
    public Optional<StepOutcome> outcome() {
        synchronized (saved) {
            return saved.ended == null ? Optional.empty() : Optional.of(saved.outcome());
        }
    }

    /** Whether the release is still in progress although its run has ended or was deleted. */
    public boolean withoutRun() {
        return outcome().isEmpty() && attendance.isOrphaned();
    }

    /** Describes the current activity, one line per cluster. */
    public String status() {
        if (outcome().isPresent()) {
            return "ended";
        }
        return stuck.isEmpty() ? release().map(Release::status).orElse("preparing the release") : stuck;
    }

    /**
     * Executes an operator's command.
     *
     * @param by the user who issued the command
     * @return a description of what will happen; fails with the reason if the command is rejected
     */
    public CompletableFuture<String> command(Release.Command command, String by) {
        if (command == Release.Command.ABORT) {
            abort(by);
            return CompletableFuture.completedFuture(
                    "stopping the release of " + app() + " according to the 'onAbort' setting");
        }
        return release()
                .map(release -> release.command(command, by))
                .orElseGet(() -> CompletableFuture.failedFuture(new IllegalStateException("the release of " + app()
                        + (outcome().isPresent() ? " has ended" : " has not started yet. Try again in a moment"))));
    }

    RunAttachment attachment() {
        return attendance;
    }

    boolean matchesRequest(String runId, String stepName, String requestedArguments) {
        synchronized (saved) {
            return !attendance.isAttached() && saved.matchesRequest(runId, stepName, requestedArguments);
        }
    }

    /**
     * Records that the run has stored this release's ID. Before this call, a step of the run that has no stored ID can
     * reattach to this release. After this call, such a step starts a new release.
     */
    public void known() {
        synchronized (saved) {
            if (!Boolean.TRUE.equals(saved.known)) {
                saved.known = true;
                save();
            }
        }
    }

    /**
     * Starts the release, or resumes it after a restart. The future completes when this attempt has succeeded or
     * failed, not when the release ends.
     */
    CompletableFuture<Void> start() {
        CompletableFuture<Void> done = new CompletableFuture<>();
        ReleaseEnvironment environment = new ReleaseEnvironment(saved, services, attendance, history, inProgress);
        environment.run(step).whenComplete((releaseRun, failure) -> services.scheduler()
                .execute(() -> {
                    try {
                        if (failure != null) {
                            onStartFailure(Causes.describe(failure));
                        } else {
                            release(releaseRun);
                        }
                    } finally {
                        done.complete(null);
                    }
                }));
        return done;
    }

    /**
     * Handles a failure to start. If the release has not started in any cluster, it ends as rejected. Otherwise the
     * start is retried until a user has fixed the problem.
     */
    private void onStartFailure(String reason) {
        if (saved.release == null) {
            end(new StepOutcome(Status.REFUSED, reason, Map.of()));
            return;
        }
        if (!reason.equals(stuck)) {
            stuck = reason;
            attendance.log("cannot resume release " + saved.release + " of " + app() + ": " + reason
                    + ". Retrying every " + RETRY_INTERVAL.toSeconds() + " s");
        }
        services.scheduler().after(RETRY_INTERVAL, this::start);
    }

    private void release(ReleaseRun releaseRun) {
        ReleaseSpec spec = releaseRun.spec();
        stuck = "";
        List<String> problems = saved.release == null
                ? spec.namespaces().stream()
                        .flatMap(namespace -> services.rules().problems(saved.run, namespace, spec.clusters()).stream())
                        .distinct()
                        .toList()
                : List.of();
        if (!problems.isEmpty()) {
            end(new StepOutcome(Status.REFUSED, String.join("\n", problems), Map.of()));
            return;
        }
        String by;
        synchronized (saved) {
            if (saved.abortedBy != null && saved.release == null) {
                by = saved.abortedBy;
            } else {
                by = null;
                Map<String, Object> resolvedArguments = new LinkedHashMap<>(saved.givenArguments());
                resolvedArguments.put("clusters", spec.clusters());
                saved.arguments = JsonMaps.write(resolvedArguments);
            }
        }
        if (by != null) {
            end(new StepOutcome(
                    Status.ABORTED,
                    Message.of("status.stopped-early", "stopped by {0} before anything was changed", by),
                    Map.of(),
                    false));
            return;
        }
        save();
        CompletableFuture<StepOutcome> outcome = releaseRun.start();
        run = releaseRun;
        outcome.whenComplete((end, failure) -> services.scheduler()
                .execute(() -> onFinished(
                        failure == null
                                ? end
                                : new StepOutcome(
                                        Status.FAILURE,
                                        "the release failed with an unexpected error: " + failure,
                                        Map.of()))));
        if (saved.abortedBy != null) {
            releaseRun.abort(saved.abortedBy);
        }
    }

    private void onFinished(StepOutcome end) {
        // A result that lists clusters means that the release had started, but was rejected before it changed anything.
        boolean untouched = end.result().get("clusters") instanceof List<?> clusters && !clusters.isEmpty();
        boolean rejectedMidRelease = end.status() == Status.REFUSED && saved.release != null && !untouched;
        end(rejectedMidRelease ? new StepOutcome(Status.OPEN, end.reason(), end.result(), false) : end);
    }

    /** Stores the outcome. Does nothing during shutdown, because Jenkins resumes the release after the restart. */
    private void end(StepOutcome end) {
        synchronized (saved) {
            if (closing || saved.ended != null) {
                return;
            }
            saved.ended = services.scheduler().now().toString();
            saved.known = Boolean.TRUE.equals(saved.known) || attendance.isAttached();
            saved.status = end.status().name();
            saved.message = end.message();
            saved.reason = Message.store(List.of(end.reason()));
            saved.result = JsonMaps.write(end.result());
            // Discard the manifest and the configuration files. They are no longer needed, and they might contain
            // passwords.
            saved.manifest = null;
            saved.manifests = null;
            saved.config = null;
            saved.discardToolArguments();
        }
        save();
        attendance.ended(end);
    }

    /**
     * Stops the release according to {@code onAbort}, without waiting. Does nothing if the release has already been
     * stopped.
     */
    void abort(String by) {
        ReleaseRun running;
        synchronized (saved) {
            if (saved.abortedBy != null || saved.ended != null) {
                return;
            }
            saved.abortedBy = by;
            running = run;
        }
        services.scheduler().execute(this::save);
        if (running != null) {
            running.abort(by);
        }
    }

    /**
     * Called when the run has ended or was deleted. Aborts the release, which continues in the background until the
     * clusters are in a safe state.
     */
    void orphan() {
        if (outcome().isEmpty()) {
            // The release appends " at <time>" to this text. The word "ended" must therefore come last, so that the
            // time refers to the end of the run.
            String reason = "the release was still in progress when run " + runId() + " ended";
            attendance.orphan(reason);
            abort("Jenkins, because " + reason);
        }
    }

    /** Called when the job was renamed. */
    void renamed(String newRun) {
        synchronized (saved) {
            saved.run = newRun;
        }
        save();
    }

    /** Called on shutdown. Stops reconciling the release and leaves its file unchanged. */
    void detach() {
        closing = true;
        release().ifPresent(Release::detach);
    }

    void save() {
        synchronized (saved) {
            services.store().save(saved);
        }
    }
}
