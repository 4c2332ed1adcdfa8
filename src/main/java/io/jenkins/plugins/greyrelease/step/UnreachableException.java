package io.jenkins.plugins.greyrelease.step;

/** A step changed nothing, because it needs data from a cluster or service that could not be reached. */
public final class UnreachableException extends RefusedException {
    private static final long serialVersionUID = 1L;

    public UnreachableException(String message) {
        super(message);
    }
}
