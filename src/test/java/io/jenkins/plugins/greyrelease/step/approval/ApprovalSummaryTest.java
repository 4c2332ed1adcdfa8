package io.jenkins.plugins.greyrelease.step.approval;

import static org.assertj.core.api.Assertions.assertThat;

import io.jenkins.plugins.greyrelease.approval.VoteSubject;
import io.jenkins.plugins.greyrelease.release.ReleaseEvent;
import io.jenkins.plugins.greyrelease.release.ReleaseEvent.Kind;
import io.jenkins.plugins.greyrelease.release.ReleaseStatus.ClusterPhase;
import io.jenkins.plugins.greyrelease.release.ReleaseStatus.ClusterStatus;
import io.jenkins.plugins.greyrelease.runtime.Message;
import io.jenkins.plugins.greyrelease.step.FakeApprovalHost;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ApprovalSummaryTest {

    @Test
    void statesTheShareThatRoutesSendToTheNewVersion() {
        ClusterStatus cluster =
                new ClusterStatus("gd9-a", 1, 2, 4, 4, 4, 1, 1, ClusterPhase.UNDER_WAY, "ready", false, 0.005, null);

        assertThat(Message.texts(ApprovalSummary.progressLines(List.of(cluster), VoteSubject.NONE)))
                .singleElement()
                .asString()
                .endsWith("the new version gets 0.5 % of the requests");
    }

    @Test
    void remarksKeepWarningsAndCommitsButNotTheChanges() {
        List<Message> kept = new ArrayList<>(List.of(Message.plain("a warning")));
        kept.addAll(ApprovalSummary.commits(List.of(new ApprovalSummary.Commit("a1", "alice", "Fix the total"))));
        List<Message> all = new ArrayList<>(ApprovalSummary.changes(List.of(Message.plain("image: 1 → 2"))));
        all.addAll(kept);

        assertThat(ApprovalSummary.remarks(all)).isEqualTo(kept);
    }

    @Test
    void summaryListsPodTemplateChanges() {
        assertThat(Message.texts(ApprovalSummary.changes(List.of()))).isEmpty();
        assertThat(Message.texts(ApprovalSummary.changes(Message.plain(List.of("spec.containers.cart.image: 1 → 2")))))
                .containsExactly("pod changes:", "  spec.containers.cart.image: 1 → 2");
        assertThat(Message.texts(ApprovalSummary.changes(
                        Message.plain(List.of("1", "2", "3", "4", "5", "6", "7", "8", "9", "10")))))
                .hasSize(10)
                .endsWith("  and 2 more");
    }

    @Test
    void summaryListsNewestCommits() {
        assertThat(Message.texts(ApprovalSummary.commits(List.of()))).isEmpty();
        ApprovalSummary.Commit commit = new ApprovalSummary.Commit("a1b2c3", "alice", "Fix the basket");
        assertThat(Message.texts(ApprovalSummary.commits(List.of(commit))))
                .containsExactly("1 commit since the last successful run, by alice:", "  a1b2c3 alice: Fix the basket");
        assertThat(Message.texts(
                        ApprovalSummary.commits(List.of(commit, commit, commit, commit, commit, commit, commit))))
                .hasSize(7)
                .endsWith("  and 2 more");
    }

    @Test
    void summaryShowsBatchResultAndPreviousCheck() {
        Instant at = Instant.parse("2026-01-05T08:00:00Z");
        List<ReleaseEvent> events = List.of(
                event(at, Kind.BATCH_STARTED, 1, "1 of 4 pods"),
                event(at.plusSeconds(40), Kind.BATCH_REACHED, 1, "1 pod serves"),
                event(at.plusSeconds(100), Kind.CHECK_PASSED, 1, "check of batch 1 passed"),
                event(at.plusSeconds(100), Kind.BATCH_STARTED, 2, "2 of 4 pods"),
                event(at.plusSeconds(110), Kind.WARNING, 2, "a quota is nearly full"),
                event(at.plusSeconds(125), Kind.BATCH_REACHED, 2, "2 pods serve"));
        assertThat(Message.texts(ApprovalSummary.historyLines(events, FakeApprovalHost.BATCH)))
                .containsExactly(
                        "latest batch in gd9-a: 2 pods serve (took 25s)",
                        "last check: batch 1 in gd9-a passed (took 1m)",
                        "warning in gd9-a: a quota is nearly full");
        assertThat(Message.texts(ApprovalSummary.historyLines(List.of(), FakeApprovalHost.BATCH)))
                .isEmpty();
        assertThat(Message.texts(ApprovalSummary.historyLines(
                        List.of(events.get(2), event(at, Kind.UNCHECKED, 2, "batch 2 was not checked: dave said yes")),
                        FakeApprovalHost.BATCH)))
                .containsExactly("gd9-a: batch 2 was not checked: dave said yes");
    }

    @Test
    void largeFleetSummaryListsVotedClustersFirstAndCountsTheRest() {
        List<ClusterStatus> fleet = new ArrayList<>();
        for (int i = 0; i < 2000; i++) {
            ClusterPhase part = i < 30 ? ClusterPhase.NEW : i == 30 ? ClusterPhase.UNDER_WAY : ClusterPhase.NOT_BEGUN;
            fleet.add(new ClusterStatus("c" + i, 1, 2, 4, 3, 3, 1, 1, part, "in words", false, null, null));
        }
        VoteSubject ballot = new VoteSubject("r", "cart", "p", "cart:2", "1/2", "c77");
        assertThat(Message.texts(ApprovalSummary.progressLines(fleet, ballot)))
                .hasSize(11)
                .startsWith(
                        "c77: batch 1/2, 1 of 4 pods updated and ready; in words",
                        "c30: batch 1/2, 1 of 4 pods updated and ready; in words")
                .endsWith("and 1990 more clusters: 1968 not started, 22 on the new version");
        assertThat(Message.texts(ApprovalSummary.progressLines(fleet.subList(0, 10), ballot)))
                .hasSize(10);
    }

    private static ReleaseEvent event(Instant at, Kind kind, int batch, String text) {
        return new ReleaseEvent(at, kind, Optional.of("gd9-a"), batch, text);
    }
}
