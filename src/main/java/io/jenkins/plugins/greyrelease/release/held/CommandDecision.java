package io.jenkins.plugins.greyrelease.release.held;

import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.jenkins.plugins.greyrelease.deploy.HelmHistory;
import io.jenkins.plugins.greyrelease.kube.DeleteOptions;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.release.ReleaseEvent;
import io.jenkins.plugins.greyrelease.release.action.RolloutAction;
import io.jenkins.plugins.greyrelease.release.action.WorkloadEdit;
import io.jenkins.plugins.greyrelease.release.objects.HelmPlan;
import io.jenkins.plugins.greyrelease.release.objects.KeptObject;
import io.jenkins.plugins.greyrelease.release.state.ReleaseLabels;
import io.jenkins.plugins.greyrelease.runtime.Durations;
import io.jenkins.plugins.greyrelease.runtime.Message;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Decides when a command of the deploy tool starts, and records how it ended. */
record CommandDecision(HeldCluster cluster) {

    /** The longest time for which an undo command delays the rollback of pods. */
    static final Duration MAX_DELAY = Duration.ofSeconds(30);

    /** A command that has lost its owner is killed at its timeout. This margin covers its start and its termination. */
    private static final Duration KILL_MARGIN = Duration.ofSeconds(30);

    /** Returns the next action until the command has ended. A command with an unknown result is repeated. */
    Optional<RolloutAction> run(CommandState.Purpose purpose) {
        boolean hasEnded = cluster.command()
                .filter(state -> state.purpose() == purpose && state.progress() != CommandState.Progress.LOST)
                .isPresent();
        return awaitEnd()
                .or(() -> hasEnded
                        ? Optional.empty()
                        : awaitHooks(purpose)
                                .or(this::deletePendingInstall)
                                .or(() -> keep(purpose))
                                .or(() -> Optional.of(start(purpose))));
    }

    /**
     * A repeated upgrade deletes the hooks of the previous attempt, which would interrupt a running migration. Helm 4
     * also mistakes a terminating hook pod for the new one, and then waits for it until the timeout.
     */
    private Optional<RolloutAction> awaitHooks(CommandState.Purpose purpose) {
        List<String> running = cluster.input().read().runningHooks();
        if (running.isEmpty()
                || purpose != CommandState.Purpose.APPLY
                || cluster.restores()
                || cluster.command().isEmpty()) {
            return Optional.empty();
        }
        String hook = "the hook " + running.get(0) + " of the previous " + cluster.describe(false);
        return Optional.of(
                cluster.hasWaited(cluster.delegation().timeout())
                        ? new RolloutAction.Failed(
                                hook + " is still running. Wait for it to finish or delete it, and then try again")
                        : HeldCluster.poll(hook + " to finish"));
    }

    /** Returns the next action until no command can be running. */
    Optional<RolloutAction> awaitEnd() {
        return cluster.command().filter(CommandState::isRunning).map(state -> {
            String command = cluster.describe(state.undoes());
            return switch (cluster.result().progress()) {
                case RUNNING -> HeldCluster.poll(command + " to finish");
                case SUCCEEDED ->
                    record(state.with(CommandState.Progress.SUCCEEDED)).write(command + " has finished");
                case FAILED ->
                    record(state.with(CommandState.Progress.FAILED))
                            .eventKind(ReleaseEvent.Kind.WARNING)
                            .write(command + " failed: " + cluster.result().failure());
                case LOST, SKIPPED -> lost(state, command);
            };
        });
    }

    private RolloutAction lost(CommandState state, String command) {
        if (cluster.helmIs(state.undoes() ? HelmPlan.State.UNDONE : HelmPlan.State.APPLIED)) {
            return record(state.with(CommandState.Progress.SUCCEEDED)).writeLive(command + " has finished");
        }
        Duration limit = cluster.delegation().timeout().plus(KILL_MARGIN);
        return cluster.hasWaited(limit)
                ? record(state.with(CommandState.Progress.LOST))
                        .eventKind(ReleaseEvent.Kind.WARNING)
                        .writeLive(command + " was interrupted, and its result is unknown")
                : HeldCluster.poll("up to " + Durations.brief(limit) + ", because " + command
                        + " was interrupted and might still be running");
    }

