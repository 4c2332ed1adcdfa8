package io.jenkins.plugins.greyrelease.cli.bench;

import io.jenkins.plugins.greyrelease.cli.live.LiveSession;
import io.jenkins.plugins.greyrelease.cli.option.BaseCommand;
import io.jenkins.plugins.greyrelease.cli.option.ExitCodes;
import io.jenkins.plugins.greyrelease.cli.option.FleetOptions;
import io.jenkins.plugins.greyrelease.plan.TextTables;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * {@code grey bench release}: measures the overhead of a release, which is the time that the release takes beyond the
 * startup time of its pods. Compares the result with a plain rolling update.
 */
@Command(
        name = "release",
        mixinStandardHelpOptions = true,
        description = {
            "Compares the duration of three ways to update an app: a grey release, a baseline that runs the same batches with the fewest possible API writes, and a rolling update. All test apps are identical, and their"
                    + " pods become available two seconds after they are ready. Runs on a simulated cluster. With --fleet or --context, the benchmark also runs in the first of the specified real clusters, where it creates Deployments named grey-bench-... in the namespace given by --namespace and deletes them afterwards.",
            "",
            "  grey bench release",
            "  grey bench release --context test --namespace bench --image registry.k8s.io/pause:3.9,registry.k8s.io/pause:3.10"
        })
final class BenchReleaseCommand extends BaseCommand {
    private static final String SIMULATED = "simulated";
    private static final String RELEASE = "release";
    private static final String BARE = "bare writes";
    private static final String ROLLING_UPDATE = "rolling update";

    @Mixin
    private FleetOptions clusters;

    @Option(
            names = {"-n", "--namespace"},
            paramLabel = "NAMESPACE",
            defaultValue = "default",
            description = "Namespace in which to create the test Deployments (default: ${DEFAULT-VALUE}).")
    private String namespace;

    @Option(
            names = "--image",
            split = ",",
            paramLabel = "OLD,NEW",
            defaultValue = "registry.k8s.io/pause:3.9,registry.k8s.io/pause:3.10",
            description = "Old and new image for the test pods (default: ${DEFAULT-VALUE}).")
    private List<String> images;

    @Option(
            names = "--pods",
            paramLabel = "N",
            defaultValue = "10",
            description = "Number of pods in the test app (default: ${DEFAULT-VALUE}).")
    private int pods;

    @Option(
            names = "--batches",
            paramLabel = "SIZES",
            defaultValue = "1,4,rest",
            description = "Comma-separated batch sizes (default: ${DEFAULT-VALUE}).")
    private String batches;

    @Option(
            names = "--apps",
            paramLabel = "N",
            defaultValue = "50",
            description = "Number of four-pod apps to release concurrently. Use 0 to"
                    + " skip this measurement (default: ${DEFAULT-VALUE}).")
    private int apps;

    @Option(
            names = "--times",
            paramLabel = "N",
            defaultValue = "1",
            description =
                    "Number of times to measure each update method (default: ${DEFAULT-VALUE}). The methods take turns, and the table shows the median, minimum and maximum.")
    private int times;

    private final BenchMeasurements measurements = new BenchMeasurements(List.of(RELEASE, BARE, ROLLING_UPDATE));

    @Override
    public Integer call() throws IOException {
        if (images.size() != 2 || images.get(0).equals(images.get(1)) || pods < 1 || times < 1 || apps < 0) {
            throw usageError("--image must list two different images, --pods and --times"
                    + " must be at least 1, and --apps must be at least 0");
        }
        measureEngine(SIMULATED, BenchEnvironment.simulated(List.of(SIMULATED)));
        if (clusters.named()) {
            measureOnRealCluster();
        } else {
            measureOnLoopback();
        }
        out().print(TextTables.aligned(measurements.table()));
        out().flush();
        return ExitCodes.OK;
    }

