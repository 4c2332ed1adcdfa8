package io.jenkins.plugins.greyrelease.image.registry;

import io.jenkins.plugins.greyrelease.http.HttpAnswer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses the upload progress that a registry reports. */
final class UploadRange {
    private static final Pattern RANGE = Pattern.compile("(bytes=)?0-(\\d{1,18})");

    private UploadRange() {}

    /**
     * The number of bytes that have arrived, from the {@code Range} header. Its end is inclusive: {@code 0-99} means
     * 100 bytes. {@code 0-0} counts as 0 bytes, because registries return it for a new upload, and a single byte is
     * never sent. With a {@code bytes=} prefix, the end is the byte count; Quay returns that form for a status request
     * (its {@code endpoints/v2/blob.py}).
     *
     * @param fallback the result if the header is missing or invalid
     */
    static long end(HttpAnswer reply, long fallback) {
        Matcher range = RANGE.matcher(reply.header("Range").orElse(""));
        if (!range.matches()) {
            return fallback;
        }
        long last = Long.parseLong(range.group(2));
        return last == 0 || range.group(1) != null ? last : last + 1;
    }

    /** The minimum chunk size in bytes. Some registries use storage that rejects small parts. */
    static int minChunkSize(HttpAnswer reply) {
        String text = reply.header("OCI-Chunk-Min-Length").orElse("");
        return text.matches("\\d{1,8}") ? Integer.parseInt(text) : 0;
    }
}
