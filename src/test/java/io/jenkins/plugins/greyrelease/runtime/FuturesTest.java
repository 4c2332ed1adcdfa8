package io.jenkins.plugins.greyrelease.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class FuturesTest {
    private final CompletableFuture<String> first = new CompletableFuture<>();
    private final CompletableFuture<String> second = new CompletableFuture<>();
    private final CompletableFuture<List<String>> both = Futures.all(List.of(first, second));

    @Test
    void resultsComeInTheOrderOfTheFutures() {
        second.complete("b");
        assertThat(both).isNotDone();
        first.complete("a");
        assertThat(both).isCompletedWithValue(List.of("a", "b"));
    }

    @Test
    void aFailureIsReportedAfterAllFuturesComplete() {
        first.completeExceptionally(new IllegalStateException("no answer"));
        assertThat(both).isNotDone();
        second.complete("b");
        assertThat(Causes.describe(catchThrowable(both::join))).isEqualTo("no answer");
        assertThat(Causes.describe(catchThrowable(both::get))).isEqualTo("no answer");
    }

    @Test
    void aFailureWithoutAMessageIsDescribedByItsClassName() {
        assertThat(Causes.describe(new IllegalStateException())).isEqualTo("IllegalStateException");
    }
}
