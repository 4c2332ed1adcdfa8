package io.jenkins.plugins.greyrelease.jenkins.progress;

import static io.jenkins.plugins.greyrelease.runtime.Message.say;
import static j2html.TagCreator.code;
import static j2html.TagCreator.details;
import static j2html.TagCreator.div;
import static j2html.TagCreator.each;
import static j2html.TagCreator.h3;
import static j2html.TagCreator.h4;
import static j2html.TagCreator.iff;
import static j2html.TagCreator.li;
import static j2html.TagCreator.ol;
import static j2html.TagCreator.p;
import static j2html.TagCreator.span;
import static j2html.TagCreator.strong;
import static j2html.TagCreator.summary;

import io.jenkins.plugins.greyrelease.jenkins.progress.ReleaseProgress.Place;
import io.jenkins.plugins.greyrelease.release.ReleaseOutline.Batch;
import io.jenkins.plugins.greyrelease.release.ReleaseOutline.Course;
import io.jenkins.plugins.greyrelease.release.ReleaseOutline.Hold;
import io.jenkins.plugins.greyrelease.release.ReleaseOutline.Share;
import io.jenkins.plugins.greyrelease.release.ReleaseOutline.State;
import io.jenkins.plugins.greyrelease.release.TrafficPolicy;
import io.jenkins.plugins.greyrelease.runtime.Durations;
import j2html.tags.ContainerTag;
import j2html.tags.DomContent;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Renders the batches of each cluster as a list of steps. A release group has one list for each stage. */
final class BatchesMarkup {
    /** The number of rows of a stage that are shown expanded. Clusters that are being changed come first. */
    private static final int MAX_EXPANDED_ROWS = 6;

    private final ReleaseProgress progress;

    BatchesMarkup(ReleaseProgress progress) {
        this.progress = progress;
    }

    DomContent content() {
        Map<Integer, List<Place>> stages = progress.places().stream()
                .collect(Collectors.groupingBy(place -> place.member().stage(), TreeMap::new, Collectors.toList()));
        return div(h3(say("page.batches", "Batches")))
                .withClass("grey-block")
                .with(each(stages, this::stage))
                .with(each(
                        progress.outline().members(),
                        member -> iff(
                                !member.routing().isEmpty(),
                                p(
                                                span(say("page.routing", "Routing of {0}:", member.app()) + " "),
                                                code(member.routing()))
                                        .withClass("grey-note"))));
    }

    private DomContent stage(int number, List<Place> places) {
        Set<Place> expanded = places.stream()
                .sorted(Comparator.comparing(place -> !place.course().active()))
                .limit(MAX_EXPANDED_ROWS)
                .collect(Collectors.toSet());
        Map<Boolean, List<Place>> rows = places.stream().collect(Collectors.partitioningBy(expanded::contains));
        List<Place> others = rows.get(false);
        return div(iff(number > 0, h4(say("page.stage-number", "Stage {0}", number))))
                .with(each(rows.get(true), this::row))
                .with(iff(
                        !others.isEmpty(),
                        details(summary(say("page.more-rows", "Show {0} more", others.size())))
                                .with(each(others, this::row))));
    }

    private DomContent row(Place place) {
        Course course = place.course();
        Hold hold = course.hold();
        ContainerTag<?> steps = ol().withClass("grey-steps").with(each(course.batches(), this::batch));
        if (hold != null) {
            steps.with(hold(hold));
        }
        return div(
                        div(
                                strong(place.name()).attr("translate", "no"),
                                span(" " + standing(course)).withClass("grey-note")),
                        steps)
                .withClass("grey-course");
    }

    private static String standing(Course course) {
        Share share = course.share();
        String percent =
                share == null ? "" : (share.byPods() ? "≈ " : "") + TrafficPolicy.fractionAsPercent(share.fraction());
        return switch (course.phase()) {
            case NOT_BEGUN -> say("status.not-begun", "not started");
            case OLD -> say("status.rolled-back", "rolled back");
            case GOING_BACK -> say("status.rolls-back", "rolling back") + (share == null ? "" : ", " + percent);
            case UNDER_WAY, NEW -> share == null ? "" : say("page.of-requests", "{0} of the requests", percent);
        };
    }

    private DomContent batch(Batch batch) {
        List<String> target = new ArrayList<>();
        if (batch.desired() > 0) {
            target.add(say("page.batch-pods", "{0}/{1} pods", batch.pods(), batch.desired()));
        }
        Integer weight = batch.weight();
        if (weight != null) {
            target.add(TrafficPolicy.percent(weight));
        }
        return step(
                say("page.batch-number", "Batch {0}", batch.number()),
                String.join(" · ", target),
                batch.state(),
                label(batch.state()));
    }

    private DomContent hold(Hold hold) {
        Instant end = hold.end();
        return step(
                say("page.hold", "Hold"),
                Durations.describe(hold.length()),
                hold.state(),
                end != null && progress.live()
                        ? say("page.time-left", "{0} left", ReleaseProgress.timeLeft(progress.now(), end))
                        : label(hold.state()));
    }

    private static DomContent step(String title, String target, State state, String label) {
        String tone =
                switch (state) {
                    case PENDING, CANCELLED -> "tone-note";
                    case RUNNING, CHECKING -> "tone-batch";
                    case DONE -> "tone-good";
                    case SKIPPED -> "tone-warn";
                    case STOPPED -> "tone-bad";
                };
        return li(
                        strong(title),
                        span(" " + label).withClass("grey-step-state"),
                        span(" " + target).withClass("grey-note"))
                .withClass(tone)
                .attr("translate", "no")
                .condAttr(state == State.RUNNING || state == State.CHECKING, "aria-current", "step");
    }

    private String label(State state) {
        return switch (state) {
            case PENDING -> progress.live() ? say("page.step-pending", "pending") : label(State.CANCELLED);
            case CANCELLED -> say("page.step-not-run", "not run");
            case RUNNING -> say("page.step-running", "in progress");
            case CHECKING -> say("page.step-checking", "being checked");
            case DONE -> say("page.step-done", "done");
            case SKIPPED -> say("page.step-skipped", "skipped");
            case STOPPED -> say("page.step-stopped", "stopped");
        };
    }
}
