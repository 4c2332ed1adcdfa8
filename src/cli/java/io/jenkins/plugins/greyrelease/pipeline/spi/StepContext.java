package io.jenkins.plugins.greyrelease.pipeline.spi;

import io.jenkins.plugins.greyrelease.runtime.Scheduler;
import java.time.Duration;
import java.util.Map;
import java.util.function.Consumer;

/** The context of one call of a step. Use it only on the scheduler's thread. */
public interface StepContext {

    /** The id of the call, unique in the run; see {@link PipelineListener#stepStarted}. */
    String id();

    /** The source position of the call. */
    Position position();

    /** The variables, directory and stage in effect for this call. */
    StepScope scope();

    /** The environment variables that the script would see in {@code env} at the time of this call. */
    Map<String, String> env();

    PipelineBuild build();

    /** Returns the workspace path of a file that this call names; see {@link Workspace#locate}. */
    default String path(String name) {
        return build().workspace().locate(scope().directory(), name);
    }

    /**
     * Whether the run is failing: its result is worse than SUCCESS, or an earlier step has failed in the same block or
     * an enclosing one. The same information is available to a step in Jenkins.
     */
    boolean isFailing();

    /**
     * Whether the Jenkinsfile, or any code that it uses, contains a step that might release this app. The step counts
     * even if the run never reaches it.
     */
    boolean mayRelease(String namespace, String app);

    /**
     * Returns the configured results of external effects. Unlike {@link #answer}, a lookup in these results is not
     * reported to the listener.
     */
    StepAnswers answers();

    /** Reports an assumption about something other than the step's own outcome, such as the content of a file. */
    void assumption(String kind, String text);

    /** Returns the object that tracks which values derive from the assumed results of steps. */
    AssumedValues values();

    Scheduler scheduler();

    /** Writes a line to the build log. */
    void log(String line);

    /** Ends the call with a value: a map, list, string, number, boolean or null. Ignored if the call has ended. */
    void succeed(Object value);

    /** Ends the call with an exception that the Jenkinsfile can catch. Ignored if the call has ended. */
    void fail(Throwable cause);

    /** Sets the build result on behalf of this step, unless the current result is worse. */
    void worsen(BuildResult result);

    /** Shows the step as skipped or unstable although it did not fail. */
    void mark(StepStatus status, String message);

    /**
     * Runs a block. Several blocks may run concurrently.
     *
     * @param scope usually {@link #scope()}, with changes
     * @param label if not empty, the block is shown as a separate item with this label
     */
    BodyRun run(StepBody body, StepScope scope, String label, Consumer<BodyResult> whenDone);

    /**
     * Sets the handler to call if the step is aborted while none of its blocks is running. If a block is running, the
     * abort goes to that block, and the block's outcome is reported as usual. Without a handler, the step fails with
     * the interruption.
     */
    void onStop(Consumer<Interruption> handler);

    /**
     * Records that the inputs of this call are assumed values. Even if the call succeeds, it does not show that a real
     * run would succeed.
     */
    void assumed();

    /** Marks the call as one that verifies nothing. Such a call is not enough for a batch to count as checked. */
    void checksNothing();

    /**
     * Returns the configured or default result of an external effect, and reports the result to the listener.
     *
     * @param text the command, or a summary of the arguments
     */
    StepAnswer answer(String text);

    /**
     * Runs the task after a delay. If the step is aborted during the delay, the task does not run and the step fails.
     */
    default void after(Duration delay, Runnable task) {
        Scheduler.Timer timer = scheduler().after(delay, task);
        onStop(interruption -> {
            timer.cancel();
            fail(interruption);
        });
    }
}
