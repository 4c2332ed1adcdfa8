package io.jenkins.plugins.greyrelease.notify;

import hudson.Extension;
import java.time.Instant;
import java.util.Map;
import java.util.TreeMap;

/**
 * The format that {@code docs/notifications.md} describes: a {@link NoticeJson} body with a {@link Signature} header.
 */
@Extension
public final class SignedJson implements NoticeForm {
    /** The name of this format, which is the default. */
    public static final String NAME = "json";

    /** The header that names the event. */
    public static final String EVENT = "X-Grey-Release-Event";

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public NoticeRequest write(Notice notice, NoticeReceiver receiver, Instant at) {
        byte[] body = NoticeJson.body(notice);
        Map<String, String> headers = new TreeMap<>();
        headers.put("Content-Type", "application/json");
        headers.put(EVENT, notice.kind().word());
        headers.put(Signature.HEADER, Signature.of(receiver.secret(), at, body));
        receiver.login().header().ifPresent(value -> headers.put("Authorization", value));
        return new NoticeRequest(receiver.url(), headers, body);
    }
}
