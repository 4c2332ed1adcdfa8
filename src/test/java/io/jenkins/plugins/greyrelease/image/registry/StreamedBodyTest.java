package io.jenkins.plugins.greyrelease.image.registry;

import static org.assertj.core.api.Assertions.assertThat;

import io.jenkins.plugins.greyrelease.image.BlobReader;
import io.jenkins.plugins.greyrelease.image.Descriptor;
import io.jenkins.plugins.greyrelease.image.Digest;
import io.jenkins.plugins.greyrelease.image.StreamSource;
import io.jenkins.plugins.greyrelease.image.VerifiedBody;
import io.jenkins.plugins.greyrelease.simulator.registry.SentBody;
import java.io.ByteArrayInputStream;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Flow;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class StreamedBodyTest {
    private final byte[] content = content(1_000_000);
    private final Descriptor blob = Descriptor.of("", Digest.sha256(content), content.length);
    private final AtomicLong told = new AtomicLong();
    private final Deque<Runnable> asked = new ArrayDeque<>();

    private static byte[] content(int size) {
        byte[] bytes = new byte[size];
        new Random(7).nextBytes(bytes);
        return bytes;
    }

    /** A source whose reads complete only when the test runs them. */
    private VerifiedBody slow() {
        StreamSource source = new StreamSource(() -> new ByteArrayInputStream(content), Runnable::run);
        return new VerifiedBody(blob, from -> source.open(from).thenApply(reader -> new BlobReader() {
            @Override
            public CompletableFuture<ByteBuffer> next(int most) {
                CompletableFuture<ByteBuffer> later = new CompletableFuture<>();
                asked.add(() -> later.complete(reader.next(most).join()));
                return later;
            }

            @Override
            public void close() {
                reader.close();
            }
        }));
    }

    private StreamedBody body(VerifiedBody reading) {
        return new StreamedBody(reading, content.length, Runnable::run, told::addAndGet);
    }

    private void read() {
        while (!asked.isEmpty()) {
            asked.remove().run();
        }
    }

    @Test
    void aBlobOfManyPiecesIsSentWhole() {
        StreamedBody body = body(slow());
        CompletableFuture<byte[]> sent = SentBody.collect(Optional.of(body.publisher()));
        read();
        assertThat(sent)
                .isCompletedWithValueMatching(bytes -> Digest.sha256(bytes).equals(blob.digest()));
        assertThat(told).hasValue(content.length);
    }

    @Test
    void aSecondRequestBeginsWhenThePieceOfTheFirstHasCome() {
        StreamedBody body = body(slow());
        Flow.Subscription[] first = new Flow.Subscription[1];
        body.subscribe(new Flow.Subscriber<>() {
            @Override
            public void onSubscribe(Flow.Subscription subscription) {
                first[0] = subscription;
                subscription.request(2);
            }

            @Override
            public void onNext(ByteBuffer piece) {}

            @Override
            public void onError(Throwable failure) {}

            @Override
            public void onComplete() {}
        });
        assertThat(asked).hasSize(1);
        first[0].cancel();
        CompletableFuture<byte[]> second = SentBody.collect(Optional.of(body.publisher()));
        assertThat(asked).as("the source bears one call at a time").hasSize(1);
        read();
        assertThat(second)
                .isCompletedWithValueMatching(bytes -> Digest.sha256(bytes).equals(blob.digest()));
    }

    @Test
    void whoEndsItWaitsForThePieceThatIsBeingRead() {
        StreamedBody body = body(slow());
        SentBody.collect(Optional.of(body.publisher()));
        body.end();
        assertThat(body.idle()).isNotDone();
        read();
        assertThat(body.idle()).isCompleted();
        assertThat(told).hasValue(0);
    }
}
