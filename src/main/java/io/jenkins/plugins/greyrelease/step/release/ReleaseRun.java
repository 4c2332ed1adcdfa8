package io.jenkins.plugins.greyrelease.step.release;

import io.jenkins.plugins.greyrelease.deploy.Deployer;
import io.jenkins.plugins.greyrelease.plan.Plan;
import io.jenkins.plugins.greyrelease.release.BatchReport;
import io.jenkins.plugins.greyrelease.release.CheckNotes;
import io.jenkins.plugins.greyrelease.release.Release;
import io.jenkins.plugins.greyrelease.release.ReleaseEvent;
import io.jenkins.plugins.greyrelease.release.ReleaseHooks;
import io.jenkins.plugins.greyrelease.release.ReleaseHooks.StartedCheck;
import io.jenkins.plugins.greyrelease.release.ReleaseHooks.Verdict;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec;
import io.jenkins.plugins.greyrelease.release.Releases.IfBusy;
import io.jenkins.plugins.greyrelease.release.RunningVersion;
import io.jenkins.plugins.greyrelease.release.version.UndoPlan;
import io.jenkins.plugins.greyrelease.step.CheckMessages;
import io.jenkins.plugins.greyrelease.step.StepEnvironment;
import io.jenkins.plugins.greyrelease.step.StepOutcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Runs a release on behalf of a step. After each batch, this class runs the step's body, whose result decides whether
 * the batch passes its check. The class also writes events to the log.
 *
 * <p>See {@link StepEnvironment} for threading.
 */
public final class ReleaseRun implements ReleaseHooks {
    /** The verdict for a step without a block. */
    public static final Verdict NOT_ASKED_FOR = new Verdict.Unchecked(CheckMessages.NO_CHECK.text());

    /** The {@code outcome} of a rollback that had nothing to undo. */
    public static final String UNCHANGED = "unchanged";

    private final StepEnvironment host;
    private final ReleaseSpec spec;
    private final boolean hasBlock;
    private final IfBusy ifBusy;
    private final ReleaseNotices notices;
    private final CheckNotes notes;
    private final LastCheck lastCheck;
    private final CheckMessages messages;
    /** Buffers the events that arrive before {@code start} has set the {@code release} field. */
    private final List<ReleaseEvent> earlyEvents = new ArrayList<>();

    private Optional<SavedRelease> planned = Optional.empty();
    private volatile boolean failsOnUnstable;
    private List<UndoPlan.Target> undone = List.of();

    /** The step's outcome if it is already known that no release needs to start; otherwise empty. */
    private Optional<StepOutcome> unchanged = Optional.empty();

    private volatile Release release;
    private boolean aborted;

    /**
     * @param hasBlock whether the step has a block to run after each batch
     * @param ifBusy the action if another release of the app is in progress
     */
    public ReleaseRun(StepEnvironment host, ReleaseSpec spec, boolean hasBlock, IfBusy ifBusy) {
        this.host = host;
        this.spec = spec;
        this.hasBlock = hasBlock;
        this.ifBusy = ifBusy;
        this.notices = new ReleaseNotices(host.run(), spec, host.notificationState());
        this.notes = new HostNotes(host);
        this.lastCheck = new LastCheck(host);
        this.messages = new CheckMessages(notes);
    }

    /**
     * Creates a rollback that changes nothing. That rollback only reports the reason and ends with the given status.
     */
    static ReleaseRun unchanged(StepEnvironment host, ReleaseSpec spec, StepOutcome.Status status, String reason) {
        ReleaseRun run = new ReleaseRun(host, spec, false, IfBusy.REFUSE);
        run.unchanged = Optional.of(ReleaseOutcomes.unchanged(status, reason));
        return run;
    }

    /**
     * Returns the step's outcome if there is nothing to roll back. In that case, {@link #start} does not start a
     * release.
     */
    public Optional<StepOutcome> unchanged() {
        return unchanged;
    }

    /**
     * Sets the state that each cluster is expected to have before the rollback. The rollback is rejected if a cluster
     * has changed since this state was read.
     */
    ReleaseRun undoing(List<UndoPlan.Target> clusters) {
        undone = List.copyOf(clusters);
        return this;
    }

    /** Sets whether to fail a check when one of its steps worsens the build result. Call before {@link #start}. */
    ReleaseRun failingOnUnstable(boolean fails) {
        failsOnUnstable = fails;
        return this;
    }

    @Override
    public boolean failsOnUnstable() {
        return failsOnUnstable;
    }

    /** Rejects the release unless it matches the saved plan. Call before {@link #start}. */
    public ReleaseRun asPlanned(Optional<SavedRelease> saved) {
        planned = saved;
        return this;
    }

