package io.jenkins.plugins.greyrelease.jenkins.approval;

import static io.jenkins.plugins.greyrelease.runtime.Message.say;
import static j2html.TagCreator.a;
import static j2html.TagCreator.button;
import static j2html.TagCreator.dd;
import static j2html.TagCreator.div;
import static j2html.TagCreator.dl;
import static j2html.TagCreator.dt;
import static j2html.TagCreator.form;
import static j2html.TagCreator.h3;
import static j2html.TagCreator.iff;
import static j2html.TagCreator.input;
import static j2html.TagCreator.label;
import static j2html.TagCreator.p;
import static j2html.TagCreator.span;
import static j2html.TagCreator.strong;

import io.jenkins.plugins.greyrelease.approval.Approval;
import io.jenkins.plugins.greyrelease.approval.Vote;
import io.jenkins.plugins.greyrelease.jenkins.progress.ReleaseProgress;
import io.jenkins.plugins.greyrelease.runtime.Message;
import io.jenkins.plugins.greyrelease.step.approval.ApprovalSummary;
import j2html.tags.ContainerTag;
import j2html.tags.DomContent;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Renders an open approval for a decision: who has voted, who can still vote, and the buttons. */
public final class VoteMarkup {
    private static final Pattern URL_PATTERN = Pattern.compile("https?://[^\\s<>\"]+[^\\s<>\".,;:!?)]");

    /** The form field that sends the voter back to the page of the release. */
    static final String BACK_TO_RELEASE = "backToRelease";

    private final PendingApproval pending;
    private final Approval approval;

    public VoteMarkup(PendingApproval pending) {
        this.pending = pending;
        this.approval = pending.approval();
    }

    /** Renders the approval with its question, for the page of the release. */
    public DomContent onReleasePage() {
        return card(
                        h3(approval.message()).withClass("grey-words").attr("translate", "no"),
                        ApprovalSummary.remarks(pending.briefing()),
                        input().withType("hidden").withName(BACK_TO_RELEASE).withValue("true"))
                // A refresh replaces an element whose ID differs, so a comment never moves to another approval.
                .withId("grey-" + approval.id());
    }

    /** @param hasOverview whether the page shows the versions, batches and changes of the release */
    DomContent onApprovalPage(boolean hasOverview) {
        return card(span(), hasOverview ? ApprovalSummary.remarks(pending.briefing()) : pending.briefing(), span());
    }

    private ContainerTag<?> card(DomContent title, List<Message> remarks, DomContent extraField) {
        return div(title, facts(), iff(!remarks.isEmpty(), briefing(remarks)))
                .withClass("grey-vote")
                .with(pending.objection()
                        .<DomContent>map(reason -> p(say("page.cannot-vote", "You cannot approve: {0}.", reason))
                                .withClass("grey-muted")
                                .attr("translate", "no"))
                        .orElseGet(() -> ballot(extraField)));
    }

    private DomContent facts() {
        List<DomContent> voted = approval.votes().stream()
                .collect(Collectors.toMap(Vote::person, vote -> vote, (first, last) -> last, LinkedHashMap::new))
                .values()
                .stream()
                .<DomContent>map(vote -> span(
                        span("✓ " + vote.person()).withClass("grey-badge tone-good"), span(" " + vote.comment() + " ")))
                .toList();
        ContainerTag<?> facts = dl(
                        div(
                                dt(say("page.votes", "Votes")),
                                dd(strong(approval.state().shown()))),
                        div(dt(say("page.voted", "Approved by")), names(voted)),
                        div(
                                dt(say("page.can-vote", "Can still vote")),
                                names(pending.voters().stream()
                                        .<DomContent>map(voter ->
                                                span(span(voter.shown()).withClass("grey-badge tone-note"), span(" ")))
                                        .toList())))
                .withClass("grey-facts");
        approval.deadline()
                .ifPresent(end -> facts.with(div(
                        dt(say("page.vote-time-left", "Time left to vote")),
                        dd(ReleaseProgress.timeLeft(pending.now(), end)).attr("translate", "no"))));
        return facts;
    }

    private static DomContent names(List<DomContent> names) {
        return names.isEmpty()
                ? dd(say("page.nobody", "nobody"))
                : dd().with(names).attr("translate", "no");
    }

    /** Renders the summary for voters, with the URLs in the text as links. */
    static ContainerTag<?> briefing(List<Message> lines) {
        String text = lines.stream().map(Message::shown).collect(Collectors.joining("\n"));
        ContainerTag<?> all = div().withClass("grey-briefing");
        Matcher url = URL_PATTERN.matcher(text);
        int from = 0;
        while (url.find()) {
            all.withText(text.substring(from, url.start()));
            all.with(a(url.group()).withHref(url.group()).withRel("noopener noreferrer"));
            from = url.end();
        }
        return all.withText(text.substring(from));
    }

    private DomContent ballot(DomContent extraField) {
        PendingApproval.Form target = pending.form();
        return form().withMethod("post")
                .withAction(target.url())
                // Otherwise Jenkins adds a field that a refresh removes, and then refuses to submit the form.
                .withClass("grey-controls no-json")
                .with(
                        iff(
                                !target.crumbField().isEmpty(),
                                input().withType("hidden")
                                        .withName(target.crumbField())
                                        .withValue(target.crumb())),
                        input().withType("hidden").withName("approval").withValue(approval.id()),
                        extraField,
                        label(
                                        approval.rules().commentNeeded()
                                                ? say(
                                                        "page.your-comment-without-one-an",
                                                        "Comment (required to approve)")
                                                : say("page.your-comment-if-you-have", "Comment (optional)"))
                                .with(input().withType("text")
                                        .withName("comment")
                                        .withMaxlength(String.valueOf(Vote.MAX_COMMENT_LENGTH))
                                        .withClass("jenkins-input")),
                        button(say("page.approve", "Approve"))
                                .withType("submit")
                                .withName("vote")
                                .withValue("yes")
                                .withClass("jenkins-button jenkins-button--primary"),
                        button(say("page.reject", "Reject"))
                                .withType("submit")
                                .withName("vote")
                                .withValue("no")
                                .withClass("jenkins-button jenkins-!-destructive-color"));
    }
}
