package io.jenkins.plugins.greyrelease.jenkins.release;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class FreezeOverridePermissionTest {

    @Test
    void everyUserWhoStartedTheRunNeedsThePermission() {
        assertThat(FreezeOverridePermission.problem(List.of("ann"), "ann"::equals))
                .isEmpty();
        assertThat(FreezeOverridePermission.problem(List.of("ann", "bob"), "ann"::equals)
                        .orElseThrow())
                .contains("Grey Release/OverrideFreeze", "User bob");
    }

    @Test
    void aRunThatNoUserStartedCannotOverride() {
        assertThat(FreezeOverridePermission.problem(List.of(), user -> true).orElseThrow())
                .contains("not started by a user");
    }
}
