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
 * One release of the controller, from the moment when a step begins it until its end. What to release is on disk before
 * anything is changed, and the release goes to its end whether the run still waits for it or not. Thread-safe.
 */
public final class ManagedRelease {
    /**
     * How long to wait before trying again if the release cannot go on, for example because a cluster is no longer
     * configured.
     */
    private static final Duration AGAIN = Duration.ofMinutes(1);

    private final SavedUndertaking saved;
    private final StepSpec step;
    private final ReleaseServices setting;
    private final RunAttachment attendance = new RunAttachment();
    private final TimelineRecorder history;
    private final CompletableFuture<Release> underWay = new CompletableFuture<>();
    private volatile ReleaseRun run;
    private volatile String stuck = "";
    private volatile boolean closing;

    ManagedRelease(SavedUndertaking saved, StepSpec step, ReleaseServices setting) {
        this.saved = saved;
        this.step = step;
        this.setting = setting;
        this.history = new TimelineRecorder(setting.scheduler(), setting.store().drawing(saved));
        outcome().ifPresent(attendance::ended);
    }

    /** Unique in the controller; letters and digits. */
    public String id() {
        return saved.id;
    }

    /** The run that began it, as {@code Run.getExternalizableId()}. */
    public String runId() {
        return saved.run;
    }

    /** The step's name. */
    public String step() {
        return saved.step;
    }

    /** The app. */
    public String app() {
        return saved.app;
    }

    /** The app's namespace. */
    public String namespace() {
        return saved.namespace;
    }

    /** Namespace and name of the app. */
    String appId() {
        return saved.namespace + "/" + saved.app;
    }

    /** The clusters by name, in order; before they are chosen, as the step names them. */
    public List<String> clusters() {
        synchronized (saved) {
            return saved.clusters();
        }
    }

    /** When the step began it. */
    public Instant begun() {
        return Instant.parse(saved.begun);
    }

    /** The release while this process carries it out; empty before that and after its end. */
    public Optional<Release> release() {
        ReleaseRun running = run;
        return outcome().isPresent() || running == null ? Optional.empty() : Optional.ofNullable(running.release());
    }

    /**
     * Completes with the release as soon as a batch serves in this process and its check begins; null if the release
     * has another id.
     */
    CompletableFuture<Release> underWay(String release) {
        return release.equals(saved.release) ? underWay : null;
    }

    /** Its history for the charts. */
    public TimelineRecorder history() {
        return history;
    }

    /** How it ended; empty while it has not. */
    public Optional<StepOutcome> outcome() {
        synchronized (saved) {
            return saved.ended == null ? Optional.empty() : Optional.of(saved.outcome());
        }
    }

    /** Whether it is under way and its run is gone. */
    public boolean withoutRun() {
        return outcome().isEmpty() && attendance.forsaken();
    }

    /** What it does now, a line for each cluster. */
    public String status() {
        if (outcome().isPresent()) {
            return "ended";
        }
        return stuck.isEmpty() ? release().map(Release::status).orElse("reads what to release, and where") : stuck;
    }

    /**
     * Carries out an operator's command.
     *
     * @param by who gives the command
     * @return what will happen; fails with the reason why not
     */
    public CompletableFuture<String> command(Release.Command command, String by) {
        if (command == Release.Command.ABORT) {
            abort(by);
            return CompletableFuture.completedFuture("the release of " + app() + " is stopped as its onAbort says");
        }
        return release()
                .map(release -> release.command(command, by))
                .orElseGet(() -> CompletableFuture.failedFuture(new IllegalStateException("the release of " + app()
                        + (outcome().isPresent() ? " has ended" : " has not begun: try again in a moment"))));
    }

    RunAttachment attendance() {
        return attendance;
    }

    boolean isAskedForBy(String runId, String stepName, String asked) {
        synchronized (saved) {
            return !attendance.attended() && saved.isAskedForBy(runId, stepName, asked);
        }
    }

