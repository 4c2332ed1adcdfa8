package io.jenkins.plugins.greyrelease.image.dockerfile;

import io.jenkins.plugins.greyrelease.http.HttpFailure;
import io.jenkins.plugins.greyrelease.image.Descriptor;
import io.jenkins.plugins.greyrelease.image.Registry;
import io.jenkins.plugins.greyrelease.image.build.BuildFailure;
import io.jenkins.plugins.greyrelease.runtime.Futures;
import io.jenkins.plugins.greyrelease.runtime.Scheduler;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * Finds an image that the builder has just pushed. A Harbor project may block pulls until the image has been scanned.
 */
record PushedImage(Registry registry, String repository, Scheduler scheduler, Consumer<String> log) {
    private static final Duration PAUSE = Duration.ofSeconds(10);
    private static final Duration LONGEST = Duration.ofMinutes(10);

    /** @return empty if the image does not exist; fails if it still cannot be pulled after ten minutes */
    CompletableFuture<Optional<Descriptor>> find(String digest) {
        return find(digest, scheduler.elapsed(), true);
    }

    private CompletableFuture<Optional<Descriptor>> find(String digest, Duration begun, boolean first) {
        return registry.resolve(repository, digest).exceptionallyCompose(failure -> {
            Optional<HttpFailure> barred = HttpFailure.in(failure).filter(HttpFailure::barred);
            if (barred.isEmpty()) {
                return CompletableFuture.failedFuture(failure);
            }
            String why = "nobody may pull " + repository + "@" + digest + " from registry " + registry.name() + " yet: "
                    + barred.get().answer();
            if (scheduler.elapsed().minus(begun).compareTo(LONGEST) > 0) {
                return CompletableFuture.failedFuture(
                        new BuildFailure(why + "; let the project scan images when they are"
                                + " pushed, or take this policy from it, and run it again"));
            }
            if (first) {
                log.accept(why + "; it is waited for");
            }
            CompletableFuture<Optional<Descriptor>> later = new CompletableFuture<>();
            scheduler.after(PAUSE, () -> Futures.pass(find(digest, begun, false), later));
            return later;
        });
    }
}
