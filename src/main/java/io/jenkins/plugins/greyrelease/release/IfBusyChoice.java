package io.jenkins.plugins.greyrelease.release;

/** The options for handling another release that is in progress. */
public enum IfBusyChoice {
    REFUSE,
    SUPERSEDE,
    /** Resume the other release, whatever its version, and roll it back. */
    TAKE_BACK,
    /** As {@link #TAKE_BACK}, but only in the named clusters: the release has ended in the others. */
    TAKE_BACK_THERE
}
