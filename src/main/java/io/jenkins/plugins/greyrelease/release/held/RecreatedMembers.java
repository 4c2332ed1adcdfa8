package io.jenkins.plugins.greyrelease.release.held;

import io.jenkins.plugins.greyrelease.release.action.RolloutAction;
import io.jenkins.plugins.greyrelease.release.state.ReleaseLabels;
import io.jenkins.plugins.greyrelease.release.state.Workloads;

/**
 * Keeps the deploy tool away from workloads whose pods are being recreated. Such a workload is unpaused and has the
 * Recreate strategy for a moment. If the tool restored a rolling update in that moment, two versions would run.
 */
record RecreatedMembers(HeldCluster cluster) {

    static boolean startsReplacement(RolloutAction action) {
        return action instanceof RolloutAction.Update<?> update
                && Workloads.label(update.observed(), ReleaseLabels.RECREATING).isEmpty()
                && !Workloads.label(update.object(), ReleaseLabels.RECREATING).isEmpty();
    }

    /** Delays a replacement until no command can be running. */
    RolloutAction afterCommand(RolloutAction action) {
        return startsReplacement(action)
                ? new CommandDecision(cluster).awaitEnd().orElse(action)
                : action;
    }

    /** Whether no command may start now. */
    boolean areBeingReplaced() {
        return cluster.locked()
                .anyMatch(each -> !each.label(ReleaseLabels.RECREATING).isEmpty());
    }

    static RolloutAction modified(HeldMember member) {
        return new RolloutAction.Stop(
                "held",
                member.named()
                        + " still runs the new version, because its rollback would overwrite the pod template that another client gave it."
                        + " Undo that change, or apply the old version, so that the rollback can continue");
    }
}
