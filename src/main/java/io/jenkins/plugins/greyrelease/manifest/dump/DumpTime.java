package io.jenkins.plugins.greyrelease.manifest.dump;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.LifecycleHandler;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.Probe;
import io.jenkins.plugins.greyrelease.manifest.ManifestException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The time limits of a hook. The kubelet subtracts the duration of a hook from the grace period, so the hook may use
 * only half of the time that the app had before.
 *
 * @param seconds the limit of the check and the dump together
 */
record DumpTime(int seconds, int checkSeconds) {
    private static final long DEFAULT_GRACE_SECONDS = 30;
    private static final int CHECK_SECONDS_WITHOUT_PROBE = 3;
    private static final int DEFAULT_DUMP_SECONDS = 10;
    private static final int MIN_DUMP_SECONDS = 3;
    private static final Pattern SLEEP = Pattern.compile("\\bsleep ([0-9]{1,9})");

    /** @throws ManifestException if the grace period is too short */
    static DumpTime of(PodSpec pod, Container container, Optional<Integer> timeout) {
        Probe liveness = container.getLivenessProbe();
        int check = liveness == null
                ? CHECK_SECONDS_WITHOUT_PROBE
                : Math.max(1, Objects.requireNonNullElse(liveness.getTimeoutSeconds(), 1));
        int least = check + MIN_DUMP_SECONDS;
        if (timeout.orElse(least) < least) {
            throw new ManifestException(List.of("the health check of container " + container.getName() + " can take "
                    + check + "s, which leaves no time for a dump. Set 'timeout' to at least " + least + "s"));
        }
        long grace = Stream.of(liveness, container.getStartupProbe())
                .filter(Objects::nonNull)
                .map(Probe::getTerminationGracePeriodSeconds)
                .filter(Objects::nonNull)
                .reduce(
                        Objects.requireNonNullElse(pod.getTerminationGracePeriodSeconds(), DEFAULT_GRACE_SECONDS),
                        Math::min);
        long sleep = DumpHook.ownHook(container).map(DumpTime::sleep).orElse(0L);
        long available = (grace - sleep) / 2;
        int needed = timeout.orElse(least);
        if (needed > available) {
            throw new ManifestException(List.of("container " + container.getName() + " has a grace period of " + grace
                    + "s" + (sleep == 0 ? "" : ", of which its preStop hook sleeps for " + sleep + "s")
                    + ". A dump hook of " + needed + "s would take more than half of the app's time to shut down."
                    + " Raise terminationGracePeriodSeconds, in the pod and in any probe that sets it, to "
                    + (sleep + 2L * needed) + (available >= least ? ", or lower 'timeout'" : "")));
        }
        return new DumpTime(timeout.orElse((int) Math.min(available, check + DEFAULT_DUMP_SECONDS)), check);
    }

    /** The time that is left after a check that hangs. The script stops one second early, to end within its limit. */
    int dumpSeconds() {
        return seconds - checkSeconds - 1;
    }

    private static long sleep(LifecycleHandler hook) {
        if (hook.getExec() == null) {
            return hook.getSleep().getSeconds();
        }
        return SLEEP.matcher(String.join(" ", hook.getExec().getCommand()))
                .results()
                .mapToLong(each -> Long.parseLong(each.group(1)))
                .sum();
    }
}
