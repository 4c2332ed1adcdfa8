package io.jenkins.plugins.greyrelease.pipeline.spi;

/** A block that is running. */
public interface BodyRun {

    /**
     * Stops the innermost steps. The outcome is reported as usual once they have stopped. Does nothing if the block has
     * ended.
     */
    void cancel(Interruption interruption);

    /** Abandons the block without waiting for it. None of its code runs any more, and its outcome is not reported. */
    void kill();
}
