package io.jenkins.plugins.greyrelease.jenkins.page;

import static io.jenkins.plugins.greyrelease.runtime.Message.say;

import io.jenkins.plugins.greyrelease.approval.Approval;
import io.jenkins.plugins.greyrelease.jenkins.progress.ReleaseProgress;
import io.jenkins.plugins.greyrelease.picture.ReleaseTimeline;
import io.jenkins.plugins.greyrelease.release.ReleaseStatus;
import io.jenkins.plugins.greyrelease.release.ReleaseStatus.ClusterPhase;
import io.jenkins.plugins.greyrelease.release.ReleaseStatus.ClusterStatus;
import io.jenkins.plugins.greyrelease.release.ReleaseStatus.Phase;
import io.jenkins.plugins.greyrelease.runtime.Message;
import io.jenkins.plugins.greyrelease.step.StepOutcome;
import io.jenkins.plugins.greyrelease.step.catalog.StepCatalog;
import io.jenkins.plugins.greyrelease.step.release.ReleaseRun;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * An immutable snapshot of one release for display.
 *
 * @param id the ID of the {@code ManagedRelease}; valid as an HTML ID
 * @param step the step's name
 * @param run a link to the run that started the release, or null to hide the link
 * @param startedAt when the step started the release
 * @param picture the current status
 * @param timeline the timeline so far
 * @param now the time since the release started; determines where the time axis of the charts ends
 * @param checksLeft see {@link io.jenkins.plugins.greyrelease.release.Release#checksLeft}
 * @param outcome empty until the release has ended
 */
record ReleaseView(
        String id,
        String step,
        PageLink run,
        Instant startedAt,
        ReleaseStatus picture,
        ReleaseTimeline timeline,
        Duration now,
        List<String> checksLeft,
        Optional<StepOutcome> outcome) {
    /** The maximum number of clusters listed in a release's name. */
    private static final int MAX_NAMED_CLUSTERS = 5;

    ReleaseView {
        checksLeft = List.copyOf(checksLeft);
    }

    /** Whether the release is still in progress. */
    boolean live() {
        return outcome.isEmpty();
    }

    ReleaseProgress progress() {
        return ReleaseProgress.of(timeline, picture, now, live(), step);
    }

    /** Whether the approval is open and concerns a batch of this release. */
    boolean awaits(Approval approval) {
        return live()
                && !approval.outcome().closed()
                && approval.ballot().ofRelease()
                && approval.ballot().release().equals(picture.release());
    }

    String app() {
        return picture.app();
    }

    /** Returns a display name that includes the cluster names, so that releases of the same app can be told apart. */
    String name() {
        return name(
                app(), picture.clusters().stream().map(ClusterStatus::cluster).toList());
    }

    /** Formats the app's name and the names of its clusters. A long list of clusters is truncated. */
    static String name(String app, List<String> clusters) {
        int more = clusters.size() - MAX_NAMED_CLUSTERS;
        return clusters.isEmpty()
                ? app
                : say(
                                "page.app-in",
                                "{0} in {1}",
                                app,
                                clusters.stream().limit(MAX_NAMED_CLUSTERS).collect(Collectors.joining(", ")))
                        + (more > 0 ? " " + say("page.more-clusters", "and {0} more", more) : "");
    }

    /**
     * Returns the current phase. Once the release has an outcome, the phase is ENDED, even if the last status snapshot
     * shows another phase.
     */
    Phase phase() {
        return live() ? picture.course() : Phase.ENDED;
    }

    /** Whether the release is paused in any cluster. If so, the page offers a Retry button. */
    boolean stuck() {
        return live() && picture.clusters().stream().anyMatch(ClusterStatus::paused);
    }

    /** A short label for the state. */
    String title() {
        return switch (phase()) {
            case PREFLIGHT -> say("page.preflight", "Preflight");
            case FORWARD -> stuck() ? say("page.waiting", "Waiting") : say("page.under-way-text", "In progress");
            case PAUSED -> say("page.paused", "Paused");
            case PROMOTING -> say("page.being-promoted", "Promoting");
            case BACK -> say("page.rolling-back", "Rolling back");
            case ENDED -> ended();
        };
    }

    private String ended() {
        return outcome.map(end -> switch (end.status()) {
                    case SUCCESS ->
                        ReleaseRun.UNCHANGED.equals(end.result().get("outcome"))
                                ? say("page.nothing-changed", "Nothing changed")
                                : step.equals(StepCatalog.ROLLBACK.name())
                                        ? say("page.restored", "Earlier version restored")
                                        : say("page.released", "Released");
                    case UNSTABLE -> say("page.released-in-part", "Partially released");
                    case FAILURE -> say("page.rolled-back", "Rolled back");
                    case ABORTED -> say("page.stopped", "Stopped");
                    case REFUSED -> say("page.refused", "Rejected");
                    case OPEN -> say("page.left-open", "Unfinished");
                })
                .orElse(say("page.ended", "Ended"));
    }

    /** Describes the state in full sentences. Empty if {@link #title} says everything. */
    Message describe() {
        return outcome.map(StepOutcome::reason).orElse(picture.message());
    }

    /** Maps each cluster in which a user must still run a command to the instruction. */
    Map<String, String> openClusters() {
        Map<String, String> open = new LinkedHashMap<>();
        if (outcome.map(end -> end.result().get("clusters")).orElse(null) instanceof List<?> clusters) {
            for (Object each : clusters) {
                if (each instanceof Map<?, ?> cluster && Boolean.TRUE.equals(cluster.get("open"))) {
                    open.put(String.valueOf(cluster.get("cluster")), String.valueOf(cluster.get("reason")));
                }
            }
        }
        return open;
    }

    /** The CSS class of the state. */
    String tone() {
        return switch (phase()) {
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
     * Returns the end of the charts' time axis, which is the elapsed time rounded up to a multiple of an interval. The
     * rounding keeps the page from changing on every refresh. The interval starts at five seconds and is doubled until
     * ten intervals cover the elapsed time. For example, after 3 min 1 s the axis ends at 3 min 20 s, and stays
     * unchanged for the next 19 s.
     */
    Duration end() {
        if (!live()) {
            return timeline.length().plusSeconds(1);
        }
        long millis = Math.max(1, now.toMillis());
        long step = 5_000;
        while (step * 10 < millis) {
            step *= 2;
        }
        return Duration.ofMillis((millis + step - 1) / step * step);
    }

    /** Returns the sort key of a cluster. The most important clusters have the lowest rank. */
    static int rank(ClusterStatus cluster) {
        if (cluster.paused()) {
            return 0;
        }
        return cluster.part() == ClusterPhase.UNDER_WAY || cluster.part() == ClusterPhase.GOING_BACK
                ? 1
                : cluster.part() == ClusterPhase.NOT_BEGUN ? 3 : 2;
    }
}
