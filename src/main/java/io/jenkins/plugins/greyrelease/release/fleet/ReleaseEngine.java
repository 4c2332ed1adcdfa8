package io.jenkins.plugins.greyrelease.release.fleet;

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
import io.jenkins.plugins.greyrelease.release.preflight.OtherRelease;
import io.jenkins.plugins.greyrelease.release.preflight.ProcessContext;
import io.jenkins.plugins.greyrelease.release.state.PlanBinding;
import io.jenkins.plugins.greyrelease.release.state.ReleaseOrigin;
import io.jenkins.plugins.greyrelease.release.workload.registry.WorkloadStrategies;
import io.jenkins.plugins.greyrelease.runtime.Ids;
import io.jenkins.plugins.greyrelease.runtime.ProcessProof;
import io.jenkins.plugins.greyrelease.runtime.Scheduler;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Carries out releases, many at once, on the threads of one scheduler. Thread-safe. */
public final class ReleaseEngine implements Releases {
    private final ProcessContext engine;
    private final List<Running> running = new ArrayList<>();

    /**
     * @param fleets supplies the clusters as they are configured now; called when a release begins
     * @param registries likewise the registries that images may come from
     * @param extensions what is installed
     * @param holder names this process in leases: controller URL and run; a nonce is added
     */
    public ReleaseEngine(
            Supplier<Fleet> fleets,
            Supplier<Registries> registries,
            Scheduler scheduler,
            Ids ids,
            Extensions extensions,
            String holder) {
        this.engine = new ProcessContext(
                fleets,
                registries,
                scheduler,
                ids,
                new Informers(scheduler, ids),
                extensions,
                holder + "/" + ids.next(8),
                ProcessProof.NONE,
                WorkloadStrategies.DEFAULT);
    }

    ReleaseEngine(ProcessContext engine) {
        this.engine = engine;
    }

    /** An engine as this one, whose Leases the next process on this machine may take over as soon as this one died. */
    public ReleaseEngine provenBy(ProcessProof proof) {
        return new ReleaseEngine(new ProcessContext(
                engine.fleets(),
                engine.registries(),
                engine.scheduler(),
                engine.ids(),
                engine.informers(),
                engine.extensions(),
                engine.holder(),
                proof,
                engine.strategy()));
    }

    /** With the product's own extensions. */
    public ReleaseEngine(
            Supplier<Fleet> fleets, Supplier<Registries> registries, Scheduler scheduler, Ids ids, String holder) {
        this(fleets, registries, scheduler, ids, Extensions.INCLUDED, holder);
    }

    /** Without registries, too: tags are not resolved. */
    public ReleaseEngine(Supplier<Fleet> fleets, Scheduler scheduler, Ids ids, String holder) {
        this(fleets, () -> Registries.NONE, scheduler, ids, holder);
    }

    /** A release that this process drives, or is about to. */
    private record Running(ReleaseLifecycle actor, ReleaseSpec spec, ReleaseOrigin origin) {

        /** Whether it releases the same app and may share a cluster with this one. */
        boolean isInTheWayOf(ReleaseSpec asked) {
            return spec.app().equals(asked.app())
                    && spec.namespace().equals(asked.namespace())
                    && !Collections.disjoint(spec.clusters(), asked.clusters());
        }

        /** Whether it was asked for the same: version, clusters, plan and policy. */
        boolean isSameAs(ReleaseSpec asked) {
            return PlanBinding.of(spec).hash().equals(PlanBinding.of(asked).hash());
        }

        String words() {
            return (actor.id().isEmpty() ? "a release" : "release " + actor.id()) + " of " + spec.app()
                    + " in namespace " + spec.namespace() + " is under way in " + String.join(", ", spec.clusters())
                    + ", "
                    + origin.words();
        }
    }

    @Override
    public Release start(ReleaseSpec spec, ReleaseHooks hooks, IfBusy ifBusy) {
        ReleaseLifecycle actor = new ReleaseLifecycle(engine, spec, hooks);
        List<Running> before = enter(actor, spec, hooks, ifBusy);
        Optional<Running> same =
                before.stream().filter(each -> each.isSameAs(spec)).findFirst();
        if (before.isEmpty()) {
            actor.start(choice(ifBusy));
        } else if (same.isPresent()) {
            actor.refuse(same.get().words() + ", with this very version and plan. Wait for its end, or roll it back");
        } else if (ifBusy == IfBusy.SUPERSEDE) {
            before.forEach(each -> each.actor().supersede());
            CompletableFuture.allOf(
                            before.stream().map(each -> each.actor().result()).toArray(CompletableFuture<?>[]::new))
                    .thenRun(() -> actor.start(choice(ifBusy)));
        } else {
            actor.refuse(words(before) + ". Wait for its end, roll it back, or " + OtherRelease.SUPERSEDE);
        }
        return actor;
    }

    /**
     * Rolls back the release of an app that is under way, whatever it releases: the clusters alone say what to do.
     *
     * @param like gives the app, namespace and clusters, and how many pods may be missing or extra meanwhile
     */
    public Release takeBack(ReleaseSpec like, ReleaseHooks hooks) {
        return takeBack(like, hooks, IfBusyChoice.TAKE_BACK);
    }

    /** As {@link #takeBack}, but only in these clusters: the release has ended in the others without them. */
    public Release takeBackThere(ReleaseSpec like, ReleaseHooks hooks) {
        return takeBack(like, hooks, IfBusyChoice.TAKE_BACK_THERE);
    }

    private Release takeBack(ReleaseSpec like, ReleaseHooks hooks, IfBusyChoice how) {
        ReleaseLifecycle actor = new ReleaseLifecycle(engine, like, hooks);
        List<Running> before = enter(actor, like, hooks, IfBusy.REFUSE);
        if (before.isEmpty()) {
            actor.start(how);
        } else {
            actor.refuse(words(before) + "; roll that one back");
        }
        return actor;
    }

    /**
     * Registers a release, unless it is to be refused.
     *
     * @return releases of the same app that may share a cluster with it
     */
    private List<Running> enter(ReleaseLifecycle actor, ReleaseSpec spec, ReleaseHooks hooks, IfBusy ifBusy) {
        Running mine = new Running(
                actor, spec, new ReleaseOrigin(hooks.by(), engine.scheduler().now()));
        synchronized (running) {
            List<Running> before =
                    running.stream().filter(each -> each.isInTheWayOf(spec)).toList();
            boolean same = before.stream().anyMatch(each -> each.isSameAs(spec));
            if (before.isEmpty() || ifBusy == IfBusy.SUPERSEDE && !same) {
                running.add(mine);
                actor.result().thenRun(() -> forget(mine));
            }
            return before;
        }
    }

    private static String words(List<Running> before) {
        return before.stream().map(Running::words).collect(Collectors.joining("; "));
    }

    /** How many releases are under way. */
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
