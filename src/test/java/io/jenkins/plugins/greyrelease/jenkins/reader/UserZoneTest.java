package io.jenkins.plugins.greyrelease.jenkins.reader;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.time.ZoneId;
import org.junit.jupiter.api.Test;

class UserZoneTest {
    private static final Instant WINTER = Instant.parse("2026-12-22T12:00:00Z");

    @Test
    void acceptsRegionAndLegacyZoneIds() {
        assertThat(UserZone.named("Asia/Shanghai")).isEqualTo(ZoneId.of("Asia/Shanghai"));
        assertThat(WINTER.atZone(UserZone.named("PST")).getHour()).isEqualTo(4);
    }

    @Test
    void unsetOrUnknownZoneFallsBackToControllerZone() {
        assertThat(UserZone.named("")).isEqualTo(ZoneId.systemDefault());
        assertThat(UserZone.named("Nowhere/City")).isEqualTo(ZoneId.systemDefault());
    }
}
