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

/** {@code grey bench fleet}: measures many releases across many simulated clusters. */
@Command(
        name = "fleet",
        mixinStandardHelpOptions = true,
        description = {
            "Measures releases across many simulated clusters in virtual time, in four"
                    + " scenarios. The first scenario releases one app in waves (groups of clusters), updating half of a wave's clusters at a time. The second does the same for many apps at once. The third kills the process that runs the releases, and then resumes them. In the fourth, releases wait"
                    + " hours for approval in clusters that have many other Deployments.",
            "The reported memory is the heap usage after a garbage collection, including the simulated"
                    + " clusters. With real clusters, each watch occupies one thread.",
            "",
            "  grey bench fleet",
            "  grey bench fleet --apps 100 --hours 24"
        })
final class BenchFleetCommand extends BaseCommand {
    /** Each hour, one out of this many waiting releases is approved. */
    private static final int APPROVAL_DIVISOR = 25;

    private static final String NONE = "";

    @Option(
            names = "--clusters",
            paramLabel = "N",
            defaultValue = "100",
            description = "Number of simulated clusters (default: ${DEFAULT-VALUE}).")
    private int clusters;

    @Option(
            names = "--waves",
            paramLabel = "N",
            defaultValue = "20%,30%,rest",
            description =
                    "Comma-separated wave sizes. Each size is a number of clusters or a percentage of all clusters (default: 20%%,30%%,rest).")
    private String waves;

    @Option(
            names = "--apps",
            paramLabel = "N",
            defaultValue = "10",
            description = "Number of apps to release concurrently. Use 0 to skip the"
                    + " wave scenarios (default: ${DEFAULT-VALUE}).")
    private int apps;

    @Option(
            names = "--pods",
            paramLabel = "N",
            defaultValue = "2",
            description = "Number of pods per app in each cluster (default: ${DEFAULT-VALUE}).")
    private int pods;

    @Option(
            names = "--batches",
            paramLabel = "SIZES",
            defaultValue = "1,rest",
            description = "Comma-separated batch sizes in each cluster (default: ${DEFAULT-VALUE}).")
    private String batches;

    @Option(
            names = "--restarted",
            paramLabel = "N",
            defaultValue = "1000",
            description =
                    "Number of releases to resume in the scenario that kills and restarts the process running them. Use 0 to skip that scenario (default: ${DEFAULT-VALUE}).")
    private int restarted;

    @Option(
            names = "--hours",
            paramLabel = "N",
            defaultValue = "3",
            description = "Number of hours that releases wait for approval. Use 0 to skip"
                    + " the waiting scenario (default: ${DEFAULT-VALUE}).")
    private int hours;

    @Option(
            names = "--waiting",
            paramLabel = "N",
            defaultValue = "500",
            description = "Number of releases that wait for approval (default: ${DEFAULT-VALUE}).")
    private int waiting;

    @Option(
            names = "--deployments",
            paramLabel = "N",
            defaultValue = "10000",
            description =
                    "Total number of Deployments in all clusters, for the scenario where releases wait for approval (default: ${DEFAULT-VALUE}).")
    private int deployments;

    private final List<List<String>> rows = new ArrayList<>();

    @Override
    public Integer call() {
        if (Stream.of(clusters, pods, waiting, deployments).anyMatch(each -> each < 1)
                || Stream.of(apps, restarted, hours).anyMatch(each -> each < 0)) {
            throw usageError(
                    "--apps, --restarted and --hours must be at least 0. All other numbers must be at least 1");
        }
        if (hours > 0 && waiting + approved() * hours > deployments) {
            throw usageError("--deployments: must be at least " + (waiting + approved() * hours)
                    + " for these values of --waiting and --hours");
        }
        List<Integer> sizes = sizes("--waves", waves, clusters);
        sizes("--batches", batches, pods);
        rows.add(List.of("scenario", "time", "time ÷ pod startup time", "calls", "watches", "memory"));
        if (apps > 0) {
            Duration alone = inWaves(1, sizes);
            if (apps > 1) {
                rows.add(List.of(
                        "time ÷ time of a single app", ratio(inWaves(apps, sizes), alone), NONE, NONE, NONE, NONE));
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
     * Converts sizes such as {@code 20%,rest} to the number of clusters in each wave or the number of pods in each
     * batch. Uses the same rules as a release plan for one cluster.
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
            throw usageError(option + ": the sizes " + given + " do not add up to the total of " + total
                    + ". End the list with 'rest'");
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
        String label = restarted + " releases resumed after a restart";
        progress(label);
        FleetBench bench = new FleetBench(new FleetBench.Size(clusters, (restarted + clusters - 1) / clusters, pods));
        WaitingReleases releases = new WaitingReleases(bench);
        releases.startReleases(restarted);
        long before = bench.calls();
        Duration took = releases.restart();
        row(label, seconds(took), NONE, bench.calls() - before, bench);
    }

    private void waiting() {
        int inEach = (deployments + clusters - 1) / clusters;
        String label = waiting + " of " + inEach * clusters + " Deployments awaiting approval";
        progress(label);
        FleetBench bench = new FleetBench(new FleetBench.Size(clusters, inEach, pods));
        WaitingReleases releases = new WaitingReleases(bench);
        releases.startReleases(waiting);
        TreeSet<Integer> shown = new TreeSet<>(List.of(1, (hours + 1) / 2, hours));
        for (int hour = 1; hour <= hours; hour++) {
            long before = bench.calls();
            Duration end = bench.time().elapsed().plus(Duration.ofHours(1));
            releases.approve(approved());
            releases.startReleases(approved());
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
        err().println("measuring: " + label + " ...");
    }

    private static String seconds(Duration time) {
        return String.format(Locale.ROOT, "%.2f s", time.toMillis() / 1000.0);
    }

    private static String ratio(Duration whole, Duration part) {
        return String.format(Locale.ROOT, "%.2f", (double) whole.toMillis() / part.toMillis());
    }
}
