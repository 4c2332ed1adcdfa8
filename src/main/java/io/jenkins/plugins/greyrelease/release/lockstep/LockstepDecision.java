package io.jenkins.plugins.greyrelease.release.lockstep;

import io.jenkins.plugins.greyrelease.release.action.RolloutAction;
import io.jenkins.plugins.greyrelease.release.action.RolloutAction.End;
import io.jenkins.plugins.greyrelease.release.action.RolloutAction.Reached;
import io.jenkins.plugins.greyrelease.release.action.RolloutAction.Stop;
import io.jenkins.plugins.greyrelease.release.action.RolloutAction.Write;
import io.jenkins.plugins.greyrelease.release.action.RolloutGoal;
import io.jenkins.plugins.greyrelease.release.decide.LockDecision;
import io.jenkins.plugins.greyrelease.release.objects.AppliedBy;
import io.jenkins.plugins.greyrelease.release.objects.Journal;
import io.jenkins.plugins.greyrelease.release.snapshot.AppSnapshot;
import io.jenkins.plugins.greyrelease.release.snapshot.RolloutView;
import io.jenkins.plugins.greyrelease.release.state.ObjectsStage;
import io.jenkins.plugins.greyrelease.release.state.ReleaseLabels;
import io.jenkins.plugins.greyrelease.release.state.RolloutSettings;
import io.jenkins.plugins.greyrelease.release.state.TemplateHash;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import io.jenkins.plugins.greyrelease.release.workload.Strategies;
import io.jenkins.plugins.greyrelease.release.workload.WorkloadStrategy;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Decides the next action in one cluster for a release that has a {@link Journal}. Like every decision, it is a pure
 * function of what the cluster shows, so a process can crash between any two writes.
 *
 * <p>The app's own Deployment is locked first and unlocked last, so its labels cover the whole release:
 *
 * <ol>
 *   <li>Store the journal, lock the app, and then lock the other Deployments.
 *   <li>Apply the objects.
 *   <li>Run each batch in all Deployments. The batch is complete when all of them have completed it.
 *   <li>Promote the other Deployments, and then the app.
 * </ol>
 *
 * <p>A rollback restores the objects, then rolls back all Deployments, and then deletes the objects that were created.
 */
public final class LockstepDecision {
    private final WorkloadStrategy strategy;
    private final RolloutView view;
    private final Input input;
    private final AppliedBy mark;
    private final MemberWrites writes;
    private final List<FollowerDecision> followers;

    /**
     * What the decision needs in addition to the app's snapshot.
     *
     * @param planned the journal that preflight computed in this process, if any
     * @param desired the pod count that preflight found for the app
     * @param followers a snapshot for each follower in the stored journal, by {@link Follower#named}
     * @param rejected tests whether the API server has permanently rejected a write
     */
    public record Input(
            Optional<Journal> planned,
            int desired,
            ObjectsSnapshot read,
            Map<String, AppSnapshot> followers,
            Predicate<Write> rejected) {}

    private LockstepDecision(Strategies strategies, RolloutView view, Input input) {
        this.strategy = strategies.of(view.stable());
        this.view = view;
        this.input = input;
        RolloutSettings settings = view.settings();
        this.mark = new AppliedBy(settings.app(), settings.release(), TemplateHash.of(settings.template()));
        this.writes = new MemberWrites(view, mark);
        this.followers = input.read().journal().stream()
                .flatMap(journal -> journal.followers().stream())
                .map(each -> new FollowerDecision(
                        strategies.of(each.kind()),
                        view,
                        each,
                        input.followers().get(each.named()),
                        mark))
                .toList();
    }

    public static RolloutAction next(
            Strategies strategies, AppSnapshot snapshot, RolloutGoal goal, RolloutSettings settings, Input input) {
        WorkloadStrategy strategy = strategies.of(settings.workload().kind());
        RolloutAction own = strategy.next(snapshot, goal, settings);
        Optional<Journal> install =
                input.planned().filter(journal -> journal.workload().creates());
        if (snapshot.stable().isEmpty()
                && install.isPresent()
                && !settings.revert()
                && !(goal instanceof RolloutGoal.Hold)) {
            return goal instanceof RolloutGoal.Back
                    ? new Reached(End.OLD, settings.app() + " is not installed")
                    : new RolloutAction.Create<>(
                            strategy.kind(),
                            install.get().workload().placeholder(),
                            "creating Deployment " + settings.app() + " with 0 replicas",
                            true);
        }
        return snapshot.hasLiveStable()
                ? new LockstepDecision(
                                strategies,
                                strategy.decide(snapshot, goal, settings).view(),
                                input)
                        .next(own)
                : own;
    }

    /** @param own the action that the app's Deployment would need on its own */
    private RolloutAction next(RolloutAction own) {
        if (!view.holdsLock()) {
            return unlocked(own);
        }
        if (Workloads.number(view.stable(), ReleaseLabels.EPOCH, 0)
                != view.settings().epoch()) {
            return own;
        }
        boolean rollsBack = view.settings().revert() || view.goal() instanceof RolloutGoal.Back || view.rollsBack();
        if (writes.isFinishing() && !view.settings().revert()) {
            boolean needsJournal =
                    writes.unlocks(own) && !rollsBack && input.read().journal().isEmpty();
            return input.read().unreadable().filter(any -> needsJournal).orElseGet(() -> withFields(own, rollsBack));
        }
        boolean isStill = view.goal() instanceof RolloutGoal.Still || view.goal() instanceof RolloutGoal.Claim;
        if (isStill && !writes.unlocks(own)) {
            Stream<RolloutAction> needed = followers.stream().flatMap(each -> each.hold(rollsBack).stream());
            return combine(own, needed.filter(Write.class::isInstance).toList());
        }
        return rollsBack ? back(own) : forward(own);
    }

