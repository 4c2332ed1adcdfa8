package io.jenkins.plugins.greyrelease.image.build;

import io.jenkins.plugins.greyrelease.image.Descriptor;
import io.jenkins.plugins.greyrelease.image.Digest;
import io.jenkins.plugins.greyrelease.image.Manifest;
import io.jenkins.plugins.greyrelease.image.Registry;
import io.jenkins.plugins.greyrelease.runtime.Json;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * What an image says of its base, in the annotations and labels of the OCI image specification: {@code buildImage}
 * writes them, and other tools do.
 *
 * @param image the image itself
 * @param base digest of the base; empty: it says nothing
 * @param name of the base as it was named; empty: it says nothing
 */
public record BaseLabels(Digest image, Optional<Digest> base, Optional<String> name) {
    private static final String DOCKER_CONFIG = "application/vnd.docker.container.image.v1+json";

    /**
     * Asks an image: its annotations; of a list, those of its first platform, too; then the labels of the
     * configuration.
     *
     * @param reference tag or digest
     * @return fails with {@link io.jenkins.plugins.greyrelease.http.HttpFailure}, or a {@link BuildFailure} if the
     *     registry has something else than it says
     */
    public static CompletableFuture<BaseLabels> read(Registry registry, String repository, String reference) {
        return registry.manifest(repository, reference)
                .thenCompose(manifest -> said(registry, repository, manifest, ImageLabels.BASE_DIGEST)
                        .thenApply(texts -> of(manifest.digest(), texts)));
    }

    /**
     * Asks an image for one annotation or label, in the same way.
     *
     * @return empty if it has none
     */
    public static CompletableFuture<Optional<String>> label(
            Registry registry, String repository, String reference, String key) {
        return registry.manifest(repository, reference)
                .thenCompose(manifest -> said(registry, repository, manifest, key))
                .thenApply(texts -> Optional.ofNullable(texts.get(key)).filter(text -> !text.isBlank()));
    }

    private static BaseLabels of(Digest image, Map<String, String> texts) {
        return new BaseLabels(
                image,
                Optional.ofNullable(texts.get(ImageLabels.BASE_DIGEST))
                        .filter(Digest::is)
                        .map(Digest::of),
                Optional.ofNullable(texts.get(ImageLabels.BASE_NAME)).filter(text -> !text.isBlank()));
    }

    private static CompletableFuture<Map<String, String>> said(
            Registry registry, String repository, Manifest manifest, String wanted) {
        if (manifest.annotations().containsKey(wanted)) {
            return CompletableFuture.completedFuture(manifest.annotations());
        }
        if (manifest.isIndex()) {
            // attestations are entries of a list without a platform of their own
            Optional<Descriptor> first = manifest.manifests().stream()
                    .filter(each -> each.platform()
                            .filter(platform -> !platform.os().equals("unknown"))
                            .isPresent())
                    .findFirst();
            return first.isEmpty()
                    ? CompletableFuture.completedFuture(Map.of())
                    : registry.manifest(repository, first.get().digest().toString())
                            .thenCompose(each -> said(registry, repository, each, wanted));
        }
        if (manifest.blobs().isEmpty() || !isConfig(manifest.blobs().get(0))) {
            return CompletableFuture.completedFuture(Map.of());
        }
        return JsonBytes.read(registry, repository, manifest.blobs().get(0)).thenApply(BaseLabels::labels);
    }

    /** What else is kept in registries, such as charts, has a configuration of its own kind. */
    private static boolean isConfig(Descriptor blob) {
        return blob.mediaType().equals(ImageAssembly.CONFIG) || blob.mediaType().equals(DOCKER_CONFIG);
    }

    private static Map<String, String> labels(byte[] config) {
        try {
            return Json.textFields(Json.readTree(config).at("/config/Labels"));
        } catch (IOException e) {
            throw new BuildFailure("the configuration of the image is no JSON: " + e.getMessage());
        }
    }
}
