package io.jenkins.plugins.greyrelease.release.overview;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.jenkins.plugins.greyrelease.release.state.KubeCalls;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * Limits the polls for StatefulSets and DaemonSets. Most fleets release only Deployments, and many accounts are not
 * allowed to read the other kinds. Thread-safe.
 */
final class OptionalReads {
    private static final Duration AFTER_EMPTY = Duration.ofSeconds(10);
    private static final Duration AFTER_FORBIDDEN = Duration.ofMinutes(10);

    private final Supplier<Duration> clock;
    private final Map<List<Object>, Duration> notBefore = new ConcurrentHashMap<>();

    OptionalReads(Supplier<Duration> clock) {
        this.clock = clock;
    }

    /** Returns an instance for requests that are not repeated. */
    static OptionalReads once() {
        return new OptionalReads(() -> Duration.ZERO);
    }

    /**
     * Sends a request, unless the same request has recently found nothing or was forbidden.
     *
     * @param key identifies the request
     */
    CompletableFuture<List<HasMetadata>> read(
            List<Object> key, Supplier<CompletableFuture<List<HasMetadata>>> request) {
        if (notBefore.containsKey(key) && clock.get().compareTo(notBefore.get(key)) < 0) {
            return CompletableFuture.completedFuture(List.of());
        }
        return KubeCalls.ifPermitted(request.get()).thenApply(found -> {
            if (found.filter(each -> !each.isEmpty()).isEmpty()) {
                notBefore.put(key, clock.get().plus(found.isEmpty() ? AFTER_FORBIDDEN : AFTER_EMPTY));
            }
            return found.orElse(List.of());
        });
    }
}
