package io.jenkins.plugins.greyrelease.cli.live;

import io.jenkins.plugins.greyrelease.cli.option.CommonOptions;
import io.jenkins.plugins.greyrelease.cli.option.Connections;
import io.jenkins.plugins.greyrelease.cli.option.CtrlC;
import io.jenkins.plugins.greyrelease.cli.option.DryRunOption;
import io.jenkins.plugins.greyrelease.cli.option.ExtensionJars;
import io.jenkins.plugins.greyrelease.cli.option.FleetOptions;
import io.jenkins.plugins.greyrelease.cli.option.OptionProblems;
import io.jenkins.plugins.greyrelease.cli.option.OutputOption;
import io.jenkins.plugins.greyrelease.cli.option.ToolKubeconfigs;
import io.jenkins.plugins.greyrelease.deploy.LocalPrograms;
import io.jenkins.plugins.greyrelease.deploy.ProgramDeployer;
import io.jenkins.plugins.greyrelease.deploy.Programs;
import io.jenkins.plugins.greyrelease.gitlab.Commits;
import io.jenkins.plugins.greyrelease.image.Registries;
import io.jenkins.plugins.greyrelease.jira.Tickets;
import io.jenkins.plugins.greyrelease.kube.fleet.Fleet;
import io.jenkins.plugins.greyrelease.kube.fleet.FleetMember;
import io.jenkins.plugins.greyrelease.kube.fleet.FleetSpec;
import io.jenkins.plugins.greyrelease.notify.Destination;
import io.jenkins.plugins.greyrelease.notify.LinkStore;
import io.jenkins.plugins.greyrelease.notify.NotificationSender;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec;
import io.jenkins.plugins.greyrelease.release.Releases.IfBusy;
import io.jenkins.plugins.greyrelease.release.fleet.ReleaseEngine;
import io.jenkins.plugins.greyrelease.release.fleet.ReleaseForecast;
import io.jenkins.plugins.greyrelease.release.preflight.ProcessContext;
import io.jenkins.plugins.greyrelease.runtime.Causes;
import io.jenkins.plugins.greyrelease.runtime.Ids;
import io.jenkins.plugins.greyrelease.runtime.ProcessLock;
import io.jenkins.plugins.greyrelease.runtime.ProcessProof;
import io.jenkins.plugins.greyrelease.runtime.RandomIds;
import io.jenkins.plugins.greyrelease.runtime.Scheduler;
import io.jenkins.plugins.greyrelease.step.ClusterChoice;
import io.jenkins.plugins.greyrelease.step.ExternalServices;
import io.jenkins.plugins.greyrelease.step.RunNotifier;
import io.jenkins.plugins.greyrelease.step.RunRef;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Supplier;
import picocli.CommandLine.Model.CommandSpec;

/**
 * The connections to real clusters, the real-time scheduler and the release engine for one command. Ctrl-C interrupts
 * the thread that opened the session, see {@link CtrlC}.
 */
public final class LiveSession implements AutoCloseable {
    private static final int FLUSH_TIMEOUT_SECONDS = 10;

    private final Connections connections;
    private final RunNotifier notifier;
    private final PrintWriter err;
    private final CommandSpec command;
    private final ToolKubeconfigs kubeconfigs;
    private final Ids ids = new RandomIds();
    private final RunRef run = new RunRef("grey " + ids.next(8), "");
    private final CtrlC ctrlC = new CtrlC();
    private final String person;
    private Optional<ProcessLock> lock;

    private LiveSession(
            Connections connections,
            RunNotifier notifier,
            PrintWriter err,
            CommandSpec command,
            ToolKubeconfigs kubeconfigs) {
        this.connections = connections;
        this.notifier = notifier;
        this.err = err;
        this.command = command;
        this.kubeconfigs = kubeconfigs;
        this.person = System.getProperty("user.name", "somebody");
    }

    /**
     * Opens a session for the selected clusters without sending any request.
     *
     * @throws io.jenkins.plugins.greyrelease.plan.BadArgumentsException listing every invalid option
     */
    public static LiveSession open(FleetOptions options, PrintWriter err) throws IOException {
        FleetSpec spec = options.spec();
        Connections connections = options.connect(spec, 2, failure -> {
            err.println("grey: internal error: " + failure);
            failure.printStackTrace(err);
            err.flush();
        });
        Scheduler scheduler = connections.scheduler();
        ExternalServices services = connections.services();
        List<Destination> destinations = options.destinations(spec, scheduler);
        Consumer<String> log = line -> {
            err.println("grey: " + line);
            err.flush();
        };
        RunNotifier notifier = new RunNotifier(
                new NotificationSender(() -> destinations, scheduler, log),
                new Tickets(services::jira, scheduler, LinkStore.none(), (run, line) -> log.accept(line), run -> false),
                new Commits(
                        services::gitlab, scheduler, LinkStore.none(), (run, line) -> log.accept(line), run -> false));
        return new LiveSession(connections, notifier, err, options.command(), options.toolKubeconfigs(spec));
    }

    /** Replaces the step parameter names in a message with the names of the corresponding command-line options. */
    public String withOptions(String message) {
        return OptionProblems.withOptions(message, command);
    }

    public Fleet fleet() {
        return connections.fleet();
    }

    /**
     * Returns a view of the fleet in which listings read only this namespace.
     *
     * @param namespace empty for the whole fleet
     * @throws RefusedException if no cluster allows the namespace
     */
    public Fleet fleet(Optional<String> namespace) {
        return namespace
                .map(name -> new Fleet(ClusterChoice.open(fleet(), List.of(), name).stream()
                        .map(each -> new FleetMember(each.spec().limitedTo(name), each.cluster()))
                        .toList()))
                .orElseGet(this::fleet);
    }

