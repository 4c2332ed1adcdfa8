package io.jenkins.plugins.greyrelease.release.held;

import io.jenkins.plugins.greyrelease.manifest.WorkloadFields;
import io.jenkins.plugins.greyrelease.release.PodImages;
import io.jenkins.plugins.greyrelease.release.action.RolloutAction;
import io.jenkins.plugins.greyrelease.release.action.RolloutGoal;
import io.jenkins.plugins.greyrelease.release.action.WorkloadEdit;
import io.jenkins.plugins.greyrelease.release.objects.Delegation;
import io.jenkins.plugins.greyrelease.release.objects.HelmPlan;
import io.jenkins.plugins.greyrelease.release.state.ObjectsStage;
import io.jenkins.plugins.greyrelease.release.state.ReleaseLabels;
import io.jenkins.plugins.greyrelease.release.state.ReleasePhase;
import io.jenkins.plugins.greyrelease.runtime.Durations;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Rolls back a cluster that has not finished. Pods and traffic come first, because they need no agent, and the old
 * pods have been running with the new objects anyway. A hold is lifted only when the old pod template is back.
 */
record HeldRollback(HeldCluster cluster) {

    RolloutAction next() {
        HeldMember app = cluster.app();
        CommandDecision command = new CommandDecision(cluster);
        if (!app.view().phaseIs(phase())) {
            return app.edit()
                    .label(ReleaseLabels.PHASE, phase().label())
                    .without(ReleaseLabels.PAUSED)
                    .write("rolling back release " + cluster.settings().release() + " of "
                            + cluster.settings().app());
        }
        if (cluster.journal().installs()) {
            return command.awaitEnd().or(command::deletePendingInstall).orElseGet(() -> app.next(cluster.goal()));
        }
        return cluster.followers().stream()
                .filter(this::hasLostLock)
                .findFirst()
                .map(this::relock)
                .or(() -> cluster.first(this::stopRollout))
                .or(() -> cluster.first(HeldRollback::holdAllPods))
                .or(this::pods)
                .or(command::awaitEnd)
                .or(this::undo)
                .or(() -> cluster.first(this::restoreTemplate))
                .or(this::awaitLateCommit)
                .or(this::abandonedCanary)
                .orElseGet(this::lift);
    }

    private ReleasePhase phase() {
        return cluster.app().view().rollbackPhase(cluster.goal());
    }

    /** The next action if the app is not locked. A command such as {@code kubectl replace} removes the labels. */
    RolloutAction withoutLock() {
        HeldMember app = cluster.app();
        if (cluster.journal().installs()) {
            return app.next(cluster.goal());
        }
        if (cluster.members().anyMatch(each -> each.isLocked() || hasLostLock(each))) {
            return relock(app);
        }
        return app.has(app.oldTemplate())
                ? app.next(cluster.goal())
                : new RolloutAction.Reached(
                        RolloutAction.End.OLD, app.named() + " keeps the pod template that another client gave it");
    }

    private boolean hasLostLock(HeldMember member) {
        return member.isFree()
                && (member.view().hasLiveCanary() || !member.has(member.oldTemplate()) && wasApplied(member));
    }

    /** Whether the apply command explains the workload's current pod template. */
    private boolean wasApplied(HeldMember member) {
        if (cluster.delegation().captured()) {
            return member.has(member.newTemplate());
        }
        return cluster.delegation().followsGit()
                ? PodImages.includes(member.template(), cluster.delegation().image())
                : (cluster.command().isPresent() || cluster.result().hasApplied())
                        && !cluster.helmIs(HelmPlan.State.FOREIGN);
    }

    private RolloutAction relock(HeldMember member) {
        WorkloadEdit edit = member.lock(cluster.settings().app(), phase());
        if (member == cluster.app()) {

            edit.label(ReleaseLabels.OBJECTS, ObjectsStage.APPLYING.label());
            // Attempt 0 starts no command. It stands for the execution whose label was removed.
            edit.label(
                    ReleaseLabels.COMMAND,
                    new CommandState(
                                    CommandState.Purpose.APPLY,
                                    CommandState.Progress.RUNNING,
                                    cluster.settings().epoch(),
                                    0)
                            .label());
        }
        return edit.writeLive("locking " + member.named() + " again for the rollback");
    }

