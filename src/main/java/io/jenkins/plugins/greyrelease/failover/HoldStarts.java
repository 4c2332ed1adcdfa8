package io.jenkins.plugins.greyrelease.failover;

import io.jenkins.plugins.greyrelease.release.overview.AppKey;
import java.time.Instant;
import java.util.Optional;

/** When the hold of each app started, stored so that a restart of the process does not start it again. */
public interface HoldStarts {
    /** For a failover that ends with its process. */
    HoldStarts NONE = new HoldStarts() {
        @Override
        public Optional<Instant> get(AppKey app) {
            return Optional.empty();
        }

        @Override
        public void set(AppKey app, Optional<Instant> start) {
            // A new run switches the requests again, so its hold starts again too.
        }
    };

    Optional<Instant> get(AppKey app);

    /** @param start empty: the hold was interrupted and has to start again */
    void set(AppKey app, Optional<Instant> start);
}
