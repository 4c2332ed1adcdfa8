package io.jenkins.plugins.greyrelease.extension;

/** Thrown if an extension is missing or broken. The message is shown to the user. */
public final class ExtensionException extends IllegalStateException {
    private static final long serialVersionUID = 1;

    ExtensionException(String message) {
        super(message);
    }

    ExtensionException(String message, Throwable cause) {
        super(message, cause);
    }
}
