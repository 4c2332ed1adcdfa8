package io.jenkins.plugins.greyrelease.pipeline;

import java.util.concurrent.CompletableFuture;

/** A run in progress. Use it only on the scheduler's thread. */
public interface PipelineRun {

    /** Completes on the scheduler's thread when the run has ended with any result. Never completes exceptionally. */
    CompletableFuture<PipelineOutcome> done();

    /** Aborts the innermost steps, like the stop button in Jenkins. The run ends when those steps have ended. */
    void abort(String reason);
}
