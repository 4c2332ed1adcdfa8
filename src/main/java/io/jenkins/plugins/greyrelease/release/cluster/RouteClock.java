package io.jenkins.plugins.greyrelease.release.cluster;

import io.jenkins.plugins.greyrelease.release.traffic.AppRoutes;
import java.time.Duration;
import java.util.Map;

/**
 * Tracks the times of the last changes to {@link AppRoutes#state}, {@link AppRoutes#preparation} and
 * {@link AppRoutes#reportedEpochs}. Changes that affect only other apps are ignored.
 */
final class RouteClock {
    private Object routes = Map.of();
    private Object preparation = Map.of();
    private Object epochs = Map.of();
    private Duration routedAt = Duration.ZERO;
    private Duration preparedAt = Duration.ZERO;
    private Duration reportedAt = Duration.ZERO;

    /** Records the routes as they are at this monotonic time, and returns them with the times of their last changes. */
    AppRoutes note(AppRoutes seen, Duration now) {
        Object routesNow = seen.state();
        Object preparationNow = seen.preparation();
        routedAt = routesNow.equals(routes) ? routedAt : now;
        preparedAt = preparationNow.equals(preparation) ? preparedAt : now;
        reportedAt = seen.reportedEpochs().equals(epochs) ? reportedAt : now;
        routes = routesNow;
        preparation = preparationNow;
        epochs = seen.reportedEpochs();
        return seen.changedAt(routedAt, preparedAt, reportedAt);
    }
}
