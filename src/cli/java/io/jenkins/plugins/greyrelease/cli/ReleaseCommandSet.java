package io.jenkins.plugins.greyrelease.cli;

import io.jenkins.plugins.greyrelease.cli.live.LiveSession;
import io.jenkins.plugins.greyrelease.cli.option.CheckOptions;
import io.jenkins.plugins.greyrelease.cli.option.Consoles;
import io.jenkins.plugins.greyrelease.release.Release;
import io.jenkins.plugins.greyrelease.release.remote.ReleasesInProgress;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code grey pause}, {@code resume}, {@code next}, {@code promote}, {@code rollback} and {@code abort}. */
final class ReleaseCommandSet {
    private ReleaseCommandSet() {}

    /**
     * A command that can cause the release to run more batches. Such a command accepts the options that define how each
     * batch is checked.
     */
    private abstract static class Checked extends ReleaseCommand {
        @Mixin
        private CheckOptions check;

        Checked(Release.Command order) {
            super(order);
        }

        @Override
        CheckOptions check() {
            return check;
        }
    }

    /** {@code grey pause}. */
    @Command(
            name = "pause",
            mixinStandardHelpOptions = true,
            description = "Pauses a release until it is resumed, promoted or rolled back."
                    + " Works for any release, whether Jenkins or grey is running it.")
    static final class Pause extends ReleaseCommand {
        Pause() {
            super(Release.Command.PAUSE);
        }
    }

    /** {@code grey resume}. */
    @Command(
            name = "resume",
            mixinStandardHelpOptions = true,
            description = {
                "Resumes a paused release. If no process is running the release, for example"
                        + " after Ctrl-C or a crash, this command takes the release over and runs it to"
                        + " the end. In that case, specify --check, --ask or --no-check.",
                "",
                "  grey resume shop/cart --check './smoke.sh'"
            })
    static final class Resume extends Checked {

        Resume() {
            super(Release.Command.RESUME);
        }
    }

    /** {@code grey next}. */
    @Command(
            name = "next",
            mixinStandardHelpOptions = true,
            description = {
                "Advances a release to its next batch without waiting for the check or approval of the"
                        + " current batch, even if the release is paused. Later batches are checked as usual.",
                "",
                "  grey next shop/cart"
            })
    static final class Next extends Checked {

        Next() {
            super(Release.Command.NEXT);
        }
    }

    /** {@code grey promote}. */
    @Command(
            name = "promote",
            mixinStandardHelpOptions = true,
            description = {
                "Updates all clusters of a release to the new version immediately,"
                        + " skipping all remaining checks and approvals. In a terminal, the command first lists the checks that would be skipped and prompts for confirmation.",
                "To advance by only one batch, use 'grey next'."
            })
    static final class Promote extends ReleaseCommand {
        @Option(names = "--yes", description = "Skips the confirmation prompt.")
        private boolean yes;

        Promote() {
            super(Release.Command.PROMOTE_NOW);
        }

        @Override
        boolean confirmed(LiveSession session, ReleasesInProgress releases) throws InterruptedException {
            return yes || !Consoles.isInteractive() || new PromotionConfirmation(this, session).confirmed(releases);
        }
    }

    /** {@code grey rollback}. */
    @Command(
            name = "rollback",
            mixinStandardHelpOptions = true,
            description =
                    "Rolls back the release in progress, in every cluster that it has changed. For a finished release, use 'grey undo'.")
    static final class Rollback extends ReleaseCommand {
        @Option(
                names = "--release",
                paramLabel = "ID",
                description =
                        "ID of the release to undo. Both finished and unfinished releases can be undone. Only the clusters where the release is still deployed are changed. Run 'grey history' to list the IDs.")
        private String release;

        Rollback() {
            super(Release.Command.ROLL_BACK_NOW);
        }

        @Override
        public Integer call() throws IOException {
            if (release == null) {
                return super.call();
            }
            Map<String, Object> arguments = new LinkedHashMap<>(Map.of("release", release));
            if (!without().isEmpty()) {
                arguments.put("without", without());
            }
            return new TerminalUndo(this, app(), false).run(arguments);
        }
    }

    /** {@code grey abort}. */
    @Command(
            name = "abort",
            mixinStandardHelpOptions = true,
            description = "Aborts a release. Depending on its onAbort setting, the"
                    + " release is rolled back or left in its current state.")
    static final class Abort extends ReleaseCommand {
        Abort() {
            super(Release.Command.ABORT);
        }
    }
}
