package io.jenkins.plugins.greyrelease.jenkins.approval;

import static io.jenkins.plugins.greyrelease.runtime.Message.say;
import static j2html.TagCreator.a;
import static j2html.TagCreator.caption;
import static j2html.TagCreator.details;
import static j2html.TagCreator.div;
import static j2html.TagCreator.each;
import static j2html.TagCreator.h2;
import static j2html.TagCreator.iff;
import static j2html.TagCreator.li;
import static j2html.TagCreator.p;
import static j2html.TagCreator.section;
import static j2html.TagCreator.span;
import static j2html.TagCreator.strong;
import static j2html.TagCreator.table;
import static j2html.TagCreator.tbody;
import static j2html.TagCreator.td;
import static j2html.TagCreator.th;
import static j2html.TagCreator.thead;
import static j2html.TagCreator.tr;
import static j2html.TagCreator.ul;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.jenkins.plugins.greyrelease.approval.Approval;
import io.jenkins.plugins.greyrelease.approval.ApprovalJson;
import io.jenkins.plugins.greyrelease.approval.ApprovalOutcome;
import io.jenkins.plugins.greyrelease.approval.RecordedVote;
import io.jenkins.plugins.greyrelease.approval.Vote;
import io.jenkins.plugins.greyrelease.jenkins.progress.EvidenceMarkup;
import io.jenkins.plugins.greyrelease.jenkins.progress.FiguresMarkup;
import io.jenkins.plugins.greyrelease.jenkins.progress.ReleaseProgress;
import io.jenkins.plugins.greyrelease.jenkins.reader.PageReader;
import io.jenkins.plugins.greyrelease.runtime.Json;
import io.jenkins.plugins.greyrelease.runtime.Message;
import j2html.TagCreator;
import j2html.tags.ContainerTag;
import j2html.tags.DomContent;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Renders approval records as HTML for one viewer, and as JSON. */
public final class ApprovalsMarkup {

    private final PageReader reader;

    /** @param reader the viewer of the page */
    public ApprovalsMarkup(PageReader reader) {
        this.reader = reader;
    }

    /** The summary for the build page, with one line for each approval. */
    String summary(List<Approval> approvals, String link) {
        return reader.page(() -> div().withClass("grey-page")
                .with(
                        ul().withClass("grey-list").with(each(approvals, approval -> li(a(approval.message())
                                        .withHref(link + "#" + approval.id())
                                        .attr("translate", "no"))
                                .withText(" – ")
                                .with(span(status(approval))))),
                        a(say("page.all-votes", "All votes")).withHref(link))
                .render());
    }

    /** Renders the summary that voters read before they vote, for embedding in another page. */
    public String summary(List<Message> briefing) {
        return reader.page(() -> VoteMarkup.briefing(briefing).render());
    }

    /**
     * Renders the page. Open approvals come first, followed by the others, newest first.
     *
     * @param approvals all approvals of the run, oldest first
     * @param releases finds the release that an approval belongs to
     */
    String page(
            List<Approval> approvals,
            List<PendingApproval> open,
            Function<Approval, Optional<ReleaseProgress>> releases) {
        List<Approval> others = new ArrayList<>(approvals);
        others.removeIf(each ->
                open.stream().anyMatch(pending -> pending.approval().id().equals(each.id())));
        Collections.reverse(others);
        return reader.page(() -> div().withClass("grey-page")
                .with(each(open, pending -> open(pending, releases.apply(pending.approval()))))
                .with(each(
                        others,
                        approval -> one(
                                approval,
                                p(strong(status(approval))).withClass("grey-state grey-words " + tone(approval)))))
                .with(p(a(say("page.as-json", "View as JSON")).withHref("json")))
                .render());
    }

    private DomContent open(PendingApproval pending, Optional<ReleaseProgress> release) {
        ContainerTag<?> body = div();
        release.ifPresent(progress -> body.with(new FiguresMarkup(progress).tiles(reader)));
        body.with(new VoteMarkup(pending).onApprovalPage(release.isPresent()));
        release.ifPresent(progress -> body.with(EvidenceMarkup.of(progress)));
        return one(pending.approval(), body);
    }

    private DomContent one(Approval approval, DomContent body) {
        return section()
                .withId(approval.id())
                .withClass("grey-release")
                .with(
                        h2(approval.message()).withClass("grey-words").attr("translate", "no"),
                        iff(
                                approval.ballot().ofRelease(),
                                p(
                                                span(approval.ballot().message().shown() + " – "),
                                                a(say("page.release-page", "Charts and events"))
                                                        .withHref("../grey-release/"))
                                        .withClass("grey-muted grey-words")),
                        body,
                        iff(!approval.casts().isEmpty(), votes(approval)),
                        iff(!approval.notes().isEmpty(), history(approval)));
    }

    private DomContent history(Approval approval) {
        return details(
                TagCreator.summary(say("page.approval-history", "History")),
                ul().withClass("grey-notes").with(each(approval.notes(), note -> li(reader.moment(note.at()))
                        .withText(" " + note.message().shown()))));
    }

    private static String tone(Approval approval) {
        if (approval.outcome() instanceof ApprovalOutcome.Approved) {
            return "tone-good";
        }
        return approval.outcome() instanceof ApprovalOutcome.Rejected ? "tone-bad" : "tone-warn";
    }

    private ContainerTag<?> votes(Approval approval) {
        return div().withClass("grey-scroll")
                .attr("tabindex", "0")
                .attr("role", "region")
                .attr("aria-label", say("page.votes-in-the-order-they", "Votes in chronological order"))
                .with(table().withClass("jenkins-table")
                        .with(
                                caption(say("page.votes-in-the-order-they", "Votes in chronological order"))
                                        .withClass("jenkins-visually-hidden"),
                                thead(tr(each(
                                        List.of(
                                                say("page.who", "Voter"),
                                                say("page.vote", "Vote"),
                                                say("page.when", "Time"),
                                                say("page.from", "Source"),
                                                say("page.comment", "Comment"),
                                                say("page.counts", "Counted")),
                                        column -> th(column)))),
                                tbody().with(each(approval.casts(), this::row))));
    }

    private DomContent row(RecordedVote cast) {
        return tr(
                td(cast.vote().person()).attr("translate", "no"),
                td(cast.vote().yes() ? say("page.yes", "yes") : say("page.no", "no")),
                td(reader.moment(cast.vote().at())),
                td(Vote.origin(cast.vote().from()).shown()),
                td(cast.vote().comment()).attr("translate", "no"),
                td(cast.objection()
                        .map(reason -> say("page.not-counted", "no: {0}", reason))
                        .orElse(say("page.yes", "yes"))));
    }

    private String status(Approval approval) {
        return approval.outcome().closed()
                ? approval.state().shown()
                : say("page.approval-waiting", "waiting, {0}", approval.state());
    }

    /**
     * Renders all approval records as JSON, oldest first. Open approvals include the summary that voters read before
     * they vote.
     */
    static String json(List<Approval> approvals, Function<Approval, List<Message>> briefing) {
        ObjectNode root = Json.createObjectNode();
        ArrayNode all = root.putArray("approvals");
        for (Approval approval : approvals) {
            ObjectNode node = ApprovalJson.tree(approval);
            List<Message> lines = briefing.apply(approval);
            if (!lines.isEmpty()) {
                Message.texts(lines).forEach(node.putArray("briefing")::add);
            }
            all.add(node);
        }
        return root.toString();
    }
}
