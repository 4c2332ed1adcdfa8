package io.jenkins.plugins.greyrelease.jenkins.step;

import static org.assertj.core.api.Assertions.assertThat;

import io.jenkins.plugins.greyrelease.release.ReleaseHooks.Verdict;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

class StepBlockTest {
    private static final Map<String, String> FIRST = Map.of("GREY_BATCH", "1");
    private static final Map<String, String> SECOND = Map.of("GREY_BATCH", "2");
    private static final StepBlock.Starter DEFERRING = (environment, label, callback) -> null;

    private final FakeBodies bodies = new FakeBodies();
    private final StepBlock block = new StepBlock();

    @Test
    void successfulBlockPassesCheck() {
        CompletableFuture<Verdict> verdict = block.run(bodies, FIRST, "batch 1/2 gd9-a");
        assertThat(bodies.labels).containsExactly("batch 1/2 gd9-a");

        bodies.running().onSuccess(null, "anything");

        assertThat(verdict).isCompletedWithValue(new Verdict.Passed());
        assertThat(block.failure()).isEmpty();
    }

    @Test
    void deferredBlockStartsOnceAndGivesTheVerdict() {
        CompletableFuture<Verdict> verdict = block.run(DEFERRING, FIRST, "one");

        assertThat(block.startDeferred(bodies)).isTrue();
        assertThat(block.startDeferred(bodies)).isFalse();
        bodies.running().onSuccess(null, null);

        assertThat(bodies.labels).containsExactly("one");
        assertThat(verdict).isCompletedWithValue(new Verdict.Passed());
    }

    @Test
    void deferredBlockDoesNotStartAfterItsCheckWasCancelled() {
        block.run(DEFERRING, FIRST, "one").cancel(false);

        assertThat(block.startDeferred(bodies)).isFalse();
        assertThat(block.batch()).isEmpty();
    }

    @Test
    void deferredBlockThatCannotStartFailsTheCheck() {
        CompletableFuture<Verdict> verdict = block.run(DEFERRING, FIRST, "one");
        bodies.broken = true;

        assertThat(block.startDeferred(bodies)).isFalse();
        assertThat(verdict).isCompletedWithValue(new Verdict.Rejected("the run is gone"));
    }

    @Test
    void blockThatWasDeferredBeforeARestartIsRequestedAgain() {
        block.run(DEFERRING, FIRST, "one");
        StepBlock restarted = FakeBodies.copy(block);

        restarted.forgetDeferred();
        restarted.run(bodies, FIRST, "one");

        assertThat(bodies.labels).containsExactly("one");
    }

    @Test
    void throwingBlockFailsCheckAndKeepsException() {
        CompletableFuture<Verdict> verdict = block.run(bodies, FIRST, "one");

        bodies.running().onFailure(null, new IllegalStateException("too many errors"));

        assertThat(verdict).isCompletedWithValue(new Verdict.Rejected("too many errors"));
        assertThat(block.failure()).get().isInstanceOf(IllegalStateException.class);
    }

    @Test
    void cancelledCheckInterruptsBlockAndNextCheckWaitsForIt() {
        CompletableFuture<Verdict> first = block.run(bodies, FIRST, "one");
        first.cancel(false);
        assertThat(bodies.cancelled()).isEqualTo(1);

        CompletableFuture<Verdict> second = block.run(bodies, SECOND, "two");
        assertThat(bodies.labels).containsExactly("one");
        bodies.running().onFailure(null, new IllegalStateException("interrupted"));

        assertThat(bodies.labels).containsExactly("one", "two");
        assertThat(second).isNotDone();
        assertThat(block.failure()).as("nobody wanted the first any more").isEmpty();
    }

    @Test
    void blockStartedBeforeRestartIsJoinedNotRepeated() {
        block.run(bodies, FIRST, "one");
        StepBlock restored = FakeBodies.copy(block);

        CompletableFuture<Verdict> verdict = restored.run(bodies, FIRST, "one");
        FakeBodies.callbackOf(restored).onSuccess(null, null);

        assertThat(bodies.labels).containsExactly("one");
        assertThat(verdict).isCompletedWithValue(new Verdict.Passed());
    }

    @Test
    void blockStartedByOtherVersionWithOtherVariablesIsJoined() {
        Map<String, String> more = Map.of("GREY_BATCH", "1", "GREY_LATER", "x");
        for (List<Map<String, String>> versions : List.of(List.of(FIRST, more), List.of(more, FIRST))) {
            StepBlock before = new StepBlock();
            before.run(bodies, versions.get(0), "one");
            StepBlock running = FakeBodies.copy(before);
            assertThat(running.run(bodies, versions.get(1), "again")).isNotDone();
            assertThat(bodies.cancelled()).isZero();

            StepBlock ended = FakeBodies.copy(before);
            FakeBodies.callbackOf(ended).onSuccess(null, null);
            assertThat(ended.run(bodies, versions.get(1), "again")).isCompletedWithValue(new Verdict.Passed());
        }
        assertThat(bodies.labels).containsExactly("one", "one");
    }

    @Test
    void undeliveredVerdictIsDeliveredOnceOnRequest() {
        block.run(bodies, FIRST, "one");
        StepBlock restored = FakeBodies.copy(block);
        FakeBodies.callbackOf(restored).onFailure(null, new IllegalStateException("bad"));

        assertThat(restored.run(bodies, FIRST, "one")).isCompletedWithValue(new Verdict.Rejected("bad"));
        assertThat(restored.run(bodies, FIRST, "again"))
                .as("asked once more, it runs once more")
                .isNotDone();
        assertThat(bodies.labels).containsExactly("one", "again");
    }

    @Test
    void aCheckThatHasPassedIsNotRepeatedAfterARestartButOneThatHasFailedIs() {
        block.run(bodies, FIRST, "one");
        bodies.running().onSuccess(null, null);
        assertThat(FakeBodies.copy(block).run(bodies, FIRST, "again")).isCompletedWithValue(new Verdict.Passed());

        block.run(bodies, SECOND, "two");
        bodies.running().onFailure(null, new IllegalStateException("bad"));
        assertThat(FakeBodies.copy(block).run(bodies, SECOND, "resumed")).isNotDone();
        assertThat(bodies.labels).containsExactly("one", "two", "resumed");
    }

    @Test
    void blockIsJoinedIfAppWasScaledDuringRestart() {
        block.run(bodies, Map.of("GREY_BATCH", "1", "GREY_BATCHES", "2"), "one");
        FakeBodies.copy(block).run(bodies, Map.of("GREY_BATCH", "1", "GREY_BATCHES", "3"), "again");
        assertThat(bodies.cancelled()).isZero();
        assertThat(bodies.labels).containsExactly("one");
    }

    @Test
    void stepEndsOnlyWhenBlockIsIdle() {
        AtomicBoolean idle = new AtomicBoolean();
        block.run(bodies, FIRST, "one");

        block.whenIdle(() -> idle.set(true));
        assertThat(idle).isFalse();
        assertThat(bodies.cancelled()).isEqualTo(1);
        bodies.running().onFailure(null, new IllegalStateException("interrupted"));

        assertThat(idle).isTrue();
    }

    @Test
    void aBlockThatCannotBeStartedIsAFailedCheck() {
        bodies.broken = true;

        assertThat(block.run(bodies, FIRST, "one")).isCompletedExceptionally();
        bodies.broken = false;
        assertThat(block.run(bodies, FIRST, "one")).isNotDone();
    }
}
