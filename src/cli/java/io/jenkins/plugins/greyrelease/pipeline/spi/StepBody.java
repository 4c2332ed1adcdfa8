package io.jenkins.plugins.greyrelease.pipeline.spi;

/** A block of the Jenkinsfile that was handed to a step; run with {@link StepContext#run}, any number of times. */
public interface StepBody {

    /** Where the block was written, if that is known. */
    Position position();
}
