package io.jenkins.plugins.greyrelease.step.gate;

import static org.assertj.core.api.Assertions.assertThat;

import io.jenkins.plugins.greyrelease.metric.ClusterTraffic;
import io.jenkins.plugins.greyrelease.metric.ClusterTraffic.OldVersion;
import io.jenkins.plugins.greyrelease.release.TrafficPolicy;
import io.jenkins.plugins.greyrelease.step.gate.BatchTraffic.Split;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class BatchTrafficTest {
    private static final TrafficPolicy USERS = new TrafficPolicy(
            true, List.of(), List.of(), List.of(), "cookie uid", false, false, List.of(50, 100), 0, false, "", "");

    @Test
    void aShareOfUsersCountsAsLoad() {
        assertThat(Split.of(USERS, 1, 0.0).perPod(1, 10, Optional.empty()))
                .isEqualTo(new ClusterTraffic(OldVersion.SERVING, 0.5, 0.05, Optional.empty()));
    }

    @Test
    void theOldVersionIsIdleOnlyWithoutUsersAndWithoutWeight() {
        assertThat(Split.of(USERS, 1, 1.0).old()).isEqualTo(OldVersion.SERVING);
        assertThat(Split.of(USERS, 2, 0.0).old()).isEqualTo(OldVersion.UNKNOWN);
        assertThat(Split.of(USERS, 2, 1.0).old()).isEqualTo(OldVersion.IDLE);
    }

    @Test
    void withoutRoutesAllPodsHaveTheSameLoad() {
        assertThat(Split.of(TrafficPolicy.DEFAULT, 1, null).perPod(1, 3, Optional.empty()))
                .isEqualTo(new ClusterTraffic(OldVersion.SERVING, 0.25, 0.25, Optional.empty()));
    }
}
