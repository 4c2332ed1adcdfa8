package io.jenkins.plugins.greyrelease.cli.bench;

import io.jenkins.plugins.greyrelease.cli.option.BaseCommand;
import io.jenkins.plugins.greyrelease.cli.option.ExitCodes;
import io.jenkins.plugins.greyrelease.plan.BadArgumentsException;
import io.jenkins.plugins.greyrelease.plan.BatchSize;
import io.jenkins.plugins.greyrelease.plan.Plan;
import io.jenkins.plugins.greyrelease.plan.PlanRequest;
import io.jenkins.plugins.greyrelease.plan.Spread;
import io.jenkins.plugins.greyrelease.plan.TextTables;
import io.jenkins.plugins.greyrelease.plan.Wave;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code grey bench fleet}: many releases over many clusters. */
@Command(
        name = "fleet",
        mixinStandardHelpOptions = true,
        description = {
            "Measures releases over many simulated clusters in virtual time: one app in waves, half of the clusters of a"
                    + " wave at once; many such apps at once; releases that go on after their process has died; and"
                    + " releases that wait for a person, for hours, among many more Deployments.",
            "Memory is that of the process after a garbage collection, simulated clusters included. A watch holds a"
                    + " thread where the clusters are real.",
            "",
            "  grey bench fleet",
            "  grey bench fleet --apps 100 --hours 24"
        })
final class BenchFleetCommand extends BaseCommand {
    /** One in this many waiting releases is approved each hour. */
    private static final int APPROVAL_DIVISOR = 25;

    private static final String NONE = "";

    @Option(names = "--clusters", defaultValue = "100", description = "Default: ${DEFAULT-VALUE}.")
    private int clusters;

    @Option(
            names = "--waves",
            defaultValue = "20%,30%,rest",
            description = "Clusters, one wave after the other (default: 20%%,30%%,rest).")
    private String waves;

    @Option(
            names = "--apps",
            defaultValue = "10",
            description = "Released at once (default: ${DEFAULT-VALUE}; 0: not even one).")
    private int apps;

    @Option(names = "--pods", defaultValue = "2", description = "Of an app in a cluster (default: ${DEFAULT-VALUE}).")
    private int pods;

    @Option(names = "--batches", defaultValue = "1,rest", description = "In each cluster (default: ${DEFAULT-VALUE}).")
    private String batches;

    @Option(
            names = "--restarted",
            defaultValue = "1000",
            description = "Releases under way when their process dies (default: ${DEFAULT-VALUE}; 0: none).")
    private int restarted;

    @Option(
            names = "--hours",
            defaultValue = "3",
            description = "For which releases wait (default: ${DEFAULT-VALUE}; 0: none).")
    private int hours;

    @Option(names = "--waiting", defaultValue = "500", description = "Such releases (default: ${DEFAULT-VALUE}).")
    private int waiting;

    @Option(
            names = "--deployments",
            defaultValue = "10000",
            description = "In all clusters while they wait (default: ${DEFAULT-VALUE}).")
    private int deployments;

    private final List<List<String>> rows = new ArrayList<>();

    @Override
    public Integer call() {
        if (Stream.of(clusters, pods, waiting, deployments).anyMatch(each -> each < 1)
                || Stream.of(apps, restarted, hours).anyMatch(each -> each < 0)) {
            throw usageError("--apps, --restarted and --hours: at least 0; all other numbers: at least 1");
        }
        if (hours > 0 && waiting + approved() * hours > deployments) {
            throw usageError(
                    "--deployments: at least " + (waiting + approved() * hours) + " for so many --waiting and --hours");
        }
        List<Integer> sizes = sizes("--waves", waves, clusters);
        sizes("--batches", batches, pods);
        rows.add(List.of("measured", "time", "÷ what the pods need", "calls", "watches", "memory"));
        if (apps > 0) {
            Duration alone = inWaves(1, sizes);
            if (apps > 1) {
                rows.add(List.of("÷ one alone", ratio(inWaves(apps, sizes), alone), NONE, NONE, NONE, NONE));
            }
        }
        if (restarted > 0) {
            restart();
        }
        if (hours > 0) {
            waiting();
        }
        out().print(TextTables.aligned(rows));
        out().flush();
        return ExitCodes.OK;
    }

