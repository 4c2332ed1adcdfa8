package io.jenkins.plugins.greyrelease.pipeline.steps;

import io.jenkins.plugins.greyrelease.pipeline.spi.BodyResult;
import io.jenkins.plugins.greyrelease.pipeline.spi.StepBody;
import io.jenkins.plugins.greyrelease.pipeline.spi.StepContext;
import io.jenkins.plugins.greyrelease.pipeline.spi.StepScope;

/** Helpers that run the block of a step and propagate its result. */
final class Bodies {

    private Bodies() {}

    /** Ends the step with the block's result. */
    static void propagate(StepContext context, BodyResult result) {
        if (result.failure().isPresent()) {
            context.fail(result.failure().get());
        } else {
            context.succeed(result.value());
        }
    }

    /** Runs the block once in a scope and ends the step with its result. */
    static void once(StepContext context, StepBody body, StepScope scope) {
        context.run(body, scope, "", result -> propagate(context, result));
    }
}
