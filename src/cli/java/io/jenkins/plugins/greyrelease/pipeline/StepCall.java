package io.jenkins.plugins.greyrelease.pipeline;

import io.jenkins.plugins.greyrelease.pipeline.spi.StepHandler;

/** A request to run a step, which a script yields when it suspends. */
record StepCall(StepHandler handler, Object[] arguments) {}
