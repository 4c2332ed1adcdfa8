package io.jenkins.plugins.greyrelease.pipeline.spi;

import java.util.Map;

/** A step that Jenkinsfiles can call. Stateless: one handler serves all calls. */
public interface StepHandler {

    /** The step's name and parameters. */
    CallSpec spec();

    /**
     * Starts one call without blocking. The handler ends the call through the context, immediately or later.
     *
     * @param args validated against the spec; plain strings, numbers, booleans, lists and maps, and blocks as
     *     {@link StepBody}
     * @param body the trailing block, or null
     * @throws RuntimeException to fail the step
     */
    void start(StepContext context, Map<String, Object> args, StepBody body);

    default String name() {
        return spec().name();
    }
}
