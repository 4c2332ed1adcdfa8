package io.jenkins.plugins.greyrelease.release.held;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.jenkins.plugins.greyrelease.release.state.ReleaseLabels;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import java.util.Locale;
import java.util.Optional;

/**
 * The value of the label {@link ReleaseLabels#COMMAND}. The label is written before a command starts, so that the next
 * owner of the release knows that the command might still run.
 *
 * @param epoch the owner that started the command
 * @param attempt distinguishes executions by the same owner
 */
public record CommandState(Purpose purpose, Progress progress, int epoch, int attempt) {

    public enum Purpose {
        APPLY,
        /** An undo before the pods are rolled back. If it fails, it is repeated afterwards. */
        EARLY_UNDO,
        UNDO
    }

    public enum Progress {
        RUNNING,
        SUCCEEDED,
        FAILED,
        /** The result is unknown. In a label, this also means that the command can no longer be running. */
        LOST,
        /** The command was not run, because it would have overwritten another client's change. */
        SKIPPED
    }

    public static Optional<CommandState> of(HasMetadata workload) {
        return Optional.of(Workloads.label(workload, ReleaseLabels.COMMAND))
                .filter(label -> label.matches(
                        "(apply|early_undo|undo)\\.(running|succeeded|failed|lost|skipped)(\\.\\d{1,9}){2}"))
                .map(label -> label.toUpperCase(Locale.ROOT).split("\\."))
                .map(parts -> new CommandState(
                        Purpose.valueOf(parts[0]),
                        Progress.valueOf(parts[1]),
                        Integer.parseInt(parts[2]),
                        Integer.parseInt(parts[3])));
    }

    String label() {
        return (purpose + "." + progress + "." + epoch + "." + attempt).toLowerCase(Locale.ROOT);
    }

    CommandState with(Progress next) {
        return new CommandState(purpose, next, epoch, attempt);
    }

    public boolean undoes() {
        return purpose != Purpose.APPLY;
    }

    public boolean isRunning() {
        return progress == Progress.RUNNING;
    }

    public boolean hasFailed() {
        return progress == Progress.FAILED || progress == Progress.SKIPPED;
    }
}
