package io.jenkins.plugins.greyrelease.kube.client;

/** Thrown if cluster credentials are unusable. The message gives the reason and contains no secret. */
final class LoginException extends IllegalStateException {
    private static final long serialVersionUID = 1L;

    LoginException(String message) {
        super(message);
    }
}
