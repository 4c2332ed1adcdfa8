package io.jenkins.plugins.greyrelease.release.fleet;

import io.jenkins.plugins.greyrelease.release.Release.Command;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec;
import io.jenkins.plugins.greyrelease.release.cluster.ClusterRollout;
import io.jenkins.plugins.greyrelease.release.decide.RolloutProgress.Stage;
import io.jenkins.plugins.greyrelease.release.freeze.FreezeCalendar;
import io.jenkins.plugins.greyrelease.release.freeze.FreezeMessages;
import io.jenkins.plugins.greyrelease.release.freeze.FreezeReader;
import io.jenkins.plugins.greyrelease.runtime.Futures;
import io.jenkins.plugins.greyrelease.runtime.Message;
import io.jenkins.plugins.greyrelease.runtime.Scheduler;
import java.time.Duration;
import java.util.Collection;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * Rejects {@code promote} and {@code next} in frozen clusters. Accepting them would skip checks whenever the freeze
 * ends, perhaps days later and with nobody watching.
 *
 * <p>Confined to the release's executor.
 */
final class FrozenCommands {
    /** A command does not wait longer for a slow cluster. That cluster reads its freezes again before it changes. */
    private static final Duration READ_TIMEOUT = Duration.ofSeconds(3);

    private static final Set<Stage> UNFINISHED =
            EnumSet.of(Stage.UNTOUCHED, Stage.RESERVED, Stage.FORWARD, Stage.PROMOTING);

    private final RunningRelease.Parts parts;
    private final FleetTracker tracker;
    private final Map<String, ClusterRollout> rollouts;
    private final FreezeReader reader;
    private final Map<String, FreezeCalendar> calendars = new ConcurrentHashMap<>();

    /** Completes when the last command has been executed. A pause must not overtake an earlier promotion. */
    private CompletableFuture<Void> last = CompletableFuture.completedFuture(null);

    FrozenCommands(
            RunningRelease.Parts parts,
            FleetTracker tracker,
            Map<String, ClusterRollout> rollouts,
            FreezeReader reader) {
        this.parts = parts;
        this.tracker = tracker;
        this.rollouts = rollouts;
        this.reader = reader;
    }

    /** Reads the freezes if the command depends on them, and then runs {@code execute}. */
    void submit(Optional<Command> command, Runnable execute) {
        boolean advances = command.filter(each -> each == Command.PROMOTE_NOW || each == Command.NEXT)
                .isPresent();
        if (!advances && last.isDone()) {
            execute.run();
            return;
        }
        CompletableFuture<Void> done = new CompletableFuture<>();
        (advances ? CompletableFuture.allOf(last, read()) : last)
                .thenRun(() -> parts.serial().execute(() -> {
                    done.complete(null);
                    execute.run();
                }));
        last = done;
    }

    private CompletableFuture<Void> read() {
        CompletableFuture<Void> done = new CompletableFuture<>();
        Scheduler.Timer timeout = parts.process().scheduler().after(READ_TIMEOUT, () -> done.complete(null));
        Futures.all(unfinished(rollouts.keySet())
                        .map(cluster -> reader.read(rollouts.get(cluster).context())
                                .thenAccept(calendar -> calendars.put(cluster, calendar)))
                        .toList())
                .whenComplete((all, failure) -> {
                    timeout.cancel();
                    done.complete(null);
                });
        return done;
    }

    private Stream<String> unfinished(Collection<String> clusters) {
        return clusters.stream()
                .filter(cluster ->
                        UNFINISHED.contains(tracker.state().progressOf(cluster).stage()));
    }

    /**
     * Call only from a command that was passed to {@link #submit}.
     *
     * @throws ReleaseCommands.Refused if one of the clusters is frozen
     */
    void require(String action, Collection<String> clusters) {
        ReleaseSpec spec = tracker.state().spec();
        Map<String, Message> frozen = new LinkedHashMap<>();
        unfinished(clusters).filter(calendars::containsKey).forEach(cluster -> calendars
                .get(cluster)
                .blocks(spec, parts.process().scheduler().now())
                .ifPresent(reason -> frozen.put(cluster, reason)));
        if (!frozen.isEmpty()) {
            throw new ReleaseCommands.Refused("cannot " + action + ": "
                    + FreezeMessages.rejection(spec, frozen).text().replace("\n", ". "));
        }
    }
}
