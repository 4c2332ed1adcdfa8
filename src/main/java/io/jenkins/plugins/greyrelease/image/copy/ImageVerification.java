package io.jenkins.plugins.greyrelease.image.copy;

import io.jenkins.plugins.greyrelease.http.HttpFailure;
import io.jenkins.plugins.greyrelease.http.HttpFailure.Reason;
import io.jenkins.plugins.greyrelease.image.Descriptor;
import io.jenkins.plugins.greyrelease.image.Digest;
import io.jenkins.plugins.greyrelease.image.Limiter;
import io.jenkins.plugins.greyrelease.image.Manifest;
import io.jenkins.plugins.greyrelease.image.Registry;
import io.jenkins.plugins.greyrelease.runtime.Futures;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Verifies that a registry has a complete image. Every manifest is read and checked against its digest, and every blob
 * is checked for existence. The status that a replication reports is not trusted.
 *
 * @param digest of the requested image or index
 * @param missing a short description of each missing part; empty if the image is complete
 */
public record ImageVerification(Digest digest, List<String> missing) {
    private static final int LOOKS = 8;

    public ImageVerification {
        missing = List.copyOf(missing);
    }

    /**
     * Verifies an image in a registry.
     *
     * @return fails with {@link HttpFailure} if a request fails
     */
    public static CompletableFuture<ImageVerification> of(Registry registry, String repository, Digest digest) {
        return of(registry, registry, repository, digest);
    }

    /**
     * Verifies an image that a policy of the registry may prevent pulling.
     *
     * @param source has the same image; blocked manifests are read from it instead
     */
    public static CompletableFuture<ImageVerification> of(
            Registry registry, Registry source, String repository, Digest digest) {
        return new Looking(registry, source, repository, new Limiter(LOOKS))
                .look(digest, "the image")
                .thenApply(missing -> new ImageVerification(digest, missing));
    }

    /** One verification of all parts of an image. */
    private record Looking(Registry registry, Registry source, String repository, Limiter limiter) {

        CompletableFuture<List<String>> look(Digest digest, String what) {
            return limiter.run(() -> manifest(digest))
                    .thenCompose(read -> read.isEmpty()
                            ? CompletableFuture.completedFuture(List.of(what + " (" + digest + ")"))
                            : parts(read.get()));
        }

        private CompletableFuture<Optional<Manifest>> manifest(Digest digest) {
            return registry.manifest(repository, digest.toString())
                    .thenApply(Optional::of)
                    .exceptionallyCompose(failure -> {
                        HttpFailure refused = HttpFailure.in(failure).orElse(null);
                        if (refused != null && refused.reason() == Reason.NOT_FOUND) {
                            return CompletableFuture.completedFuture(Optional.empty());
                        }
                        return refused != null && refused.barred()
                                ? elsewhere(digest)
                                : CompletableFuture.failedFuture(failure);
                    });
        }

        private CompletableFuture<Optional<Manifest>> elsewhere(Digest digest) {
            return registry.stored(repository, digest.toString())
                    .thenCompose(found -> found.isEmpty()
                            ? CompletableFuture.completedFuture(Optional.empty())
                            : source.manifest(repository, digest.toString()).thenApply(Optional::of));
        }

        private CompletableFuture<List<String>> parts(Manifest manifest) {
            List<CompletableFuture<List<String>>> all = new ArrayList<>();
            for (Descriptor child : manifest.manifests()) {
                all.add(look(child.digest(), "its image for " + ImageTree.shown(child)));
            }
            for (Descriptor blob : manifest.blobs()) {
                if (!blob.elsewhere()) {
                    all.add(limiter.run(() -> registry.has(repository, blob.digest()))
                            .thenApply(there -> there ? List.of() : List.of("blob " + blob.digest())));
                }
            }
            return Futures.all(all)
                    .thenApply(missing -> missing.stream().flatMap(List::stream).toList());
        }
    }
}
