package io.jenkins.plugins.greyrelease.cli;

import io.jenkins.plugins.greyrelease.cli.option.BaseCommand;
import io.jenkins.plugins.greyrelease.cli.option.ExitCodes;
import io.jenkins.plugins.greyrelease.cli.option.TextFiles;
import io.jenkins.plugins.greyrelease.kube.fleet.FleetReader;
import io.jenkins.plugins.greyrelease.kube.fleet.FleetSpec;
import io.jenkins.plugins.greyrelease.manifest.Manifests;
import io.jenkins.plugins.greyrelease.rehearsal.StandaloneClusters;
import io.jenkins.plugins.greyrelease.rehearsal.WriteLog;
import io.jenkins.plugins.greyrelease.rehearsal.scene.AssumptionSearch;
import io.jenkins.plugins.greyrelease.rehearsal.scene.Discovery;
import io.jenkins.plugins.greyrelease.runtime.LiveScheduler;
import io.jenkins.plugins.greyrelease.runtime.RandomIds;
import io.jenkins.plugins.greyrelease.simulator.VirtualTime;
import io.jenkins.plugins.greyrelease.simulator.registry.SimulatedHttpService;
import io.jenkins.plugins.greyrelease.simulator.serve.ServedFleet;
import java.io.IOException;
import java.net.BindException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code grey simulate}: serves simulated clusters to any Kubernetes client. */
@Command(
        name = "simulate",
        mixinStandardHelpOptions = true,
        description = {
            "Simulates the clusters of a fleet in real time, and serves their APIs on a local port until you press Ctrl-C. Prints a kubeconfig with a context for each cluster.",
            "",
            "  grey simulate fleet.yaml --manifests deploy/ --kubeconfig sim.yaml",
            "  grey simulate fleet.yaml --jenkinsfile Jenkinsfile --services --writes writes.jsonl",
            "  grey simulate fleet.yaml --app shop/cart --port 8001 --token secret",
            "  grey simulate fleet.yaml --app shop/cart --new-image '*/cart:2.0' --fault broken-image:never-ready"
        })
final class SimulateCommand extends BaseCommand {
    /**
     * How far virtual time is advanced before clients can connect. This is long enough for the apps to become ready.
     */
    private static final Duration INITIAL_AGE = Duration.ofMinutes(30);

    private static final int TOKEN_LENGTH = 32;

    @Parameters(paramLabel = "FLEET", description = "Path to the fleet.yaml that defines the clusters to simulate.")
    private Path fleet;

    @Option(
            names = "--manifests",
            paramLabel = "PATH",
            description = "Manifest file or directory to load into every simulated cluster. Can be repeated.")
    private List<Path> manifests = List.of();

    @Mixin
    private VersionOption kubernetes = new VersionOption();

    @Option(
            names = "--app",
            paramLabel = "NAMESPACE/NAME",
            description = "App to simulate, with ten pods, a Service and a PodDisruptionBudget."
                    + " For other kinds, write NAMESPACE/statefulset/NAME or NAMESPACE/daemonset/NAME."
                    + " Can be repeated. Cannot be combined with --manifests.")
    private List<String> apps = List.of();

    @Option(
            names = "--jenkinsfile",
            paramLabel = "FILE",
            description =
                    "Creates the same apps, routes, nodes and images that a rehearsal of"
                            + " this Jenkinsfile would start with. The releases in the Jenkinsfile are not run on these clusters. Cannot be combined with --app.")
    private Path jenkinsfile;

    @Mixin
    private PipelineSimulationOptions simulationOptions = new PipelineSimulationOptions();

    @Option(
            names = "--services",
            description = "Also simulates the fleet's registries, Jira, SonarQube, GitLab, CMDB and metric"
                    + " sources. Each service is served at its configured URL if that URL has the form"
                    + " http://127.0.0.1:PORT. The simulated services require no credentials.")
    private boolean services;

    @Option(
            names = "--writes",
            paramLabel = "FILE",
            description =
                    "File in which to log every write request that a client sends to a cluster. Each line is JSON and contains the object before and after the write.")
    private Path writes;

