package io.jenkins.plugins.greyrelease.cli.live;

import io.jenkins.plugins.greyrelease.cli.option.Connections;
import io.jenkins.plugins.greyrelease.cli.option.CtrlC;
import io.jenkins.plugins.greyrelease.cli.option.ExtensionJars;
import io.jenkins.plugins.greyrelease.cli.option.FleetOptions;
import io.jenkins.plugins.greyrelease.gitlab.Commits;
import io.jenkins.plugins.greyrelease.image.Registries;
import io.jenkins.plugins.greyrelease.jira.Tickets;
import io.jenkins.plugins.greyrelease.kube.fleet.Fleet;
import io.jenkins.plugins.greyrelease.kube.fleet.FleetSpec;
import io.jenkins.plugins.greyrelease.notify.Destination;
import io.jenkins.plugins.greyrelease.notify.LinkStore;
import io.jenkins.plugins.greyrelease.notify.NotificationSender;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec;
import io.jenkins.plugins.greyrelease.release.fleet.ReleaseEngine;
import io.jenkins.plugins.greyrelease.release.fleet.ReleaseForecast;
import io.jenkins.plugins.greyrelease.runtime.Causes;
import io.jenkins.plugins.greyrelease.runtime.Ids;
import io.jenkins.plugins.greyrelease.runtime.ProcessLock;
import io.jenkins.plugins.greyrelease.runtime.ProcessProof;
import io.jenkins.plugins.greyrelease.runtime.RandomIds;
import io.jenkins.plugins.greyrelease.runtime.Scheduler;
import io.jenkins.plugins.greyrelease.step.ExternalServices;
import io.jenkins.plugins.greyrelease.step.RunNotifier;
import io.jenkins.plugins.greyrelease.step.RunRef;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;

/**
 * Real clusters, real time, and the engine over them, for as long as one command runs. Ctrl-C interrupts the thread
 * that opened it, see {@link CtrlC}.
 */
public final class LiveSession implements AutoCloseable {
    private static final int LAST_WORDS_SECONDS = 10;

    private final Connections connections;
    private final RunNotifier news;
    private final PrintWriter err;
    private final Ids ids = new RandomIds();
    private final RunRef run = new RunRef("grey " + ids.next(8), "");
    private final CtrlC ctrlC = new CtrlC();
    private final String person;
    private Optional<ProcessLock> lock;

    private LiveSession(Connections connections, RunNotifier news, PrintWriter err) {
        this.connections = connections;
        this.news = news;
        this.err = err;
        this.person = System.getProperty("user.name", "somebody");
    }

    /**
     * Opens what the options name; nothing is asked of a cluster yet.
     *
     * @throws io.jenkins.plugins.greyrelease.plan.BadArgumentsException with everything that is wrong with them
     */
    public static LiveSession open(FleetOptions options, PrintWriter err) throws IOException {
        FleetSpec spec = options.spec();
        Connections connections = options.connect(spec, 2, failure -> {
            err.println("grey: a mistake in grey itself: " + failure);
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
        RunNotifier news = new RunNotifier(
                new NotificationSender(() -> destinations, scheduler, log),
                new Tickets(services::jira, scheduler, LinkStore.none(), (run, line) -> log.accept(line), run -> false),
                new Commits(
                        services::gitlab, scheduler, LinkStore.none(), (run, line) -> log.accept(line), run -> false));
        return new LiveSession(connections, news, err);
    }

    public Fleet fleet() {
        return connections.fleet();
    }

    /** What this command does; another one is another run. */
    public RunRef run() {
        return run;
    }

    /** The other systems of the fleet. */
    public ExternalServices services() {
        return connections.services();
    }

    /** Who hears what happens. */
    public RunNotifier news() {
        return news;
    }

    /** The run has ended: its tickets get a while to hear of it, and what they did not is said. */
    public void ended(boolean success, String how) {
        if (!waited(news.ended(run.id(), success, how))) {
            news.untold()
                    .thenAccept(all -> all.forEach(each -> err.println("grey: " + each)))
                    .join();
            err.flush();
        }
    }

    /** @return whether it came to its end */
    private static boolean waited(CompletableFuture<?> what) {
        try {
            what.get(LAST_WORDS_SECONDS, TimeUnit.SECONDS);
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

    /** The registries of the fleet. */
    public Registries registries() {
        return connections.registries();
    }

    public Scheduler scheduler() {
        return connections.scheduler();
    }

    public Ids ids() {
        return ids;
    }

    /** Who asks, for people elsewhere. */
    public String by() {
        return person + " (grey on " + host() + ")";
    }

    /** Who asks, in pauses and records. */
    public String person() {
        return person;
    }

    /** An engine; its leases name person and machine. */
    public ReleaseEngine rollouts() {
        return new ReleaseEngine(
                        this::fleet,
                        this::registries,
                        scheduler(),
                        ids,
                        ExtensionJars.installed(),
                        "grey/" + person + "@" + host())
                .provenBy(proof());
    }

    /**
     * Proof that other commands have ended, such as one that was killed, and for others that this one has. The lock is
     * among temporary files, which are on the machine itself and go when it starts again, as its boot id does.
     */
    public synchronized ProcessProof proof() {
        if (lock == null) {
            lock = ProcessLock.take(Path.of(System.getProperty("java.io.tmpdir")), ids);
        }
        return lock.isPresent() ? lock.get() : ProcessProof.NONE;
    }

    /** What would come of a release that begins now. */
    public CompletableFuture<ReleaseForecast> forecast(ReleaseSpec wanted) {
        return ReleaseForecast.of(fleet(), registries(), wanted, scheduler(), ids, ExtensionJars.installed());
    }

    private static String host() {
        try {
            return InetAddress.getLocalHost().getHostName();
        } catch (UnknownHostException e) {
            // the name is for people; the nonce tells processes apart
            return "unnamed";
        }
    }

    /**
     * Waits for an answer on the calling thread, which must not be one of the scheduler's.
     *
     * @throws InterruptedException on Ctrl-C, see {@link CtrlC}
     */
    public static <T> T await(CompletableFuture<T> answer) throws InterruptedException {
        try {
            return answer.get();
        } catch (ExecutionException e) {
            throw new CompletionException(Causes.of(e));
        }
    }

    @Override
    public void close() {
        if (!waited(news.sender().idle())) {
            err.println("grey: some notifications could not be sent");
            err.flush();
        }
        connections.close();
        ctrlC.close();
        letGo();
    }

    private synchronized void letGo() {
        if (lock != null) {
            lock.ifPresent(ProcessLock::close);
        }
    }
}
