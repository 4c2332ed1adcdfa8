package io.jenkins.plugins.greyrelease.step.failover;

import io.jenkins.plugins.greyrelease.failover.WaitingRelease;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.kube.PermissionReview;
import io.jenkins.plugins.greyrelease.kube.Role;
import io.jenkins.plugins.greyrelease.kube.fleet.Fleet;
import io.jenkins.plugins.greyrelease.kube.fleet.FleetMember;
import io.jenkins.plugins.greyrelease.manifest.WorkloadKind;
import io.jenkins.plugins.greyrelease.release.BatchReport;
import io.jenkins.plugins.greyrelease.release.Release;
import io.jenkins.plugins.greyrelease.release.ReleaseEvent;
import io.jenkins.plugins.greyrelease.release.ReleaseHooks;
import io.jenkins.plugins.greyrelease.release.ReleaseResult;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec;
import io.jenkins.plugins.greyrelease.release.fleet.ReleaseEngine;
import io.jenkins.plugins.greyrelease.release.remote.InterruptedGroup;
import io.jenkins.plugins.greyrelease.release.remote.ReleasesInProgress;
import io.jenkins.plugins.greyrelease.release.remote.RemoteCommand;
import io.jenkins.plugins.greyrelease.release.state.KubeCalls;
import io.jenkins.plugins.greyrelease.release.state.ReleaseLabels;
import io.jenkins.plugins.greyrelease.release.state.ReleaseSpecJson;
import io.jenkins.plugins.greyrelease.release.state.WorkloadLookup;
import io.jenkins.plugins.greyrelease.runtime.Futures;
import io.jenkins.plugins.greyrelease.runtime.Ids;
import io.jenkins.plugins.greyrelease.runtime.ProcessProof;
import io.jenkins.plugins.greyrelease.runtime.Scheduler;
import io.jenkins.plugins.greyrelease.step.release.RollbackArgs;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Rolls back a release for a failover, in the same way as {@code grey rollback}. Thread-safe.
 *
 * @see io.jenkins.plugins.greyrelease.failover.FailoverHooks#rollBack
 */
public final class WaitingReleaseRollback {
    private final Caller caller;
    private final Scheduler scheduler;
    private final Ids ids;
    private final Function<Fleet, ReleaseEngine> engines;

    /** The releases whose owner knows the excluded clusters. Each exclusion makes the owner repeat its preflight. */
    private final Set<String> informed = ConcurrentHashMap.newKeySet();

    /**
     * The run or user that has started the failover.
     *
     * @param denials returns the reasons why the caller is not allowed to use a namespace in some clusters
     */
    public record Caller(
            String name, Fleet fleet, ProcessProof proof, BiFunction<String, List<String>, List<String>> denials) {}

    /** @param engines creates the engine that takes over a release without an owner */
    public WaitingReleaseRollback(Caller caller, Scheduler scheduler, Ids ids, Function<Fleet, ReleaseEngine> engines) {
        this.caller = caller;
        this.scheduler = scheduler;
        this.ids = ids;
        this.engines = engines;
    }

    /** See {@link io.jenkins.plugins.greyrelease.failover.FailoverHooks#rollBack}. */
    public CompletableFuture<String> start(WaitingRelease release, List<String> off, Consumer<String> log) {
        Attempt attempt = new Attempt(release, off, log);
        Futures.pass(Futures.attempt(attempt::run), attempt.result);
        return attempt.result;
    }

    private final class Attempt implements ReleaseHooks {
        private final WaitingRelease release;
        private final List<String> off;
        private final Consumer<String> log;
        private final String namespace;
        private final String app;
        private final FleetMember member;
        private final CompletableFuture<String> result = new CompletableFuture<>();

        Attempt(WaitingRelease release, List<String> off, Consumer<String> log) {
            this.release = release;
            this.off = off;
            this.log = log;
            this.namespace = release.app().namespace();
            this.app = release.app().app();
            this.member = caller.fleet().member(release.cluster()).orElseThrow();
        }

        CompletableFuture<String> run() {
            return KubeCalls.find(member.cluster(), Kind.CONFIG_MAP, namespace, ReleaseLabels.objectName(app))
                    .thenCompose(
                            record -> run(record.map(ReleaseSpecJson::clusters).orElse(List.of())));
        }

        /** @param recorded the clusters of the release, which the rollback changes; empty if they are not known */
        private CompletableFuture<String> run(List<String> recorded) {
            List<String> denials = denials(
                    namespace,
                    caller.fleet().members().stream()
                            .filter(each -> each.allows(namespace))
                            .map(FleetMember::name)
                            .filter(name -> recorded.isEmpty() || recorded.contains(name))
                            .toList());
            if (!denials.isEmpty()) {
                return obstacle(String.join("; ", denials));
            }
            return WorkloadLookup.find(member.cluster(), namespace, app, Optional.empty())
                    .thenCompose(found -> found.flatMap(WorkloadKind::of)
                            .map(kind -> send(kind, recorded))
                            .orElseGet(() -> obstacle("cannot read the workload " + app + " in " + member.name())));
        }

