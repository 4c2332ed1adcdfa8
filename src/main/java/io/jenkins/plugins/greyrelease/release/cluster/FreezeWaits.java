package io.jenkins.plugins.greyrelease.release.cluster;

import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Tracks where a release waits for a freeze. The members of a release group share one instance.
 *
 * <p>Confined to the release's executor.
 */
public final class FreezeWaits {
    private final Set<List<String>> waiting = new HashSet<>();
    private final Set<Runnable> listeners = new LinkedHashSet<>();
    private boolean isInterruptedByRollback;

    boolean isWaiting() {
        return !waiting.isEmpty();
    }

    void setWaiting(String app, String cluster, boolean waits) {
        boolean before = isWaiting();
        if (waits) {
            waiting.add(List.of(app, cluster));
        } else {
            waiting.remove(List.of(app, cluster));
        }
        if (isWaiting() != before) {
            notifyListeners();
        }
    }

    /** Whether the release was waiting when its rollback started, possibly in an earlier process. */
    boolean isInterruptedByRollback() {
        return isInterruptedByRollback;
    }

    void setInterruptedByRollback() {
        if (!isInterruptedByRollback) {
            isInterruptedByRollback = true;
            notifyListeners();
        }
    }

    /** Calls the listener after each change, until the returned action is run. */
    Runnable listen(Runnable listener) {
        listeners.add(listener);
        return () -> listeners.remove(listener);
    }

    private void notifyListeners() {
        List.copyOf(listeners).forEach(Runnable::run);
    }
}
