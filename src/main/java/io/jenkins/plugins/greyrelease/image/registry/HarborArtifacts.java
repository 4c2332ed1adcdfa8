package io.jenkins.plugins.greyrelease.image.registry;

import io.jenkins.plugins.greyrelease.http.HttpAnswer;
import io.jenkins.plugins.greyrelease.image.Digest;
import java.net.http.HttpRequest;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * What a Harbor has, by its own API. Its projects can bar images that are not scanned or signed yet; then nobody can
 * pull them, not even who has just pushed them, and this is the only way to know that they are there.
 */
public final class HarborArtifacts {
    private final RegistryRequests endpoint;

    HarborArtifacts(RegistryRequests endpoint) {
        this.endpoint = endpoint;
    }

    /** Where an artifact is below {@code /api/v2.0/}. Harbor wants the slashes of a repository encoded twice. */
    public static String path(String repository, String reference) {
        int slash = repository.indexOf('/');
        return "projects/" + repository.substring(0, Math.max(0, slash)) + "/repositories/"
                + repository.substring(slash + 1).replace("/", "%252F") + "/artifacts/" + reference;
    }

    /** What a tag or digest stands for; empty: nothing. */
    CompletableFuture<Optional<Digest>> digest(String repository, String reference) {
        HttpRequest.Builder request = HttpRequest.newBuilder(endpoint.root("api/v2.0/" + path(repository, reference)));
        return endpoint.sendAsAccount(
                        "ask Harbor for " + repository + " " + reference,
                        request,
                        status -> status == 200 || status == 404)
                .thenApply(answer -> answer.status() == 404 ? Optional.empty() : Optional.of(digest(answer)));
    }

    private static Digest digest(HttpAnswer answer) {
        String digest = answer.json().path("digest").asText();
        if (!Digest.is(digest)) {
            throw answer.unexpected("it names no digest");
        }
        return Digest.of(digest);
    }
}
