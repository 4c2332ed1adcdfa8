package io.jenkins.plugins.greyrelease.runtime;

import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;

/** Extracts the underlying cause of a failed future. */
public final class Causes {
    private Causes() {}

    /** Unwraps any {@code CompletionException} or {@code ExecutionException}. */
    public static Throwable of(Throwable failure) {
        Throwable cause = failure;
        while ((cause instanceof CompletionException || cause instanceof ExecutionException)
                && cause.getCause() != null) {
            cause = cause.getCause();
        }
        return cause;
    }

    /** The message of the unwrapped cause, or its class name if it has no message. */
    public static String describe(Throwable failure) {
        Throwable cause = of(failure);
        return cause.getMessage() == null ? cause.getClass().getSimpleName() : cause.getMessage();
    }
}