        private CompletableFuture<String> send(WorkloadKind kind, List<String> recorded) {
            if (result.isDone()) {
                return result;
            }
            RemoteCommand command = new RemoteCommand(
                    new ReleasesInProgress.Locked(
                            member, kind, release.id(), false, "", Optional.empty(), false, release.group()),
                    namespace,
                    app,
                    new RemoteCommand.Request(
                            Release.Command.ROLL_BACK_NOW,
                            by(),
                            informed.contains(release.describe()) ? List.of() : off),
                    scheduler,
                    ids);
            return command.sendCommand(caller.proof()).thenCompose(response -> {
                if (response instanceof RemoteCommand.Result.NoOwner) {
                    return takeOver(kind, recorded);
                }
                if (response instanceof RemoteCommand.Result.NotAcknowledged) {
                    return obstacle("no process has responded to the command");
                }
                informed.add(release.describe());
                return CompletableFuture.completedFuture("");
            });
        }

        /** Checks the permissions first, because a rollback would retry forbidden requests indefinitely. */
        private CompletableFuture<String> takeOver(WorkloadKind kind, List<String> recorded) {
            Fleet fleet = new Fleet(caller.fleet().members().stream()
                    .filter(each -> !off.contains(each.name()) && each.allows(namespace))
                    .filter(each -> denials(namespace, List.of(each.name())).isEmpty())
                    .toList());
            List<String> unknown = recorded.stream()
                    .filter(name -> !off.contains(name) && !fleet.names().contains(name))
                    .toList();
            if (!unknown.isEmpty()) {
                return obstacle("no process is running the release, and taking it over needs the clusters "
                        + String.join(", ", unknown));
            }
            return PermissionReview.missing(member.cluster(), Role.RELEASE.permissions(), namespace)
                    .thenCompose(missing -> missing.isEmpty()
                            ? ReleasesInProgress.find(fleet, namespace, app, Optional.of(kind), scheduler)
                                    .thenCompose(found -> takeOver(fleet, kind, found))
                            : obstacle("no process is running the release, and taking it over needs the role in"
                                    + " examples/rbac/" + Role.RELEASE.file() + " (" + member.name() + ": "
                                    + missing.get(0).describe() + ")"));
        }

        private CompletableFuture<String> takeOver(Fleet fleet, WorkloadKind kind, ReleasesInProgress found) {
            ReleaseSpec like = RollbackArgs.from(Map.of("app", kind.app(app), "namespace", namespace))
                    .spec(fleet.names());
            ReleaseEngine engine = engines.apply(fleet);
            if (found.missed().stream().anyMatch(this::isOwnLock)) {
                // The release has continued or ended without this cluster, so the other clusters must not change.
                return await(() -> engine.rollBackExcludedClusters(like.in(List.of(member.name())), this));
            }
            if (found.locked().stream().noneMatch(this::isOwnLock)) {
                return CompletableFuture.completedFuture("");
            }
            List<String> lockedByOthers = found.locked().stream()
                    .filter(each -> !each.release().equals(release.id()))
                    .map(each -> each.member().name())
                    .toList();
            ReleaseSpec own = like.in(like.clusters().stream()
                    .filter(each -> !lockedByOthers.contains(each))
                    .toList());
            if (release.group().isEmpty()) {
                return await(() -> engine.rollBack(own, this));
            }
            return InterruptedGroup.find(fleet, own)
                    .thenCompose(group -> group.filter(each -> each.release().equals(release.group()))
                            .map(each -> await(() -> engine.rollBackGroup(each.release(), each.spec(), this)))
                            .orElseGet(() -> obstacle("no release record lists the members of the group")));
        }

        private boolean isOwnLock(ReleasesInProgress.Locked lock) {
            return lock.release().equals(release.id()) && lock.member().name().equals(member.name());
        }

        private CompletableFuture<String> await(Supplier<Release> start) {
            if (result.isDone()) {
                return result;
            }
            log.accept("taking over " + release.describe() + ", because no process is running it");
            Release rollback = start.get();
            result.whenComplete((done, failure) -> {
                if (result.isCancelled()) {
                    rollback.detach();
                }
            });
            // If another process has taken over or finished the rollback, the failover reads the result from the locks.
            return rollback.result()
                    .thenApply(end -> end.outcome() == ReleaseResult.Outcome.REFUSED ? end.reason() : "");
        }

        private CompletableFuture<String> obstacle(String reason) {
            return CompletableFuture.completedFuture(reason + ". Run 'grey rollback --app "
                    + release.app().describe() + "', and then rerun the failover");
        }

        @Override
        public CompletableFuture<Verdict> check(BatchReport batch) {
            return CompletableFuture.failedFuture(
                    new IllegalStateException(release.describe() + " is rolling back and runs no checks"));
        }

        @Override
        public void event(ReleaseEvent event) {
            // The plan of the release would suggest that the release continues.
            if (event.kind() != ReleaseEvent.Kind.ATTACHED) {
                log.accept(release.describe() + ": "
                        + event.cluster().map(cluster -> "[" + cluster + "] ").orElse("") + event.text());
            }
        }

        @Override
        public String by() {
            return "failover by " + caller.name();
        }

        @Override
        public List<String> denials(String otherNamespace, List<String> clusters) {
            return caller.denials().apply(otherNamespace, clusters);
        }
    }
}