    /** If the hold no longer works, Kubernetes must roll the workload back instead of continuing to the new version. */
    private Optional<RolloutAction> stopRollout(HeldMember member) {
        boolean isOld = member.has(member.oldTemplate());
        boolean needsWrite = isOld
                ? member.hold().isSet(member.workload())
                : !cluster.delegation().followsGit() && wasApplied(member);
        return member.breach()
                .filter(reason -> needsWrite)
                .map(reason -> member.write(
                        member.hold().set(WorkloadFields.withTemplate(member.workload(), member.oldTemplate()), false),
                        "rolling back without batches: " + reason));
    }

    /** The undo command can restore the template before the release has moved any pod. */
    private static Optional<RolloutAction> holdAllPods(HeldMember member) {
        return Optional.of(member.workload())
                .filter(member.hold()::isPartial)
                .map(workload ->
                        member.write(member.hold().set(workload, true), "holding all pods of " + member.named()));
    }

    private RolloutAction back(HeldMember member) {
        RolloutAction action = member.next(new RolloutGoal.Back(phase() == ReleasePhase.BACK_ALL));
        return RecreatedMembers.startsReplacement(action) && isForeign(member)
                ? RecreatedMembers.modified(member)
                : new RecreatedMembers(cluster).afterCommand(action);
    }

    /** Returns the next action until pods, routes and autoscalers are as they were before the first batch. */
    private Optional<RolloutAction> pods() {
        List<RolloutAction> actions = cluster.locked()
                .flatMap(each -> Stream.of(back(each)).filter(action -> !each.unlocks(action)))
                .toList();
        if (actions.isEmpty()) {
            return Optional.empty();
        }
        CommandDecision command = new CommandDecision(cluster);
        boolean startsOldPods = cluster.delegation().sharesConfig()
                && cluster.locked().anyMatch(each -> each.hold().mustStartOldPods(each.view()));
        Optional<RolloutAction> early = command.awaitEnd()
                .or(() -> (startsOldPods || isStalled())
                                && needsUndo()
                                && !new RecreatedMembers(cluster).areBeingReplaced()
                                && obstacle().isEmpty()
                                && cluster.command()
                                        .filter(CommandState::undoes)
                                        .isEmpty()
                        ? command.run(CommandState.Purpose.EARLY_UNDO)
                        : Optional.empty());
        // Old pods that start now would keep the new configuration, so they wait briefly for the undo command.
        if (early.isPresent() && startsOldPods && !cluster.hasWaited(CommandDecision.MAX_DELAY)) {
            return early;
        }
        return Optional.of(cluster.mostUrgent(
                Stream.concat(actions.stream(), Stream.of(early.orElse(HeldCluster.poll("the old pods"))))
                        .toList()));
    }

    /** Whether old pods are missing. The new objects might be the cause. */
    private boolean isStalled() {
        return cluster.locked().anyMatch(each -> each.hold().lacksOldPods(each.view(), CommandDecision.MAX_DELAY));
    }

    private boolean needsUndo() {
        return cluster.command()
                        .filter(state -> !state.undoes() || state.progress() != CommandState.Progress.SUCCEEDED)
                        .isPresent()
                && !cluster.helmIs(HelmPlan.State.UNTOUCHED)
                && !cluster.helmIs(HelmPlan.State.UNDONE);
    }

    private Optional<String> obstacle() {
        if (cluster.helmIs(HelmPlan.State.FOREIGN)) {
            return Optional.of(cluster.foreignChange());
        }
        return cluster.locked()
                .filter(each -> !cluster.delegation().followsGit() && isForeign(each))
                .findFirst()
                .map(each -> "another client has modified the pod template of " + each.named());
    }

    private boolean isForeign(HeldMember member) {
        boolean wasUndone = cluster.command()
                                .filter(state -> state.undoes() && state.progress() != CommandState.Progress.SKIPPED)
                                .isPresent()
                        && !cluster.helmIs(HelmPlan.State.FOREIGN)
                || cluster.helmIs(HelmPlan.State.UNDONE);
        return !member.has(member.oldTemplate()) && !wasApplied(member) && !wasUndone;
    }

