package io.jenkins.plugins.greyrelease.image;

import java.util.concurrent.CompletableFuture;

/** Opens a blob for reading, any number of times. */
@FunctionalInterface
public interface BlobSource {

    /** @param from the offset to start at, 0 or more */
    CompletableFuture<BlobReader> open(long from);
}
