package io.jenkins.plugins.greyrelease.kube.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.jenkins.plugins.greyrelease.simulator.VirtualTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ReadLimitTest {
    private final VirtualTime time = new VirtualTime();
    private final ReadLimit limit = new ReadLimit(time);
    private final List<Integer> sent = new ArrayList<>();

    @Test
    void aServerWithoutFairnessGetsFewReadsAtOnceAndTheRestInOrder() {
        submit(0, 30);
        assertThat(sent).hasSize(ReadLimit.UNSHARED);
        end(5, false);
        assertThat(sent).hasSize(ReadLimit.UNSHARED + 5);
        end(25, false);
        assertThat(sent).isEqualTo(IntStream.range(0, 30).boxed().toList());
    }

    @Test
    void aServerThatSharesItsTimeGetsManyFromItsFirstAnswerOn() {
        submit(0, 300);
        end(1, true);
        assertThat(sent).hasSize(ReadLimit.SHARED + 1);
    }

    @Test
    void aRefusalHoldsAllReadsForAsLongAsTheServerAsksAndHalvesTheirNumber() {
        submit(0, 1);
        end(1, true);
        sent.clear();
        submit(0, ReadLimit.SHARED);
        for (int i = 0; i < 20; i++) { // these requests were sent together, so the limit is halved only once
            limit.refused(Optional.of(Duration.ofSeconds(3)));
        }
        IntStream.range(0, ReadLimit.SHARED).forEach(each -> limit.ended());
        sent.clear();

        submit(0, ReadLimit.SHARED);
        time.advance(Duration.ofMillis(2999));
        assertThat(sent).isEmpty();
        time.advance(Duration.ofMillis(1));
        assertThat(sent).hasSize(ReadLimit.SHARED / 2);

        end(ReadLimit.SHARED / 2, true);
        sent.clear();
        submit(0, ReadLimit.SHARED);
        assertThat(sent).as("each answer allows a little more").hasSizeLessThan(ReadLimit.SHARED / 2 + 2);
    }

    @Test
    void aProxyThatAsksForMinutesHoldsOthersForSeconds() {
        limit.refused(Optional.of(Duration.ofMinutes(5)));
        submit(0, 1);
        time.advance(Duration.ofSeconds(10));
        assertThat(sent).hasSize(1);
    }

    @Test
    void readsThatFailAtOnceDoNotPileUp() {
        int many = 100_000;
        submit(0, ReadLimit.UNSHARED);
        IntStream.range(0, many)
                .forEach(each -> limit.submit(() -> {
                    sent.add(each);
                    limit.ended();
                }));
        limit.ended();
        assertThat(sent).hasSize(ReadLimit.UNSHARED + many);
    }

    private void submit(int first, int count) {
        IntStream.range(first, first + count).forEach(each -> limit.submit(() -> sent.add(each)));
    }

    private void end(int count, boolean shares) {
        for (int i = 0; i < count; i++) {
            limit.answered(shares);
            limit.ended();
        }
    }
}
