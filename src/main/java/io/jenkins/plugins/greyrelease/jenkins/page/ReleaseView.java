package io.jenkins.plugins.greyrelease.jenkins.page;

import static io.jenkins.plugins.greyrelease.runtime.Message.say;

import io.jenkins.plugins.greyrelease.picture.ReleaseTimeline;
import io.jenkins.plugins.greyrelease.release.ReleaseStatus;
import io.jenkins.plugins.greyrelease.release.ReleaseStatus.ClusterPicture;
import io.jenkins.plugins.greyrelease.release.ReleaseStatus.Course;
import io.jenkins.plugins.greyrelease.release.ReleaseStatus.Part;
import io.jenkins.plugins.greyrelease.runtime.Message;
import io.jenkins.plugins.greyrelease.step.StepOutcome;
import io.jenkins.plugins.greyrelease.step.release.ReleaseRun;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * One release, as a page shows it at one moment. Immutable.
 *
 * @param id id of the managed release; valid as an HTML id
 * @param step the step's name
 * @param run link to the run that began it; null: do not show it
 * @param begun when the step began it
 * @param picture its present state
 * @param recording its history until now
 * @param now the end of the charts
 * @param checksLeft see {@link io.jenkins.plugins.greyrelease.release.Release#checksLeft}
 * @param outcome how it ended; empty while it has not
 */
record ReleaseView(
        String id,
        String step,
        PageLink run,
        Instant begun,
        ReleaseStatus picture,
        ReleaseTimeline recording,
        Duration now,
        List<String> checksLeft,
        Optional<StepOutcome> outcome) {
    /** Clusters in a name. */
    private static final int SHOWN = 5;

    ReleaseView {
        checksLeft = List.copyOf(checksLeft);
    }

    /** Whether the release may still change. */
    boolean live() {
        return outcome.isEmpty();
    }

    String app() {
        return picture.app();
    }

    /** A name that is different for releases of the same app in other clusters. */
    String name() {
        return name(
                app(), picture.clusters().stream().map(ClusterPicture::cluster).toList());
    }

    /** The app and its clusters, the first ones if there are many. */
    static String name(String app, List<String> clusters) {
        int more = clusters.size() - SHOWN;
        return clusters.isEmpty()
                ? app
                : say(
                                "page.app-in",
                                "{0} in {1}",
                                app,
                                clusters.stream().limit(SHOWN).collect(Collectors.joining(", ")))
                        + (more > 0 ? " " + say("page.more-clusters", "and {0} more", more) : "");
    }

    /** What the release does now; ended if it has, whatever the last picture says. */
    Course course() {
        return live() ? picture.course() : Course.ENDED;
    }

    /** Whether the release waits in a cluster, so that somebody may want to try again there. */
    boolean stuck() {
        return live() && picture.clusters().stream().anyMatch(ClusterPicture::paused);
    }

    /** The state in a word or two. */
    String title() {
        return switch (course()) {
            case PREFLIGHT -> say("page.preflight", "Preflight");
            case FORWARD -> stuck() ? say("page.waiting", "Waiting") : say("page.under-way-text", "Under way");
            case PAUSED -> say("page.paused", "Paused");
            case PROMOTING -> say("page.being-promoted", "Being promoted");
            case BACK -> say("page.rolling-back", "Rolling back");
            case ENDED -> ended();
        };
    }

    private String ended() {
        return outcome.map(end -> switch (end.status()) {
                    case SUCCESS ->
                        ReleaseRun.UNCHANGED.equals(end.result().get("outcome"))
                                ? say("page.nothing-changed", "Nothing changed")
                                : say("page.released", "Released");
                    case UNSTABLE -> say("page.released-in-part", "Released in part");
                    case FAILURE -> say("page.rolled-back", "Rolled back");
                    case ABORTED -> say("page.stopped", "Stopped");
                    case REFUSED -> say("page.refused", "Refused");
                    case OPEN -> say("page.left-open", "Left open");
                })
                .orElse(say("page.ended", "Ended"));
    }

    /** Details of the state in whole sentences; empty if the title says all. */
    Message words() {
        return outcome.map(StepOutcome::reason).orElse(picture.message());
    }

    /** The CSS class of the state. */
    String tone() {
        return switch (course()) {
            case PREFLIGHT, PROMOTING -> "tone-batch";
            case FORWARD -> stuck() ? "tone-warn" : "tone-batch";
            case PAUSED -> "tone-warn";
            case BACK -> "tone-bad";
            case ENDED ->
                outcome.map(end -> switch (end.status()) {
                            case SUCCESS -> "tone-good";
                            case UNSTABLE, ABORTED, OPEN, REFUSED -> "tone-warn";
                            case FAILURE -> "tone-bad";
                        })
                        .orElse("tone-note");
        };
    }

    /**
     * The end of the charts, rounded so that the page rarely changes: the time since the start, rounded up to a step of
     * five seconds, or ten, or twenty, and so on, of which it has ten to twenty at most. Worked example: after 3 min 1
     * s the chart ends at 3 min 20 s, and stays so for 19 s.
     */
    Duration end() {
        if (!live()) {
            return recording.length().plusSeconds(1);
        }
        long millis = Math.max(1, now.toMillis());
        long step = 5_000;
        while (step * 10 < millis) {
            step *= 2;
        }
        return Duration.ofMillis((millis + step - 1) / step * step);
    }

    /** The order in which clusters are shown: the most important ones have the smallest rank. */
    static int rank(ClusterPicture cluster) {
        if (cluster.paused()) {
            return 0;
        }
        return cluster.part() == Part.UNDER_WAY || cluster.part() == Part.GOING_BACK
                ? 1
                : cluster.part() == Part.NOT_BEGUN ? 3 : 2;
    }
}
