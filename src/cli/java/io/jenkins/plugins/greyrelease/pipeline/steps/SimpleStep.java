package io.jenkins.plugins.greyrelease.pipeline.steps;

import io.jenkins.plugins.greyrelease.pipeline.spi.CallSpec;
import io.jenkins.plugins.greyrelease.pipeline.spi.StepBody;
import io.jenkins.plugins.greyrelease.pipeline.spi.StepContext;
import io.jenkins.plugins.greyrelease.pipeline.spi.StepHandler;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;

/** A step that is implemented by a single function. */
record SimpleStep(CallSpec spec, BiConsumer<StepContext, CallArguments> work) implements StepHandler {

    /** Creates a step that ends when its function returns, with the function's result as its value. */
    static SimpleStep of(CallSpec spec, BiFunction<StepContext, CallArguments, Object> work) {
        return new SimpleStep(spec, (context, args) -> context.succeed(work.apply(context, args)));
    }

    @Override
    public void start(StepContext context, Map<String, Object> args, StepBody body) {
        work.accept(context, new CallArguments(args, body));
    }
}
