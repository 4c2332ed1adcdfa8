package io.jenkins.plugins.greyrelease.cli;

import io.jenkins.plugins.greyrelease.cli.live.BatchCheck;
import io.jenkins.plugins.greyrelease.cli.live.LiveSession;
import io.jenkins.plugins.greyrelease.release.fleet.ReleaseForecast;
import io.jenkins.plugins.greyrelease.release.remote.ReleasesInProgress;
import io.jenkins.plugins.greyrelease.runtime.Causes;
import io.jenkins.plugins.greyrelease.runtime.Message;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Prompts for confirmation before a promotion, and lists the batches whose checks would be skipped. */
final class PromotionConfirmation {
    /**
     * How long to wait for the clusters to respond. The wait is limited, because a promotion might be urgent and a
     * cluster might be unreachable.
     */
    private static final long TIMEOUT_SECONDS = 10;

    private final ReleaseCommand command;
    private final LiveSession session;

    PromotionConfirmation(ReleaseCommand command, LiveSession session) {
        this.command = command;
        this.session = session;
    }

    boolean confirmed(ReleasesInProgress releases) throws InterruptedException {
        String question = "Promoting release " + releases.releases().get(0) + " of "
                + command.app().qualifiedName()
                + " updates all clusters of the release to the new version immediately. "
                + unchecked(releases) + "\nPromote the release? (to advance by only one batch, use 'grey next')";
        return new BatchCheck(command.check(), System.in, session.person()).confirmed(question, command.out()::println);
    }

    /** Describes the checks that a promotion would skip. */
    String unchecked(ReleasesInProgress releases) throws InterruptedException {
        String unknown = "Cannot determine which checks would be skipped";
        if (releases.request().isEmpty()) {
            return unknown + ": the release record does not contain the original parameters.";
        }
        CompletableFuture<ReleaseForecast> forecast =
                session.forecast(releases.request().get());
        try {
            ReleaseForecast found = forecast.get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
            List<String> left = found.checksLeft();
            if (found.plan().isEmpty()) {
                return unknown + ": " + Message.list(found.problems());
            }
            return left.isEmpty()
                    ? "All batches have already been checked."
                    : "These checks would be skipped:\n  " + String.join("\n  ", left);
        } catch (TimeoutException e) {
            return unknown + ": some clusters did not respond in time.";
        } catch (ExecutionException e) {
            return unknown + ": " + Causes.describe(e);
        }
    }
}
