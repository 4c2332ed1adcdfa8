package io.jenkins.plugins.greyrelease.release.state;

import static org.assertj.core.api.Assertions.assertThat;

import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.api.Test;

class PauseLabelTest {

    @Property(tries = 200)
    void anyUserNameYieldsValidLabelThatRoundTrips(@ForAll String who, @ForAll PauseReason.Cause cause) {
        PauseReason pause = new PauseReason(cause, who);
        assertThat(pause.label()).hasSizeLessThanOrEqualTo(63).matches("[A-Za-z0-9]([A-Za-z0-9._-]*[A-Za-z0-9])?");
        assertThat(PauseReason.read(pause.label())).contains(pause);
    }

    @Test
    void emptyLabelIsNoPauseAndUnknownValueIsAUserPause() {
        assertThat(PauseReason.read("")).isEmpty();
        assertThat(PauseReason.read("by-hand").orElseThrow().describe()).isEqualTo("paused by by-hand");
        assertThat(PauseReason.failure("gd9-a", 2).describe())
                .isEqualTo("paused because of a failure in gd9-a, batch 2");
    }
}