    /** Records that a command is not run, unless it has already started. */
    Optional<RolloutAction> skip(CommandState.Purpose purpose, String reason) {
        return cluster.command()
                        .filter(state -> state.purpose() == purpose && state.progress() != CommandState.Progress.LOST)
                        .isPresent()
                ? Optional.empty()
                : Optional.of(record(next(purpose).with(CommandState.Progress.SKIPPED))
                        .eventKind(ReleaseEvent.Kind.WARNING)
                        .writeLive("not running " + cluster.describe(purpose != CommandState.Purpose.APPLY)
                                + ", because " + reason));
    }

    /** Helm can neither upgrade nor roll back a first installation that was interrupted. */
    Optional<RolloutAction> deletePendingInstall() {
        return cluster.input()
                .read()
                .helm()
                .flatMap(HelmHistory::latest)
                .filter(entry -> cluster.journal().installs()
                        && entry.isPending()
                        && entry.hasLabelOf(cluster.settings().release()))
                .map(entry -> {
                    ObjectMeta secret = entry.secret().getMetadata();
                    return new RolloutAction.Delete<>(
                            Kind.SECRET,
                            secret.getNamespace(),
                            secret.getName(),
                            DeleteOptions.of(DeleteOptions.Propagation.BACKGROUND, secret.getUid())
                                    .at(secret.getResourceVersion()),
                            "deleting Helm's record of the interrupted " + entry,
                            true);
                });
    }

    private Optional<RolloutAction> keep(CommandState.Purpose purpose) {
        boolean applies = purpose == CommandState.Purpose.APPLY;
        List<RolloutAction.Write> writes = new ArrayList<>();
        cluster.journal().helmPlan().ifPresent(plan -> (applies ? plan.dropped() : plan.created())
                .forEach(object -> cluster.input()
                        .read()
                        .objects()
                        .getOrDefault(object.named(), Optional.empty())
                        .filter(live -> KeptObject.belongsTo(plan.release(), live) && !KeptObject.hasPolicy(live))
                        .ifPresent(live -> writes.add(new RolloutAction.Update<>(
                                object.kind(),
                                live,
                                KeptObject.withPolicy(live, true),
                                "protecting " + object.named() + " from deletion by Helm until the release ends",
                                true)))));
        writes.removeIf(write -> !applies && cluster.input().rejected().test(write));
        return RolloutAction.Together.of(writes);
    }

    /** Each write gives up the fields that the release has written. A server-side apply would conflict with them. */
    private RolloutAction start(CommandState.Purpose purpose) {
        CommandState state = next(purpose);
        HeldMember member = cluster.locked()
                .filter(each -> state.undoes()
                        && !cluster.settings().revert()
                        && !each.label(ReleaseLabels.COMMAND).equals(state.label()))
                .findFirst()
                .orElse(cluster.app());
        String command = cluster.describe(state.undoes());
        return new RolloutAction.Update<>(
                member.strategy().kind(),
                member.workload(),
                member.edit().label(ReleaseLabels.COMMAND, state.label()).edited(),
                Message.plain(
                        member == cluster.app()
                                ? "running " + command
                                : "preparing " + member.named() + " for " + command),
                true,
                ReleaseEvent.Kind.WROTE,
                true);
    }

    private CommandState next(CommandState.Purpose purpose) {
        return new CommandState(
                purpose,
                CommandState.Progress.RUNNING,
                cluster.settings().epoch(),
                cluster.command().map(CommandState::attempt).orElse(0) + 1);
    }

    private WorkloadEdit record(CommandState state) {
        return cluster.app().edit().label(ReleaseLabels.COMMAND, state.label());
    }
}
