package io.jenkins.plugins.greyrelease.image.survey;

import io.jenkins.plugins.greyrelease.http.HttpFailure;
import io.jenkins.plugins.greyrelease.http.HttpFailure.Reason;
import io.jenkins.plugins.greyrelease.image.Limiter;
import io.jenkins.plugins.greyrelease.image.Registries;
import io.jenkins.plugins.greyrelease.runtime.Scheduler;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Queries registries with limited concurrency. Once a registry is unreachable, it is not queried again, because each of
 * hundreds of images would wait for the timeout.
 *
 * <p>Thread-safe.
 */
final class RegistryQueries {
    private static final int AT_ONCE = 8;
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    private final Scheduler scheduler;
    private final Limiter limiter = new Limiter(AT_ONCE);
    private final Map<String, String> silent = new TreeMap<>();

    RegistryQueries(Scheduler scheduler) {
        this.scheduler = scheduler;
    }

    /** The registry is unreachable or has rejected the credentials. */
    static final class SilentException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        SilentException(String registry) {
            super("registry " + registry + " did not answer");
        }
    }

    /** The error of each unreachable registry, by name. */
    synchronized Map<String, String> silent() {
        return new TreeMap<>(silent);
    }

    /**
     * Runs a query.
     *
     * @return fails with a {@link SilentException} if the registry is unreachable, or with the query's own failure if
     *     only this query failed
     */
    <T> CompletableFuture<T> ask(Registries.Member member, Supplier<CompletableFuture<T>> question) {
        return limiter.run(() -> {
            if (silent().containsKey(member.name())) {
                return CompletableFuture.failedFuture(new SilentException(member.name()));
            }
            CompletableFuture<T> answer = new CompletableFuture<>();
            Scheduler.Timer timer = scheduler.after(PATIENCE, () -> {
                if (!answer.isDone()) {
                    silent(member.name(), "no answer within " + PATIENCE.toSeconds() + " s");
                    answer.completeExceptionally(new SilentException(member.name()));
                }
            });
            question.get().whenComplete((found, failure) -> {
                timer.cancel();
                if (failure == null) {
                    answer.complete(found);
                } else if (isSilence(failure)) {
                    silent(member.name(), HttpFailure.in(failure).orElseThrow().withoutSystem());
                    answer.completeExceptionally(new SilentException(member.name()));
                } else {
                    answer.completeExceptionally(failure);
                }
            });
            return answer;
        });
    }

    private synchronized void silent(String registry, String why) {
        silent.putIfAbsent(registry, why);
    }

    /**
     * Rejected credentials make all other queries fail too, whereas a missing permission may affect only one project.
     */
    private static boolean isSilence(Throwable failure) {
        return HttpFailure.in(failure)
                .filter(each -> each.passing() || each.reason() == Reason.UNAUTHORIZED)
                .isPresent();
    }
}
