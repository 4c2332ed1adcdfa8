package io.jenkins.plugins.greyrelease.deploy;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Splits a stream at a separator, and writes each section to its own destination. */
final class SectionStream extends OutputStream {
    private final byte[] separator;
    private final List<OutputStream> sections;
    private int section;
    private int matched;

    /** @param separator a text whose first character does not occur in it again */
    SectionStream(String separator, List<OutputStream> sections) {
        this.separator = separator.getBytes(StandardCharsets.UTF_8);
        this.sections = sections;
    }

    @Override
    public synchronized void write(int value) throws IOException {
        if (matched > 0 && (byte) value != separator[matched]) {
            sections.get(section).write(separator, 0, matched);
            matched = 0;
        }
        if (isInLastSection() || (byte) value != separator[matched]) {
            sections.get(section).write(value);
        } else if (++matched == separator.length) {
            matched = 0;
            section++;
        }
    }

    synchronized boolean isInFirstSection() {
        return section == 0;
    }

    synchronized boolean isInLastSection() {
        return section == sections.size() - 1;
    }
}
