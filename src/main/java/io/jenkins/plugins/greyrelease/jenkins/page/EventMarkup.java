package io.jenkins.plugins.greyrelease.jenkins.page;

import static io.jenkins.plugins.greyrelease.runtime.Message.say;
import static j2html.TagCreator.caption;
import static j2html.TagCreator.details;
import static j2html.TagCreator.div;
import static j2html.TagCreator.each;
import static j2html.TagCreator.iff;
import static j2html.TagCreator.summary;
import static j2html.TagCreator.tbody;
import static j2html.TagCreator.td;
import static j2html.TagCreator.time;
import static j2html.TagCreator.tr;

import io.jenkins.plugins.greyrelease.picture.Mark;
import io.jenkins.plugins.greyrelease.picture.MarkLanes;
import io.jenkins.plugins.greyrelease.picture.PodSample;
import io.jenkins.plugins.greyrelease.release.TrafficPolicy;
import io.jenkins.plugins.greyrelease.runtime.Durations;
import io.jenkins.plugins.greyrelease.runtime.Message;
import j2html.TagCreator;
import j2html.tags.ContainerTag;
import j2html.tags.DomContent;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;

/** Renders the events of a release, newest first. */
final class EventMarkup {
    private static final DateTimeFormatter CLOCK = DateTimeFormatter.ofPattern("HH:mm:ss", Locale.ROOT);

    /** The number of recent events that are shown expanded. Older events are collapsed. */
    private static final int MAX_EXPANDED_EVENTS = 50;

    private final ReleaseView view;
    private final ZoneId zone;

    EventMarkup(ReleaseView view, ZoneId zone) {
        this.view = view;
        this.zone = zone;
    }

    DomContent content() {
        List<Mark> marks = new ArrayList<>(view.timeline().marks());
        marks.addAll(shareChanges());
        marks.sort(Comparator.comparing(Mark::at));
        Collections.reverse(marks);
        int newest = Math.min(MAX_EXPANDED_EVENTS, marks.size());
        return iff(
                !marks.isEmpty(),
                details()
                        .withClass("grey-events")
                        .attr("open", "")
                        .with(
                                summary(say("page.events", "Events ({0})", marks.size())),
                                table(marks.subList(0, newest)))
                        .with(iff(
                                newest < marks.size(),
                                details()
                                        .withClass("grey-events")
                                        .with(
                                                summary(say(
                                                        "page.older-events",
                                                        "Older events ({0})",
                                                        marks.size() - newest)),
                                                table(marks.subList(newest, marks.size()))))));
    }

    /** Derives an event from each change of the share that routes send to the new version. */
    private List<Mark> shareChanges() {
        List<Mark> changes = new ArrayList<>();
        for (List<PodSample> samples : view.timeline().samples().values()) {
            Double before = 0.0;
            for (PodSample sample : samples) {
                if (sample.routed() != null && !sample.routed().equals(before)) {
                    before = sample.routed();
                    Message text = Message.of(
                            "event.share",
                            "the new version gets {0} of the requests",
                            TrafficPolicy.fractionAsPercent(before));
                    changes.add(new Mark(sample.at(), sample.cluster(), Mark.Kind.NOTE, text.text(), text));
                }
            }
        }
        return changes;
    }

    private ContainerTag<?> table(List<Mark> marks) {
        return div().withClass("grey-scroll")
                .attr("tabindex", "0")
                .attr("role", "region")
                .attr("aria-label", say("page.events-of", "Events of the release of {0}", view.app()))
                .with(TagCreator.table()
                        .withClass("jenkins-table")
                        .with(
                                caption(say(
                                                "page.batches-checks-and-trouble-the",
                                                "Batches, checks and problems, newest first"))
                                        .withClass("jenkins-visually-hidden"),
                                ClusterMarkup.head(
                                        say("page.time", "Time"),
                                        say("page.after", "Elapsed"),
                                        say("page.cluster", "Cluster"),
                                        say("page.what", "Event")),
                                tbody().with(each(marks, this::row))));
    }

    private ContainerTag<?> row(Mark mark) {
        Instant at = view.timeline().start().plus(mark.at());
        return tr().with(
                        td(time(CLOCK.withZone(zone).format(at)).attr("datetime", at.toString()))
                                .attr("role", "rowheader"),
                        td(Durations.clock(mark.at())),
                        mark.cluster() == null
                                ? td(say("page.all-clusters", "all"))
                                : td(mark.cluster()).attr("translate", "no"),
                        td(MarkLanes.badge(mark).withTitle(mark.kind().title()))
                                .withText(" " + mark.message().shown()));
    }
}
