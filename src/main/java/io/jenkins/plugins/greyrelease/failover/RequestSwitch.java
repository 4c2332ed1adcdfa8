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
 * Lets the requests follow the apps, once for all: when the pods of each app are up where it goes, or its move has
 * ended, and before any pods go where they were.
 *
 * <p>Threads: everything on the failover's own executor.
 */
final class RequestSwitch {
    private final FailoverHooks hooks;
    private final Executor serial;
    private final Set<AppKey> coming;
    private final List<Move> up = new ArrayList<>();
    private final boolean partly;
    private Optional<String> answer;
    private CompletableFuture<String> asked;

    /** @param partly whether requests follow although an app does not come up */
    RequestSwitch(FailoverHooks hooks, Executor serial, Set<AppKey> apps, boolean partly) {
        this.partly = partly;
        this.hooks = hooks;
        this.serial = serial;
        this.coming = new HashSet<>(apps);
        this.answer = hooks.switchesRequests() ? Optional.empty() : Optional.of("");
    }

    /** The pods of an app are available in its receivers. */
    void available(AppKey app, List<Move> moves) {
        if (coming.remove(app)) {
            up.addAll(moves);
            begin();
        }
    }

    /** The move of an app has ended. If its pods never became available, the others no longer wait for them. */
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

    /** Why the requests have not followed; empty text: they have; empty: that is not known yet. */
    Optional<String> answer() {
        return answer;
    }

    /** How far the switch has come, as a sentence for a run that ends early; empty if this run switches no requests. */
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

    /** Nobody needs the answer any more. */
    void stop() {
        answer = answer.or(() -> Optional.of("stopped"));
        if (asked != null) {
            asked.cancel(false);
        }
    }
}
