package io.jenkins.plugins.greyrelease.jenkins.stage;

import static org.assertj.core.api.Assertions.assertThat;

import hudson.AbortException;
import hudson.model.Result;
import io.jenkins.plugins.greyrelease.release.ReleaseEvent;
import io.jenkins.plugins.greyrelease.release.ReleaseEvent.Kind;
import io.jenkins.plugins.greyrelease.release.ReleaseResult.Outcome;
import io.jenkins.plugins.greyrelease.runtime.Message;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jenkinsci.plugins.workflow.steps.FlowInterruptedException;
import org.junit.jupiter.api.Test;

class ReleaseStagesTest {
    private final FakePipeline pipeline = new FakePipeline();
    private final ReleaseStages stages = pipeline.stages;
    private final Throwable abort = new FlowInterruptedException(Result.ABORTED, true);

    @Test
    void eachBatchHasAStageWithItsLines() {
        stages.log("plan");
        event(Kind.BATCH_STARTED, "a", 1, "start 1");
        pipeline.run();
        assertThat(pipeline.name).isEqualTo("a: batch 1");
        stages.log("scaling");
        assertThat(pipeline.lines()).containsExactly("start 1", "scaling");

        pass("a", 1);
        event(Kind.BATCH_STARTED, "a", 2, "start 2");
        pass("a", 2);
        end(Outcome.RELEASED, new Ending("result", null, null));

        assertThat(pipeline.finished)
                .containsExactly(
                        "cart: preflight [plan]",
                        "a: batch 1/2 [start 1, scaling, passed]",
                        "a: batch 2/2 [start 2, passed]",
                        "cart: result [ended]");
        assertThat(pipeline.release.value).isEqualTo("result");
        assertThat(pipeline.release.lines).isEmpty();
        assertThat(pipeline.isMarkedFailed).isFalse();
        assertThat(pipeline.stops).isEmpty();
    }

    @Test
    void failedBatchShowsTheReasonAndTheStepThrowsTheOriginalException() {
        Throwable thrown = new IllegalStateException("token 123 was rejected");
        event(Kind.BATCH_STARTED, "a", 1, "start");
        check("a", 1);
        pipeline.endCheck();
        event(Kind.CHECK_FAILED, "a", 1, "boom");
        event(Kind.ROLLING_BACK, null, 0, "reason");
        stages.log("restoring");
        end(Outcome.ROLLED_BACK, Ending.failed(thrown));

        assertThat(pipeline.finished)
                .endsWith(
                        "a: batch 1/2 [start, boom, reason] failed",
                        "cart: rollback [restoring]",
                        "cart: result [ended] failed");
        assertThat(pipeline.lastError).hasMessageNotContaining("123");
        assertThat(pipeline.release.failure).isSameAs(thrown);
        assertThat(pipeline.isMarkedFailed).isTrue();
        assertThat(pipeline.stops).isEmpty();
    }

    @Test
    void incompleteRollbackFailsItsStage() {
        event(Kind.BATCH_STARTED, "a", 1, "start");
        event(Kind.ROLLING_BACK, null, 0, "reason");
        end(Outcome.OPEN, Ending.failed(new AbortException("unreachable")));

        assertThat(pipeline.finished).contains("cart: rollback [] failed");
    }

    @Test
    void batchWithoutVerdictFailsIfTheReleaseIsLeftUnfinished() {
        event(Kind.BATCH_STARTED, "a", 1, "start");
        end(Outcome.OPEN, Ending.failed(new AbortException("paused")));

        assertThat(pipeline.finished).contains("a: batch 1 [start] failed");
    }

    @Test
    void rejectionThatWasNotLoggedIsTheErrorOfPreflight() {
        Throwable rejection = new AbortException("unknown parameter");
        stages.end(Ending.failed(rejection));
        pipeline.run();

        assertThat(pipeline.finished).containsExactly("cart: preflight [] failed");
        assertThat(pipeline.lastError).isSameAs(rejection);
        assertThat(pipeline.release.failure).isSameAs(rejection);
    }

