package io.jenkins.plugins.greyrelease.simulator.controllers.hpa;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;

class LoadTraceTest {

    private static double at(LoadTrace trace, int seconds) {
        return trace.at(Duration.ofSeconds(seconds));
    }

    @Test
    void interpolatesBetweenPointsAndIsConstantOutside() {
        LoadTrace trace = LoadTrace.of(Map.of(Duration.ofSeconds(10), 1000.0, Duration.ofSeconds(70), 2000.0));

        assertThat(at(trace, 0)).isEqualTo(1000);
        assertThat(at(trace, 40)).isEqualTo(1500);
        assertThat(at(trace, 70)).isEqualTo(2000);
        assertThat(at(trace, 900)).isEqualTo(2000);
    }

    @Test
    void aFactorAppliesUntilTheNextFactor() {
        LoadTrace spike =
                LoadTrace.constant(500).times(3, Duration.ofSeconds(60)).times(1, Duration.ofSeconds(120));

        assertThat(at(spike, 59)).isEqualTo(500);
        assertThat(at(spike, 60)).isEqualTo(1500);
        assertThat(at(spike, 120)).isEqualTo(500);
    }
}
