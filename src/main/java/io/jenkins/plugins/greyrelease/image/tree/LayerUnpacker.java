package io.jenkins.plugins.greyrelease.image.tree;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * Decompresses a layer whose bytes arrive in chunks. The format is detected from the first bytes, because media types
 * are not always correct.
 */
final class LayerUnpacker implements AutoCloseable {
    private static final int MAGIC = 4;
    private static final int GZIP = 0x1f8b;

    private final TarHeaders headers;
    private final ByteArrayOutputStream first = new ByteArrayOutputStream();
    private Packing packing;

    /** A compression format of layers. */
    interface Packing extends AutoCloseable {
        void take(ByteBuffer bytes) throws IOException;

        /** Fails if the compressed data is incomplete. */
        default void end() throws IOException {}

        @Override
        default void close() {}
    }

    LayerUnpacker(TarHeaders headers) {
        this.headers = headers;
    }

    void take(ByteBuffer bytes) throws IOException {
        while (packing == null && bytes.hasRemaining()) {
            first.write(bytes.get());
            if (first.size() == MAGIC) {
                packing = packing(ByteBuffer.wrap(first.toByteArray()).getInt());
                packing.take(ByteBuffer.wrap(first.toByteArray()));
            }
        }
        if (packing != null) {
            packing.take(bytes);
        }
    }

    /** Fails if the layer is incomplete. */
    void end() throws IOException {
        headers.end();
        if (packing != null) {
            packing.end();
        }
    }

    private Packing packing(int magic) {
        if (magic >>> 16 == GZIP) {
            return new Gunzip(headers);
        }
        return Zstandard.startsWith(magic) ? new Zstandard(headers) : new Plain(headers);
    }

    @Override
    public void close() {
        if (packing != null) {
            packing.close();
        }
    }

    private record Plain(TarHeaders headers) implements Packing {
        @Override
        public void take(ByteBuffer bytes) throws IOException {
            headers.take(bytes);
        }
    }
}
