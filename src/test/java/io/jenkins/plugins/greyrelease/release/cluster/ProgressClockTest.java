package io.jenkins.plugins.greyrelease.release.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.jenkins.plugins.greyrelease.release.snapshot.AppSnapshot;
import io.jenkins.plugins.greyrelease.release.traffic.AppRoutes;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ProgressClockTest {
    private final ProgressClock progress = new ProgressClock();

    @BeforeEach
    void setUp() {
        progress.reset(Duration.ZERO);
        note(1, ready("old-a"), ready("old-b"));
    }

    private static Pod ready(String uid) {
        return new PodBuilder()
                .withNewMetadata()
                .withUid(uid)
                .endMetadata()
                .withNewStatus()
                .addNewCondition()
                .withType("Ready")
                .withStatus("True")
                .endCondition()
                .endStatus()
                .build();
    }

    private void note(int second, Pod... pods) {
        Duration now = Duration.ofSeconds(second);
        progress.note(
                new AppSnapshot(
                        Optional.empty(),
                        Optional.empty(),
                        List.of(),
                        List.of(pods),
                        Optional.empty(),
                        List.of(),
                        List.of(),
                        AppRoutes.NONE,
                        Set.of(),
                        now,
                        Duration.ZERO,
                        false,
                        "",
                        List.of()),
                now);
    }

    @Test
    void initiallyReadyPodsAreNotProgress() {
        note(2, ready("old-a"), ready("old-b"));
        assertThat(progress.at()).isZero();
    }

    @Test
    void newReadyPodIsProgressEvenIfAnotherIsRemoved() {
        note(2, ready("old-b"));
        assertThat(progress.at()).isZero();
        note(3, ready("old-b"), ready("new-a"));
        assertThat(progress.at()).isEqualTo(Duration.ofSeconds(3));
    }

    @Test
    void flappingPodIsProgressOnlyOnce() {
        note(2, ready("old-a"), ready("new-a"));
        note(3, ready("old-a"));
        note(4, ready("old-a"), ready("new-a"));
        assertThat(progress.at()).isEqualTo(Duration.ofSeconds(2));
    }
}
