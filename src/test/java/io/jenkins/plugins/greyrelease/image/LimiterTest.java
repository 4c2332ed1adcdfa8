package io.jenkins.plugins.greyrelease.image;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class LimiterTest {
    private final Limiter limiter = new Limiter(1);
    private final CompletableFuture<String> first = new CompletableFuture<>();
    private final CompletableFuture<String> second = new CompletableFuture<>();

    @Test
    void cancellingARunningTaskFailsItAndFreesThePermit() {
        CompletableFuture<String> running = limiter.run(() -> first);
        CompletableFuture<String> next = limiter.run(() -> second);
        running.completeExceptionally(new IllegalStateException("stopped by ada"));
        assertThat(first).isCompletedExceptionally();
        second.complete("done");
        assertThat(next).isCompletedWithValue("done");
    }

    @Test
    void cancelledQueuedTaskNeverStarts() {
        boolean[] started = {false};
        limiter.run(() -> first);
        CompletableFuture<String> waiting = limiter.run(() -> {
            started[0] = true;
            return second;
        });
        CompletableFuture<String> last = limiter.run(() -> CompletableFuture.completedFuture("last"));
        waiting.completeExceptionally(new IllegalStateException("stopped by ada"));
        first.complete("done");
        assertThat(started[0]).isFalse();
        assertThat(last).isCompletedWithValue("last");
    }
}
