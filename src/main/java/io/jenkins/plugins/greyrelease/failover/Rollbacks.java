package io.jenkins.plugins.greyrelease.failover;

import io.jenkins.plugins.greyrelease.kube.KubeException;
import io.jenkins.plugins.greyrelease.release.state.KubeCalls;
import io.jenkins.plugins.greyrelease.runtime.Scheduler;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/**
 * Requests the rollback of each {@link WaitingRelease} that is in the way of a failover. Several apps can be locked by
 * the same release, and share one request. {@code FrozenFailoverTest} checks these invariants:
 *
 * <ul>
 *   <li>A failover never scales a Deployment that a release has locked. Only the release's own rollback unlocks it.
 *   <li>Only a release that has labelled itself as waiting is rolled back, and a group is rolled back as a whole.
 *   <li>Nothing is rolled back by a dry run, by a rejected failover, or before a shutdown is confirmed.
 *   <li>Only clusters that a user has confirmed as shut down are excluded from the release.
 *   <li>The failover and the release's owner can crash between any two writes. A rerun still moves the app.
 * </ul>
 *
 * <p>Runs on the failover's executor.
 */
final class Rollbacks {
    /** A request is repeated while the app stays locked, because the owner might have died after accepting it. */
    private static final Duration REPEAT_INTERVAL = Duration.ofMinutes(1);

    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(5);

    private final FailoverHooks hooks;
    private final List<String> off;
    private final Scheduler scheduler;
    private final Executor serial;
    private final Map<String, Request> requests = new HashMap<>();

    private static final class Request {
        private CompletableFuture<String> result;
        private Optional<Duration> repeatAt = Optional.empty();
        private String obstacle = "";
    }

    /** @param off the clusters that a user has confirmed as shut down */
    Rollbacks(FailoverHooks hooks, List<String> off, Scheduler scheduler, Executor serial) {
        this.hooks = hooks;
        this.off = List.copyOf(off);
        this.scheduler = scheduler;
        this.serial = serial;
    }

    /** Requests the rollback if that is due, and returns the reason if the release cannot be rolled back. */
    Optional<String> request(WaitingRelease release) {
        Request last = requests.get(release.describe());
        if (last == null) {
            hooks.log("rolling back " + release.describe() + ", which waits for a freeze");
        } else if (!last.obstacle.isEmpty()) {
            return Optional.of(last.obstacle);
        } else if (last.repeatAt
                .filter(at -> at.compareTo(scheduler.elapsed()) <= 0)
                .isEmpty()) {
            return Optional.empty();
        }
        Request request = new Request();
        requests.put(release.describe(), request);
        request.result = hooks.rollBack(release, off, line -> serial.execute(() -> hooks.log(line)));
        request.result.whenComplete(
                (obstacle, failure) -> serial.execute(() -> ended(release, request, obstacle, failure)));
        return Optional.empty();
    }

    private void ended(WaitingRelease release, Request request, String obstacle, Throwable failure) {
        if (request.result.isCancelled()) {
            hooks.log("warning: the rollback of " + release.describe()
                    + " might be unfinished. To finish it, run: grey rollback --app "
                    + release.app().describe());
            return;
        }
        Optional<KubeException> cause =
                Optional.ofNullable(failure).map(each -> KubeCalls.cause(release.cluster(), "roll back", each));
        String reason = cause.map(KubeException::getMessage).orElse(obstacle);
        request.repeatAt = Optional.of(scheduler.elapsed().plus(reason.isEmpty() ? REPEAT_INTERVAL : RETRY_INTERVAL));
        if (!reason.isEmpty()) {
            String message = "cannot roll back " + release.describe() + ": " + reason;
            hooks.log("warning: " + message);
            request.obstacle = cause.filter(KubeException::passing).isPresent() ? "" : message;
        }
    }

    /**
     * Waits for the rollbacks that this process runs. They can still be busy in other clusters after all apps have
     * moved. The future never fails.
     */
    CompletableFuture<Void> finish(Duration limit) {
        Scheduler.Timer timer = scheduler.after(limit, () -> serial.execute(this::stop));
        return CompletableFuture.allOf(
                        requests.values().stream().map(each -> each.result).toArray(CompletableFuture<?>[]::new))
                .handleAsync(
                        (done, reportedFailure) -> {
                            timer.cancel();
                            return null;
                        },
                        serial);
    }

    void stop() {
        requests.values().forEach(each -> each.result.cancel(false));
    }
}