    @Override
    public List<String> objections(Plan plan, Map<String, RunningVersion> running) {
        List<String> found = new ArrayList<>();
        planned.ifPresent(saved -> found.addAll(saved.differences(plan, running)));
        if (!found.isEmpty()) {
            found.set(
                    0, "the release no longer matches the saved plan. Create a new plan. Differences: " + found.get(0));
        }
        for (UndoPlan.Target each : undone) {
            RunningVersion now = running.get(each.cluster());
            if (now != null && !each.expects(now.template())) {
                found.add("cluster " + each.cluster() + ": another version replaced release " + each.release()
                        + " while the rollback was starting. The cluster now runs " + String.join(", ", now.images()));
            }
        }
        return found;
    }

    /** Starts the release. Call this method once. The future never fails, because failures are returned as outcomes. */
    public CompletableFuture<StepOutcome> start() {
        if (unchanged.isPresent()) {
            // Log the message only on success. For any other outcome, the host reports the message as the step's error.
            unchanged
                    .filter(end -> end.status() == StepOutcome.Status.SUCCESS)
                    .ifPresent(end -> host.log(end.message()));
            return CompletableFuture.completedFuture(unchanged.get());
        }
        Release started = host.release(spec, this, ifBusy);
        synchronized (earlyEvents) {
            release = started;
            earlyEvents.forEach(this::sendNotification);
            earlyEvents.clear();
        }
        return started.result().thenApply(result -> {
            UnchangedTags.warnings(spec, result).forEach(host::log);
            synchronized (earlyEvents) {
                notices.of(result, host.scheduler().now()).ifPresent(host::sendNotification);
            }
            return ReleaseOutcomes.of(host.isOutcomePrivate() ? messages.restored(result) : result, aborted);
        });
    }

    private void sendNotification(ReleaseEvent event) {
        notices.of(release.id(), event).ifPresent(host::sendNotification);
    }

    /**
     * Stops the release according to {@code onAbort}. The outcome completes when the release has ended or is paused.
     *
     * @param by the user or event that stops the release, for messages
     */
    public void abort(String by) {
        if (unchanged.isPresent()) {
            return;
        }
        aborted = true;
        release.command(Release.Command.ABORT, by).whenComplete((result, failure) -> {
            if (failure != null) {
                host.log("the abort request from " + by + " was rejected: " + failure.getMessage());
            }
        });
    }

    @Override
    public String by() {
        return host.by();
    }

    @Override
    public List<String> denials(String namespace, List<String> clusters) {
        return host.denials(namespace, clusters);
    }

    @Override
    public boolean hasStarted() {
        return host.hasStartedRelease();
    }

    @Override
    public Optional<StartedCheck> lastStartedCheck() {
        return lastCheck.started();
    }

    @Override
    public CheckNotes notes() {
        return notes;
    }

    public IfBusy ifBusy() {
        return ifBusy;
    }

    public ReleaseSpec spec() {
        return spec;
    }

    /**
     * Returns the release, so that operators can send commands to it. Returns null before {@link #start}, and if there
     * was nothing to roll back (see {@link #unchanged()}).
     */
    public Release release() {
        return release;
    }

    @Override
    public CompletableFuture<Verdict> check(BatchReport batch) {
        synchronized (earlyEvents) {
            notices.batch(batch.image(), batch.batches());
        }
        if (!hasBlock) {
            return CompletableFuture.completedFuture(NOT_ASKED_FOR);
        }
        Optional<Verdict> failedBefore = lastCheck.failure(batch);
        if (failedBefore.isPresent()) {
            aborted |= failedBefore.get() instanceof Verdict.Aborted;
            return CompletableFuture.completedFuture(failedBefore.get());
        }
        lastCheck.start(batch);
        CompletableFuture<Verdict> block = host.block(BatchEnvironment.of(spec, batch), BatchEnvironment.label(batch));
        CompletableFuture<Verdict> verdict = block.thenApply(given -> {
            Verdict result = failsOnUnstable && given instanceof Verdict.Marked marked
                    ? new Verdict.Rejected(marked.mark().describe())
                    : messages.withheld(given);
            aborted |= result instanceof Verdict.Aborted;
            lastCheck.end(result);
            return result;
        });
        verdict.whenComplete((stepResult, failure) -> {
            if (verdict.isCancelled()) {
                block.cancel(false);
            }
        });
        return verdict;
    }

    @Override
    public void event(ReleaseEvent event) {
        ReleaseEvent logged = messages.restored(event);
        if (event.kind() != ReleaseEvent.Kind.APPROVAL) {
            // Approval events are not logged here, because the approval step has already logged them.
            host.log(logged);
        }
        if (event.kind() == ReleaseEvent.Kind.RESUMED && event.cluster().isEmpty()) {
            lastCheck.forgetFailure();
        }
        host.event(logged);
        synchronized (earlyEvents) {
            if (release == null) {
                earlyEvents.add(event);
            } else {
                sendNotification(event);
            }
        }
    }

    @Override
    public Deployer deployer() {
        return host.deployer();
    }
}
