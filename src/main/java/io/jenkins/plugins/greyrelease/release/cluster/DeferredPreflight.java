package io.jenkins.plugins.greyrelease.release.cluster;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec;
import io.jenkins.plugins.greyrelease.release.action.RolloutAction;
import io.jenkins.plugins.greyrelease.release.action.RolloutAction.End;
import io.jenkins.plugins.greyrelease.release.action.RolloutGoal;
import io.jenkins.plugins.greyrelease.release.preflight.ProcessContext;
import io.jenkins.plugins.greyrelease.release.state.KubeCalls;
import io.jenkins.plugins.greyrelease.release.state.ReleaseLabels;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import io.jenkins.plugins.greyrelease.release.workload.PreflightResult;
import io.jenkins.plugins.greyrelease.release.workload.RolloutContext;
import io.jenkins.plugins.greyrelease.runtime.Scheduler;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/**
 * Repeats preflight in a cluster that rejected a release already in progress elsewhere. Retries from the cluster's turn
 * until the release can start there.
 *
 * <p>Confined to the release's executor.
 */
final class DeferredPreflight {
    private static final Duration AGAIN = Duration.ofSeconds(60);

    private final RolloutContext place;
    private final ReleaseSpec spec;
    private final String release;
    private final ProcessContext engine;
    private final Executor serial;
    private final Door door;
    /** Incremented for each goal, so that responses for an earlier goal are ignored. */
    private int asked;

    private Scheduler.Timer timer;

    /** Receives the results. */
    interface Door {
        /** The release may start in the cluster, or has nothing to do. */
        void opened(RolloutContext place);

        /** The release cannot start in the cluster, or does not need to. */
        void settled(RolloutAction move);
    }

    DeferredPreflight(
            RolloutContext place, ReleaseSpec spec, String release, ProcessContext engine, Executor serial, Door door) {
        this.place = place;
        this.spec = spec;
        this.release = release;
        this.engine = engine;
        this.serial = serial;
        this.door = door;
    }

    /** Runs preflight now and every minute, while it is the cluster's turn. */
    void wanted(RolloutGoal goal) {
        close();
        if (goal instanceof RolloutGoal.Back || goal instanceof RolloutGoal.Claim) {
            rollBack(goal);
        } else if (!(goal instanceof RolloutGoal.Hold)) {
            // This also rechecks a registry that did not have the image.
            ask(
                    engine.strategy().preflight(place.member(), spec, release, engine.supply(), engine.traffic()),
                    "preflight",
                    answer -> heard(answer, goal),
                    why -> refused(why, goal));
        }
    }

    /** Stops retrying. */
    void close() {
        asked++;
        if (timer != null) {
            timer.cancel();
            timer = null;
        }
    }

    /** This process has written nothing in the cluster, so a rollback does not wait if it is unreachable. */
    private void rollBack(RolloutGoal goal) {
        ask(
                engine.strategy().find(place.cluster(), spec.namespace(), spec.app()),
                "read " + spec.app(),
                found ->
                        found.filter(this::isLocked).ifPresentOrElse(stable -> goOn(stable, goal), () -> untouched("")),
                why -> untouched(", as last seen (" + why + ")"));
    }

    private void untouched(String remark) {
        door.settled(new RolloutAction.Reached(End.OLD, spec.app() + " was not touched by this release" + remark));
    }

    /** The lock of a process that died can reach the cluster after this process has read its labels. */
    private boolean isLocked(HasMetadata stable) {
        return release.equals(Workloads.label(stable, ReleaseLabels.RELEASE));
    }

    private void goOn(HasMetadata stable, RolloutGoal goal) {
        ask(
                engine.strategy().inProgress(place.member(), localSpec(), stable),
                "read " + spec.app(),
                door::opened,
                why -> refused(why, goal));
    }

    private ReleaseSpec localSpec() {
        return engine.supply().in(place.member().spec(), spec);
    }

    private void heard(PreflightResult answer, RolloutGoal goal) {
        if (answer instanceof PreflightResult.Ready ready) {
            door.opened(RolloutContext.ready(place.member(), spec, ready));
        } else if (answer instanceof PreflightResult.Done done) {
            ask(
                    engine.strategy().ended(place.member(), localSpec(), done.stable(), false),
                    "read " + spec.app(),
                    door::opened,
                    why -> refused(why, goal));
        } else if (answer instanceof PreflightResult.InProgress own && isLocked(own.stable())) {
            goOn(own.stable(), goal);
        } else if (answer instanceof PreflightResult.InProgress other) {
            refused("release " + Workloads.label(other.stable(), ReleaseLabels.RELEASE) + " is under way here", goal);
        } else if (answer instanceof PreflightResult.Refused no) {
            refused(String.join("; ", no.problems()), goal);
        } else {
            refused(((PreflightResult.NoAnswer) answer).cause().getMessage(), goal);
        }
    }

    private <T> void ask(CompletableFuture<T> call, String doing, Consumer<T> answered, Consumer<String> failed) {
        int mine = asked;
        call.whenComplete((answer, failure) -> serial.execute(() -> {
            if (mine != asked) {
                return;
            }
            if (failure == null) {
                answered.accept(answer);
            } else {
                failed.accept(KubeCalls.cause(place.name(), doing, failure).getMessage());
            }
        }));
    }

    private void refused(String why, RolloutGoal goal) {
        door.settled(new RolloutAction.Stop(
                "refused",
                "the release cannot begin here: " + why
                        + ". It is tried again every minute; or roll back to return the other clusters to the"
                        + " old version"));
        timer = engine.scheduler().after(AGAIN, () -> serial.execute(() -> wanted(goal)));
    }
}
