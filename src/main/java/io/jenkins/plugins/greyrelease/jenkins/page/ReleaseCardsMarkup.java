package io.jenkins.plugins.greyrelease.jenkins.page;

import static io.jenkins.plugins.greyrelease.runtime.Message.say;
import static j2html.TagCreator.a;
import static j2html.TagCreator.article;
import static j2html.TagCreator.div;
import static j2html.TagCreator.h2;
import static j2html.TagCreator.h3;
import static j2html.TagCreator.iff;
import static j2html.TagCreator.p;
import static j2html.TagCreator.section;
import static j2html.TagCreator.strong;

import io.jenkins.plugins.greyrelease.jenkins.page.ReleaseCard.Question;
import io.jenkins.plugins.greyrelease.jenkins.reader.PageReader;
import io.jenkins.plugins.greyrelease.release.ReleaseStatus;
import io.jenkins.plugins.greyrelease.release.ReleaseStatus.ClusterPhase;
import io.jenkins.plugins.greyrelease.release.ReleaseStatus.ClusterStatus;
import j2html.TagCreator;
import j2html.tags.DomContent;
import java.math.BigDecimal;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/** Renders the releases in progress as cards. The releases that wait for the viewer come first. */
final class ReleaseCardsMarkup {
    /** The sections of the page, in display order. */
    private enum Section {
        YOU,
        OTHERS,
        RUNNING;

        static Section of(ReleaseCard card) {
            return card.waitsForViewer() ? YOU : card.waits() ? OTHERS : RUNNING;
        }

        String value() {
            return name().toLowerCase(Locale.ROOT);
        }

        String label(long count) {
            return switch (this) {
                case YOU -> say("dashboard.waiting-for-you", "Waiting for you ({0})", count);
                case OTHERS -> say("dashboard.waiting-for-others", "Waiting for others ({0})", count);
                case RUNNING -> say("dashboard.running", "Running ({0})", count);
            };
        }
    }

    private final List<ReleaseCard> cards;
    private final DashboardQuery query;
    private final PageReader reader;

    ReleaseCardsMarkup(List<ReleaseCard> cards, DashboardQuery query, PageReader reader) {
        this.cards = cards;
        this.query = query;
        this.reader = reader;
    }

    DomContent content() {
        if (cards.isEmpty()) {
            return DashboardMarkup.note(say("dashboard.no-release", "No job that you may view is releasing an app."))
                    .withId("grey-no-release");
        }
        Map<String, String> statuses = new LinkedHashMap<>();
        Stream.of(Section.values())
                .forEach(each ->
                        statuses.put(each.value(), each.label(in(each, cards).size())));
        List<ReleaseCard> matching = cards.stream()
                .filter(this::matches)
                .sorted(Comparator.comparing(Section::of)
                        .thenComparing(card -> card.view().startedAt()))
                .toList();
        return div(
                FilterMarkup.filters(
                        query,
                        cards.stream().map(card -> card.view().picture().namespace()),
                        cards.stream()
                                .flatMap(card -> card.clusters().stream())
                                .distinct()
                                .sorted(),
                        statuses),
                FilterMarkup.paged(query, matching, shown -> div().with(
                                shown.stream().map(Section::of).distinct().map(each -> section(
                                                h2(each.label(in(each, matching).size())),
                                                div().withClass("grey-cards")
                                                        .with(in(each, shown).stream()
                                                                .map(this::card)))
                                        .withId("grey-section-" + each.value())))));
    }

    private static List<ReleaseCard> in(Section section, List<ReleaseCard> cards) {
        return cards.stream().filter(card -> Section.of(card) == section).toList();
    }

    private boolean matches(ReleaseCard card) {
        ReleaseStatus status = card.view().picture();
        return (query.status().isEmpty()
                        || query.status().equals(Section.of(card).value()))
                && query.matches(
                        status.namespace(),
                        card.clusters(),
                        () -> Stream.of(
                                status.namespace() + "/" + status.app(),
                                status.image(),
                                status.release(),
                                card.view().run().label()));
    }

