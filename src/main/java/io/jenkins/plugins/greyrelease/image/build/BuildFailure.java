package io.jenkins.plugins.greyrelease.image.build;

/** An image cannot be built as requested. The message gives the reason and a remedy. */
public final class BuildFailure extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** @param message for the user: the action, its object, the problem and a remedy */
    public BuildFailure(String message) {
        super(message);
    }
}
