package io.jenkins.plugins.greyrelease.jenkins.stage;

import edu.umd.cs.findbugs.annotations.CheckForNull;
import hudson.AbortException;
import hudson.model.Result;
import io.jenkins.plugins.greyrelease.release.ReleaseEvent;
import java.io.IOException;
import java.io.ObjectOutputStream;
import java.io.Serializable;
import java.util.Map;
import org.jenkinsci.plugins.workflow.steps.BodyExecutionCallback;
import org.jenkinsci.plugins.workflow.steps.FlowInterruptedException;
import org.jenkinsci.plugins.workflow.steps.StepContext;

/**
 * Runs one stage for each phase of a release, and writes each log line to the stage of its phase. The stages only
 * follow the release: they make no decision, and the release waits for them only when it needs a check.
 *
 * <p>Thread-safe. The release calls this class while it holds its own locks, so this class never holds its lock when it
 * stops the release or starts a check.
 */
public final class ReleaseStages implements Serializable {
    private static final long serialVersionUID = 1L;

    private final Phases phases = new Phases();
    private final StagedRelease release;
    private final String app;

    /** Whether a stage is running. Only the pipeline's thread sets this field, so it matches the saved pipeline. */
    private boolean isOpen;
    /** Whether the running stage has been told to end. */
    private boolean isClosing;

    private boolean isChecking;
    private boolean isFinished;

    @CheckForNull
    private Ending ending;

    /** The step that waits in the running stage and shows its log, or null. */
    @CheckForNull
    private transient ProgressLog progress;

    /** @param app the name of the app or release group */
    public ReleaseStages(StagedRelease release, String app) {
        this.release = release;
        this.app = app;
    }

    /** Opens a stage unless one is running. Call when the release step starts or resumes. */
    public synchronized void open() {
        if (!isOpen && !isFinished) {
            release.getContext()
                    .newBodyInvoker()
                    .withContext(this)
                    .withCallback(new StageCallback(this))
                    .start();
        }
    }

    /** The name for the stage that is being opened. */
    synchronized String name() {
        return phases.shown().name(app);
    }

    /** Logs the line of an event, which may start a new phase. */
    public synchronized void log(ReleaseEvent event, String line) {
        phases.apply(event).add(line);
        update();
    }

    /**
     * Logs a line as soon as a step can show it. No such step exists during a check, which can take hours. The line
     * then goes to the release step's own log, so that the console is not delayed.
     */
    public synchronized void log(String line) {
        phases.latest().add(line);
        update();
    }

    /** Requests a check. {@link StagedRelease#startCheck} is called when the stage is ready. */
    public synchronized void requestCheck(Map<String, String> environment) {
        phases.requestCheck(environment);
        update();
    }

    /** Ends the release step after its remaining stages. Only the first call has an effect. */
    public synchronized void end(Ending end) {
        if (ending == null) {
            ending = end;
            phases.end();
            update();
        }
    }

    public synchronized boolean hasEnded() {
        return ending != null;
    }

    /**
     * Handles an interruption of the release step. If the release has already succeeded, the step fails instead, so
     * that the pipeline does not continue as if nobody had interrupted it.
     */
    public synchronized void interrupted(Throwable cause) {
        if (ending != null && ending.failure() == null) {
            ending = new Ending(null, cause, ending.warning());
        }
    }

    StagedRelease release() {
        return release;
    }

    /** Returns the stages that enclose one of this package's steps. */
    static ReleaseStages around(StepContext step, String name) throws IOException, InterruptedException {
        ReleaseStages stages = step.get(ReleaseStages.class);
        if (stages == null || stages.isChecking()) {
            throw new AbortException(
                    name + " is an internal step that shows the stages of a release. Remove it from the pipeline");
        }
        return stages;
    }

    private synchronized boolean isChecking() {
        return isChecking;
    }

    /**
     * Lets a step show the log of the running stage, until a check is due or the stage is complete.
     *
     * @return whether the step has already ended
     */
    synchronized boolean show(ProgressLog step) {
        progress = step;
        update();
        return progress == null;
    }

