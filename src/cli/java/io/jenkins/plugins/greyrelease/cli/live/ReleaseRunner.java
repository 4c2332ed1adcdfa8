package io.jenkins.plugins.greyrelease.cli.live;

import io.jenkins.plugins.greyrelease.cli.option.Consoles;
import io.jenkins.plugins.greyrelease.cli.option.ExitCodes;
import io.jenkins.plugins.greyrelease.release.Release;
import io.jenkins.plugins.greyrelease.release.ReleaseEvent;
import io.jenkins.plugins.greyrelease.release.ReleaseEvent.Kind;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec;
import io.jenkins.plugins.greyrelease.release.Releases.IfBusy;
import io.jenkins.plugins.greyrelease.release.freeze.FreezeMessages;
import io.jenkins.plugins.greyrelease.release.state.CommandResponse;
import io.jenkins.plugins.greyrelease.runtime.CountText;
import io.jenkins.plugins.greyrelease.runtime.LocalTimes;
import io.jenkins.plugins.greyrelease.step.StepOutcome;
import io.jenkins.plugins.greyrelease.step.StepOutcome.Status;
import io.jenkins.plugins.greyrelease.step.release.ReleaseRun;
import io.jenkins.plugins.greyrelease.step.release.SavedRelease;
import java.io.PrintWriter;
import java.time.ZoneId;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;

/** Runs one release until it ends. On Ctrl-C, the release is left in its current state and can be resumed. */
public final class ReleaseRunner {
    private static final long DETACH_TIMEOUT_SECONDS = 10;
    /** If a release has more clusters than this, clusters with the same result share one line of output. */
    private static final int MAX_LISTED_CLUSTERS = 10;
    /** Once any of these events has occurred, the release might have changed a cluster. */
    private static final Set<Kind> STARTED_KINDS =
            EnumSet.of(Kind.ATTACHED, Kind.CLUSTER_STARTED, Kind.BATCH_STARTED, Kind.WROTE);

    /** If a cluster has one of these results, the release has not ended in that cluster. */
    private static final Set<Object> OPEN = Set.of("paused", "unreachable");

    private final LiveHost host;
    private final PrintWriter out;
    private final PrintWriter err;
    private final String resume;
    private Optional<SavedRelease> planned = Optional.empty();
    private Optional<LiveReport> report = Optional.empty();
    private volatile boolean started;
    /** The text of the last event, which is already in the log. */
    private volatile String lastLogged = "";

    /** Whether another process aborted the release. */
    private volatile boolean aborted;

    private final Set<String> unreachable = new ConcurrentSkipListSet<>();

    /** @param resume the command line that resumes the release */
    public ReleaseRunner(LiveHost host, PrintWriter out, PrintWriter err, String resume) {
        this.host = host;
        this.out = out;
        this.err = err;
        this.resume = resume;
        host.listen(this::onEvent);
    }

    /**
     * The release that a command asks this runner to run.
     *
     * @param outcome the outcome that counts as success
     */
    public record Request(ReleaseSpec spec, IfBusy ifBusy, String outcome) {}

    /**
     * Sets the saved plan, if there is one. This runner rejects a release that does not match that plan. Call this
     * method before {@link #drive}.
     */
    public ReleaseRunner asPlanned(Optional<SavedRelease> saved) {
        planned = saved;
        return this;
    }

    /**
     * Makes this runner write a report when the release ends or the user presses Ctrl-C. Call before {@link #drive}.
     */
    public ReleaseRunner reporting(Optional<LiveReport> requested) {
        report = requested;
        return this;
    }

    /**
     * Runs the release and returns the exit code.
     *
     * @param checked whether a check follows each batch
     */
    public int drive(Request requested, boolean checked) {
        return drive(
                new ReleaseRun(host, requested.spec(), checked, requested.ifBusy()).asPlanned(planned),
                requested.outcome());
    }

    /**
     * Runs the release and returns the exit code.
     *
     * @param run must use the same {@link LiveHost} as this runner
     * @param requested the outcome that counts as success
     */
    public int drive(ReleaseRun run, String requested) {
        CompletableFuture<StepOutcome> outcome = run.start();
        try {
            return reportOutcome(
                    LiveSession.await(outcome), requested, run.spec().isRollback());
        } catch (InterruptedException e) {
            return detach(run.release());
        }
    }

    private void onEvent(ReleaseEvent event) {
        lastLogged = event.text();
        started |= STARTED_KINDS.contains(event.kind());
        event.cluster().ifPresent(cluster -> {
            if (event.kind() == Kind.UNREACHABLE) {
                unreachable.add(cluster);
            } else if (event.kind() == Kind.REACHABLE) {
                unreachable.remove(cluster);
            }
        });
        aborted |= CommandResponse.executedCommand(event)
                .filter(order -> order.command() == Release.Command.ABORT)
                .isPresent();
        if (event.kind() == Kind.PAUSED && !FreezeMessages.isWaiting(event.message())) {
            host.log("the release is paused. From another terminal, run 'grey resume',"
                    + " 'grey next', 'grey promote', 'grey rollback' or 'grey abort'. To"
                    + " exit and leave the release paused, press Ctrl-C");
        }
    }

