package io.jenkins.plugins.greyrelease.deploy;

import io.jenkins.plugins.greyrelease.runtime.Causes;

/** A command did not succeed. The message is meant for users. */
public final class DeployException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final boolean mayStillRun;

    private DeployException(String message, boolean mayStillRun) {
        super(message);
        this.mayStillRun = mayStillRun;
    }

    /** The command never started, or has certainly ended. */
    public static DeployException failed(String message) {
        return new DeployException(message, false);
    }

    /** The connection to the command's machine was lost, so the command might still change the cluster. */
    public static DeployException lost(String message) {
        return new DeployException(message, true);
    }

    public static boolean mayStillRun(Throwable failure) {
        return Causes.of(failure) instanceof DeployException cause && cause.mayStillRun;
    }
}
