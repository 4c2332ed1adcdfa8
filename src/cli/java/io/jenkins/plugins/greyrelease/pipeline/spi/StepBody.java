package io.jenkins.plugins.greyrelease.pipeline.spi;

/**
 * A block of the Jenkinsfile that was passed to a step. It can be run any number of times with {@link StepContext#run}.
 */
public interface StepBody {

    /** The source position of the block, if known. */
    Position position();
}
