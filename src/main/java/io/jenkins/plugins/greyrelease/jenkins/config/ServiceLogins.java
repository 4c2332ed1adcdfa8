package io.jenkins.plugins.greyrelease.jenkins.config;

import com.cloudbees.plugins.credentials.common.StandardCredentials;
import com.cloudbees.plugins.credentials.common.StandardUsernamePasswordCredentials;
import io.jenkins.plugins.greyrelease.http.ServiceLogin;
import io.jenkins.plugins.greyrelease.runtime.AdvisedException;
import java.util.Optional;
import java.util.function.Function;
import org.jenkinsci.plugins.plaincredentials.StringCredentials;

/**
 * Supplies logins for registries, Jira, SonarQube and webhooks from Jenkins' present credentials. Problems are an
 * {@link IllegalStateException} with one sentence and without secrets.
 */
final class ServiceLogins {
    private static final String CHOOSE = "choose others on the system page, under Grey Release";

    private final Function<String, Optional<StandardCredentials>> kept;

    /** @param kept finds credentials by id */
    ServiceLogins(Function<String, Optional<StandardCredentials>> kept) {
        this.kept = kept;
    }

    /** The present login. May block: credentials may be stored outside of Jenkins. */
    ServiceLogin of(String id) {
        return of(id, "are neither a token (secret text) nor user and password");
    }

    /** @param wrong what is wrong with credentials of another type, for the message */
    ServiceLogin of(String id, String wrong) {
        StandardCredentials credentials = credentials(id);
        if (credentials instanceof StringCredentials token) {
            return new ServiceLogin.Bearer(token.getSecret().getPlainText());
        } else if (credentials instanceof StandardUsernamePasswordCredentials user) {
            return new ServiceLogin.Basic(user.getUsername(), user.getPassword().getPlainText());
        }
        throw new AdvisedException("the credentials '" + id + "' " + wrong, CHOOSE);
    }

    /** A secret text. */
    String secret(String id) {
        if (credentials(id) instanceof StringCredentials secret) {
            return secret.getSecret().getPlainText();
        }
        throw new AdvisedException("the credentials '" + id + "' are no secret text", CHOOSE);
    }

    private StandardCredentials credentials(String id) {
        return kept.apply(id)
                .orElseThrow(() -> new AdvisedException(
                        "there are no credentials '" + id
                                + "' that Jenkins itself may use: they were deleted, or belong to a folder or a user",
                        CHOOSE));
    }
}