    private int reportOutcome(StepOutcome outcome, String requested, boolean isRollback) {
        host.setResult(outcome);
        synchronized (out) {
            if (outcome.result().get("clusters") instanceof List<?> clusters) {
                lines(clusters, String.valueOf(outcome.result().get("image")), isRollback)
                        .forEach(line -> out.println("  " + line));
            }
            String reason = outcome.message();
            Object ended = outcome.result().getOrDefault("outcome", "ended");
            out.println((isRollback && ended.equals("released") ? "restored the earlier version" : ended)
                    + (reason.isEmpty() || lastLogged.contains(reason) ? "" : ": " + host.withOptions(reason)));
            out.flush();
        }
        if (outcome.status() == Status.OPEN) {
            err.println("grey: the release has not ended. To continue, run: " + resume);
        } else if (outcome.status() == Status.REFUSED) {
            // Do not repeat the reason on a terminal, where the log already shows it. Scripts still need the reason
            // here, because they might capture only stderr.
            boolean known = Consoles.isInteractive() && lastLogged.contains(outcome.message());
            err.println("grey: nothing was changed"
                    + (known
                            ? ""
                            : ": "
                                    + LocalTimes.in(
                                            ZoneId.systemDefault(),
                                            host.withOptions(ProblemGroups.joined(outcome.reason())))));
        }
        err.flush();
        report.ifPresent(page -> page.write(
                aborted ? Status.ABORTED.name() : outcome.status().name(),
                outcome.message() + (outcome.status() == Status.OPEN ? "\nTo continue, run: " + resume : ""),
                outcome.status() == Status.REFUSED));
        if (!outcome.unreachable() && requested.equals(outcome.result().get("outcome"))) {
            return ExitCodes.OK;
        }
        return aborted ? ExitCodes.ABORTED : ExitCodes.of(outcome);
    }

    /** Returns one line per cluster. In a large fleet, clusters with the same result share a line. */
    private List<String> lines(List<?> clusters, String image, boolean isRollback) {
        List<String> all = clusters.stream()
                .map(each -> line((Map<?, ?>) each, image, isRollback))
                .toList();
        if (host.verbose() || all.size() <= MAX_LISTED_CLUSTERS) {
            return all;
        }
        Map<String, List<String>> groups = clusters.stream()
                .map(each -> (Map<?, ?>) each)
                .collect(Collectors.groupingBy(
                        each -> ending(each, image, isRollback),
                        LinkedHashMap::new,
                        Collectors.mapping(each -> line(each, image, isRollback), Collectors.toList())));
        return groups.entrySet().stream()
                .map(each -> each.getValue().size() == 1
                        ? each.getValue().get(0)
                        : each.getValue().size() + " clusters: " + each.getKey())
                .toList();
    }

    private static String line(Map<?, ?> cluster, String image, boolean isRollback) {
        return cluster.get("cluster") + ": " + ending(cluster, image, isRollback);
    }

    /** Describes the result in one cluster, with the image if the cluster was updated. */
    private static String ending(Map<?, ?> cluster, String image, boolean isRollback) {
        Object reason = cluster.get("reason");
        Object ended = cluster.get("ended");
        // Omit the pod count if the release has not ended, because the old and the new version might both be serving
        // traffic.
        String pods = OPEN.contains(ended) ? "" : ", " + CountText.of((Integer) cluster.get("pods"), "pod");
        String runs = "new".equals(ended) && !image.isBlank()
                ? " of " + ShortImageNames.shortened(List.of(image.split(", ")))
                : "";
        return (isRollback && "new".equals(ended) ? "restored" : ended)
                + pods
                + runs
                + (Boolean.TRUE.equals(cluster.get("open")) ? ", open" : "")
                + (String.valueOf(reason).isEmpty() ? "" : ": " + reason);
    }

    /**
     * Stops running the release and leaves the clusters in their current state. Also gives up the Lease, so that the
     * process that resumes the release need not wait for the Lease to expire.
     */
    private int detach(Release release) {
        host.stop();
        try {
            release.detach().get(DETACH_TIMEOUT_SECONDS, TimeUnit.SECONDS);
        } catch (TimeoutException | ExecutionException e) {
            err.println("grey: failed to give up the app's Lease. Another process can"
                    + " resume the release only after the Lease has expired");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        if (!unreachable.isEmpty()) {
            String clusters = String.join(",", unreachable);
            err.println("grey: cannot reach " + clusters
                    + ". To exclude the unreachable clusters from the release, add --without " + clusters
                    + " to the next command");
        }
        String left = started
                ? "stopped. The release remains in its current state. To continue, run: " + resume
                : "stopped before anything was changed";
        err.println("grey: " + left);
        err.flush();
        report.ifPresent(page -> page.write(Status.ABORTED.name(), left, false));
        return ExitCodes.ABORTED;
    }
}
