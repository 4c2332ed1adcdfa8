package io.jenkins.plugins.greyrelease.cli;

import io.jenkins.plugins.greyrelease.cli.live.BatchCheck;
import io.jenkins.plugins.greyrelease.cli.live.LiveSession;
import io.jenkins.plugins.greyrelease.cli.option.Consoles;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec;
import io.jenkins.plugins.greyrelease.release.fleet.ReleaseForecast;
import java.util.List;
import java.util.function.Consumer;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;

/**
 * The questions before a release. An image of another repository may be that of another app: a person is asked, a
 * script is warned in the log. Some fleets want a question before each release.
 *
 * @param asks whether the fleet wants one that no option has answered
 * @param wonders whether a person is asked about what looks like an oversight
 */
record BeginQuestion(boolean asks, boolean wonders, BatchCheck terminal, Consumer<String> log) {

    /**
     * Whether the question of the fleet is to be asked; without a terminal that is a mistake.
     *
     * @param confirms whether the fleet wants it
     * @param answered whether an option has answered it
     */
    static boolean asks(CommandSpec spec, boolean confirms, boolean answered) {
        if (confirms && !answered && !Consoles.attended()) {
            throw new ParameterException(
                    spec.commandLine(),
                    "the fleet.yaml says 'confirm: true', and there is no terminal to ask at; add --begin");
        }
        return confirms && !answered;
    }

    /** Whether a Jenkinsfile may begin. */
    boolean confirmed(String file, List<String> clusters) throws InterruptedException {
        return !asks || terminal.confirmed("Run " + file + " for real in " + String.join(", ", clusters) + "?", log);
    }

    /** Whether a release may begin. */
    boolean confirmed(LiveSession session, ReleaseSpec wanted) throws InterruptedException {
        boolean odd = wonders && !(wanted.change() instanceof ReleaseSpec.Change.Earlier);
        if (!asks && !odd) {
            return true;
        }
        ReleaseForecast forecast = LiveSession.await(session.forecast(wanted));
        if (odd
                && !forecast.fromElsewhere().isEmpty()
                && !terminal.confirmed(
                        String.join("\n", forecast.fromElsewhere()) + "\nRelease it all the same?", log)) {
            return false;
        }
        // a release that would be refused says why itself
        return !asks || forecast.plan().isEmpty() || terminal.confirmed(question(forecast, wanted), log);
    }

    private static String question(ReleaseForecast forecast, ReleaseSpec wanted) {
        String what = forecast.underWay().isEmpty() ? "Release " : "Go on with release " + forecast.underWay() + " of ";
        return String.join("\n", forecast.remarks()) + "\n" + what + wanted.namespace() + "/" + wanted.app() + " in "
                + String.join(", ", wanted.clusters()) + "?";
    }
}
