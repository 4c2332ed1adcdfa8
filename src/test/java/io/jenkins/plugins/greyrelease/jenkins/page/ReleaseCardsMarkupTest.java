package io.jenkins.plugins.greyrelease.jenkins.page;

import static org.assertj.core.api.Assertions.assertThat;

import io.jenkins.plugins.greyrelease.jenkins.page.ReleaseCard.Question;
import io.jenkins.plugins.greyrelease.jenkins.reader.ChineseReader;
import io.jenkins.plugins.greyrelease.jenkins.reader.PageReader;
import io.jenkins.plugins.greyrelease.release.ReleaseStatus;
import io.jenkins.plugins.greyrelease.release.ReleaseStatus.ClusterPhase;
import io.jenkins.plugins.greyrelease.release.ReleaseStatus.ClusterStatus;
import io.jenkins.plugins.greyrelease.release.ReleaseStatus.Phase;
import io.jenkins.plugins.greyrelease.runtime.Message;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class ReleaseCardsMarkupTest {
    private static ReleaseCard card(String app, Phase phase, boolean mayControl, Question... questions) {
        ClusterStatus cluster =
                new ClusterStatus("gd9-a", 2, 3, 10, 5, 5, 5, 4, ClusterPhase.UNDER_WAY, "", false, 0.005, null);
        ReleaseStatus status = new ReleaseStatus("r1", app, "shop", app + ":2", phase, "", List.of(cluster), null);
        ReleaseView view = new ReleaseView(
                app,
                "canaryBatch",
                RunNames.link("job#1"),
                Views.START,
                status,
                Views.recording(status),
                Duration.ZERO,
                List.of(),
                Optional.empty());
        return new ReleaseCard(view, "details", Message.NONE, List.of(questions), mayControl);
    }

    private static Question question(String text, boolean forViewer) {
        return new Question(text, Message.NONE, "vote", forViewer);
    }

    private final List<ReleaseCard> cards = List.of(
            card("running", Phase.FORWARD, true),
            card("their-vote", Phase.FORWARD, true, question("<xss>", false)),
            card("their-pause", Phase.PAUSED, false),
            card("my-vote", Phase.FORWARD, false, question("Continue?", true)),
            card("my-pause", Phase.PAUSED, true));

    private String html(PageReader reader, String... parameters) {
        return reader.page(() -> new ReleaseCardsMarkup(cards, Fleets.query(parameters), reader)
                .content()
                .render());
    }

    @Test
    void releasesThatWaitForTheViewerComeFirst() {
        assertThat(html(Views.ENGLISH))
                .containsSubsequence(
                        "<h2>Waiting for you (2)",
                        "shop/my-vote",
                        "Review",
                        "shop/my-pause",
                        "Open controls",
                        "<h2>Waiting for others (2)",
                        "shop/their-vote",
                        "shop/their-pause",
                        "<h2>Running (1)",
                        "shop/running")
                .containsOnlyOnce("Review")
                .containsOnlyOnce("Open controls")
                .doesNotContain("<xss");
    }

    @Test
    void cardShowsTheBatchAndTheTrafficShare() {
        assertThat(html(Views.ENGLISH, "q", "running"))
                .contains("gd9-a: batch 2 of 3, 4 of 10 pods", "0.5% of traffic", "1–1 of 1");
    }

    @Test
    void cardsAreFilteredBySection() {
        assertThat(html(Views.ENGLISH, "status", "you"))
                .contains("my-vote", "my-pause")
                .doesNotContain("their-");
    }

    @Test
    void allTextsHaveChineseTranslation() {
        Set<String> missing = new TreeSet<>();
        PageReader chinese = ChineseReader.collecting(missing);

        assertThat(html(chinese)).contains("等待您处理（2）");
        assertThat(chinese.page(() -> DashboardMarkup.noClusters(true).render()))
                .contains("尚未配置集群");
        assertThat(missing).isEmpty();
    }
}
