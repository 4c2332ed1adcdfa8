package io.jenkins.plugins.greyrelease.release.overview;

import io.jenkins.plugins.greyrelease.kube.KubeException;
import io.jenkins.plugins.greyrelease.kube.KubeException.Reason;
import io.jenkins.plugins.greyrelease.kube.fleet.Fleet;
import io.jenkins.plugins.greyrelease.manifest.WorkloadKind;
import io.jenkins.plugins.greyrelease.release.overview.ClusterReading.Outage;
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
 * Reads the state of releases from the clusters of a fleet, once or repeatedly. Each cluster is polled independently,
 * so a slow cluster does not delay the others. A cluster without releases receives one small request per second. This
 * class polls instead of using a Kubernetes watch, because a watch would not detect an unreachable cluster.
 *
 * <p>Thread-safe.
 */
public final class FleetWatch implements AutoCloseable {
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);
    /** If a cluster takes longer than this to respond, it is reported as unreachable. */
    private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(2);

    private final List<Loop> loops;
    private final Optional<AppKey> only;
    private final Optional<WorkloadKind> kind;
    private final Scheduler scheduler;
    private boolean closed;

    /**
     * @param only the app to read, whether or not it is being released. If this parameter is empty, all apps that are
     *     being released are read
     */
    public FleetWatch(Fleet fleet, Optional<AppKey> only, Scheduler scheduler) {
        this(fleet, only, Optional.empty(), scheduler);
    }

    /** @param kind the kind of the workload of {@code only}; if empty, the workload is found by its name */
    public FleetWatch(Fleet fleet, Optional<AppKey> only, Optional<WorkloadKind> kind, Scheduler scheduler) {
        this.only = only;
        this.kind = kind;
        this.scheduler = scheduler;
        this.loops = fleet.members().stream()
                .map(member -> new Loop(new ClusterReader(member, scheduler)))
                .toList();
    }

    /** Polls every cluster once. Completes when all have responded or failed, and never fails. */
    public CompletableFuture<List<ClusterReading>> once() {
        return Futures.all(loops.stream().map(Loop::apps).toList())
                .thenCompose(
                        apps -> Futures.all(loops.stream().map(Loop::records).toList()))
                .thenApply(records -> now());
    }

    /** Polls the clusters until {@link #close}. */
    public void start() {
        loops.forEach(Loop::poll);
    }

    /** Returns the latest readings. */
    public List<ClusterReading> now() {
        return loops.stream().map(Loop::reading).toList();
    }

    /** Lists the apps of the reachable clusters. */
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

    /**
     * Finds the releases in progress whose plan includes the given cluster, and returns their IDs keyed by app. Such a
     * release might not be active in that cluster at the moment. The cluster's release record is then the only way to
     * tell whether the release has already finished there.
     */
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

    /** The polling loop of one cluster. */
    private final class Loop {
        private final ClusterReader reader;
        private List<AppReading> apps = List.of();
        /**
         * For each app, the ID of the release whose state in this cluster is already known. The release record need not
         * be read again for such a release. An entry is removed when a release locks the app in this cluster.
         */
        private final Map<AppKey, String> known = new HashMap<>();

        private Map<AppKey, AppRecord> records = Map.of();
        private Optional<Outage> failure = Optional.empty();
        private Optional<Instant> requestedAt = Optional.empty();

        Loop(ClusterReader reader) {
            this.reader = reader;
        }

        void poll() {
            if (!closed()) {
                apps().thenCompose(done -> records())
                        .whenComplete((done, error) -> scheduler.after(POLL_INTERVAL, this::poll));
            }
        }

        CompletableFuture<Void> apps() {
            synchronized (this) {
                requestedAt = requestedAt.or(() -> Optional.of(scheduler.now()));
            }
            return only.map(key -> reader.app(key, kind))
                    .orElseGet(reader::inProgress)
                    .handle((found, failed) -> {
                        settle(found, failed);
                        return null;
                    });
        }

        private synchronized void settle(List<AppReading> found, Throwable failed) {
            if (failed == null) {
                apps = found;
                found.stream().filter(app -> !app.release().isEmpty()).forEach(app -> known.remove(app.key()));
                failure = Optional.empty();
                requestedAt = Optional.empty();
                return;
            }
            KubeException cause = KubeCalls.cause(reader.name(), "read workloads", failed);
            Instant since = failure.map(Outage::since).or(() -> requestedAt).orElseGet(scheduler::now);
            // Keep the start time of the first failed request, so that further timeouts do not reset the duration of
            // the outage.
            failure = Optional.of(new Outage(since, cause.reason() == Reason.TIMEOUT ? "" : cause.words()));
        }

        /**
         * Reads this cluster's release records for the releases that are in progress in other clusters. Each record is
         * read once. It is not read again until its release has been active in this cluster.
         */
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
                            // A release writes its last record entry shortly after it unlocks the app. Keep rereading
                            // the record until that entry appears.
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
            Optional<Outage> outage = failure.or(() -> requestedAt
                    .filter(at -> Duration.between(at, scheduler.now()).compareTo(RESPONSE_TIMEOUT) > 0)
                    .map(at -> new Outage(at, "")));
            return new ClusterReading(reader.name(), apps, records, outage);
        }
    }
}