    /** The CLI benchmarks need a cluster that is served over HTTP and runs in real time. */
    private void measureOnLoopback() throws IOException {
        try (LoopbackClusters loopback =
                new LoopbackClusters(List.of(SIMULATED), List.of(), 1, failure -> err().println(
                                "grey: internal error in the simulation: " + failure))) {
            List<String> clusterOptions = List.of(
                    "--context",
                    SIMULATED,
                    "--kubeconfig",
                    loopback.kubeconfig().toString());
            FleetOptionsHolder options =
                    CommandLine.populateCommand(new FleetOptionsHolder(), clusterOptions.toArray(String[]::new));
            try (LiveSession session = LiveSession.open(options.clusters, err())) {
                measureCommands(SIMULATED, live(session), clusterOptions);
            }
        }
    }

    private void measureOnRealCluster() throws IOException {
        try (LiveSession session = LiveSession.open(clusters, err())) {
            BenchEnvironment context = live(session);
            String name = context.cluster().name();
            // Warm up the JIT compiler before measuring. A long-running Jenkins would already be warmed up.
            ReleaseBench warming = new ReleaseBench(context, benchConfig());
            warming.releases(Math.min(Math.max(apps, 1), 10), 4);
            warming.release(pods);
            measureEngine(name, context);
            List<String> clusterOptions = new ArrayList<>(clusters.toArguments());
            clusterOptions.addAll(List.of("--clusters", name));
            measureCommands(name, context, clusterOptions);
        }
    }

    /** Allows the fleet options to be parsed on their own. */
    static final class FleetOptionsHolder {
        @Mixin
        private FleetOptions clusters;
    }

    private static BenchEnvironment live(LiveSession session) {
        return new BenchEnvironment(session.fleet(), session.scheduler(), session.ids(), answer -> {
            try {
                LiveSession.await(answer);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new IllegalStateException(
                        "the benchmark was stopped. Delete any remaining Deployments named grey-bench-*", e);
            }
        });
    }

    private void measureEngine(String cluster, BenchEnvironment context) {
        ReleaseBench bench = new ReleaseBench(context, benchConfig());
        BenchMeasurements.Column released = measurements.column(cluster, RELEASE);
        BenchMeasurements.Column bare = measurements.column(cluster, BARE);
        BenchMeasurements.Column rolled = measurements.column(cluster, ROLLING_UPDATE);
        for (int turn = 0; turn < times; turn++) {
            addMeasurements(released, bench.release(pods));
            addMeasurements(bare, bench.bareWrites(pods));
            addMeasurements(rolled, bench.rollingUpdate(pods));
        }
        if (apps > 0) {
            String many = apps + " apps of 4 pods at once";
            released.time(many, bench.releases(apps, 4));
            rolled.time(many, bench.rollingUpdates(apps, 4));
        }
    }

    private static void addMeasurements(BenchMeasurements.Column column, ReleaseBench.Times one) {
        column.ratio("total time ÷ pod startup time", one.total(), one.pods());
        column.ratio(
                "(first new pod → completion) ÷ pod startup time", one.total().minus(one.first()), one.pods());
        column.ratio("(first new pod → only new pods left) ÷ pod startup time", one.moved(), one.pods());
        column.time("start → first new pod", one.first());
        one.gaps().forEach(gap -> column.time("pods available → next pods created", gap));
        column.count("API writes by the tool", one.writes());
    }

    private void measureCommands(String cluster, BenchEnvironment context, List<String> clusterOptions) {
        CommandBench bench = new CommandBench(
                context, benchConfig(), spec.root().userObject().getClass().getName(), clusterOptions);
        BenchMeasurements.Column released = measurements.column(cluster, RELEASE);
        for (int turn = 0; turn < times; turn++) {
            CommandBench.Cost cost = bench.release(pods);
            released.time("grey run → first new pod", cost.first());
            released.time("CPU time until the first new pod", cost.firstCpu());
            released.time("total CPU time of grey run", cost.cpu());
            released.time("CPU time of grey status", bench.statusCpuTime());
            released.time("rerun after a crash → next new pod", bench.afterCrash(pods));
        }
    }

    private ReleaseBench.Config benchConfig() {
        return new ReleaseBench.Config(namespace, images.get(0), images.get(1), batches);
    }
}
