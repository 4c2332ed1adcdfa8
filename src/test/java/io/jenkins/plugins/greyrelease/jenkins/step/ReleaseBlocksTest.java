package io.jenkins.plugins.greyrelease.jenkins.step;

import static org.assertj.core.api.Assertions.assertThat;

import io.jenkins.plugins.greyrelease.step.EnclosingBatch;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ReleaseBlocksTest {
    private final FakeBodies bodies = new FakeBodies();
    private final Object run = new Object();

    private StepBlock running(String release) {
        StepBlock block = new StepBlock();
        block.run(bodies, Map.of("GREY_RELEASE", release, "GREY_BATCH", "2", "GREY_CLUSTER", "a b"), "batch 2");
        return block;
    }

    @Test
    void aStepFindsTheInnermostReleaseAroundItInItsOwnRun() {
        StepBlock outer = running("outer");
        StepBlock inner = running("inner");
        ReleaseBlocks.add(run, "3", outer);
        ReleaseBlocks.add(run, "7", inner);

        assertThat(ReleaseBlocks.around(run, List.of("8", "7", "4", "3", "2"))).isEqualTo(inner.batch());
        assertThat(ReleaseBlocks.around(run, List.of("4", "3", "2"))).isEqualTo(outer.batch());
        assertThat(ReleaseBlocks.around(run, List.of("12", "2")))
                .as("a parallel branch")
                .isEmpty();
        assertThat(ReleaseBlocks.around(new Object(), List.of("4", "3")))
                .as("another run")
                .isEmpty();
        assertThat(inner.batch()).isNotEqualTo(outer.batch());
    }

    @Test
    void deserializedBlockKeepsItsBatchUntilItEnds() {
        StepBlock stored = FakeBodies.copy(running("x7f2a"));
        ReleaseBlocks.add(run, "3", stored);

        EnclosingBatch batch = ReleaseBlocks.around(run, List.of("3")).orElseThrow();
        assertThat(batch.release()).isEqualTo("x7f2a");
        assertThat(batch.batch()).isEqualTo(2);
        assertThat(batch.clusters()).containsExactly("a", "b");

        FakeBodies.callbackOf(stored).onSuccess(null, null);
        assertThat(ReleaseBlocks.around(run, List.of("3"))).isEmpty();
    }
}
