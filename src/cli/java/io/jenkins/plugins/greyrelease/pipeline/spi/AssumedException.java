package io.jenkins.plugins.greyrelease.pipeline.spi;

/** Stands for exceptions that only a Jenkins or a shared library has: nothing throws it but a script. */
public final class AssumedException extends RuntimeException {

    /** As most exceptions are made. */
    public AssumedException(String message) {
        super(message);
    }
}