    private RolloutAction unlocked(RolloutAction own) {
        if (writes.locks(own)) {
            boolean starts = !view.settings().revert()
                    && !(view.goal() instanceof RolloutGoal.Back)
                    && Workloads.label(view.stableUpdate(own).orElseThrow().object(), ReleaseLabels.STEP)
                            .isEmpty();
            return input.planned()
                    .filter(journal -> starts)
                    .flatMap(new ApplyDecision(view, input.read(), mark)::store)
                    .orElseGet(() -> withStage(withDesired(own), starts ? ObjectsStage.PENDING : ObjectsStage.APPLIED));
        }
        // Another client can remove the app's labels while the other objects and Deployments are still changed.
        boolean isUnfinished = own instanceof Reached reached
                && reached.end() == End.OLD
                && view.stableLabel(ReleaseLabels.RELEASE).isEmpty()
                && input.read().journal().isPresent()
                && !Workloads.isBeingInstalled(view.stable())
                && (restore().afterPods().isPresent() || !allReached(followers, FollowerDecision::back));
        return isUnfinished
                ? withStage(
                        LockDecision.lock(
                                        view.edit(),
                                        view,
                                        view.rollbackPhase(view.goal()),
                                        view.requested().stable())
                                .writeLive("locking " + view.settings().title()
                                        + " again, to roll back the other objects"),
                        ObjectsStage.APPLYING)
                : own;
    }

    private RolloutAction forward(RolloutAction own) {
        if (own instanceof Stop
                || own instanceof Write
                        && !view.stableLabel(ReleaseLabels.PAUSED).isEmpty()) {
            return own;
        }
        if (input.read().journal().isEmpty()) {
            return whileHeld(List.of(input.read()
                    .unreadable()
                    .orElseGet(() -> new Stop(
                            "objects",
                            "secret/" + mark.journalName()
                                    + ", which lists the changes of this release, was deleted. Roll back, and"
                                    + " then run the release again"))));
        }
        if (ObjectsStage.of(view.stable()) != ObjectsStage.APPLIED) {
            return whileHeld(
                    allReached(followers, FollowerDecision::reserve)
                            ? List.of(new ApplyDecision(view, input.read(), mark).next())
                            : followers.stream().map(FollowerDecision::reserve).toList());
        }
        return together(own, followers.stream().map(FollowerDecision::forward).toList());
    }

    private RolloutAction back(RolloutAction own) {
        if (!view.settings().revert() && !view.rollsBack()) {
            // Record the rollback first. After a crash, the release must not continue with restored objects.
            return view.edit()
                    .label(ReleaseLabels.PHASE, view.rollbackPhase(view.goal()).label())
                    .without(ReleaseLabels.PAUSED)
                    .write("rolling back release " + mark.release() + " of " + mark.app());
        }
        Optional<RolloutAction> objects = restore().beforePods();
        if (objects.isPresent()) {
            return objects.get();
        }
        List<RolloutAction> others =
                followers.stream().map(FollowerDecision::back).toList();
        if (!writes.unlocks(own)) {
            return together(own, others);
        }
        List<RolloutAction> open =
                others.stream().filter(each -> !(each instanceof Reached)).toList();
        if (!open.isEmpty()) {
            return combine(open.get(0), open);
        }
        List<String> left = followers.stream()
                .filter(FollowerDecision::hasFinished)
                .map(each -> each.follower().fields().named())
                .toList();
        return restore().afterPods().or(() -> restore().report(left)).orElseGet(() -> withFields(own, true));
    }

    /** Moves all Deployments at once. Only the app's promotion waits, because it cannot be interrupted. */
    private RolloutAction together(RolloutAction own, List<RolloutAction> others) {
        boolean waits = view.goal() instanceof RolloutGoal.Promote
                && !view.rollsBack()
                && !writes.isFinishing()
                && !others.stream().allMatch(Reached.class::isInstance);
        return waits ? whileHeld(others) : combine(own, others);
    }

    /** Chooses one of the actions, while the app's Deployment only keeps its capacity and reacts to other clients. */
    private RolloutAction whileHeld(List<RolloutAction> actions) {
        RolloutAction held = strategy.next(view.snapshot(), new RolloutGoal.Hold(), view.settings());
        return held instanceof Write || held instanceof Stop
                ? combine(held, actions)
                : combine(actions.get(0), actions);
    }

    private RolloutAction combine(RolloutAction first, List<RolloutAction> others) {
        List<RolloutAction> all =
                Stream.concat(Stream.of(first), others.stream()).toList();
        return UrgentAction.of(all, input.rejected());
    }

    private static boolean allReached(
            List<FollowerDecision> followers, Function<FollowerDecision, RolloutAction> action) {
        return followers.stream().map(action).allMatch(Reached.class::isInstance);
    }

    private RestoreDecision restore() {
        return new RestoreDecision(view, input.read(), mark, input.rejected());
    }

    /** The Deployment of a first installation has no pods yet, so the desired count comes from the manifest. */
    private RolloutAction withDesired(RolloutAction lock) {
        return Workloads.isBeingInstalled(view.stable())
                ? writes.withLabel(lock, ReleaseLabels.DESIRED, Integer.toString(input.desired()))
                : lock;
    }

    private RolloutAction withStage(RolloutAction lock, ObjectsStage stage) {
        return writes.withLabel(lock, ReleaseLabels.OBJECTS, stage.label());
    }

    private RolloutAction withFields(RolloutAction action, boolean rollsBack) {
        return writes.withFields(action, input.read().journal().map(Journal::workload), rollsBack);
    }
}
