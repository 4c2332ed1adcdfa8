package io.jenkins.plugins.greyrelease.jenkins.progress;

import static io.jenkins.plugins.greyrelease.runtime.Message.say;
import static j2html.TagCreator.dd;
import static j2html.TagCreator.div;
import static j2html.TagCreator.dl;
import static j2html.TagCreator.dt;
import static j2html.TagCreator.each;
import static j2html.TagCreator.iff;
import static j2html.TagCreator.span;
import static j2html.TagCreator.strong;

import io.jenkins.plugins.greyrelease.jenkins.progress.ReleaseProgress.Place;
import io.jenkins.plugins.greyrelease.jenkins.reader.PageReader;
import io.jenkins.plugins.greyrelease.release.ReleaseOutline.Batch;
import io.jenkins.plugins.greyrelease.release.ReleaseOutline.Member;
import io.jenkins.plugins.greyrelease.release.ReleaseOutline.Share;
import io.jenkins.plugins.greyrelease.release.ReleaseOutline.State;
import io.jenkins.plugins.greyrelease.release.TrafficPolicy;
import j2html.tags.ContainerTag;
import j2html.tags.DomContent;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Renders the key figures of a release: its versions, traffic share, current batch and the time left in a hold. */
public final class FiguresMarkup {
    private static final int MAX_NAMES = 3;

    private final ReleaseProgress progress;

    /** The places that are being changed. */
    private final List<Place> active;

    public FiguresMarkup(ReleaseProgress progress) {
        this.progress = progress;
        this.active = progress.places().stream()
                .filter(place -> place.course().active())
                .toList();
    }

    /** Renders the figures as tiles. */
    public DomContent tiles(PageReader reader) {
        ContainerTag<?> all = dl().withClass("grey-figures");
        all.with(div(dt(versionsTitle()), dd(versions())).withClass("grey-figure-versions"));
        share().ifPresent(share -> all.with(tile(
                progress.restores()
                        ? say("page.share-restored", "Requests to the restored version")
                        : say("page.share", "Requests to the new version"),
                share,
                shareNote())));
        batch().ifPresent(batch -> all.with(tile(say("page.batch", "Batch"), batch, stage())));
        holdEnd()
                .ifPresent(end -> all.with(tile(
                        say("page.hold-left", "Time left in the hold"),
                        ReleaseProgress.timeLeft(progress.now(), end),
                        say("page.until", "until {0}", reader.shown(end)))));
        return all;
    }

    /** Renders the versions for a summary. */
    public DomContent briefVersions() {
        return span().withClass("grey-brief")
                .with(each(
                        progress.outline().members(),
                        member -> span(
                                iff(progress.isGroup(), span(member.app() + " ").attr("translate", "no")),
                                VersionMarkup.brief(member),
                                span(" "))));
    }

    /** Describes the batch, the traffic share and the hold of the places that are being changed, for a summary. */
    public List<String> briefFigures() {
        List<String> parts = new ArrayList<>();
        batch().ifPresent(batch -> parts.add(say("page.brief-batch", "batch {0}", batch)));
        share().filter(any -> !active.isEmpty())
                .ifPresent(
                        share -> parts.add(say("page.brief-share", "{0} of the requests ({1})", share, activeNames())));
        holdEnd()
                .ifPresent(end -> parts.add(
                        say("page.brief-hold", "{0} left in the hold", ReleaseProgress.timeLeft(progress.now(), end))));
        return parts;
    }

    private static DomContent tile(String title, String value, String note) {
        return div(
                dt(title),
                dd(span(value).withClass("grey-figure"), span(" " + note).withClass("grey-note"))
                        .attr("translate", "no"));
    }

    private String versionsTitle() {
        if (progress.places().stream().allMatch(place -> place.course().version() == null)) {
            return say("page.version", "Version");
        }
        return progress.restores()
                ? say("page.version-restored", "Replaced and restored version")
                : say("page.versions", "Old and new version");
    }

    private DomContent versions() {
        List<Member> members = progress.outline().members();
        return !progress.isGroup()
                ? VersionMarkup.of(members.get(0))
                : div().withClass("grey-members")
                        .with(each(
                                members,
                                member -> div(
                                        span(say("page.stage-number", "Stage {0}", member.stage()) + " ")
                                                .withClass("grey-note"),
                                        strong(member.app() + " ").attr("translate", "no"),
                                        VersionMarkup.of(member))));
    }

    /** Returns the share in the places that are being changed, or else in all places. It is a range if they differ. */
    private Optional<String> share() {
        DoubleSummaryStatistics shares = shares().mapToDouble(Share::fraction).summaryStatistics();
        if (shares.getCount() == 0) {
            return Optional.empty();
        }
        return Optional.of(range(
                TrafficPolicy.fractionAsPercent(shares.getMin()), TrafficPolicy.fractionAsPercent(shares.getMax())));
    }

    private Stream<Share> shares() {
        return (active.isEmpty() ? progress.places() : active)
                .stream().flatMap(place -> Stream.ofNullable(place.course().share()));
    }

    private String shareNote() {
        if (active.isEmpty()) {
            return names(progress.places().stream()
                    .map(place -> place.course().cluster())
                    .distinct()
                    .toList());
        }
        return shares().anyMatch(Share::byPods)
                ? say("page.share-by-pods", "{0}, estimated from the ready pods", activeNames())
                : activeNames();
    }

    private String activeNames() {
        return names(active.stream().map(Place::name).toList());
    }

    private Optional<String> batch() {
        return active.stream()
                .flatMap(place -> {
                    List<Batch> batches = place.course().batches();
                    return batches.stream()
                            .filter(batch -> batch.state() == State.RUNNING || batch.state() == State.CHECKING)
                            .map(batch -> say(
                                    "page.part-of",
                                    "{0} of {1}",
                                    batch.number(),
                                    batches.get(batches.size() - 1).number()));
                })
                .findFirst();
    }

    private String stage() {
        List<Member> members = progress.outline().members();
        return progress.isGroup()
                ? say(
                        "page.stage-of",
                        "Stage {0} of {1}",
                        active.get(0).member().stage(),
                        members.get(members.size() - 1).stage())
                : activeNames();
    }

    /** Returns the end of the hold that ends first. */
    private Optional<Instant> holdEnd() {
        return active.stream()
                .filter(any -> progress.live())
                .flatMap(place -> Stream.ofNullable(place.course().hold()))
                .flatMap(hold -> Stream.ofNullable(hold.end()))
                .min(Comparator.naturalOrder());
    }

    private static String range(String lowest, String highest) {
        return lowest.equals(highest) ? lowest : lowest + " – " + highest;
    }

    static String names(List<String> names) {
        int more = names.size() - MAX_NAMES;
        return names.stream().limit(MAX_NAMES).collect(Collectors.joining(", "))
                + (more > 0 ? " " + say("page.more-clusters", "and {0} more", more) : "");
    }
}