    @Option(
            names = "--port",
            paramLabel = "N",
            defaultValue = "0",
            description = "Port to serve the simulated clusters on (default: any free port).")
    private int port;

    @Option(
            names = "--token",
            paramLabel = "TOKEN",
            description = "Bearer token that clients must send (default: a random token).")
    private String token;

    @Option(
            names = "--kubeconfig",
            paramLabel = "FILE",
            description = "File to write the kubeconfig to (default: print it to stdout).")
    private Path kubeconfig;

    @Option(
            names = "--fault",
            paramLabel = "FAULT",
            description =
                    "Fault to inject, such as cluster-down=gd9-b@30s+5m. Times are measured from the start of"
                            + " the simulation. If the value is invalid, the error message lists the valid faults. This option can be repeated.")
    private List<String> faults = List.of();

    @Option(
            names = "--new-image",
            paramLabel = "IMAGE",
            description = "Image that faults such as broken-image apply to. Use * as a wildcard.")
    private List<String> newImages = List.of();

    @Option(
            names = "--pace",
            paramLabel = "X",
            defaultValue = "1",
            description = "Speed of the simulation, in simulated seconds per real second (default: ${DEFAULT-VALUE}).")
    private double pace;

    @Option(
            names = "--seed",
            paramLabel = "N",
            defaultValue = "1",
            description = "Seed for the random number generator (default: 1).")
    private long seed;

    @Override
    public Integer call() throws IOException {
        check();
        TextFiles.mustBeWritable(kubeconfig);
        TextFiles.mustBeWritable(writes);
        FleetSpec written = FleetReader.read(fleet.toString(), TextFiles.read(fleet));
        FleetSpec clusters = kubernetes
                .version()
                .map(version -> written.with(written.clusters().stream()
                        .map(each -> each.simulating(version))
                        .toList()))
                .orElse(written);
        String secret = token == null ? new RandomIds().next(TOKEN_LENGTH) : token;
        try (LiveScheduler live = new LiveScheduler(2, this::reportFailure)) {
            // Align virtual time with this machine's clock, because clients use that clock to compute the age of
            // objects.
            VirtualTime time = new VirtualTime(live.now().minus(INITIAL_AGE));
            StandaloneClusters simulation = simulation(clusters, time);
            List<SimulatedHttpService> sites = services ? simulation.createServices() : List.of();
            if (writes != null) {
                new WriteLog(writes).observe(simulation.fleet());
            }
            time.advance(INITIAL_AGE.minus(time.elapsed()));
            // Advance virtual time by the real time that the setup took, so that the two clocks agree.
            Duration behind = Duration.between(time.now(), live.now());
            time.advance(behind.isNegative() ? Duration.ZERO : behind);
            simulation.remarks().forEach(err()::println);
            simulation.start(faults, newImages, err()::println);
            try (ServedFleet served = serve(simulation, time, live, new ServedFleet.Options(port, secret, pace))) {
                for (SimulatedHttpService site : sites) {
                    serve(served, site);
                }
                printConnectionDetails(served, clusters);
                runUntilStopped(served);
            }
        }
        return ExitCodes.OK;
    }

    private void check() {
        List<String> problems = new ArrayList<>();
        if (!(pace > 0 && pace <= 1000)) {
            problems.add("--pace: '" + pace + "' must be greater than 0 and at most 1000");
        }
        if (port < 0 || port > 65535) {
            problems.add("--port: '" + port + "' is not a valid port. Use a number from 0 to 65535");
        }
        if (!apps.isEmpty() && !manifests.isEmpty()) {
            problems.add("--app and --manifests cannot be combined");
        }
        if (!apps.isEmpty() && jenkinsfile != null) {
            problems.add("--app and --jenkinsfile cannot be combined");
        }
        Stream.of("--rehearsal", "--library", "--param")
                .filter(option -> jenkinsfile == null
                        && spec.commandLine().getParseResult().hasMatchedOption(option))
                .forEach(option -> problems.add(option + " requires --jenkinsfile"));
        apps.stream()
                .filter(app -> !app.matches("[a-z0-9-]{1,63}/((statefulset|sts|daemonset|ds)/)?[a-z0-9.-]{1,63}"))
                .forEach(app -> problems.add("--app: '" + app + "' is not in the form NAMESPACE/NAME"));
        if (!problems.isEmpty()) {
            throw usageError(String.join("; ", problems));
        }
    }

