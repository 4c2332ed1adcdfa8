package io.jenkins.plugins.greyrelease.jenkins.config;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class FleetNamesTest {
    @Test
    void aRequestWithoutAFieldGetsNoNames() {
        assertThat(FleetNames.of(null, null)).isEmpty();
    }
}
