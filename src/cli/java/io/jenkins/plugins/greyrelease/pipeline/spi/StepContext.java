package io.jenkins.plugins.greyrelease.pipeline.spi;

import io.jenkins.plugins.greyrelease.runtime.Scheduler;
import java.time.Duration;
import java.util.Map;
import java.util.function.Consumer;

/** What one call of a step has around it. All on the scheduler's thread. */
public interface StepContext {

    /** Unique in the run; as in {@link PipelineListener#stepStarted}. */
    String id();

    /** Where the step was called. */
    Position position();

    /** Variables, directory and stage that hold here. */
    StepScope scope();

    /** The environment as {@code env} shows it here. */
    Map<String, String> env();

    /** The build as a whole. */
    PipelineBuild build();

    /**
     * Whether the run is failing: its result is worse than SUCCESS, or a step has failed before this one, in the same
     * block or an enclosing one. This is what a step can find out in Jenkins, too.
     */
    boolean isFailing();

    /** Whether the Jenkinsfile, or code that it uses, has a step that may release this app, reached or not. */
    boolean mayRelease(String namespace, String app);

    /** The answers for outside effects. Unlike {@link #answer}, looking one up reports nothing. */
    StepAnswers answers();

    /** Reports an assumption of this kind that is not about the step's own outcome. */
    void assumption(String kind, String text);

    /** Which values come from assumed answers. */
    AssumedValues values();

    /** Time and execution. */
    Scheduler scheduler();

    /** Writes a line to the build log. */
    void log(String line);

    /** Ends the call with its value (maps, lists, strings, numbers, booleans or null). Ignored after the end. */
    void succeed(Object value);

    /** Ends the call with an exception that the Jenkinsfile can catch. Ignored after the end. */
    void fail(Throwable cause);

    /** Makes the build's result at least this bad, because of this step. */
    void worsen(BuildResult result);

    /** Shows the step as skipped or unstable although it did not fail. */
    void mark(StepStatus status, String message);

    /**
     * Runs a block; several may run at once.
     *
     * @param scope usually {@link #scope()}, with changes
     * @param label shown as an item of its own if not empty
     */
    BodyRun run(StepBody body, StepScope scope, String label, Consumer<BodyResult> whenDone);

    /**
     * What to do when the call is aborted and none of its blocks is running (with one running, that is aborted, and
     * its outcome comes as usual). Without a handler the step fails with the interruption.
     */
    void onStop(Consumer<Interruption> handler);

    /** What the call is told is taken for granted: that it succeeds proves nothing. */
    void assumed();

    /** Marks the call as work that examines nothing, so that it does not count as the check of a batch. */
    void checksNothing();

    /**
     * What stands in for an outside effect; tells the listener.
     *
     * @param text the command, or the arguments in short
     */
    StepAnswer answer(String text);

    /** Runs the task after a delay. If the step is stopped before that, the step fails instead. */
    default void after(Duration delay, Runnable task) {
        Scheduler.Timer timer = scheduler().after(delay, task);
        onStop(why -> {
            timer.cancel();
            fail(why);
        });
    }
}
