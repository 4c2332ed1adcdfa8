package io.jenkins.plugins.greyrelease.notify;

import io.jenkins.plugins.greyrelease.http.ServiceLogin;
import io.jenkins.plugins.greyrelease.runtime.Redaction;
import java.net.URI;
import java.util.List;

/**
 * Who is told, as it is configured.
 *
 * @param url without secrets: everybody may read it
 * @param secret for a signature; empty: none is configured
 * @param login a token, or user and password, wherever the receiver wants them: in a header, the address or the body
 * @param name of the notification in the configuration; empty: unknown
 */
public record NoticeReceiver(URI url, String secret, ServiceLogin login, String name) {
    /** A receiver without a name. */
    public NoticeReceiver(URI url, String secret, ServiceLogin login) {
        this(url, secret, login, "");
    }

    /** Takes its secrets out of what it answers. */
    Redaction redaction() {
        return Redaction.of(login.header().stream().toList()).and(List.of(secret));
    }

    @Override
    public String toString() {
        return String.valueOf(url);
    }
}
