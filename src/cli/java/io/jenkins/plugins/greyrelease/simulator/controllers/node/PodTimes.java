package io.jenkins.plugins.greyrelease.simulator.controllers.node;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.LifecycleHandler;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Probe;
import io.jenkins.plugins.greyrelease.manifest.dump.DumpHook;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Calculates the timing of a pod's lifecycle from its probe settings. The simulated kubelet runs no actual probes. */
final class PodTimes {
    private static final Duration FIRST_BACK_OFF = Duration.ofSeconds(10);
    private static final Duration MAX_BACK_OFF = Duration.ofMinutes(5);

    private static final Duration FIRST_MOUNT_DELAY = Duration.ofMillis(500);
    private static final Duration MAX_MOUNT_DELAY = Duration.ofSeconds(122);

    private static final Pattern SLEEP = Pattern.compile("\\bsleep ([0-9]{1,5})\\b");

    private PodTimes() {}

    /**
     * Returns the time from a container's start until it is ready. The parameter {@code up} is the time that the
     * container's process needs before it responds. Every probe after that time succeeds. If successThreshold is above
     * 1, several successful probes are needed. Readiness probes start only after the startup probe has succeeded.
     *
     * <p>Example: initialDelaySeconds is 5, periodSeconds is 10, and the process responds after 12 s. Probes run at 5 s
     * and 15 s, so the container is ready after 15 s.
     */
    static Duration untilReady(Container container, Duration up) {
        Duration started = untilProbePasses(container.getStartupProbe(), up, Duration.ZERO);
        return untilProbePasses(container.getReadinessProbe(), up, started);
    }

    private static Duration untilProbePasses(Probe probe, Duration up, Duration notBefore) {
        if (probe == null) {
            return notBefore;
        }
        long period = Math.max(1, Objects.requireNonNullElse(probe.getPeriodSeconds(), 10)) * 1000L;
        // Probe times are measured from the container's start. Readiness probes are skipped until the startup probe has
        // succeeded.
        long at = Objects.requireNonNullElse(probe.getInitialDelaySeconds(), 0) * 1000L;
        long earliest = Math.max(up.toMillis(), notBefore.toMillis());
        if (earliest > at) {
            at += (earliest - at + period - 1) / period * period;
        }
        long more = Math.max(1, Objects.requireNonNullElse(probe.getSuccessThreshold(), 1)) - 1L;
        return Duration.ofMillis(at + more * period);
    }

    /**
     * Returns the restart delay after the given number of crashes. The first restart is immediate. The delay then
     * starts at 10 s and doubles up to 5 min. Example: the delay after the 4th crash is 40 s.
     */
    static Duration backOff(int crashes) {
        if (crashes <= 1) {
            return Duration.ZERO;
        }
        Duration wait = FIRST_BACK_OFF.multipliedBy(1L << Math.min(crashes - 2, 10));
        return wait.compareTo(MAX_BACK_OFF) > 0 ? MAX_BACK_OFF : wait;
    }

    /** The delay before a failed mount is retried: 0.5 s, doubling up to 2 min 2 s. */
    static Duration mountRetryDelay(int attempt) {
        Duration wait = FIRST_MOUNT_DELAY.multipliedBy(1L << Math.min(attempt - 1, 10));
        return wait.compareTo(MAX_MOUNT_DELAY) > 0 ? MAX_MOUNT_DELAY : wait;
    }

    /**
     * The time that a pod takes to terminate: the preStop sleep plus the process's shutdown time, capped at the grace
     * period.
     */
    static Duration untilGone(Pod pod, Duration termination) {
        long sleep = 0;
        for (Container each : pod.getSpec().getContainers()) {
            sleep = Math.max(sleep, sleep(DumpHook.ownHook(each).orElse(null)));
        }
        Duration needed = Duration.ofSeconds(sleep).plus(termination);
        Duration gracePeriod = Duration.ofSeconds(grace(pod));
        return needed.compareTo(gracePeriod) > 0 ? gracePeriod : needed;
    }

    /**
     * Returns how many seconds a preStop hook sleeps, if it uses a sleep action or runs a sleep command. Other commands
     * are assumed to take no time.
     */
    private static long sleep(LifecycleHandler preStop) {
        if (preStop == null) {
            return 0;
        }
        if (preStop.getSleep() != null) {
            return preStop.getSleep().getSeconds();
        }
        List<String> command =
                preStop.getExec() == null ? null : preStop.getExec().getCommand();
        Matcher sleep = SLEEP.matcher(command == null ? "" : String.join(" ", command));
        return sleep.find() ? Long.parseLong(sleep.group(1)) : 0;
    }

    private static long grace(Pod pod) {
        Long given = pod.getMetadata().getDeletionGracePeriodSeconds();
        Long own = pod.getSpec().getTerminationGracePeriodSeconds();
        return given != null ? given : own != null ? own : 30;
    }
}
