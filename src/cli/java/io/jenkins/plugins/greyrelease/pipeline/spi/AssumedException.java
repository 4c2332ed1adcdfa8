package io.jenkins.plugins.greyrelease.pipeline.spi;

/**
 * A placeholder for exception classes that exist only in Jenkins or a missing shared library. Only scripts throw it.
 */
public final class AssumedException extends RuntimeException {

    public AssumedException(String message) {
        super(message);
    }
}
