package io.jenkins.plugins.greyrelease.step;

/** Thrown when a step rejects its arguments or its task before changing anything. The message lists all reasons. */
public class RefusedException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** @param message all the reasons, in whole sentences */
    public RefusedException(String message) {
        super(message);
    }
}
