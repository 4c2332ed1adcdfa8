package io.jenkins.plugins.greyrelease.jenkins.approval;

import static org.assertj.core.api.Assertions.assertThat;

import io.jenkins.plugins.greyrelease.approval.Approval;
import io.jenkins.plugins.greyrelease.approval.ApprovalJson;
import io.jenkins.plugins.greyrelease.approval.ApprovalRules;
import io.jenkins.plugins.greyrelease.approval.FakeApproverDirectory;
import io.jenkins.plugins.greyrelease.approval.Vote;
import io.jenkins.plugins.greyrelease.approval.VoteSubject;
import io.jenkins.plugins.greyrelease.jenkins.reader.Language;
import io.jenkins.plugins.greyrelease.jenkins.reader.PageReader;
import io.jenkins.plugins.greyrelease.runtime.Message;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

class ApprovalsMarkupTest {
    private static final Instant NOW = Instant.parse("2026-01-05T08:00:00Z");
    private static final VoteSubject BALLOT = new VoteSubject("r1", "cart", "a1b2", "cart@sha256:1", "1/3", "gd9-a");

    private static final ApprovalsMarkup MARKUP =
            new ApprovalsMarkup(new PageReader(Language.ENGLISH, ZoneId.of("Asia/Shanghai")));

    private static final Function<Approval, List<Message>> BRIEFING =
            approval -> Message.plain(List.of("new: <i>all</i>", "1 commit"));

    private final FakeApproverDirectory town = new FakeApproverDirectory().group("ops", "alice", "bob");
    private final Approval requested = Approval.ask(
            "Approval7",
            "Go on with <b>cart</b>?",
            new ApprovalRules(List.of("ops"), 2, false, Map.of(), false, Optional.empty()),
            BALLOT,
            NOW,
            Optional.empty());

    private Approval with(String... users) {
        Approval voted = requested;
        for (String person : users) {
            voted = voted.vote(new Vote(person, true, NOW, "<script>", "page", BALLOT), town);
        }
        return voted;
    }

    private String page(Approval approval, Optional<Message> objection) {
        PendingApproval pending = new PendingApproval(
                approval,
                BRIEFING.apply(approval),
                PendingApproval.voters(approval, town),
                objection,
                new PendingApproval.Form("/ci/job/shop/7/grey-approvals/vote", "crumb", "c1"),
                NOW);
        return MARKUP.page(
                List.of(approval), approval.outcome().closed() ? List.of() : List.of(pending), any -> Optional.empty());
    }

    @Test
    void pageShowsWhetherEachVoteCountsAndEscapesUserInput() {
        String page = page(with("alice", "eve"), Optional.of(Message.plain("eve is not an approver")));

        assertThat(page)
                .contains(
                        "1 of 2 approvals",
                        "✓ alice",
                        "You cannot approve: eve is not an approver.",
                        BALLOT.describe(),
                        "new: &lt;i&gt;all&lt;/i&gt;\n1 commit</div>",
                        "<td translate=\"no\">alice</td><td>yes</td>",
                        "no: eve is not an approver",
                        "<td><time datetime=\"2026-01-05T08:00:00Z\">2026-01-05 16:00:00</time></td>")
                .doesNotContain("<script>", "<b>cart", "<form");
    }

    @Test
    void briefingLinksUrlsAndUsesTheViewersTimeZone() {
        assertThat(MARKUP.summary(
                        Message.plain(List.of("since 2026-01-05T08:00:00Z", "all: https://ci.example/job/x/1/?a&b."))))
                .isEqualTo("<div class=\"grey-briefing\">since 2026-01-05 16:00:00\nall: <a"
                        + " href=\"https://ci.example/job/x/1/?a&amp;b\" rel=\"noopener noreferrer\">"
                        + "https://ci.example/job/x/1/?a&amp;b</a>.</div>");
    }

    @Test
    void eligibleVoterGetsAFormWithACrumb() {
        String page = page(with("alice"), Optional.empty());

        assertThat(page)
                .contains(
                        "<form method=\"post\" action=\"/ci/job/shop/7/grey-approvals/vote\"",
                        "name=\"crumb\" value=\"c1\"",
                        "no-json");
        assertThat(page(with("alice", "bob"), Optional.empty())).as("decided").doesNotContain("<form");
    }

    @Test
    void buildPageHasASummaryAndJsonHasTheFullRecord() throws Exception {
        Approval approved = with("alice", "bob");
        assertThat(MARKUP.summary(List.of(approved), "grey-approvals/"))
                .contains("approved by alice, bob", "href=\"grey-approvals/\"")
                .doesNotContain("<b>cart");
        assertThat(ApprovalsMarkup.json(List.of(approved), approval -> List.of()))
                .isEqualTo("{\"approvals\":[" + ApprovalJson.write(approved) + "]}");
        assertThat(ApprovalsMarkup.json(List.of(approved), BRIEFING))
                .contains("\"briefing\":[\"new: <i>all</i>\",\"1 commit\"]");
    }

    @Test
    void listsApproversGroupsAndDelegatesWhoHaveNotVoted() {
        ApprovalRules rules = new ApprovalRules(
                List.of("alice", "user:bob", "group:ops"), 3, false, Map.of("bob", "carol"), false, Optional.empty());
        Approval approval = Approval.ask(
                        "Approval7", "Continue?", rules, BALLOT, NOW, Optional.of(NOW.plusSeconds(3600)))
                .vote(new Vote("alice", true, NOW, "", "page", BALLOT), town);

        assertThat(Message.texts(PendingApproval.voters(approval, town)))
                .containsExactly("bob", "members of ops", "carol for bob");
        assertThat(page(approval, Optional.empty())).contains("Time left to vote", ">1 h<");
    }
}
