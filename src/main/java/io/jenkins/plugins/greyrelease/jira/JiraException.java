package io.jenkins.plugins.greyrelease.jira;

/**
 * Thrown when a ticket is not in the required state. The message is one human-readable sentence that gives the reason
 * and the remedy.
 */
public final class JiraException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** @param message one sentence, without secrets */
    public JiraException(String message) {
        super(message);
    }

    JiraException(String message, Throwable cause) {
        super(message, cause);
    }
}