    /**
     * Notes that the run has stored this release's id: a step of that run without an id then wants another release.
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
     * Begins the release, or continues it after a restart. Completes when the engine has started it, or could not yet.
     */
    CompletableFuture<Void> start() {
        CompletableFuture<Void> done = new CompletableFuture<>();
        ReleaseEnvironment host = new ReleaseEnvironment(saved, setting, attendance, history, underWay);
        host.run(step).whenComplete((begins, failure) -> setting.scheduler().execute(() -> {
            try {
                if (failure != null) {
                    cannot(Causes.words(failure));
                } else {
                    release(begins);
                }
            } finally {
                done.complete(null);
            }
        }));
        return done;
    }

    /**
     * Ends the release if it has not begun in any cluster. Otherwise tries again until a person has solved the problem.
     */
    private void cannot(String why) {
        if (saved.release == null) {
            end(new StepOutcome(Status.REFUSED, why, Map.of()));
            return;
        }
        if (!why.equals(stuck)) {
            stuck = why;
            attendance.log("release " + saved.release + " of " + app() + " cannot go on, tried again every "
                    + AGAIN.toSeconds() + " s: " + why);
        }
        setting.scheduler().after(AGAIN, this::start);
    }

    private void release(ReleaseRun begins) {
        ReleaseSpec spec = begins.spec();
        stuck = "";
        List<String> problems = saved.release == null
                ? setting.rules().problems(saved.run, spec.namespace(), spec.clusters())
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
                Map<String, Object> fixed = new LinkedHashMap<>(saved.givenArguments());
                fixed.put("clusters", spec.clusters());
                saved.arguments = JsonMaps.write(fixed);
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
        CompletableFuture<StepOutcome> outcome = begins.start();
        run = begins;
        outcome.whenComplete((end, failure) -> setting.scheduler()
                .execute(() -> released(
                        failure == null
                                ? end
                                : new StepOutcome(Status.FAILURE, "the release broke: " + failure, Map.of()))));
        if (saved.abortedBy != null) {
            begins.abort(saved.abortedBy);
        }
    }

    private void released(StepOutcome end) {
        // a result with clusters: the release was refused after it had begun, but before anything was changed
        boolean untouched = end.result().get("clusters") instanceof List<?> clusters && !clusters.isEmpty();
        boolean refusedInTheMiddle = end.status() == Status.REFUSED && saved.release != null && !untouched;
        end(refusedInTheMiddle ? new StepOutcome(Status.OPEN, end.reason(), end.result(), false) : end);
    }

    /** Stores the end. Does nothing while the process stops: the next process continues the release. */
    private void end(StepOutcome end) {
        synchronized (saved) {
            if (closing || saved.ended != null) {
                return;
            }
            saved.ended = setting.scheduler().now().toString();
            saved.known = Boolean.TRUE.equals(saved.known) || attendance.attended();
            saved.status = end.status().name();
            saved.message = end.message();
            saved.reason = Message.store(List.of(end.reason()));
            saved.result = JsonMaps.write(end.result());
            // they may contain passwords and are no longer needed
            saved.manifest = null;
            saved.config = null;
        }
        save();
        attendance.ended(end);
    }

    /** Stops the release as {@code onAbort} says. Does nothing if it was stopped before. Does not wait. */
    void abort(String by) {
        ReleaseRun running;
        synchronized (saved) {
            if (saved.abortedBy != null || saved.ended != null) {
                return;
            }
            saved.abortedBy = by;
            running = run;
        }
        setting.scheduler().execute(this::save);
        if (running != null) {
            running.abort(by);
        }
    }

    /** Called when the run is gone: stops the release, which goes to its safe end. */
    void forsake() {
        if (outcome().isEmpty()) {
            String why = "run " + runId() + " has ended without it";
            attendance.leave(why);
            abort("Jenkins, since " + why);
        }
    }

    /** Called when the job was renamed. */
    void renamed(String newRun) {
        synchronized (saved) {
            saved.run = newRun;
        }
        save();
    }

    /** Called when the process stops: stops driving the release and leaves its file as it is. */
    void letGo() {
        closing = true;
        release().ifPresent(Release::detach);
    }

    void save() {
        synchronized (saved) {
            setting.store().save(saved);
        }
    }
}
