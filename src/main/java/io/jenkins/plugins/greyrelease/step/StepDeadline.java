package io.jenkins.plugins.greyrelease.step;

import java.time.Duration;
import java.time.Instant;

/** The deadline of a step. A restart of the process does not extend it. */
public final class StepDeadline {
    private static final String NOTE = "until";

    private StepDeadline() {}

    /**
     * Returns the time that a step has left, counted from its first start.
     *
     * @param timeout the total timeout
     * @param minimum the minimum time granted after a restart, so that the step can check whether its work has finished
     *     meanwhile
     */
    public static Duration left(StepEnvironment host, Duration timeout, Duration minimum) {
        Instant now = host.scheduler().now();
        Instant deadline = host.kept(NOTE).map(Instant::parse).orElse(now.plus(timeout));
        if (host.kept(NOTE).isEmpty()) {
            host.keep(NOTE, deadline.toString());
        }
        Duration left = Duration.between(now, deadline);
        return left.compareTo(minimum) < 0 && left.compareTo(timeout) < 0 ? minimum : left;
    }
}
