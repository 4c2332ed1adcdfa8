package io.jenkins.plugins.greyrelease.pipeline.spi;

/** The kind of evidence that an executed step provides. */
public enum Evidence {
    /** Executed against the simulation. */
    REAL,
    /** An external effect with an answer from the rehearsal file. */
    ANSWERED,
    /** An external effect that was assumed to succeed. */
    ASSUMED,
    /** A step that checks nothing, such as echo, stage or withEnv. */
    FLOW
}
