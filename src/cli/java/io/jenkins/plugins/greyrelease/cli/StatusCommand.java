package io.jenkins.plugins.greyrelease.cli;

import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.jenkins.plugins.greyrelease.cli.live.FailoverStatus;
import io.jenkins.plugins.greyrelease.cli.live.FreezeStatus;
import io.jenkins.plugins.greyrelease.cli.live.LiveSession;
import io.jenkins.plugins.greyrelease.cli.live.SimilarApp;
import io.jenkins.plugins.greyrelease.cli.live.StatusText;
import io.jenkins.plugins.greyrelease.cli.option.AppArgument;
import io.jenkins.plugins.greyrelease.cli.option.Consoles;
import io.jenkins.plugins.greyrelease.cli.option.ExitCodes;
import io.jenkins.plugins.greyrelease.cli.option.PlainOutput;
import io.jenkins.plugins.greyrelease.cli.option.ResumeHint;
import io.jenkins.plugins.greyrelease.failover.OpenMove;
import io.jenkins.plugins.greyrelease.manifest.WorkloadKind;
import io.jenkins.plugins.greyrelease.release.overview.AppKey;
import io.jenkins.plugins.greyrelease.release.overview.AppReading;
import io.jenkins.plugins.greyrelease.release.overview.ClusterProgress;
import io.jenkins.plugins.greyrelease.release.overview.ClusterReading;
import io.jenkins.plugins.greyrelease.release.overview.FleetResponses;
import io.jenkins.plugins.greyrelease.release.overview.FleetWatch;
import io.jenkins.plugins.greyrelease.release.overview.OverviewJson;
import io.jenkins.plugins.greyrelease.release.overview.ReleaseOverview;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Function;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code grey status}: shows the releases in progress, read directly from the clusters. */
@Command(
        name = "status",
        mixinStandardHelpOptions = true,
        description = {
            "Shows releases in progress, frozen clusters, failovers in progress, and apps that a failover has moved"
                    + " to another cluster. Exits with code 0 if nothing is in progress. Exits with code 3 if"
                    + " a release or failover is in progress, or if a cluster is unreachable.",
            "",
            "  grey status                          all apps that are being released",
            "  grey status --watch                  refresh until Ctrl-C",
            "  grey status shop/cart -o json        one app, as JSON"
        })
final class StatusCommand extends FleetCommand {

    private static final Duration REFRESH_INTERVAL = Duration.ofMillis(500);

    private static final Duration FAILOVER_INTERVAL = Duration.ofSeconds(3);
    private static final Duration FREEZE_INTERVAL = Duration.ofSeconds(10);

    /** The Deployments that have failover labels, by cluster. Stays empty with {@code --app}. */
    private volatile FleetResponses<List<Deployment>> labelled = new FleetResponses<>(Map.of(), Map.of());

    private volatile FreezeStatus freezes = FreezeStatus.NONE;

    @Mixin
    private AppArgument app;

    @Option(
            names = {"-w", "--watch"},
            description =
                    "Refreshes the status whenever it changes, until you press Ctrl-C. With -o json, prints one line for each change.")
    private boolean watch;

    @Override
    public Integer call() throws IOException {
        Optional<AppKey> only = app.find();
        try (LiveSession session = LiveSession.open(clusters, err());
                FleetWatch fleet =
                        new FleetWatch(session.fleet(app.listedNamespace()), only, app.kind(), session.scheduler())) {
            CompletableFuture<Void> listed = CompletableFuture.allOf(
                    readFreezes(session),
                    only.isEmpty() ? listFailovers(session) : CompletableFuture.completedFuture(null));
            List<ClusterReading> first =
                    LiveSession.await(fleet.once().thenCombine(listed, (readings, done) -> readings));
            if (only.isPresent() && first.stream().allMatch(each -> each.apps().isEmpty())) {
                return reportUnknownApp(only.get(), fleet, first);
            }
            if (first.stream()
                    .allMatch(each -> each.apps().isEmpty() && each.outage().isEmpty())) {
                SimilarApp.requireKnown(session, app);
            }
            if (watch) {
                new Screen(session).show(fleet);
                return ExitCodes.OK;
            }
            output.print(text(first, session.scheduler().now(), Consoles.size().columns()));
            return failovers(first).isUnfinished() || !labelled.errors().isEmpty() ? ExitCodes.OPEN : exitCode(first);
        } catch (InterruptedException e) {
            // Ctrl-C is the normal way to end --watch. Without --watch, an interrupted command must not exit with code
            // 0, because that code means that no release is in progress.
            return watch ? ExitCodes.OK : ExitCodes.ABORTED;
        }
    }

    /** Lists the Deployments that have failover labels. With {@code --watch}, repeats the listing periodically. */
    private CompletableFuture<Void> listFailovers(LiveSession session) {
        return OpenMove.list(session.fleet(app.listedNamespace())).thenAccept(found -> {
            labelled = found;
            if (watch) {
                session.scheduler().after(FAILOVER_INTERVAL, () -> listFailovers(session));
            }
        });
    }

    /** Reads the freezes. With {@code --watch}, repeats the read periodically. */
    private CompletableFuture<Void> readFreezes(LiveSession session) {
        return FreezeStatus.read(session).thenAccept(found -> {
            freezes = found;
            if (watch) {
                session.scheduler().after(FREEZE_INTERVAL, () -> readFreezes(session));
            }
        });
    }

