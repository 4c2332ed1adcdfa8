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
 * Whether a registry has an image, as it itself answers: every manifest is read and its bytes are checked against the
 * digest, and every blob is asked for. What a replication says of itself counts for nothing.
 *
 * @param digest the image or list of images that was asked for
 * @param missing what the registry does not have of it, each in a few words; empty: it is whole
 */
public record ImageVerification(Digest digest, List<String> missing) {
    private static final int LOOKS = 8;

    public ImageVerification {
        missing = List.copyOf(missing);
    }

    /** Asks a registry. @return fails with {@link HttpFailure} where it does not answer */
    public static CompletableFuture<ImageVerification> of(Registry registry, String repository, Digest digest) {
        return of(registry, registry, repository, digest);
    }

    /**
     * As above.
     *
     * @param source has the same image: what a policy of the registry lets nobody read yet is read there
     */
    public static CompletableFuture<ImageVerification> of(
            Registry registry, Registry source, String repository, Digest digest) {
        return new Looking(registry, source, repository, new Limiter(LOOKS))
                .look(digest, "the image")
                .thenApply(missing -> new ImageVerification(digest, missing));
    }

    /** One look at all parts of an image. */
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