    private void update() {
        ProgressLog step = progress;
        if (step == null) {
            if (isFinished || isChecking && !phases.isEnding()) {
                phases.takeLines().forEach(line -> release.log(release.getContext(), line));
            }
            return;
        }
        Phase phase = phases.shown();
        phase.takeLines().forEach(line -> release.log(step.context(), line));
        step.label(phase.name(app), phase.activity());
        if (phase.isCheckDue) {
            progress = null;
            step.context().onSuccess(true);
        } else if (phases.hasNext()) {
            close(step, phase.failure == null ? null : new AbortException(phase.failure));
        } else if (ending != null) {
            Ending end = ending;
            if (end.warning() != null) {
                step.mark(Result.UNSTABLE);
            }
            Throwable failure = end.failure();
            boolean isExplained =
                    failure != null && phase.failure != null && !(failure instanceof FlowInterruptedException);
            close(step, isExplained ? new AbortException(phase.failure) : failure);
        }
    }

    private void close(ProgressLog step, @CheckForNull Throwable failure) {
        progress = null;
        isClosing = true;
        new Ending(false, failure, null).complete(step.context());
    }

    /**
     * Runs the check that is due as the body of a step. That step always succeeds, because the release judges the
     * check.
     *
     * @return whether the step has already ended
     */
    boolean check(StepContext step) {
        synchronized (this) {
            phases.shown().isCheckDue = false;
            phases.shown().hasRunCheck = true;
            isChecking = true;
            update();
        }
        if (release.startCheck(step, new CheckCallback(this, step))) {
            return false;
        }
        checked(step);
        return true;
    }

    private void checked(StepContext step) {
        synchronized (this) {
            isChecking = false;
        }
        step.onSuccess(null);
    }

    private synchronized void opened() {
        isOpen = true;
    }

    /** @param thrown the exception with which the stage ended, or null */
    private void closed(@CheckForNull Throwable thrown) {
        boolean isOwnFailure;
        boolean isFatal;
        synchronized (this) {
            boolean isLast = isClosing && !phases.hasNext();
            boolean isInterrupt = thrown instanceof FlowInterruptedException;
            isOwnFailure = isClosing && (!isInterrupt || isLast && ending != null && ending.failure() != null);
            // Jenkins fails a waiting step from outside when it terminates a run or a timeout's block by force.
            isFatal = progress != null || !isInterrupt;
            progress = null;
        }
        if (thrown != null && !isOwnFailure) {
            release.stop(thrown);
            if (isFatal) {
                finish(Ending.failed(thrown));
                return;
            }
        }
        advance();
    }

    private synchronized void advance() {
        boolean isDone = isClosing;
        isOpen = false;
        isClosing = false;
        isChecking = false;
        if (isDone && phases.hasNext()) {
            phases.next();
        } else if (isDone && ending != null) {
            finish(ending);
        }
        open();
    }

    private synchronized void finish(Ending end) {
        isFinished = true;
        update();
        Throwable failure = end.failure();
        if (failure != null) {
            release.markFailed(failure);
        }
        end.complete(release.getContext());
    }

    /** Jenkins serializes the pipeline on its own thread, while the release may be adding lines. */
    private synchronized void writeObject(ObjectOutputStream out) throws IOException {
        out.defaultWriteObject();
    }

    private static final class StageCallback extends BodyExecutionCallback {
        private static final long serialVersionUID = 1L;

        private final ReleaseStages stages;

        StageCallback(ReleaseStages stages) {
            this.stages = stages;
        }

        @Override
        public void onStart(StepContext context) {
            stages.opened();
        }

        @Override
        public void onSuccess(StepContext context, Object result) {
            stages.closed(null);
        }

        @Override
        public void onFailure(StepContext context, Throwable thrown) {
            stages.closed(thrown);
        }
    }

    private static final class CheckCallback extends BodyExecutionCallback {
        private static final long serialVersionUID = 1L;

        private final ReleaseStages stages;
        private final StepContext step;

        CheckCallback(ReleaseStages stages, StepContext step) {
            this.stages = stages;
            this.step = step;
        }

        @Override
        public void onSuccess(StepContext context, Object result) {
            stages.checked(step);
        }

        @Override
        public void onFailure(StepContext context, Throwable thrown) {
            stages.checked(step);
        }
    }
}