    private StandaloneClusters simulation(FleetSpec clusters, VirtualTime time) throws IOException {
        if (jenkinsfile == null) {
            return new StandaloneClusters(clusters, loaded("default"), apps, time, seed);
        }
        String text = TextFiles.script(jenkinsfile, err());
        Discovery.Found found = AssumptionSearch.of(text, jenkinsfile.toString(), simulationOptions.of(jenkinsfile))
                .found();
        Optional<Manifests> given = manifests.isEmpty() ? Optional.empty() : Optional.of(loaded(found.namespace()));
        return new StandaloneClusters(clusters, given, found, time, seed);
    }

    private void serve(ServedFleet served, SimulatedHttpService site) throws IOException {
        try {
            boolean isServed = served.serve(site);
            spec.commandLine()
                    .getErr()
                    .println(site.name() + ": "
                            + (isServed ? site.url() : "not served, because its URL is not http://127.0.0.1:PORT"));
        } catch (BindException e) {
            FileSystemException plain = new FileSystemException("cannot serve " + site.name() + " at " + site.url()
                    + ": " + e.getMessage() + ". Give this service an unused port in " + fleet);
            plain.initCause(e);
            throw plain;
        }
    }

    /** @param namespace the namespace to use for objects that do not specify one */
    private Manifests loaded(String namespace) throws IOException {
        List<Manifests> all = new ArrayList<>();
        for (Path path : manifests) {
            if (!Files.exists(path)) {
                throw new NoSuchFileException(path.toString());
            }
            all.add(Manifests.load(path, namespace));
        }
        return new Manifests(
                all.stream().flatMap(each -> each.objects().stream()).toList(),
                all.stream().flatMap(each -> each.others().stream()).toList(),
                all.stream().flatMap(each -> each.remarks().stream()).toList());
    }

    private ServedFleet serve(
            StandaloneClusters simulation, VirtualTime time, LiveScheduler live, ServedFleet.Options options)
            throws IOException {
        try {
            return new ServedFleet(simulation.fleet().clusters(), time, live, options, this::reportFailure);
        } catch (BindException e) {
            FileSystemException plain = new FileSystemException(
                    "cannot listen on port " + options.port() + ": " + e.getMessage() + ". Specify a different --port");
            plain.initCause(e);
            throw plain;
        }
    }

    private void printConnectionDetails(ServedFleet served, FleetSpec clusters) throws IOException {
        if (kubeconfig == null) {
            out().print(served.kubeconfig());
        } else {
            write(served.kubeconfig());
            clusters.clusters().forEach(each -> out().println(each.name() + "  " + served.url(each.name())));
            out().println("kubeconfig: " + kubeconfig);
        }
        out().flush();
        err().println("serving the simulated clusters. Press Ctrl-C to stop");
    }

    /** Writes the kubeconfig so that only the file's owner can read it, because it contains a token. */
    private void write(String text) throws IOException {
        Files.writeString(kubeconfig, "");
        if (Files.getFileAttributeView(kubeconfig, PosixFileAttributeView.class) != null) {
            Files.setPosixFilePermissions(kubeconfig, PosixFilePermissions.fromString("rw-------"));
        }
        Files.writeString(kubeconfig, text);
    }

    private static void runUntilStopped(ServedFleet served) {
        Thread onCtrlC = new Thread(served::close, "grey-release-stop");
        Runtime.getRuntime().addShutdownHook(onCtrlC);
        try {
            new CountDownLatch(1).await();
        } catch (InterruptedException e) {
            // The program that called this command has interrupted the thread.
            Runtime.getRuntime().removeShutdownHook(onCtrlC);
        }
    }

    private void reportFailure(Throwable failure) {
        err().println("grey: internal error in the simulation: " + failure);
        failure.printStackTrace(err());
        err().flush();
    }
}
