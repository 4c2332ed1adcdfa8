package io.jenkins.plugins.greyrelease.failover;

import io.jenkins.plugins.greyrelease.release.overview.AppKey;
import java.time.Instant;
import java.util.Optional;

/** Stores the start time of each app's hold, so that a restart of the process does not restart the hold. */
public interface HoldStarts {
    /** Stores nothing. For a failover that does not outlive its process. */
    HoldStarts NONE = new HoldStarts() {
        @Override
        public Optional<Instant> get(AppKey app) {
            return Optional.empty();
        }

        @Override
        public void set(AppKey app, Optional<Instant> start) {
            // A new run switches the traffic again, so its hold starts again too.
        }
    };

    Optional<Instant> get(AppKey app);

    /** @param start empty if the hold was interrupted and has to start again */
    void set(AppKey app, Optional<Instant> start);
}