    @Test
    void partialReleaseHasAnUnstableResult() {
        event(Kind.BATCH_STARTED, "a", 1, "start");
        end(Outcome.PARTLY, new Ending("result", null, "b was skipped"));

        assertThat(pipeline.finished).endsWith("cart: result [ended] unstable");
        assertThat(pipeline.release.value).isEqualTo("result");
    }

    @Test
    void linesDuringACheckAreNotDelayed() {
        event(Kind.BATCH_STARTED, "a", 1, "start");
        check("a", 1);
        stages.log("paused by alice");

        assertThat(pipeline.release.lines).containsExactly("paused by alice");
    }

    @Test
    void clustersOfOneWaveShareAStage() {
        List.of("a", "b", "c", "d", "e").forEach(cluster -> event(Kind.BATCH_STARTED, cluster, 1, cluster));
        pipeline.run();

        assertThat(pipeline.name).isEqualTo("a, b, c and 2 more: batch 1");
    }

    @Test
    void independentClustersHaveOneStageForEachCheck() {
        event(Kind.BATCH_STARTED, "a", 1, "a1");
        event(Kind.BATCH_STARTED, "b", 1, "b1");
        pass("b", 1);
        event(Kind.BATCH_STARTED, "b", 2, "b2");
        pass("a", 1);
        event(Kind.BATCH_STARTED, "a", 2, "a2");
        event(Kind.CHECK_FAILED, "b", 2, "not ready");
        event(Kind.ROLLING_BACK, null, 0, "reason");
        pipeline.run();

        assertThat(pipeline.finished)
                .endsWith(
                        "b: batch 1/2 [a1, b1, passed]",
                        "a: batch 1/2 [b2, passed]",
                        "b: batch 2 [a2, not ready, reason] failed");
    }

    @Test
    void interruptionBetweenTwoStepsAbortsTheReleaseAndTheStagesContinue() {
        event(Kind.BATCH_STARTED, "a", 1, "start");
        check("a", 1);
        pipeline.endCheck();
        pipeline.endStage(abort);
        assertThat(pipeline.stops).containsExactly(abort);
        assertThat(pipeline.release.isDone).isFalse();

        event(Kind.ROLLING_BACK, null, 0, "reason");
        end(Outcome.ROLLED_BACK, Ending.failed(abort));

        assertThat(pipeline.finished).endsWith("cart: rollback []", "cart: result [ended] failed");
        assertThat(pipeline.release.failure).isSameAs(abort);
    }

    @Test
    void forcedTerminationEndsTheStepAtOnce() {
        pipeline.run();
        pipeline.endStage(abort);
        stages.log("restoring");

        assertThat(pipeline.stops).containsExactly(abort);
        assertThat(pipeline.release.failure).isSameAs(abort);
        assertThat(pipeline.release.lines).containsExactly("restoring");
    }

    @Test
    void interruptionAfterASuccessfulReleaseIsNotLost() {
        stages.end(new Ending("result", null, null));
        pipeline.stop(abort);
        pipeline.run();

        assertThat(pipeline.release.failure).isSameAs(abort);
    }

    @Test
    void resumingDoesNotOpenASecondStage() {
        pipeline.run();
        stages.log("plan");
        stages.open();
        pipeline.run();

        assertThat(pipeline.lines()).containsExactly("plan");
    }

    private void event(Kind kind, String cluster, int batch, String line) {
        stages.log(new ReleaseEvent(Instant.EPOCH, kind, Optional.ofNullable(cluster), batch, line), line);
    }

    private void check(String cluster, int batch) {
        stages.requestCheck(Map.of("GREY_CLUSTER", cluster, "GREY_BATCH", "" + batch, "GREY_BATCHES", "2"));
        pipeline.run();
    }

    private void pass(String cluster, int batch) {
        check(cluster, batch);
        pipeline.endCheck();
        event(Kind.CHECK_PASSED, cluster, batch, "passed");
    }

    private void end(Outcome outcome, Ending ending) {
        stages.log(
                new ReleaseEvent(Instant.EPOCH, Kind.ENDED, Optional.empty(), 0, Message.plain("ended"), outcome.id()),
                "ended");
        stages.end(ending);
        pipeline.run();
    }
}
