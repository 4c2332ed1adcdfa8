package io.jenkins.plugins.greyrelease.release.cluster;

import io.jenkins.plugins.greyrelease.kube.KubeException;
import io.jenkins.plugins.greyrelease.kube.KubeException.Reason;
import io.jenkins.plugins.greyrelease.runtime.Message;
import io.jenkins.plugins.greyrelease.runtime.Scheduler;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Executor;

/**
 * Tracks whether a cluster is reachable and accepts writes. Only long outages are reported. Writes are tracked
 * separately because an API server whose admission webhooks are down still serves reads.
 *
 * <p>Confined to the release's executor.
 */
public final class ClusterReachability {
    public static final Duration PATIENCE = Duration.ofSeconds(30);
    /** Shorter than {@link #PATIENCE}, so that users are notified within half a minute. */
    static final Duration WRITES = Duration.ofSeconds(25);

    /** The last reported state. */
    private enum Told {
        WELL,
        SILENT,
        TAKES_NO_WRITES
    }

    private final Scheduler scheduler;
    private final Executor serial;
    private final RolloutListener listener;
    private Duration callsFailSince;
    private Duration cachesFailSince;
    private Message problem = Message.NONE;
    private String write = "";
    private Duration writeSince;
    private KubeException stopped;
    private volatile Told told = Told.WELL;
    private Duration due;
    private Scheduler.Timer timer = () -> {};

    ClusterReachability(Scheduler scheduler, Executor serial, RolloutListener listener) {
        this.scheduler = scheduler;
        this.serial = serial;
        this.listener = listener;
    }

    /** Whether the cluster was reported as unreachable and has not recovered. */
    boolean lost() {
        return told == Told.SILENT;
    }

    /** A read failed. */
    void failed(Message what) {
        problem = what;
        if (callsFailSince == null) {
            callsFailSince = scheduler.elapsed();
        }
        review();
    }

    /** A read succeeded. */
    void answered() {
        if (callsFailSince != null && writeSince != null && told != Told.TAKES_NO_WRITES) {
            // Write failures during a full outage say nothing about writes in particular, so restart their timer.
            writeSince = scheduler.elapsed();
        }
        callsFailSince = null;
        review();
    }

    /**
     * Called before each attempt of a write, with its description. Time is measured from the first attempt until
     * {@link #written}.
     */
    void wants(String what) {
        write = what;
        if (writeSince == null) {
            writeSince = scheduler.elapsed();
        }
        review();
    }

    /** Records why the last attempt of a write failed. */
    void stopped(KubeException cause) {
        stopped = cause;
    }

    /** A write succeeded, or there is nothing to write any more. */
    void written() {
        writeSince = null;
        stopped = null;
        review();
    }

    /** Records since when the informers have been disconnected, and why. */
    void watch(Optional<Duration> failingSince, Optional<KubeException> cause) {
        cause.ifPresent(c -> problem = c.message());
        cachesFailSince = failingSince.orElse(null);
        review();
    }

    void close() {
        timer.cancel();
        due = null;
    }

    private void review() {
        Duration now = scheduler.elapsed();
        Duration silent = silentSince();
        if (silent != null && now.minus(silent).compareTo(PATIENCE) >= 0) {
            tell(Told.SILENT, silence(now.minus(silent)));
        } else if (silent == null && writeSince != null && now.minus(writeSince).compareTo(WRITES) >= 0) {
            tell(Told.TAKES_NO_WRITES, Message.plain(standstill(now.minus(writeSince))));
        } else if (told == Told.SILENT && silent == null || told == Told.TAKES_NO_WRITES && writeSince == null) {
            told = Told.WELL;
            listener.reachable();
        }
        wake(now, silent != null ? silent.plus(PATIENCE) : writeSince != null ? writeSince.plus(WRITES) : null);
    }

    private void tell(Told what, Message words) {
        if (told != what) {
            told = what;
            listener.unreachable(words);
        }
    }

    /** Sets a timer to check again when an interruption becomes long enough to report. */
    private void wake(Duration now, Duration at) {
        if (at == null || !at.equals(due)) {
            close();
        }
        if (at != null && due == null && at.compareTo(now) > 0) {
            due = at;
            timer = scheduler.after(
                    at.minus(now),
                    () -> serial.execute(() -> {
                        due = null;
                        review();
                    }));
        }
    }

    private Duration silentSince() {
        if (callsFailSince == null || cachesFailSince == null) {
            return callsFailSince == null ? cachesFailSince : callsFailSince;
        }
        return callsFailSince.compareTo(cachesFailSince) < 0 ? callsFailSince : cachesFailSince;
    }

    private Message silence(Duration length) {
        return Message.of(
                "status.unreachable",
                "does not answer since {0} s ({1}). The release waits here and goes on by itself when the cluster answers again; roll back to return the other clusters to the old version now",
                length.toSeconds(),
                problem);
    }

    private String standstill(Duration length) {
        boolean held = stopped == null
                || stopped.reason() == Reason.TIMEOUT
                || stopped.answer().contains("webhook");
        return "takes no write since " + length.toSeconds() + " s: "
                + write + " (" + (stopped == null ? "no answer yet" : stopped.getMessage()) + "). "
                + (held
                        ? "Where reading works, such as kubectl get pods, look at the admission webhooks that the API"
                                + " server asks before each write: kubectl get validatingwebhookconfigurations,"
                                + "mutatingwebhookconfigurations. "
                        : "")
                + "It is tried again and again, and the release goes on by itself when it is done";
    }
}
