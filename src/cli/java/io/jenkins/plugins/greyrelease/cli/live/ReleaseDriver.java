package io.jenkins.plugins.greyrelease.cli.live;

import io.jenkins.plugins.greyrelease.cli.option.Consoles;
import io.jenkins.plugins.greyrelease.cli.option.ExitCodes;
import io.jenkins.plugins.greyrelease.release.Release;
import io.jenkins.plugins.greyrelease.release.ReleaseEvent;
import io.jenkins.plugins.greyrelease.release.ReleaseEvent.Kind;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec;
import io.jenkins.plugins.greyrelease.release.Releases.IfBusy;
import io.jenkins.plugins.greyrelease.release.state.CommandAnswer;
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

/** Drives one release until it ends, or until Ctrl-C: then it is left as it is, and can be gone on with. */
public final class ReleaseDriver {
    private static final long LET_GO_SECONDS = 10;
    /** More clusters than that are told together. */
    private static final int NAMED = 10;
    /** From then on a cluster may have something of the release. */
    private static final Set<Kind> BEGUN =
            EnumSet.of(Kind.ATTACHED, Kind.CLUSTER_STARTED, Kind.BATCH_STARTED, Kind.WROTE);

    /** How a release that has not ended stands in a cluster. */
    private static final Set<Object> OPEN = Set.of("paused", "unreachable");

    private final LiveHost host;
    private final PrintWriter out;
    private final PrintWriter err;
    private final String resume;
    private Optional<SavedRelease> planned = Optional.empty();
    private Optional<LiveReport> report = Optional.empty();
    private volatile boolean begun;
    /** The newest event, which the log has shown. */
    private volatile String logged = "";

    /** By somebody elsewhere. */
    private volatile boolean aborted;

    private final Set<String> silent = new ConcurrentSkipListSet<>();

    /** @param resume the command that goes on with it */
    public ReleaseDriver(LiveHost host, PrintWriter out, PrintWriter err, String resume) {
        this.host = host;
        this.out = out;
        this.err = err;
        this.resume = resume;
        host.listen(this::hear);
    }

    /**
     * What a command wants.
     *
     * @param outcome what it wants to come of it, in place of a success
     */
    public record Wanted(ReleaseSpec spec, IfBusy ifBusy, String outcome) {}

    /** Refuses the release unless it is the one that was planned; to be called before {@link #drive}. */
    public ReleaseDriver asPlanned(Optional<SavedRelease> saved) {
        planned = saved;
        return this;
    }

    /** Writes a report when the release has ended or is left; to be called before {@link #drive}. */
    public ReleaseDriver reporting(Optional<LiveReport> wanted) {
        report = wanted;
        return this;
    }

    /**
     * Drives it.
     *
     * @param checked whether something follows each batch
     */
    public int drive(Wanted wanted, boolean checked) {
        return drive(
                new ReleaseRun(host, wanted.spec(), checked, wanted.ifBusy()).asPlanned(planned), wanted.outcome());
    }

    /**
     * Drives a release that has been prepared with this driver's host.
     *
     * @param wanted the outcome that counts as a success
     */
    public int drive(ReleaseRun run, String wanted) {
        CompletableFuture<StepOutcome> outcome = run.start();
        try {
            return told(LiveSession.await(outcome), wanted);
        } catch (InterruptedException e) {
            return letGo(run.release());
        }
    }

    private void hear(ReleaseEvent event) {
        logged = event.text();
        begun |= BEGUN.contains(event.kind());
        event.cluster().ifPresent(cluster -> {
            if (event.kind() == Kind.UNREACHABLE) {
                silent.add(cluster);
            } else if (event.kind() == Kind.REACHABLE) {
                silent.remove(cluster);
            }
        });
        aborted |= CommandAnswer.carriedOut(event)
                .filter(order -> order.command() == Release.Command.ABORT)
                .isPresent();
        if (event.kind() == Kind.PAUSED) {
            host.log("from another terminal: grey resume, next, promote, rollback or abort; Ctrl-C leaves it as it is");
        }
    }

