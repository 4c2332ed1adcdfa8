package io.jenkins.plugins.greyrelease.runtime;

/** An error whose message consists of a problem and advice, for readers who need only one of them. */
public interface HasAdvice {

    /** The message without the advice. */
    String problem();

    /** What to do; empty if nothing is known. */
    String advice();
}