    private Optional<RolloutAction> undo() {
        if (!needsUndo()) {
            return Optional.empty();
        }
        if (cluster.delegation().followsGit() && cluster.goal().keepsLock()) {
            // The commit can reach finished clusters too, so they must be held again first.
            return Optional.of(returned());
        }
        CommandDecision command = new CommandDecision(cluster);
        return cluster.input().read().unreadable().or(() -> obstacle()
                .map(reason -> command.skip(CommandState.Purpose.UNDO, reason))
                .orElseGet(() -> command.run(CommandState.Purpose.UNDO)));
    }

    private Optional<RolloutAction> restoreTemplate(HeldMember member) {
        if (member.has(member.oldTemplate())) {
            return Optional.empty();
        }
        if (!cluster.delegation().followsGit() && !isForeign(member)) {
            return Optional.of(member.write(
                    WorkloadFields.withTemplate(member.workload(), member.oldTemplate()),
                    "restoring the old pod template of " + member.named()));
        }
        if (!member.hold().isSet(member.workload()) && !wasApplied(member)) {
            // A user has lifted the hold, and so has accepted the other template.
            return Optional.empty();
        }
        return Optional.of(staysHeld(cluster, member));
    }

    /** Waits for the old pod template, and asks a user to restore it if no command is expected to. */
    static RolloutAction staysHeld(HeldCluster cluster, HeldMember member) {
        if (cluster.journal().helmPlan().isEmpty()
                && cluster.command().filter(CommandState::hasFailed).isEmpty()
                && !cluster.hasWaited(cluster.delegation().timeout())) {
            return HeldCluster.poll(member.named() + " to get its old pod template back");
        }
        return new RolloutAction.Stop(
                "held",
                member.named()
                        + (member.hold().mustStartOldPods(member.view()) ? "" : " runs the old version, but")
                        + " stays paused because it has another pod template. The rollback ends when you "
                        + (cluster.delegation().followsGit()
                                ? "restore the old version in Git"
                                : "run " + cluster.describe(true))
                        + cluster.journal()
                                .helmPlan()
                                .map(HelmPlan::foreignRollbackAdvice)
                                .orElse("")
                        + ". If the template is one that you want to roll out without batches, "
                        + member.hold().describeLift(member.workload()) + " instead");
    }

    /** The old template proves nothing if the new one never arrived. The controller might still apply that commit. */
    private Optional<RolloutAction> awaitLateCommit() {
        Delegation delegation = cluster.delegation();
        if (delegation.helmPlan().isPresent() || delegation.captured() || cluster.stage() == ObjectsStage.PENDING) {
            return Optional.empty();
        }
        if (cluster.result().isOtherRunning()) {
            return Optional.of(HeldCluster.poll("the command for another cluster to finish"));
        }
        return delegation.followsGit() && !cluster.hasWaited(delegation.timeout())
                ? Optional.of(HeldCluster.poll("up to " + Durations.brief(delegation.timeout())
                        + ", in case the GitOps controller still applies the new version"))
                : Optional.empty();
    }

    /** The canary of a deleted workload still runs the new version, and might be all that serves its requests. */
    private Optional<RolloutAction> abandonedCanary() {
        return cluster.journal().followers().stream()
                .flatMap(each -> Stream.ofNullable(cluster.input().followers().get(each.named()))
                        .filter(snapshot ->
                                !snapshot.hasLiveStable() && snapshot.canary().isPresent())
                        .map(snapshot -> cluster.strategies()
                                .of(each.kind())
                                .next(snapshot, cluster.goal(), each.settings(cluster.settings(), false))))
                .findFirst();
    }

    private RolloutAction lift() {
        return cluster.goal().keepsLock()
                ? returned()
                : back(cluster.locked().findFirst().orElseThrow());
    }

    private RolloutAction returned() {
        return new RolloutAction.Reached(
                RolloutAction.End.RETURNED,
                cluster.settings().app()
                        + " is running the old version again, and stays paused until the rollback is recorded in every cluster");
    }
}
