package io.jenkins.plugins.greyrelease.pipeline;

import io.jenkins.plugins.greyrelease.pipeline.spi.Position;
import io.jenkins.plugins.greyrelease.pipeline.spi.StepBody;
import java.util.concurrent.Callable;

/** A block as the engine knows it: code that throws a CPS invocation when called. */
record CodeBody(Callable<Object> code, Position position) implements StepBody {}