    private int told(StepOutcome outcome, String wanted) {
        synchronized (out) {
            if (outcome.result().get("clusters") instanceof List<?> clusters) {
                lines(clusters, String.valueOf(outcome.result().get("image")))
                        .forEach(line -> out.println("  " + line));
            }
            String reason = outcome.message();
            out.println(outcome.result().getOrDefault("outcome", "ended")
                    + (reason.isEmpty() || logged.contains(reason) ? "" : ": " + reason));
            out.flush();
        }
        if (outcome.status() == Status.OPEN) {
            err.println("grey: it has not ended. Go on with: " + resume);
        } else if (outcome.status() == Status.REFUSED) {
            // at a terminal the log above says why; others may keep the errors alone
            boolean known = Consoles.attended() && logged.contains(outcome.message());
            err.println("grey: nothing was changed"
                    + (known
                            ? ""
                            : ": " + LocalTimes.in(ZoneId.systemDefault(), AlikeProblems.joined(outcome.reason()))));
        }
        err.flush();
        report.ifPresent(page -> page.write(
                aborted ? Status.ABORTED.name() : outcome.status().name(),
                outcome.message() + (outcome.status() == Status.OPEN ? "\nGo on with: " + resume : ""),
                outcome.status() == Status.REFUSED));
        if (!outcome.unreachable() && wanted.equals(outcome.result().get("outcome"))) {
            return ExitCodes.OK;
        }
        return aborted ? ExitCodes.ABORTED : ExitCodes.of(outcome);
    }

    /** One for each cluster; of a large fleet, one for all that ended alike. */
    private List<String> lines(List<?> clusters, String image) {
        List<String> all =
                clusters.stream().map(each -> line((Map<?, ?>) each, image)).toList();
        if (host.verbose() || all.size() <= NAMED) {
            return all;
        }
        Map<String, List<String>> alike = clusters.stream()
                .map(each -> (Map<?, ?>) each)
                .collect(Collectors.groupingBy(
                        each -> ending(each, image),
                        LinkedHashMap::new,
                        Collectors.mapping(each -> line(each, image), Collectors.toList())));
        return alike.entrySet().stream()
                .map(each -> each.getValue().size() == 1
                        ? each.getValue().get(0)
                        : each.getValue().size() + " clusters: " + each.getKey())
                .toList();
    }

    private static String line(Map<?, ?> cluster, String image) {
        return cluster.get("cluster") + ": " + ending(cluster, image);
    }

    /** The new version has its name: after a rollback to an earlier release it is the older one. */
    private static String ending(Map<?, ?> cluster, String image) {
        Object reason = cluster.get("reason");
        Object ended = cluster.get("ended");
        // where the release has not ended, pods of both versions may serve
        String pods = OPEN.contains(ended) ? "" : ", " + cluster.get("pods") + " pods";
        String runs = "new".equals(ended) && !image.isBlank() ? " of " + ImageNames.shown(List.of(image)) : "";
        return ended + pods + runs + (String.valueOf(reason).isEmpty() ? "" : ": " + reason);
    }

    /**
     * Stops driving the release. The clusters keep their state, and the next process need not wait until the Lease
     * expires.
     */
    private int letGo(Release release) {
        host.stop();
        try {
            release.detach().get(LET_GO_SECONDS, TimeUnit.SECONDS);
        } catch (TimeoutException | ExecutionException e) {
            err.println("grey: its Lease could not be released; the next process waits until it expires");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        if (!silent.isEmpty()) {
            String clusters = String.join(",", silent);
            err.println("grey: " + clusters + " does not answer; to end the release without it, add --without "
                    + clusters + " to the next command");
        }
        String left = begun
                ? "stopped; the release is left as it is. Go on with: " + resume
                : "stopped before anything was changed";
        err.println("grey: " + left);
        err.flush();
        report.ifPresent(page -> page.write(Status.ABORTED.name(), left, false));
        return ExitCodes.ABORTED;
    }
}
