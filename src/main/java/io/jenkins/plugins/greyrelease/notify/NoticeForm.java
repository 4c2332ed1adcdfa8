package io.jenkins.plugins.greyrelease.notify;

import io.jenkins.plugins.greyrelease.extension.NamedExtension;
import java.time.Instant;
import java.util.Optional;

/** Extension point for the message format of a type of notification receiver. */
public interface NoticeForm extends NamedExtension {

    /**
     * Builds the {@code POST} request for a notification. Retries send the same request again.
     *
     * @param at the time of signing
     * @throws IllegalStateException with a user-facing message if the request cannot be built, for example without a
     *     secret
     */
    NoticeRequest write(Notice notice, NoticeReceiver receiver, Instant at);

    /**
     * Returns the reason why the receiver rejected a notification despite a 2xx status, or empty if it accepted the
     * notification.
     *
     * @param answer the response body
     */
    default Optional<String> refusal(String answer) {
        return Optional.empty();
    }
}
