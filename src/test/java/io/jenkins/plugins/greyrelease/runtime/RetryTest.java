package io.jenkins.plugins.greyrelease.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.jenkins.plugins.greyrelease.simulator.VirtualTime;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class RetryTest {
    private final VirtualTime time = new VirtualTime();
    private final Retry retry = new Retry(time, 3, Duration.ofSeconds(2), IOException.class::isInstance);
    private final List<Duration> calls = new ArrayList<>();

    private CompletableFuture<String> call(int failures, Exception failure) {
        CompletableFuture<String> end = retry.call(() -> {
            calls.add(time.elapsed());
            return calls.size() <= failures
                    ? CompletableFuture.failedFuture(failure)
                    : CompletableFuture.completedFuture("done");
        });
        time.advance(Duration.ofMinutes(1));
        return end;
    }

    @Test
    void retriesAfterAPauseUntilTheCallSucceeds() {
        assertThat(call(2, new IOException("cut"))).isCompletedWithValue("done");
        assertThat(calls).containsExactly(Duration.ZERO, Duration.ofSeconds(2), Duration.ofSeconds(4));
    }

    @Test
    void failsWithTheLastAttemptsException() {
        assertThat(call(3, new IOException("cut")))
                .isCompletedExceptionally()
                .failsWithin(Duration.ZERO)
                .withThrowableThat()
                .withMessageContaining("cut");
        assertThat(calls).hasSize(3);
    }

    @Test
    void permanentFailuresAreNotRetried() {
        assertThat(call(1, new IllegalStateException("refused"))).isCompletedExceptionally();
        assertThat(calls).hasSize(1);
    }
}
