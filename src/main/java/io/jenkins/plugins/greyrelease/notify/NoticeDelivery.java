package io.jenkins.plugins.greyrelease.notify;

import io.jenkins.plugins.greyrelease.http.HttpCaller;
import io.jenkins.plugins.greyrelease.http.HttpFailure;
import io.jenkins.plugins.greyrelease.http.HttpFailure.Reason;
import io.jenkins.plugins.greyrelease.http.RetryPolicy;
import io.jenkins.plugins.greyrelease.http.RetryingClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/** Sends one notice to one destination. */
public final class NoticeDelivery {
    /** Six tries, in all at most eleven minutes: less than the quarter of an hour for which a signature is good. */
    static final RetryPolicy PATIENCE = new RetryPolicy(
            6, Duration.ofSeconds(1), Duration.ofMinutes(1), Duration.ofMinutes(2), Duration.ofSeconds(10));

    private NoticeDelivery() {}

    /**
     * Sends it; answers 429, 5xx, broken connections and silence are tried again, since receivers tell by the id what
     * they have had.
     *
     * @return fails with an {@link HttpFailure}
     */
    public static CompletableFuture<Void> send(Destination to, Notice notice) {
        return send(to, notice, to.client().repeating(PATIENCE));
    }

    /** As {@link #send}, but once: for people who wait for the answer. */
    public static CompletableFuture<Void> tried(Destination to, Notice notice) {
        return send(to, notice, to.client().repeating(PATIENCE.once()));
    }

    /** Those two are thrown with words for people; of others the message may be anything, a secret too. */
    private static String words(RuntimeException thrown) {
        return thrown instanceof IllegalStateException || thrown instanceof IllegalArgumentException
                ? thrown.getMessage()
                : "its secret or login cannot be read: " + thrown.getClass().getSimpleName();
    }

    private static CompletableFuture<Void> send(Destination to, Notice notice, RetryingClient client) {
        String system = "notification '" + to.name() + "'";
        String doing = "send " + notice.kind().word();
        try {
            NoticeForm form = to.form().get();
            NoticeReceiver receiver =
                    new NoticeReceiver(to.url(), to.secret().get(), to.login().get(), to.name());
            NoticeRequest written =
                    form.write(notice, receiver, client.scheduler().now());
            HttpRequest.Builder request =
                    HttpRequest.newBuilder(written.url()).POST(BodyPublishers.ofByteArray(written.body()));
            written.headers().forEach(request::header);
            HttpCaller caller = new HttpCaller(system, client).quiet();
            // what a form adds to an address may be a token, which a server might repeat
            return (written.url().equals(to.url()) ? caller : caller.quotingNothing())
                    .send(doing, request.build())
                    .thenAccept(reply -> form.refusal(reply.text()).ifPresent(why -> {
                        String words = receiver.redaction().apply(why);
                        throw new HttpFailure(system, doing, Reason.INVALID, reply.status(), words, "");
                    }));
        } catch (RuntimeException e) {
            // the secret cannot be had, or the login is none: whatever it is, those that follow are not to wait for
            // ever
            return CompletableFuture.failedFuture(new HttpFailure(system, doing, Reason.UNAUTHORIZED, 0, words(e), ""));
        }
    }
}
