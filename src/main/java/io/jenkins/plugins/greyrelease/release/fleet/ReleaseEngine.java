package io.jenkins.plugins.greyrelease.release.fleet;

import io.jenkins.plugins.greyrelease.deploy.Deployer;
import io.jenkins.plugins.greyrelease.extension.Extensions;
import io.jenkins.plugins.greyrelease.image.Registries;
import io.jenkins.plugins.greyrelease.kube.fleet.Fleet;
import io.jenkins.plugins.greyrelease.kube.informer.Informers;
import io.jenkins.plugins.greyrelease.release.IfBusyChoice;
import io.jenkins.plugins.greyrelease.release.Release;
import io.jenkins.plugins.greyrelease.release.ReleaseHooks;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec;
import io.jenkins.plugins.greyrelease.release.Releases;
import io.jenkins.plugins.greyrelease.release.Releases.IfBusy;
import io.jenkins.plugins.greyrelease.release.preflight.ConflictingRelease;
import io.jenkins.plugins.greyrelease.release.preflight.ProcessContext;
import io.jenkins.plugins.greyrelease.release.state.CommandLabel;
import io.jenkins.plugins.greyrelease.release.state.PlanBinding;
import io.jenkins.plugins.greyrelease.release.state.ReleaseOrigin;
import io.jenkins.plugins.greyrelease.release.workload.registry.WorkloadStrategies;
import io.jenkins.plugins.greyrelease.runtime.Ids;
import io.jenkins.plugins.greyrelease.runtime.Message;
import io.jenkins.plugins.greyrelease.runtime.ProcessProof;
import io.jenkins.plugins.greyrelease.runtime.Scheduler;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Runs many releases concurrently on the threads of one scheduler. Thread-safe. */
public final class ReleaseEngine implements Releases {
    private final ProcessContext process;
    private final List<Running> running = new ArrayList<>();

    /**
     * @param fleets supplies the current cluster configuration; called when a release starts
     * @param registries supplies the current configuration of the image registries
     * @param holder the name of this process in Leases. It consists of the Jenkins controller's URL and the run; the
     *     engine appends a nonce
     */
    public ReleaseEngine(
            Supplier<Fleet> fleets,
            Supplier<Registries> registries,
            Scheduler scheduler,
            Ids ids,
            Extensions extensions,
            String holder) {
        this.process = new ProcessContext(
                fleets,
                registries,
                scheduler,
                ids,
                new Informers(scheduler, ids),
                extensions,
                holder + "/" + ids.next(8),
                ProcessProof.NONE,
                WorkloadStrategies.ALL,
                Deployer.NONE);
    }

    ReleaseEngine(ProcessContext process) {
        this.process = process;
    }

    /**
     * Returns a copy of this engine that records the identity of this process in its Leases (see {@link ProcessProof}).
     * If this process dies, another process on the same machine can then take over the Leases without waiting for them
     * to expire.
     */
    public ReleaseEngine provenBy(ProcessProof proof) {
        return new ReleaseEngine(new ProcessContext(
                process.fleets(),
                process.registries(),
                process.scheduler(),
                process.ids(),
                process.informers(),
                process.extensions(),
                process.holder(),
                proof,
                process.strategies(),
                process.deployer()));
    }

    /** Creates an engine with the built-in extensions. */
    public ReleaseEngine(
            Supplier<Fleet> fleets, Supplier<Registries> registries, Scheduler scheduler, Ids ids, String holder) {
        this(fleets, registries, scheduler, ids, Extensions.INCLUDED, holder);
    }

    /** Creates an engine with the built-in extensions and no registries, so image tags are not resolved to digests. */
    public ReleaseEngine(Supplier<Fleet> fleets, Scheduler scheduler, Ids ids, String holder) {
        this(fleets, () -> Registries.NONE, scheduler, ids, holder);
    }

    /** A release that this process owns or is about to own. */
    private record Running(Release lifecycle, ReleaseSpec spec, ReleaseOrigin origin) {

        /** Whether the requested release and this release are for the same app and have a cluster in common. */
        boolean conflictsWith(ReleaseSpec requested) {
            return spec.namespace().equals(requested.namespace())
                    && spec.members().stream().anyMatch(own -> requested.members().stream()
                            .anyMatch(other -> own.app().equals(other.app())
                                    && !Collections.disjoint(own.clusters(), other.clusters())));
        }

        /** Whether the requested release has the same version, clusters, plan and policy. */
        boolean isSameAs(ReleaseSpec requested) {
            return PlanBinding.of(spec).hash().equals(PlanBinding.of(requested).hash());
        }

        String describe() {
            return (lifecycle.id().isEmpty() ? "a release" : "release " + lifecycle.id()) + " of "
                    + (spec.isGroup() ? "group " : "") + spec.app()
                    + " in namespace " + spec.namespace() + " is in progress in " + String.join(", ", spec.clusters())
                    + ", " + origin.describe();
        }
    }

