package io.jenkins.plugins.greyrelease.release.cluster;

import io.jenkins.plugins.greyrelease.deploy.DeployException;
import io.jenkins.plugins.greyrelease.release.held.CommandResult;
import io.jenkins.plugins.greyrelease.release.held.CommandState;
import io.jenkins.plugins.greyrelease.release.lockstep.ObjectsSnapshot;
import io.jenkins.plugins.greyrelease.release.objects.Delegation;
import io.jenkins.plugins.greyrelease.release.objects.HelmPlan;
import io.jenkins.plugins.greyrelease.release.objects.Journal;
import io.jenkins.plugins.greyrelease.release.snapshot.RolloutView;
import io.jenkins.plugins.greyrelease.release.state.RolloutSettings;
import io.jenkins.plugins.greyrelease.runtime.Causes;
import io.jenkins.plugins.greyrelease.runtime.Durations;
import io.jenkins.plugins.greyrelease.runtime.Futures;
import io.jenkins.plugins.greyrelease.runtime.Scheduler;
import java.time.Duration;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Runs the command that the label of the app's workload names, once, if this process wrote that label.
 *
 * <p>Confined to the release's executor.
 */
final class CommandRunner {

    private final ToolCalls calls;
    private final Scheduler scheduler;
    private final Executor serial;
    private final Runnable onEnd;
    private final Consumer<String> warn;
    private final BooleanSupplier isAnyRunning;
    private final Set<CommandState> started = new HashSet<>();
    private CommandState.Progress progress = CommandState.Progress.LOST;
    private String failure = "";
    private boolean isLabelledRunning;

    /** The read on which the decision to start was based, or a newer one. */
    private ObjectsSnapshot lastComplete = ObjectsSnapshot.EMPTY;

    private String observed = "";
    private Duration since = Duration.ZERO;
    private volatile String stillNeeded = "";

    /** @param isAnyRunning whether a command runs for any cluster of the release */
    CommandRunner(
            ToolCalls calls,
            Scheduler scheduler,
            Executor serial,
            Runnable onEnd,
            BooleanSupplier isAnyRunning,
            Consumer<String> warn) {
        this.warn = warn;
        this.calls = calls;
        this.scheduler = scheduler;
        this.serial = serial;
        this.onEnd = onEnd;
        this.isAnyRunning = isAnyRunning;
    }

    /** Called before each decision. */
    CommandResult note(RolloutView view, Journal journal, ObjectsSnapshot read) {
        lastComplete = read.failure().isEmpty() ? read : lastComplete;
        Optional<CommandState> label = CommandState.of(view.stable()).filter(state -> view.holdsLock());
        label.ifPresent(state -> {
            if (state.isRunning()
                    && state.epoch() == view.settings().epoch()
                    && state.attempt() > 0
                    && started.add(state)) {
                start(() -> calls.run(state.undoes(), view.settings(), journal, lastComplete));
            }
            stillNeeded = stillNeeded(state, view.settings(), journal, read);
        });
        isLabelledRunning = label.filter(CommandState::isRunning).isPresent();
        boolean isOtherRunning = !isRunning() && isAnyRunning.getAsBoolean();
        String now = label + " " + progress + " " + view.rollsBack() + " " + (label.isEmpty() && isOtherRunning);
        if (!now.equals(observed)) {
            observed = now;
            since = scheduler.elapsed();
            if (isLabelledRunning && progress == CommandState.Progress.LOST) {
                Delegation delegation = journal.delegated().orElseThrow();
                warn.accept(delegation.describe(
                                label.orElseThrow().undoes(), view.settings().namespace()) + " was interrupted"
                        + (failure.isEmpty() ? "" : " (" + failure + ")")
                        + ". If it might still be running, the release waits for its timeout of "
                        + Durations.brief(delegation.timeout()));
            }
        }
        return new CommandResult(
                progress,
                failure,
                scheduler.elapsed().minus(since),
                started.stream().anyMatch(state -> !state.undoes()),
                isOtherRunning);
    }

    private void start(Supplier<CompletableFuture<Void>> command) {
        progress = CommandState.Progress.RUNNING;
        Futures.attempt(command)
                .whenComplete((done, error) -> serial.execute(() -> {
                    failure = error == null ? "" : Causes.describe(error);
                    progress = error == null
                            ? CommandState.Progress.SUCCEEDED
                            : DeployException.mayStillRun(error)
                                    ? CommandState.Progress.LOST
                                    : CommandState.Progress.FAILED;
                    onEnd.run();
                }));
    }

    private String stillNeeded(CommandState state, RolloutSettings settings, Journal journal, ObjectsSnapshot read) {
        Delegation delegation = journal.delegated().orElseThrow();
        boolean isUndone = journal.helmPlan()
                .flatMap(plan -> read.helm().map(history -> plan.state(history, settings.release())))
                .filter(HelmPlan.State.UNDONE::equals)
                .isPresent();
        if (state.progress() == CommandState.Progress.SUCCEEDED
                || isUndone
                || delegation.followsGit()
                || !state.undoes() && !delegation.restores()) {
            return "";
        }
        boolean wasSkipped = state.progress() == CommandState.Progress.SKIPPED;
        return "the pods were rolled back, but the other objects were not. "
                + journal.helmPlan()
                        .map(plan -> (wasSkipped ? "To discard another client's changes too, run '" : "Run '")
                                + plan.rollbackCommand(state.undoes(), settings.namespace()) + " --kube-context "
                                + (plan.kubeContext().isEmpty()
                                        ? calls.cluster().name()
                                        : plan.kubeContext()) + "'" + (wasSkipped ? plan.foreignRollbackAdvice() : ""))
                        .orElse("Apply the old version with your own command");
    }

    /** Whether a command is running, or was interrupted and might still be running. */
    boolean isRunning() {
        return isLabelledRunning || progress == CommandState.Progress.RUNNING;
    }

    /** Describes the command that a user must still run, or returns an empty string. Thread-safe. */
    String stillNeeded() {
        return stillNeeded;
    }
}
