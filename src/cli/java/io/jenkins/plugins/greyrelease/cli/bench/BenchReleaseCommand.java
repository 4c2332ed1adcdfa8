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
 * {@code grey bench release}: measures a release's overhead beyond pod startup time, compared with a plain rolling
 * update.
 */
@Command(
        name = "release",
        mixinStandardHelpOptions = true,
        description = {
            "Measures releases beside the bare writes of their batches, and beside rolling updates. The apps are equal,"
                    + " and their pods are available two seconds after they are ready. It measures on a simulated"
                    + " cluster, and with --fleet or --context also in the first of these clusters."
                    + " There it creates Deployments named grey-bench-... in a namespace and deletes them.",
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

    @Option(names = "--namespace", defaultValue = "default", description = "Default: ${DEFAULT-VALUE}.")
    private String namespace;

    @Option(
            names = "--image",
            split = ",",
            paramLabel = "OLD,NEW",
            defaultValue = "registry.k8s.io/pause:3.9,registry.k8s.io/pause:3.10",
            description = "What the pods run (default: ${DEFAULT-VALUE}).")
    private List<String> images;

    @Option(names = "--pods", defaultValue = "10", description = "Of one app (default: ${DEFAULT-VALUE}).")
    private int pods;

    @Option(names = "--batches", defaultValue = "1,4,rest", description = "Default: ${DEFAULT-VALUE}.")
    private String batches;

    @Option(
            names = "--apps",
            defaultValue = "50",
            description = "Apps of four pods that are released at once (default: ${DEFAULT-VALUE}; 0: none).")
    private int apps;

    @Option(
            names = "--times",
            defaultValue = "1",
            description = "How often each way is measured, in turns; the table has the median, and"
                    + " the lowest and highest figure (default: ${DEFAULT-VALUE}).")
    private int times;

    private final BenchFigures figures = new BenchFigures(List.of(RELEASE, BARE, ROLLING_UPDATE));

    @Override
    public Integer call() throws IOException {
        if (images.size() != 2 || images.get(0).equals(images.get(1)) || pods < 1 || times < 1 || apps < 0) {
            throw usageError("--image: give two different images; --pods and --times: at least 1; --apps: at least 0");
        }
        measureEngine(SIMULATED, BenchGround.simulated(List.of(SIMULATED)));
        if (clusters.named()) {
            measureOnRealCluster();
        } else {
            measureOnLoopback();
        }
        out().print(TextTables.aligned(figures.table()));
        out().flush();
        return ExitCodes.OK;
    }

    /** The CLI benchmarks need a cluster that is served over HTTP and runs in real time. */
    private void measureOnLoopback() throws IOException {
        try (LoopbackClusters loopback =
                new LoopbackClusters(List.of(SIMULATED), List.of(), 1, failure -> err().println(
                                "grey: a mistake in the simulation: " + failure))) {
            List<String> clusterOptions = List.of(
                    "--context",
                    SIMULATED,
                    "--kubeconfig",
                    loopback.kubeconfig().toString());
            Where options = CommandLine.populateCommand(new Where(), clusterOptions.toArray(String[]::new));
            try (LiveSession session = LiveSession.open(options.clusters, err())) {
                measureCommands(SIMULATED, live(session), clusterOptions);
            }
        }
    }

    private void measureOnRealCluster() throws IOException {
        try (LiveSession session = LiveSession.open(clusters, err())) {
            BenchGround context = live(session);
            String name = context.cluster().name();
            // An unmeasured warm-up for the JIT compiler, which a long-running Jenkins would not need.
            ReleaseBench warming = new ReleaseBench(context, setting());
            warming.releases(Math.min(Math.max(apps, 1), 10), 4);
            warming.release(pods);
            measureEngine(name, context);
            List<String> clusterOptions = new ArrayList<>(clusters.toArguments());
            clusterOptions.addAll(List.of("--clusters", name));
            measureCommands(name, context, clusterOptions);
        }
    }

    /** Allows the fleet options to be parsed on their own. */
    static final class Where {
        @Mixin
        private FleetOptions clusters;
    }

    private static BenchGround live(LiveSession session) {
        return new BenchGround(session.fleet(), session.scheduler(), session.ids(), answer -> {
            try {
                LiveSession.await(answer);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new IllegalStateException("stopped; Deployments named grey-bench-... may be left", e);
            }
        });
    }

    private void measureEngine(String cluster, BenchGround context) {
        ReleaseBench bench = new ReleaseBench(context, setting());
        BenchFigures.Column released = figures.column(cluster, RELEASE);
        BenchFigures.Column bare = figures.column(cluster, BARE);
        BenchFigures.Column rolled = figures.column(cluster, ROLLING_UPDATE);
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

    private static void addMeasurements(BenchFigures.Column column, ReleaseBench.Times one) {
        column.ratio("whole ÷ what its pods need", one.total(), one.pods());
        column.ratio("the same from the first new pod", one.total().minus(one.first()), one.pods());
        column.ratio("the same until only new pods run", one.moved(), one.pods());
        column.time("order → first new pod", one.first());
        one.gaps().forEach(gap -> column.time("pods available → next ones", gap));
        column.count("own writes", one.writes());
    }

    private void measureCommands(String cluster, BenchGround context, List<String> clusterOptions) {
        CommandBench bench = new CommandBench(
                context, setting(), spec.root().userObject().getClass().getName(), clusterOptions);
        BenchFigures.Column released = figures.column(cluster, RELEASE);
        for (int turn = 0; turn < times; turn++) {
            CommandBench.Cost cost = bench.release(pods);
            released.time("grey run → first new pod", cost.first());
            released.time("its processor time until then", cost.firstCpu());
            released.time("its processor time in all", cost.cpu());
            released.time("processor time of grey status", bench.statusCpuTime());
            released.time("killed, run again → next pod", bench.afterCrash(pods));
        }
    }

    private ReleaseBench.Setting setting() {
        return new ReleaseBench.Setting(namespace, images.get(0), images.get(1), batches);
    }
}
