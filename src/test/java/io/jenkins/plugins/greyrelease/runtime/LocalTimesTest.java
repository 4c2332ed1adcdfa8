package io.jenkins.plugins.greyrelease.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.ZoneId;
import org.junit.jupiter.api.Test;

class LocalTimesTest {
    @Test
    void timestampsAreConvertedToTheGivenZone() {
        assertThat(LocalTimes.in(
                        ZoneId.of("Asia/Shanghai"), "begun by bob at 2026-12-23T17:23:12.5Z, image cart:2026-12-23"))
                .isEqualTo("begun by bob at 2026-12-24 01:23:12, image cart:2026-12-23");
    }

    @Test
    void aTimestampWithoutSecondsIsConvertedAndAnImpossibleOneIsKept() {
        assertThat(LocalTimes.in(ZoneId.of("Asia/Shanghai"), "2026-12-23T17:23Z 2026-13-40T17:23:12Z"))
                .isEqualTo("2026-12-24 01:23:00 2026-13-40T17:23:12Z");
    }
}
