package io.jenkins.plugins.greyrelease.release.fleet;

import io.jenkins.plugins.greyrelease.release.Release.Command;
import io.jenkins.plugins.greyrelease.release.cluster.ClusterRollout;
import io.jenkins.plugins.greyrelease.release.decide.RolloutProgress.Stage;
import io.jenkins.plugins.greyrelease.release.state.CommandAnswer;
import io.jenkins.plugins.greyrelease.release.state.CommandLabel;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;

/**
 * Executes commands that another process wrote as a label on a Deployment.
 *
 * <p>Confined to the release's executor.
 */
final class LabelCommands {
    private static final Set<Command> BACK = EnumSet.of(Command.ROLL_BACK_NOW, Command.ABORT);
    private static final Set<Stage> UNLOCKED = EnumSet.of(Stage.UNTOUCHED, Stage.NEW, Stage.OLD);

    private final RunningRelease.Parts parts;
    private final FleetTracker tracker;
    private final ReleaseCommands commands;
    private final Map<String, ClusterRollout> rollouts;
    private Runnable leaving = () -> {};

    LabelCommands(
            RunningRelease.Parts parts,
            FleetTracker tracker,
            ReleaseCommands commands,
            Map<String, ClusterRollout> rollouts) {
        this.parts = parts;
        this.tracker = tracker;
        this.commands = commands;
        this.rollouts = rollouts;
    }

    /**
     * Executes or rejects a command. A command that excludes clusters reopens the release without them. Reopening finds
     * the release by its locks in the other clusters, so if none is locked yet, the rollback locks one first.
     *
     * @return false if the release is reopened
     */
    boolean carryOut(String cluster, String label) {
        boolean leaves = CommandLabel.leavesOut(label);
        if (leaves && isLocked()) {
            if (leave(cluster, label)) {
                return false;
            }
        } else if (leaves
                && BACK.contains(CommandLabel.read(label).orElseThrow().command())) {
            leaving = () -> leave(cluster, label);
        } else if (leaves) {
            String over = "it has ended in all clusters but those that are left out";
            parts.publisher().answered(cluster, label, CommandAnswer.done(over));
            return !leave(cluster, label);
        }
        parts.publisher().answered(cluster, label, commands.byLabel(label));
        return true;
    }

    private boolean leave(String cluster, String label) {
        return parts.owner().leavesOut(rollouts.get(cluster).place().cluster(), label);
    }

    /** Call after each step. */
    void settle() {
        if (isLocked()) {
            Runnable now = leaving;
            leaving = () -> {};
            now.run();
        }
    }

    /** Whether the release has locked a reachable cluster. */
    private boolean isLocked() {
        return tracker.state().standings().values().stream()
                .anyMatch(each -> !each.unreachable() && !UNLOCKED.contains(each.stage()));
    }
}
