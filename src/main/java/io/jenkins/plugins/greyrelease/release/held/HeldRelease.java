package io.jenkins.plugins.greyrelease.release.held;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.jenkins.plugins.greyrelease.release.action.RolloutAction;
import io.jenkins.plugins.greyrelease.release.action.RolloutGoal;
import io.jenkins.plugins.greyrelease.release.action.WorkloadEdit;
import io.jenkins.plugins.greyrelease.release.lockstep.ApplyDecision;
import io.jenkins.plugins.greyrelease.release.lockstep.LockstepDecision;
import io.jenkins.plugins.greyrelease.release.objects.AppliedBy;
import io.jenkins.plugins.greyrelease.release.objects.Journal;
import io.jenkins.plugins.greyrelease.release.snapshot.RolloutView;
import io.jenkins.plugins.greyrelease.release.state.FinishStep;
import io.jenkins.plugins.greyrelease.release.state.HoldState;
import io.jenkins.plugins.greyrelease.release.state.ObjectsStage;
import io.jenkins.plugins.greyrelease.release.state.ReleaseLabels;
import io.jenkins.plugins.greyrelease.release.state.RolloutSettings;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import io.jenkins.plugins.greyrelease.release.workload.Strategies;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Decides the next action in one cluster for a release that another tool applies. A process can crash between any two
 * writes. The app's own workload is locked first and unlocked last.
 *
 * <ol>
 *   <li>{@link HeldApply} holds all workloads, runs the tool, and reads the new pod templates.
 *   <li>{@link HeldBatches} moves the pods and lifts the hold.
 *   <li>{@link HeldRollback} restores the pods, runs the undo command, and lifts the hold.
 * </ol>
 *
 * <p>A cluster that has finished is rolled back by the first two steps, with the undo command in place of the apply.
 */
public final class HeldRelease {

    private final HeldCluster cluster;
    private final HeldMember app;
    private final RolloutGoal goal;

    private HeldRelease(HeldCluster cluster) {
        this.cluster = cluster;
        this.app = cluster.app();
        this.goal = cluster.goal();
    }

    /** Returns the journal that applies. Until the app is locked, a stored journal can be left over from a crash. */
    public static Optional<Journal> journal(HasMetadata stable, String release, LockstepDecision.Input input) {
        Optional<Journal> stored = input.read().journal();
        boolean hasStarted =
                Workloads.label(stable, ReleaseLabels.RELEASE).equals(release) || AppliedBy.isBy(release, stable);
        return (hasStarted ? stored.or(input::planned) : input.planned().or(() -> stored))
                .filter(journal -> journal.delegated().isPresent());
    }

    public static RolloutAction next(
            Strategies strategies,
            RolloutView view,
            Journal journal,
            LockstepDecision.Input input,
            CommandResult result) {
        HeldCluster cluster = HeldCluster.of(strategies, view, journal, input, result);
        return new RecreatedMembers(cluster).afterCommand(new HeldRelease(cluster).next());
    }

    private RolloutAction next() {
        if (!app.isLocked()) {
            return unlocked();
        }
        Optional<HeldMember> inherited = Stream.concat(Stream.of(app), cluster.locked())
                .filter(each -> Workloads.number(each.workload(), ReleaseLabels.EPOCH, 0)
                        != app.settings().epoch())
                .findFirst();
        if (inherited.isPresent()) {
            return inherited.get().next(new RolloutGoal.Hold());
        }
        if (app.is(HoldState.COMMITTED) || app.view().step() == FinishStep.DONE) {
            return new HeldBatches(cluster).finish();
        }
        if (goal instanceof RolloutGoal.Back || app.view().rollsBack()) {
            return new HeldRollback(cluster).next();
        }
        return cluster.stage() == ObjectsStage.APPLIED
                ? new HeldBatches(cluster).next()
                : new HeldApply(cluster).next();
    }

    private RolloutAction unlocked() {
        RolloutSettings settings = cluster.settings();
        if (!app.isFree() || goal instanceof RolloutGoal.Hold) {
            return app.next(goal);
        }
        boolean hasFinished = AppliedBy.isBy(settings.release(), app.workload());
        if (hasFinished != settings.revert()) {
            RolloutAction own = app.next(goal);
            return own instanceof RolloutAction.Reached || app.unlocks(own)
                    ? own
                    : new RolloutAction.Reached(
                            RolloutAction.End.NEW,
                            settings.app() + " got the " + settings.version(true)
                                    + " version, but has since been modified");
        }
        if (goal instanceof RolloutGoal.Back) {
            return new HeldRollback(cluster).withoutLock();
        }
        if (!settings.revert()
                && (cluster.result().hasApplied() || cluster.delegation().captured())) {
            return new RolloutAction.Failed(HeldApply.replaced(app.named()));
        }
        if (!settings.revert() && !cluster.journal().installs() && !app.has(app.oldTemplate())) {
            return HeldApply.modified(app.named());
        }
        RolloutAction own = app.next(goal);
        return app.view()
                .stableUpdate(own)
                .filter(update -> !app.unlocks(update))
                .map(update -> lock(update.object()))
                .orElse(own);
    }

    private RolloutAction lock(HasMetadata locked) {
        // A repeated installation first replaces the content that the failed attempt gave the empty workload.
        HasMetadata current = cluster.journal().installs()
                        && !cluster.settings().revert()
                        && !app.fields().creates()
                ? app.fields().predicted(Optional.of(locked))
                : locked;
        WorkloadEdit edit = new WorkloadEdit(app.strategy().kind(), current)
                .label(ReleaseLabels.OBJECTS, ObjectsStage.PENDING.label())
                .label(ReleaseLabels.HOLD, HoldState.OPEN.label());
        String purpose = app.named() + " for release " + cluster.settings().release();
        Optional<RolloutAction> store = cluster.settings().revert()
                ? Optional.empty()
                : new ApplyDecision(app.view(), cluster.input().read(), cluster.mark()).store(cluster.journal());
        return store.orElseGet(() -> cluster.journal().installs()
                ? app.write(
                        edit.label(ReleaseLabels.DESIRED, cluster.input().desired())
                                .edited(),
                        "locking " + purpose)
                : app.write(app.hold().set(edit.edited(), true), "locking and pausing " + purpose));
    }
}
