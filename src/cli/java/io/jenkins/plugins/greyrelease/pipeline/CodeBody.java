package io.jenkins.plugins.greyrelease.pipeline;

import io.jenkins.plugins.greyrelease.pipeline.spi.Position;
import io.jenkins.plugins.greyrelease.pipeline.spi.StepBody;
import java.util.concurrent.Callable;

/** The engine's representation of a block: code that throws a CPS invocation when called. */
record CodeBody(Callable<Object> code, Position position) implements StepBody {}