    private DomContent card(ReleaseCard card) {
        ReleaseView view = card.view();
        boolean asks = !card.questions().isEmpty() && !card.isPaused();
        String tone = asks ? "tone-warn" : view.tone();
        return article()
                .withId("grey-card-" + view.id())
                .withClass("grey-card " + tone)
                .with(
                        div().withClass("grey-card-head")
                                .with(
                                        h3(a(view.picture().namespace() + "/" + view.app())
                                                        .withHref(card.link()))
                                                .attr("translate", "no"),
                                        DashboardMarkup.badge(
                                                tone,
                                                asks
                                                        ? say("dashboard.needs-approval", "Needs approval")
                                                        : view.title())),
                        div().with(Stream.of(view.picture().image().split(", "))
                                .filter(image -> !image.isEmpty())
                                .map(DashboardMarkup::image)),
                        progress(view.picture().clusters()),
                        iff(
                                !asks && !card.message().isEmpty(),
                                p(card.message().shown()).withClass("grey-card-message")))
                .with(card.questions().stream().map(ReleaseCardsMarkup::question))
                .with(
                        iff(
                                card.isPaused() && card.mayControl(),
                                div(a(say("dashboard.decide", "Open controls"))
                                        .withClass("jenkins-button jenkins-button--primary")
                                        .withHref(card.link()))),
                        div().withClass("grey-card-foot grey-muted")
                                .with(
                                        a(view.run().label())
                                                .withHref(view.run().link())
                                                .attr("translate", "no"),
                                        reader.moment(view.startedAt())));
    }

    /** Renders a bar with one segment per cluster, and the figures of the first cluster that is being changed. */
    private static DomContent progress(List<ClusterStatus> clusters) {
        long done = clusters.stream()
                .filter(each -> each.part() == ClusterPhase.NEW)
                .count();
        return iff(
                !clusters.isEmpty(),
                div(
                                div().withClass("grey-segments")
                                        .attr("translate", "no")
                                        .attr("aria-hidden", "true")
                                        .with(clusters.stream().map(ReleaseCardsMarkup::segment)),
                                div(say(
                                        "dashboard.clusters-done",
                                        "{0} of {1} clusters updated",
                                        done,
                                        clusters.size())))
                        .with(clusters.stream()
                                .filter(each -> each.part() == ClusterPhase.UNDER_WAY && each.batch() > 0)
                                .limit(1)
                                .map(ReleaseCardsMarkup::batch)));
    }

    private static DomContent segment(ClusterStatus cluster) {
        int all = Math.max(1, cluster.desired());
        return TagCreator.progress()
                .withClass(tone(cluster))
                .attr("max", all)
                .attr("value", cluster.part() == ClusterPhase.NEW ? all : cluster.newReady())
                .attr("title", cluster.cluster());
    }

    private static DomContent batch(ClusterStatus cluster) {
        String pods = say(
                "dashboard.batch",
                "{0}: batch {1} of {2}, {3} of {4} pods",
                cluster.cluster(),
                cluster.batch(),
                cluster.batches(),
                cluster.newReady(),
                cluster.desired());
        Double routed = cluster.routed();
        return div(
                div(pods),
                routed == null
                        ? null
                        : div(strong(say(
                                "dashboard.traffic",
                                "{0}% of traffic",
                                BigDecimal.valueOf(Math.round(routed * 10_000), 2)
                                        .stripTrailingZeros()
                                        .toPlainString()))));
    }

    private static String tone(ClusterStatus cluster) {
        return cluster.paused()
                ? "tone-warn"
                : switch (cluster.part()) {
                    case NOT_BEGUN -> "tone-note";
                    case UNDER_WAY -> "tone-batch";
                    case NEW -> "tone-good";
                    case GOING_BACK, OLD -> "tone-bad";
                };
    }

    private static DomContent question(Question question) {
        return div().withClass("grey-card-question")
                .with(
                        div(
                                div(DashboardMarkup.name(question.text())).withClass("grey-card-message"),
                                div(question.votes().shown()).withClass("grey-muted")),
                        question.forViewer()
                                ? a(say("dashboard.review", "Review"))
                                        .withClass("jenkins-button jenkins-button--primary")
                                        .withHref(question.link())
                                : a(say("dashboard.details", "Details"))
                                        .withClass("jenkins-button")
                                        .withHref(question.link()));
    }
}