    @Override
    public Release start(ReleaseSpec spec, ReleaseHooks hooks, IfBusy ifBusy) {
        if (spec.isGroup()) {
            return startGroup(spec, hooks, GroupRelease::start);
        }
        ReleaseLifecycle lifecycle = new ReleaseLifecycle(process.with(hooks.deployer()), spec, hooks);
        if (spec.memberOf().isPresent()) {
            lifecycle.refuse(spec.app() + " is a member of the release group "
                    + spec.memberOf().get().name()
                    + ", and cannot continue on its own. Run the group again, or roll it back");
            return lifecycle;
        }
        List<Running> conflicts = register(lifecycle, spec, hooks, ifBusy);
        Optional<Running> same =
                conflicts.stream().filter(each -> each.isSameAs(spec)).findFirst();
        if (conflicts.isEmpty()) {
            lifecycle.start(choice(ifBusy));
        } else if (same.isPresent()) {
            lifecycle.refuse(
                    same.get().describe() + ", with the same version and plan. Wait for it to finish, or roll it back");
        } else if (includesGroup(conflicts)) {
            lifecycle.refuse(describeConflicts(conflicts) + ". Wait for it to finish, or roll it back");
        } else if (ifBusy == IfBusy.SUPERSEDE) {
            lifecycle.unlessFrozen(() -> {
                conflicts.forEach(each -> ((ReleaseLifecycle) each.lifecycle()).supersede());
                CompletableFuture.allOf(conflicts.stream()
                                .map(each -> each.lifecycle().result())
                                .toArray(CompletableFuture<?>[]::new))
                        .thenRun(() -> lifecycle.start(choice(ifBusy)));
            });
        } else {
            lifecycle.refuse(describeConflicts(conflicts) + ". Wait for it to finish, roll it back, or "
                    + ConflictingRelease.SUPERSEDE);
        }
        return lifecycle;
    }

    /** A release of one app never supersedes a group, because it would undo the other members too. */
    private static boolean includesGroup(List<Running> conflicts) {
        return conflicts.stream().anyMatch(each -> each.spec().isGroup());
    }

    private Release startGroup(ReleaseSpec spec, ReleaseHooks hooks, Consumer<GroupRelease> start) {
        GroupRelease group = new GroupRelease(process.with(hooks.deployer()), spec, hooks);
        List<Running> conflicts = register(group, spec, hooks, IfBusy.REFUSE);
        if (conflicts.isEmpty()) {
            start.accept(group);
        } else {
            group.refuse(describeConflicts(conflicts) + ". Wait for it to finish, or roll it back");
        }
        return group;
    }

    /** Like {@link #rollBack}, for the release group with this ID. */
    public Release rollBackGroup(String release, ReleaseSpec like, ReleaseHooks hooks) {
        Message reason = CommandLabel.rollbackReason(Release.Command.ROLL_BACK_NOW, hooks.by());
        return startGroup(like, hooks, group -> group.rollBack(release, reason));
    }

    /**
     * Rolls back an app's in-progress release, whatever its version, using only the state in the clusters.
     *
     * @param like the release request from which the app, namespace and clusters are taken. It also sets how many pods
     *     can be unavailable, and how many extra pods can run, during the rollback
     */
    public Release rollBack(ReleaseSpec like, ReleaseHooks hooks) {
        return startRollback(like, hooks, IfBusyChoice.TAKE_BACK);
    }

    /**
     * Like {@link #rollBack}, but rolls back only the given clusters. These clusters were excluded from a release that
     * has since ended in all other clusters.
     */
    public Release rollBackExcludedClusters(ReleaseSpec like, ReleaseHooks hooks) {
        return startRollback(like, hooks, IfBusyChoice.TAKE_BACK_THERE);
    }

    private Release startRollback(ReleaseSpec like, ReleaseHooks hooks, IfBusyChoice choice) {
        ReleaseLifecycle lifecycle = new ReleaseLifecycle(process.with(hooks.deployer()), like, hooks);
        List<Running> conflicts = register(lifecycle, like, hooks, IfBusy.REFUSE);
        if (conflicts.isEmpty()) {
            lifecycle.start(choice);
        } else {
            lifecycle.refuse(describeConflicts(conflicts) + ". Roll back that release instead");
        }
        return lifecycle;
    }

    /**
     * Registers a release. A release that will be rejected because of a conflict is not registered.
     *
     * @return the conflicting releases, which are releases of the same app that share a cluster with the new release
     */
    private List<Running> register(Release lifecycle, ReleaseSpec spec, ReleaseHooks hooks, IfBusy ifBusy) {
        Running entry = new Running(
                lifecycle,
                spec,
                new ReleaseOrigin(hooks.by(), process.scheduler().now()));
        synchronized (running) {
            List<Running> conflicts =
                    running.stream().filter(each -> each.conflictsWith(spec)).toList();
            boolean same = conflicts.stream().anyMatch(each -> each.isSameAs(spec));
            if (conflicts.isEmpty() || ifBusy == IfBusy.SUPERSEDE && !same && !includesGroup(conflicts)) {
                running.add(entry);
                lifecycle.result().thenRun(() -> forget(entry));
            }
            return conflicts;
        }
    }

    private static String describeConflicts(List<Running> conflicts) {
        return conflicts.stream().map(Running::describe).collect(Collectors.joining("; "));
    }

    /** Returns the number of releases in progress. */
    public int running() {
        synchronized (running) {
            return running.size();
        }
    }

    private void forget(Running ended) {
        synchronized (running) {
            running.remove(ended);
        }
    }

    private static IfBusyChoice choice(IfBusy ifBusy) {
        return ifBusy == IfBusy.SUPERSEDE ? IfBusyChoice.SUPERSEDE : IfBusyChoice.REFUSE;
    }
}
