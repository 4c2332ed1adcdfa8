package io.jenkins.plugins.greyrelease.sonar;

/**
 * Thrown when a quality gate cannot be obtained. The message gives the user the cause and the remedy in one sentence.
 */
public final class SonarException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** @param message one sentence, without secrets */
    public SonarException(String message) {
        super(message);
    }

    SonarException(String message, Throwable cause) {
        super(message, cause);
    }
}