    /**
     * Computes the clusters per wave or the pods per batch, in the same way as a plan divides the pods of one cluster.
     */
    private List<Integer> sizes(String option, String given, int total) {
        try {
            List<BatchSize> sizes =
                    Stream.of(given.split(",", -1)).map(BatchSize::parse).toList();
            PlanRequest request = new PlanRequest("app", "ns", List.of("all"), sizes, Spread.SEQUENCE, 1, false, "");
            return Plan.of(request, Map.of("all", total)).waves().stream()
                    .map(Wave::size)
                    .toList();
        } catch (IllegalArgumentException e) {
            throw usageError(option + ": " + e.getMessage());
        } catch (BadArgumentsException e) {
            throw usageError(option + ": " + given + " does not cover all " + total + "; end with 'rest'");
        }
    }

    private Duration inWaves(int count, List<Integer> sizes) {
        String label = (count == 1 ? "one app" : count + " apps at once") + ", " + clusters + " clusters in waves";
        progress(label);
        FleetBench bench = new FleetBench(new FleetBench.Size(clusters, count, pods));
        FleetWaves release = new FleetWaves(bench, sizes, batches);
        List<String> names =
                IntStream.range(0, count).mapToObj(FleetBench::name).toList();
        Duration took = release.release(names);
        Duration needed = names.stream()
                .map(release::podStartupTime)
                .max(Duration::compareTo)
                .orElseThrow();
        row(label, seconds(took), ratio(took, needed), bench.calls(), bench);
        return took;
    }

    private void restart() {
        String label = restarted + " releases, process started again";
        progress(label);
        FleetBench bench = new FleetBench(new FleetBench.Size(clusters, (restarted + clusters - 1) / clusters, pods));
        WaitingReleases releases = new WaitingReleases(bench);
        releases.begin(restarted);
        long before = bench.calls();
        Duration took = releases.restart();
        row(label, seconds(took), NONE, bench.calls() - before, bench);
    }

    private void waiting() {
        int inEach = (deployments + clusters - 1) / clusters;
        String label = waiting + " of " + inEach * clusters + " Deployments in a release";
        progress(label);
        FleetBench bench = new FleetBench(new FleetBench.Size(clusters, inEach, pods));
        WaitingReleases releases = new WaitingReleases(bench);
        releases.begin(waiting);
        TreeSet<Integer> shown = new TreeSet<>(List.of(1, (hours + 1) / 2, hours));
        for (int hour = 1; hour <= hours; hour++) {
            long before = bench.calls();
            Duration end = bench.time().elapsed().plus(Duration.ofHours(1));
            releases.approve(approved());
            releases.begin(approved());
            bench.time().advance(end.minus(bench.time().elapsed()));
            if (shown.contains(hour)) {
                row(label + ", hour " + hour, "1 h", NONE, bench.calls() - before, bench);
            }
        }
    }

    private int approved() {
        return (waiting + APPROVAL_DIVISOR - 1) / APPROVAL_DIVISOR;
    }

    private void row(String label, String time, String ratio, long calls, FleetBench bench) {
        rows.add(List.of(
                label,
                time,
                ratio,
                String.format(Locale.ROOT, "%,d", calls),
                Integer.toString(bench.peakWatches()),
                bench.memory() + " MB"));
    }

    private void progress(String label) {
        err().println("measures " + label + " ...");
    }

    private static String seconds(Duration time) {
        return String.format(Locale.ROOT, "%.2f s", time.toMillis() / 1000.0);
    }

    private static String ratio(Duration whole, Duration part) {
        return String.format(Locale.ROOT, "%.2f", (double) whole.toMillis() / part.toMillis());
    }
}
