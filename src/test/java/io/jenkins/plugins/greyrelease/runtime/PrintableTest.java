package io.jenkins.plugins.greyrelease.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class PrintableTest {

    @Test
    void terminalControlSequencesAreRemoved() {
        assertThat(Printable.text("\u001b[31mred\u001b[0m, \u001b[2J\u001b[1;1Hgone\r\n\tand on"))
                .isEqualTo("red, gone\n\tand on");
        assertThat(Printable.text("\u001b]0;title\u0007 \u009b2J \u0000\u007f"))
                .isEqualTo("\uFFFD]0;title\uFFFD \uFFFD2J \uFFFD\uFFFD");
        assertThat(Printable.text("华南 ✓ café")).isEqualTo("华南 ✓ café");
    }

    @Test
    void continuationLinesAreIndented() {
        assertThat(Printable.entry("pod says no\n[gd9-a] ann said yes"))
                .isEqualTo("pod says no\n    [gd9-a] ann said yes");
    }
}