    public boolean isDryRun() {
        return DryRunOption.isSetIn(command);
    }

    /** Sets the object that the command prints for {@code -o json}. */
    public void setResult(Map<String, ?> result) {
        CommonOptions.find(command, OutputOption.class).ifPresent(output -> output.setResult(result));
    }

    /**
     * Returns the identity of this {@code grey} invocation. Each invocation counts as a separate run, like a Jenkins
     * build.
     */
    public RunRef run() {
        return run;
    }

    /** Returns the fleet's external services. */
    public ExternalServices services() {
        return connections.services();
    }

    public RunNotifier notifier() {
        return notifier;
    }

    /**
     * Reports the end of the run to any tickets that are linked to the run. If the ticket updates are not delivered
     * within a short timeout, prints the undelivered updates.
     */
    public void ended(boolean success, String result) {
        if (!completesInTime(notifier.ended(run.id(), success, result))) {
            notifier.undelivered()
                    .thenAccept(all -> all.forEach(each -> err.println("grey: " + each)))
                    .join();
            err.flush();
        }
    }

    /** @return whether the future completed within the timeout */
    private static boolean completesInTime(CompletableFuture<?> future) {
        try {
            future.get(FLUSH_TIMEOUT_SECONDS, TimeUnit.SECONDS);
            return true;
        } catch (ExecutionException e) {
            throw new CompletionException(Causes.of(e));
        } catch (TimeoutException e) {
            return false;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    public Registries registries() {
        return connections.registries();
    }

    public Scheduler scheduler() {
        return connections.scheduler();
    }

    public Ids ids() {
        return ids;
    }

    /** Returns the user and host, for display in other systems. */
    public String by() {
        return person + " (grey on " + host() + ")";
    }

    /** Returns the user name that is stored with pauses and in release records. */
    public String person() {
        return person;
    }

    /** Creates a release engine that identifies itself in Leases by the user name and the host name. */
    public ReleaseEngine newEngine() {
        return newEngine(this::fleet);
    }

    /** Like {@link #newEngine()}, for a part of the fleet. */
    public ReleaseEngine newEngine(Supplier<Fleet> clusters) {
        return new ReleaseEngine(
                        clusters,
                        this::registries,
                        scheduler(),
                        ids,
                        ExtensionJars.installed(),
                        "grey/" + person + "@" + host())
                .provenBy(proof());
    }

    /**
     * Returns this process's file lock. Processes on the same machine use these locks to detect that another process
     * has exited or was killed. The lock file is in the temporary directory, because that directory is local to the
     * machine and is cleared on reboot. A reboot also changes the boot ID.
     */
    public synchronized ProcessProof proof() {
        if (lock == null) {
            lock = ProcessLock.take(Path.of(System.getProperty("java.io.tmpdir")), ids);
        }
        return lock.isPresent() ? lock.get() : ProcessProof.NONE;
    }

    /**
     * Returns the runner for Helm and scripts.
     *
     * @param variables the environment of a pipeline step. A kubeconfig that the pipeline sets takes precedence
     */
    public Programs programs(Path directory, Map<String, String> variables, Consumer<String> log) {
        Programs local = new LocalPrograms(directory, variables, log);
        String inherited = System.getenv(ToolKubeconfigs.VARIABLE);
        return Objects.equals(inherited, variables.getOrDefault(ToolKubeconfigs.VARIABLE, inherited))
                ? call -> local.run(kubeconfigs.applyTo(call))
                : local;
    }

    /** Predicts what the release would do if it started now. */
    public CompletableFuture<ReleaseForecast> forecast(ReleaseSpec releaseSpec) {
        return ReleaseForecast.of(forecastContext(), releaseSpec);
    }

    /** Like {@link #forecast}, and also applies the freezes and {@code --supersede}. */
    public CompletableFuture<ReleaseForecast> dryRun(ReleaseSpec releaseSpec, IfBusy ifBusy) {
        return ReleaseForecast.ofDryRun(forecastContext(), releaseSpec, ifBusy == IfBusy.SUPERSEDE);
    }

    private ProcessContext forecastContext() {
        return ReleaseForecast.context(fleet(), registries(), scheduler(), ids, ExtensionJars.installed())
                .with(new ProgramDeployer(programs(Path.of(""), Map.of(), err::println)));
    }

    private static String host() {
        try {
            return InetAddress.getLocalHost().getHostName();
        } catch (UnknownHostException e) {
            // A placeholder for the host name is enough, because the name is only used for display. Processes are
            // distinguished by a random ID.
            return "unnamed";
        }
    }

    /**
     * Blocks until the future completes. Must not be called on a scheduler thread.
     *
     * @throws InterruptedException on Ctrl-C, see {@link CtrlC}
     */
    public static <T> T await(CompletableFuture<T> future) throws InterruptedException {
        try {
            return future.get();
        } catch (ExecutionException e) {
            throw new CompletionException(Causes.of(e));
        }
    }

    @Override
    public void close() {
        Runnable onDelay = () -> {
            err.println("grey: sending the remaining notifications. Press Ctrl-C to discard them");
            err.flush();
        };
        if (!notifier.sender().drain(LiveSession::completesInTime, onDelay)) {
            err.println("grey: some notifications could not be sent");
            err.flush();
        }
        connections.close();
        ctrlC.close();
        releaseLock();
    }

    private synchronized void releaseLock() {
        if (lock != null) {
            lock.ifPresent(ProcessLock::close);
        }
    }
}
