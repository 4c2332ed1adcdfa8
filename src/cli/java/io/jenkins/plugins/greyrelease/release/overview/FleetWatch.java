package io.jenkins.plugins.greyrelease.release.overview;

import io.jenkins.plugins.greyrelease.kube.KubeException;
import io.jenkins.plugins.greyrelease.kube.KubeException.Reason;
import io.jenkins.plugins.greyrelease.kube.fleet.Fleet;
import io.jenkins.plugins.greyrelease.release.overview.ClusterReading.Silence;
import io.jenkins.plugins.greyrelease.release.state.AppRecord;
import io.jenkins.plugins.greyrelease.release.state.KubeCalls;
import io.jenkins.plugins.greyrelease.runtime.Futures;
import io.jenkins.plugins.greyrelease.runtime.Scheduler;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/**
 * What the clusters of a fleet show of releases, once or again and again. Each cluster is asked by itself, so that a
 * slow one holds up no other. An idle cluster costs one small request a second: a watch would not tell that a cluster
 * has gone silent.
 *
 * <p>Thread-safe.
 */
public final class FleetWatch implements AutoCloseable {
    private static final Duration EVERY = Duration.ofSeconds(1);
    /** An answer may take this long before people are told that there is none. */
    private static final Duration PATIENCE = Duration.ofSeconds(2);

    private final List<Loop> loops;
    private final Optional<AppKey> only;
    private final Scheduler scheduler;
    private boolean closed;

    /** @param only one app, whether or not it is being released; empty: all that are */
    public FleetWatch(Fleet fleet, Optional<AppKey> only, Scheduler scheduler) {
        this.only = only;
        this.scheduler = scheduler;
        this.loops = fleet.members().stream()
                .map(member -> new Loop(new ClusterReader(member, scheduler)))
                .toList();
    }

    /** Asks every cluster once; completes when all have answered or failed, and never fails itself. */
    public CompletableFuture<List<ClusterReading>> once() {
        return Futures.all(loops.stream().map(Loop::apps).toList())
                .thenCompose(
                        apps -> Futures.all(loops.stream().map(Loop::records).toList()))
                .thenApply(records -> now());
    }

    /** Asks them until {@link #close}. */
    public void start() {
        loops.forEach(Loop::round);
    }

    /** What is known now. */
    public List<ClusterReading> now() {
        return loops.stream().map(Loop::reading).toList();
    }

    /** The apps of the clusters that answer. */
    public CompletableFuture<Set<AppKey>> names() {
        return Futures.all(loops.stream()
                        .map(loop -> loop.reader.names().exceptionally(failure -> List.of()))
                        .toList())
                .thenApply(all -> all.stream().flatMap(List::stream).collect(Collectors.toSet()));
    }

    @Override
    public synchronized void close() {
        closed = true;
    }

    private synchronized boolean closed() {
        return closed;
    }

    /** Releases that may have been in this cluster, and have not locked it: its record tells. */
    private Map<AppKey, String> elsewhere(String cluster) {
        Map<AppKey, String> found = new HashMap<>();
        for (ClusterReading reading : now()) {
            reading.apps().stream()
                    .filter(app -> !app.release().isEmpty())
                    .filter(app -> ReleaseOverview.clusters(app.record(), app.release())
                            .contains(cluster))
                    .forEach(app -> found.put(app.key(), app.release()));
        }
        return found;
    }

    /** One cluster. */
    private final class Loop {
        private final ClusterReader reader;
        private List<AppReading> apps = List.of();
        /** Releases whose record was read since the cluster was last locked by them. */
        private final Map<AppKey, String> known = new HashMap<>();

        private Map<AppKey, AppRecord> records = Map.of();
        private Optional<Silence> failure = Optional.empty();
        private Optional<Instant> asked = Optional.empty();

        Loop(ClusterReader reader) {
            this.reader = reader;
        }

        void round() {
            if (!closed()) {
                apps().thenCompose(done -> records())
                        .whenComplete((done, mistake) -> scheduler.after(EVERY, this::round));
            }
        }

        CompletableFuture<Void> apps() {
            synchronized (this) {
                asked = asked.or(() -> Optional.of(scheduler.now()));
            }
            return only.map(reader::app).orElseGet(reader::underWay).handle((found, failed) -> {
                settle(found, failed);
                return null;
            });
        }

        private synchronized void settle(List<AppReading> found, Throwable failed) {
            if (failed == null) {
                apps = found;
                found.stream().filter(app -> !app.release().isEmpty()).forEach(app -> known.remove(app.key()));
                failure = Optional.empty();
                asked = Optional.empty();
                return;
            }
            KubeException cause = KubeCalls.cause(reader.name(), "read deployments", failed);
            Instant since = failure.map(Silence::since).or(() -> asked).orElseGet(scheduler::now);
            // a call that had no answer in time is followed by the next: the time goes on
            failure = Optional.of(new Silence(since, cause.reason() == Reason.TIMEOUT ? "" : cause.words()));
        }

        /** Reads the records of releases that are elsewhere, once for each time that they had locked this cluster. */
        CompletableFuture<Void> records() {
            Map<AppKey, String> wanted = elsewhere(reader.name());
            synchronized (this) {
                apps.forEach(app -> wanted.remove(app.key(), app.release()));
                if (failure.isPresent() || known.entrySet().containsAll(wanted.entrySet())) {
                    return CompletableFuture.completedFuture(null);
                }
            }
            return reader.records(wanted.keySet()).handle((found, failed) -> {
                synchronized (this) {
                    if (failed == null) {
                        records = found;
                        wanted.forEach((app, release) -> {
                            // the line about the end comes a moment after the cluster is unlocked
                            if (found.get(app).of(release).isEmpty()
                                    || ReleaseOverview.end(found.get(app), release)
                                            .isPresent()) {
                                known.put(app, release);
                            }
                        });
                    }
                }
                return null;
            });
        }

        synchronized ClusterReading reading() {
            Optional<Silence> silence = failure.or(() -> asked.filter(
                            at -> Duration.between(at, scheduler.now()).compareTo(PATIENCE) > 0)
                    .map(at -> new Silence(at, "")));
            return new ClusterReading(reader.name(), apps, records, silence);
        }
    }
}
