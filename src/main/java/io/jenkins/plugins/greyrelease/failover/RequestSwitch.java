package io.jenkins.plugins.greyrelease.failover;

import io.jenkins.plugins.greyrelease.failover.FailoverPlan.Move;
import io.jenkins.plugins.greyrelease.release.overview.AppKey;
import io.jenkins.plugins.greyrelease.runtime.Causes;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/**
 * Switches the traffic of all apps in a single call. The switch happens after each app has either its pods available in
 * the target or an ended move, and before any source is scaled down.
 *
 * <p>Threads: all methods run on the failover's serial executor.
 */
final class RequestSwitch {
    private final FailoverHooks hooks;
    private final Executor serial;
    private final Set<AppKey> coming;
    private final List<Move> up = new ArrayList<>();
    private final boolean partly;
    private Optional<String> answer;
    private CompletableFuture<String> asked;

    /** @param partly whether to switch traffic even if the pods of some apps do not become available */
    RequestSwitch(FailoverHooks hooks, Executor serial, Set<AppKey> apps, boolean partly) {
        this.partly = partly;
        this.hooks = hooks;
        this.serial = serial;
        this.coming = new HashSet<>(apps);
        this.answer = hooks.switchesRequests() ? Optional.empty() : Optional.of("");
    }

    /** Called when the pods of an app are available in its receivers. */
    void available(AppKey app, List<Move> moves) {
        if (coming.remove(app)) {
            up.addAll(moves);
            begin();
        }
    }

    /**
     * Called when the move of an app has ended. If its pods never became available, the other apps stop waiting for
     * them.
     */
    void ended(AppKey app) {
        if (coming.remove(app)) {
            if (!partly && answer.isEmpty()) {
                answer = Optional.of(app.words() + " has not come up, and 'partly' is not set");
            }
            begin();
        }
    }

    private void begin() {
        if (coming.isEmpty() && !up.isEmpty() && asked == null && answer.isEmpty()) {
            asked = hooks.switchRequests(List.copyOf(up));
            asked.whenComplete((no, failure) ->
                    serial.execute(() -> answer = Optional.of(failure == null ? no : Causes.words(failure))));
        }
    }

    /**
     * The result of the switch: an empty string on success, otherwise the reason for the failure. The Optional is empty
     * while the result is pending.
     */
    Optional<String> answer() {
        return answer;
    }

    /** Describes the progress of the switch, for a run that ends early; empty if this run does not switch traffic. */
    Optional<String> progress() {
        if (!hooks.switchesRequests()) {
            return Optional.empty();
        }
        if (asked == null) {
            return Optional.of("The block or command that switches the requests has not run.");
        }
        return Optional.of(
                answer.filter(String::isEmpty).isPresent()
                        ? "The block or command that switches the requests has run, and is not undone."
                        : "The block or command that switches the requests was started and did not complete. Check"
                                + " where the requests go.");
    }

    /** Cancels a pending switch. */
    void stop() {
        answer = answer.or(() -> Optional.of("stopped"));
        if (asked != null) {
            asked.cancel(false);
        }
    }
}
