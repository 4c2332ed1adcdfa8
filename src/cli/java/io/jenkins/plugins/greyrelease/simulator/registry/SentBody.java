package io.jenkins.plugins.greyrelease.simulator.registry;

import java.io.ByteArrayOutputStream;
import java.net.http.HttpRequest.BodyPublisher;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Flow;

/** Collects the body of a request in memory. */
public final class SentBody implements Flow.Subscriber<ByteBuffer> {
    private final ByteArrayOutputStream received = new ByteArrayOutputStream();
    private final CompletableFuture<byte[]> result = new CompletableFuture<>();

    private SentBody() {}

    /** Returns the complete body. The future fails if the publisher fails. */
    public static CompletableFuture<byte[]> collect(Optional<BodyPublisher> body) {
        SentBody sent = new SentBody();
        if (body.isEmpty()) {
            return CompletableFuture.completedFuture(new byte[0]);
        }
        body.get().subscribe(sent);
        return sent.result;
    }

    @Override
    public void onSubscribe(Flow.Subscription subscription) {
        subscription.request(Long.MAX_VALUE);
    }

    @Override
    public void onNext(ByteBuffer chunk) {
        byte[] bytes = new byte[chunk.remaining()];
        chunk.get(bytes);
        received.writeBytes(bytes);
    }

    @Override
    public void onError(Throwable failure) {
        result.completeExceptionally(failure);
    }

    @Override
    public void onComplete() {
        result.complete(received.toByteArray());
    }
}
