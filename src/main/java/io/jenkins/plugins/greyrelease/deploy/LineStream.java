package io.jenkins.plugins.greyrelease.deploy;

import io.jenkins.plugins.greyrelease.runtime.LimitedBuffer;
import java.io.OutputStream;
import java.util.function.Consumer;

/** Passes on complete lines, so that the log can mask the secrets in them. */
final class LineStream extends OutputStream {
    private static final int MAX_LINE_BYTES = 1 << 20;

    private final Consumer<String> lines;
    private LimitedBuffer line = new LimitedBuffer(MAX_LINE_BYTES);

    LineStream(Consumer<String> lines) {
        this.lines = lines;
    }

    @Override
    public synchronized void write(int value) {
        if (value == '\n') {
            endLine();
        } else {
            line.write(value);
        }
    }

    @Override
    public synchronized void close() {
        if (!line.text().isEmpty()) {
            endLine();
        }
    }

    private void endLine() {
        // A truncated line could end in a part of a secret, which the log would not mask.
        lines.accept(
                line.isFull()
                        ? "(omitted a line of more than 1 MiB)"
                        : line.text().replaceFirst("\r$", ""));
        line = new LimitedBuffer(MAX_LINE_BYTES);
    }
}