    private FailoverStatus failovers(List<ClusterReading> clusters) {
        if (app.find().isEmpty()) {
            return new FailoverStatus(labelled.answers(), clusters);
        }
        return new FailoverStatus(
                clusters.stream().collect(Collectors.toMap(ClusterReading::cluster, reading -> reading.apps().stream()
                        .map(AppReading::stable)
                        .filter(Deployment.class::isInstance)
                        .map(Deployment.class::cast)
                        .toList())),
                clusters);
    }

    /** Returns the lines about failovers and freezes. */
    private List<String> otherLines(List<ClusterReading> clusters, Instant now) {
        List<String> lines = new ArrayList<>(failovers(clusters).lines(ResumeHint.fleet(spec)));
        Map<String, String> errors = labelled.errors();
        clusters.stream()
                .filter(reading -> reading.outage().isEmpty() && errors.containsKey(reading.cluster()))
                .forEach(reading -> lines.add("cannot list failovers: " + errors.get(reading.cluster())));
        lines.addAll(freezes.lines(now));
        Map<String, String> unread = freezes.responses().errors();
        clusters.stream()
                .filter(reading -> reading.outage().isEmpty() && unread.containsKey(reading.cluster()))
                .forEach(reading -> lines.add("cannot read the freezes: " + unread.get(reading.cluster())));
        return lines;
    }

    private String text(List<ClusterReading> clusters, Instant now, int width) {
        return output.isJson()
                ? failovers(clusters).addTo(freezes.addTo(OverviewJson.of(clusters, now), now)) + "\n"
                : StatusText.of(clusters, otherLines(clusters, now), now, resume(clusters, now), width);
    }

    /**
     * Builds the command line that resumes a release. The suggested command asks the user to confirm each batch,
     * because it is unknown which check the release originally ran after each batch.
     */
    private Function<ReleaseOverview, String> resume(List<ClusterReading> readings, Instant now) {
        Map<AppKey, Long> releases = ReleaseOverview.of(readings, now).stream()
                .collect(Collectors.groupingBy(ReleaseOverview::key, Collectors.counting()));
        return release -> ResumeHint.resumeAlone(
                spec,
                release.title(),
                releases.get(release.key()) == 1 && !clusters.selectsClusters()
                        ? List.of()
                        : release.clusters().stream()
                                .map(ClusterProgress::cluster)
                                .toList());
    }

    private static int exitCode(List<ClusterReading> clusters) {
        boolean open = clusters.stream()
                .anyMatch(each -> each.outage().isPresent()
                        || each.apps().stream().anyMatch(one -> !one.release().isEmpty()));
        return open ? ExitCodes.OPEN : ExitCodes.OK;
    }

    /**
     * Reports that the app does not exist in any cluster. This is an error, because the user might have mistyped the
     * name.
     */
    private int reportUnknownApp(AppKey wanted, FleetWatch fleet, List<ClusterReading> clusters)
            throws InterruptedException {
        List<String> unreachable = clusters.stream()
                .filter(each -> each.outage().isPresent())
                .map(each -> each.cluster() + ": "
                        + each.outage()
                                .map(outage -> outage.reason().isEmpty() ? "no response" : outage.reason())
                                .orElse(""))
                .toList();
        err().println("grey: " + app.kind().orElse(WorkloadKind.DEPLOYMENT).title() + " " + wanted.describe()
                + " does not exist in any "
                + (unreachable.isEmpty() ? "cluster" : "reachable cluster")
                + SimilarApp.suggestion(wanted, LiveSession.await(fleet.names())));
        unreachable.forEach(line -> err().println("  " + line));
        err().flush();
        return unreachable.isEmpty() ? ExitCodes.BAD_INPUT : ExitCodes.OPEN;
    }

    /**
     * Redraws the status periodically. On a terminal, the status is redrawn every time, because it includes elapsed
     * times. If the output is not a terminal, the status is printed only when it changes.
     */
    private final class Screen {
        private final LiveSession session;
        private final LinkedBlockingQueue<Boolean> ticks = new LinkedBlockingQueue<>();
        private final boolean redraws =
                Consoles.isInteractive() && !output.isJson() && System.getenv("NO_COLOR") == null;
        private String last = "";

        Screen(LiveSession session) {
            this.session = session;
        }

        void show(FleetWatch fleet) throws InterruptedException {
            fleet.start();
            do {
                draw(fleet.now());
                session.scheduler().after(REFRESH_INTERVAL, () -> ticks.add(true));
            } while (ticks.take());
        }

        private void draw(List<ClusterReading> clusters) {
            Instant now = session.scheduler().now();
            if (redraws) {
                Consoles.Size size = Consoles.size();
                PlainOutput.writeControlSequence(out(), "\u001b[H\u001b[2J");
                out().print(StatusText.fitting(
                        clusters,
                        otherLines(clusters, now),
                        now,
                        resume(clusters, now),
                        size.rows() - 1,
                        size.columns()));
            } else {
                String snapshot = StatusText.withoutTimes(clusters, otherLines(clusters, now), now);
                if (snapshot.equals(last)) {
                    return;
                }
                last = snapshot;
                output.print(text(clusters, now, Consoles.size().columns()) + (output.isJson() ? "" : "\n"));
            }
            out().flush();
        }
    }
}
