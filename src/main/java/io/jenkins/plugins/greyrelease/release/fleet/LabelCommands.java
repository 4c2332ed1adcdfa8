package io.jenkins.plugins.greyrelease.release.fleet;

import io.jenkins.plugins.greyrelease.release.Release.Command;
import io.jenkins.plugins.greyrelease.release.cluster.ClusterRollout;
import io.jenkins.plugins.greyrelease.release.decide.RolloutProgress.Stage;
import io.jenkins.plugins.greyrelease.release.state.CommandLabel;
import io.jenkins.plugins.greyrelease.release.state.CommandResponse;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;

/**
 * Executes commands that another process sent by setting a label on a Deployment.
 *
 * <p>Confined to the release's executor.
 */
final class LabelCommands {
    private static final Set<Command> ROLLBACK_COMMANDS = EnumSet.of(Command.ROLL_BACK_NOW, Command.ABORT);
    private static final Set<Stage> UNLOCKED = EnumSet.of(Stage.UNTOUCHED, Stage.NEW, Stage.OLD);

    private final RunningRelease.Parts parts;
    private final FleetTracker tracker;
    private final ReleaseCommands commands;
    private final Map<String, ClusterRollout> rollouts;
    private Runnable pendingExclusion = () -> {};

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
     * Executes or rejects a command. A command that excludes clusters restarts the release in this process without
     * those clusters. The restart finds the release by its lock labels in the remaining clusters. If no remaining
     * cluster is locked yet, the exclusion is deferred until the release has locked one of them for its rollback.
     *
     * @return false if the release is being restarted
     */
    boolean execute(String cluster, String label) {
        boolean excludes = CommandLabel.excludesClusters(label);
        if (excludes && isLocked()) {
            if (exclude(cluster, label)) {
                return false;
            }
        } else if (excludes
                && ROLLBACK_COMMANDS.contains(
                        CommandLabel.read(label).orElseThrow().command())) {
            pendingExclusion = () -> exclude(cluster, label);
        } else if (excludes) {
            String message = "the release has already ended in all clusters except the excluded ones";
            parts.publisher().commandAnswered(cluster, label, CommandResponse.done(message));
            return !exclude(cluster, label);
        }
        parts.publisher()
                .commandAnswered(
                        cluster,
                        label,
                        commands.executeLabel(
                                label,
                                parts.group()
                                        .<BiFunction<Command, String, String>>map(group -> group::execute)
                                        .orElse(commands::execute)));
        return true;
    }

    private boolean exclude(String cluster, String label) {
        return parts.owner().onExclusion(rollouts.get(cluster).context().cluster(), label);
    }

    /**
     * Applies a deferred exclusion of clusters once a reachable cluster is locked. Call after each step of the release.
     */
    void settle() {
        if (isLocked()) {
            Runnable now = pendingExclusion;
            pendingExclusion = () -> {};
            now.run();
        }
    }

    /** Whether the release has locked a reachable cluster. */
    private boolean isLocked() {
        return tracker.state().progressByCluster().values().stream()
                .anyMatch(each -> !each.unreachable() && !UNLOCKED.contains(each.stage()));
    }
}
