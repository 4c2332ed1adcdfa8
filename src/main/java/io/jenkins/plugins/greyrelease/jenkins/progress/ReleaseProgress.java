package io.jenkins.plugins.greyrelease.jenkins.progress;

import static io.jenkins.plugins.greyrelease.runtime.Message.say;

import io.jenkins.plugins.greyrelease.picture.ReleaseTimeline;
import io.jenkins.plugins.greyrelease.release.GateResult;
import io.jenkins.plugins.greyrelease.release.ReleaseDiff;
import io.jenkins.plugins.greyrelease.release.ReleaseOutline;
import io.jenkins.plugins.greyrelease.release.ReleaseOutline.Course;
import io.jenkins.plugins.greyrelease.release.ReleaseOutline.Member;
import io.jenkins.plugins.greyrelease.release.ReleaseStatus;
import io.jenkins.plugins.greyrelease.runtime.Durations;
import io.jenkins.plugins.greyrelease.step.catalog.StepCatalog;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/**
 * A snapshot of the versions, batches, gate results and changes of one release.
 *
 * @param live whether the release is still in progress
 * @param restores whether the release is that of a {@code rollback} step
 */
public record ReleaseProgress(
        ReleaseOutline outline, List<GateResult> gates, ReleaseDiff diff, Instant now, boolean live, boolean restores) {
    public ReleaseProgress {
        gates = List.copyOf(gates);
    }

    /**
     * @param status replaces the outline if the timeline has none
     * @param elapsed the time since the start of the timeline
     * @param step the name of the step that started the release
     */
    public static ReleaseProgress of(
            ReleaseTimeline timeline, ReleaseStatus status, Duration elapsed, boolean live, String step) {
        return new ReleaseProgress(
                timeline.outline().members().isEmpty() ? ReleaseOutline.of(status) : timeline.outline(),
                timeline.gates(),
                timeline.diff(),
                timeline.start().plus(elapsed),
                live,
                step.equals(StepCatalog.ROLLBACK.name()));
    }

    /** Whether the release has passed its preflight checks. */
    public boolean isKnown() {
        return !outline.members().isEmpty();
    }

    boolean isGroup() {
        return outline.members().stream().anyMatch(member -> member.stage() > 0);
    }

    /** One app in one cluster. */
    record Place(Member member, Course course) {
        String name() {
            return member.stage() == 0
                    ? course.cluster()
                    : say("page.app-in", "{0} in {1}", member.app(), course.cluster());
        }
    }

    List<Place> places() {
        return outline.members().stream()
                .flatMap(member -> member.courses().stream().map(course -> new Place(member, course)))
                .toList();
    }

    /** Formats the time until the given end. Longer times are rounded up, so that a page changes only once a minute. */
    public static String timeLeft(Instant now, Instant end) {
        long seconds = Math.max(0, Duration.between(now, end).toSeconds());
        return Durations.describe(
                seconds < 120 ? Duration.ofSeconds(seconds) : Duration.ofMinutes((seconds + 59) / 60));
    }
}
