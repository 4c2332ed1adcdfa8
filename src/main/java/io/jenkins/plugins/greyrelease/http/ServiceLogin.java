package io.jenkins.plugins.greyrelease.http;

import io.jenkins.plugins.greyrelease.runtime.AdvisedException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Optional;

/** Who to be at another system. Immutable; no secret is in {@link Object#toString}. */
public sealed interface ServiceLogin {

    /** The header {@code Authorization}; empty for nobody. */
    Optional<String> header();

    /** Nobody in particular. */
    record Anonymous() implements ServiceLogin {
        @Override
        public Optional<String> header() {
            return Optional.empty();
        }
    }

    /** A user or a robot account with its password. */
    record Basic(String user, String password) implements ServiceLogin {
        @Override
        public Optional<String> header() {
            String both = user + ":" + password;
            return Optional.of("Basic " + Base64.getEncoder().encodeToString(both.getBytes(StandardCharsets.UTF_8)));
        }

        @Override
        public String toString() {
            return "user " + user;
        }
    }

    /**
     * A token, without what stands around it in a file.
     *
     * @throws IllegalStateException if it cannot be one
     */
    record Bearer(String token) implements ServiceLogin {
        public Bearer {
            token = token.strip();
            if (!token.chars().allMatch(c -> c > ' ' && c < '\u007f')) {
                // who sends it would name it in the error
                throw new AdvisedException(
                        "the token has a blank, a line end or another character in it that no" + " token has",
                        "store it again");
            }
        }

        @Override
        public Optional<String> header() {
            return Optional.of("Bearer " + token);
        }

        @Override
        public String toString() {
            return "a token";
        }
    }

    /**
     * A token that only gets other tokens, such as {@code az acr login} writes for Docker. It is never sent with a
     * call.
     */
    record Refresh(String token) implements ServiceLogin {
        @Override
        public Optional<String> header() {
            return Optional.empty();
        }

        @Override
        public String toString() {
            return "a token for tokens";
        }
    }
}
