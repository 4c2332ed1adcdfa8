package io.jenkins.plugins.greyrelease.release.freeze;

import io.jenkins.plugins.greyrelease.kube.Cluster;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec;
import io.jenkins.plugins.greyrelease.release.state.ReleaseRecord;
import io.jenkins.plugins.greyrelease.release.state.WorkloadRevision;
import io.jenkins.plugins.greyrelease.release.version.RevisionHistory;
import io.jenkins.plugins.greyrelease.release.version.VersionOrder;
import io.jenkins.plugins.greyrelease.release.workload.RolloutContext;
import io.jenkins.plugins.greyrelease.release.workload.WorkloadStrategy;
import io.jenkins.plugins.greyrelease.runtime.Scheduler;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/** Reads the freezes that apply to one release. None apply to a rollback to an older version. Thread-safe. */
public final class FreezeReader {
    private final ReleaseSpec spec;
    private final WorkloadStrategy strategy;
    private final Scheduler scheduler;

    /** For a rollback: whether its target is newer than the running version, by cluster. */
    private final Map<String, Boolean> isNewer = new ConcurrentHashMap<>();

    public FreezeReader(ReleaseSpec spec, WorkloadStrategy strategy, Scheduler scheduler) {
        this.spec = spec;
        this.strategy = strategy;
        this.scheduler = scheduler;
    }

    public CompletableFuture<FreezeCalendar> read(RolloutContext context) {
        if (Boolean.FALSE.equals(isNewer.get(context.name()))) {
            return CompletableFuture.completedFuture(FreezeCalendar.NONE);
        }
        CompletableFuture<FreezeCalendar> stored = new FreezeStore(context.cluster(), scheduler).read();
        if (!spec.isRollback()) {
            return stored;
        }
        return stored.handle((calendar, failure) -> failure == null && calendar.isEmpty())
                .thenCompose(isEmpty -> isEmpty ? CompletableFuture.completedFuture(false) : restoresNewer(context))
                .thenCompose(applies -> applies ? stored : CompletableFuture.completedFuture(FreezeCalendar.NONE));
    }

    /** If the history cannot be read, the rollback proceeds. Blocking a real rollback is the greater risk. */
    private CompletableFuture<Boolean> restoresNewer(RolloutContext context) {
        if (isNewer.containsKey(context.name())
                || context.oldTemplate().isEmpty()
                || context.newTemplate().isEmpty()) {
            return CompletableFuture.completedFuture(isNewer.getOrDefault(context.name(), false));
        }
        Cluster cluster = context.cluster();
        return cluster.get(strategy.kind(), spec.namespace(), spec.app())
                .thenCombine(
                        strategy.revisions(cluster, spec.namespace()),
                        (stable, revisions) ->
                                RevisionHistory.of(context.name(), stable, WorkloadRevision.ownedBy(stable, revisions)))
                .thenCombine(
                        ReleaseRecord.events(cluster, spec.namespace(), spec.app()),
                        (history, events) -> isNewer.computeIfAbsent(
                                context.name(),
                                name -> VersionOrder.isNewer(
                                        context.newTemplate().orElseThrow(),
                                        context.oldTemplate().orElseThrow(),
                                        history,
                                        events)))
                .exceptionally(failure -> false);
    }
}
