package io.jenkins.plugins.greyrelease.cli;

import io.jenkins.plugins.greyrelease.cli.live.LiveSession;
import io.jenkins.plugins.greyrelease.cli.option.CheckOptions;
import io.jenkins.plugins.greyrelease.cli.option.Consoles;
import io.jenkins.plugins.greyrelease.release.Release;
import io.jenkins.plugins.greyrelease.release.remote.ReleasesUnderWay;
import java.io.IOException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code grey pause}, {@code resume}, {@code next}, {@code promote}, {@code rollback} and {@code abort}. */
final class ReleaseCommandSet {
    private ReleaseCommandSet() {}

    /** A command that may be followed by further batches, and therefore accepts the check options. */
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
            description =
                    "Pauses a release, whichever process drives it, until somebody resumes, promotes or rolls back.")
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
                "Lets a paused release go on. One that no process drives, after Ctrl-C or a crash, is taken over"
                        + " and driven to its end; say what follows each batch then.",
                "",
                "  grey resume --fleet fleet.yaml --app shop/cart --check './smoke.sh'"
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
                "Lets a release go on with its next batch without waiting for the check or vote of this one, also"
                        + " where it is paused. The batches after it are checked as agreed.",
                "",
                "  grey next --fleet fleet.yaml --app shop/cart"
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
                "Takes all clusters of a release to the new version now, without further checks and votes; at a"
                        + " terminal it names the batches and asks first.",
                "To go on with one batch: grey next."
            })
    static final class Promote extends ReleaseCommand {
        @Option(names = "--yes", description = "Does not ask.")
        private boolean yes;

        Promote() {
            super(Release.Command.PROMOTE_NOW);
        }

        @Override
        boolean confirmed(LiveSession session, ReleasesUnderWay releases) throws InterruptedException {
            return yes || !Consoles.isInteractive() || new PromotionQuestion(this, session).confirmed(releases);
        }
    }

    /** {@code grey rollback}. */
    @Command(
            name = "rollback",
            mixinStandardHelpOptions = true,
            description = "Rolls the release under way back in every cluster that it has changed.")
    static final class Rollback extends ReleaseCommand {
        @Option(
                names = "--release",
                paramLabel = "ID",
                description = "Undoes this release, finished or not, in the clusters where it is still in place."
                        + " 'grey history' lists the ids.")
        private String release;

        Rollback() {
            super(Release.Command.ROLL_BACK_NOW);
        }

        @Override
        public Integer call() throws IOException {
            return release == null ? super.call() : new UndoCommand(this, release).run();
        }
    }

    /** {@code grey abort}. */
    @Command(
            name = "abort",
            mixinStandardHelpOptions = true,
            description = "Stops a release as its onAbort says: rolled back, or left where it is.")
    static final class Abort extends ReleaseCommand {
        Abort() {
            super(Release.Command.ABORT);
        }
    }
}
