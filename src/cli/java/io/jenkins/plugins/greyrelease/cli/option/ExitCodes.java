package io.jenkins.plugins.greyrelease.cli.option;

import io.jenkins.plugins.greyrelease.step.StepOutcome;

/** The exit codes of {@code grey}, as documented in {@code --help} and the manual. */
public final class ExitCodes {
    /** Success: the plan was computed, or the release finished in all clusters. */
    public static final int OK = 0;
    /**
     * The release or the Jenkinsfile failed. A failed release has either been rolled back, or has left some clusters on
     * the old version.
     */
    public static final int FAILED = 1;
    /** The input was invalid or the release was rejected. Nothing was changed. */
    public static final int BAD_INPUT = 2;
    /**
     * The release is still in progress or paused, or a cluster is unreachable. The command's output explains how to
     * continue.
     */
    public static final int OPEN = 3;
    /** A bug in {@code grey} itself. */
    public static final int BUG = 70;
    /** Stopped by a user, a rejected approval or a timeout. */
    public static final int ABORTED = 130;

    /** The line of {@code grey --help}. */
    public static final String SUMMARY = "Exit codes: 0 ok, 1 failed, 2 rejected, 3 not finished, 70 bug, 130 stopped";

    private ExitCodes() {}

    /** The exit code of a command that runs one step. */
    public static int of(StepOutcome outcome) {
        if (outcome.isOpen()) {
            return OPEN;
        }
        return of(outcome.status());
    }

    /** The exit code for the status of a step. */
    public static int of(StepOutcome.Status status) {
        return switch (status) {
            case SUCCESS -> OK;
            case UNSTABLE, FAILURE -> FAILED;
            case REFUSED -> BAD_INPUT;
            case OPEN -> OPEN;
            case ABORTED -> ABORTED;
        };
    }
}
