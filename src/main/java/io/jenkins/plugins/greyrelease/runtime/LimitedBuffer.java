package io.jenkins.plugins.greyrelease.runtime;

import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;

/** Keeps the first bytes and discards the rest, so that the program never blocks on a full pipe. */
public final class LimitedBuffer extends OutputStream {
    private final ByteArrayOutputStream kept = new ByteArrayOutputStream();
    private final int limit;

    public LimitedBuffer(int limit) {
        this.limit = limit;
    }

    @Override
    public void write(int value) {
        write(new byte[] {(byte) value}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) {
        kept.write(bytes, offset, Math.min(length, limit - kept.size()));
    }

    public String text() {
        return kept.toString(StandardCharsets.UTF_8);
    }

    public boolean isFull() {
        return kept.size() == limit;
    }

    public byte[] bytes() {
        return kept.toByteArray();
    }
}
