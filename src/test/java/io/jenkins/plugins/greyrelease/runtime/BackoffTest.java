package io.jenkins.plugins.greyrelease.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class BackoffTest {
    private static final Duration FIRST = Duration.ofMillis(200);
    private static final Duration MAX_DELAY = Duration.ofSeconds(30);

    private static Backoff withRandom(String random) {
        return new Backoff(length -> random, FIRST, MAX_DELAY);
    }

    @Test
    void delaysAreJitteredAndDoubleUpToTheMaximum() {
        Backoff shortest = withRandom("a000");
        Backoff longest = withRandom("azzz");
        assertThat(shortest.next()).isEqualTo(Duration.ofMillis(100));
        assertThat(shortest.next()).isEqualTo(Duration.ofMillis(200));
        assertThat(longest.next()).isEqualTo(Duration.ofMillis(200));
        assertThat(longest.next()).isEqualTo(Duration.ofMillis(400));
        for (int i = 0; i < 100; i++) {
            longest.next();
        }
        assertThat(longest.next()).isEqualTo(MAX_DELAY);
        assertThat(longest.failures()).isEqualTo(103);
    }

    @Test
    void retryAfterIsTheMinimumDelay() {
        assertThat(withRandom("azzz").next(Optional.of(Duration.ofSeconds(7)))).isEqualTo(Duration.ofSeconds(7));
        assertThat(withRandom("azzz").next(Optional.empty())).isEqualTo(FIRST);
    }

    @Test
    void resetRestoresTheInitialDelay() {
        Backoff backoff = withRandom("azzz");
        backoff.next();
        backoff.next();
        backoff.reset();
        assertThat(backoff.next()).isEqualTo(FIRST);
    }
}
