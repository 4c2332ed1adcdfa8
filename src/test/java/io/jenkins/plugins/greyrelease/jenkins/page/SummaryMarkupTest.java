package io.jenkins.plugins.greyrelease.jenkins.page;

import static org.assertj.core.api.Assertions.assertThat;

import io.jenkins.plugins.greyrelease.release.ReleaseStatus;
import io.jenkins.plugins.greyrelease.release.ReleaseStatus.Phase;
import java.util.List;
import org.junit.jupiter.api.Test;

class SummaryMarkupTest {

    private static String text(ReleaseStatus status) {
        return Views.ENGLISH
                .page(() -> SummaryMarkup.of(Views.live(status), "grey-release/", List.of())
                        .render())
                .replaceAll("<[^>]*>", "");
    }

    @Test
    void showsTheVersionTheBatchAndTheShare() {
        assertThat(text(Views.inTheMiddle(Phase.FORWARD, "batch 2", false)))
                .endsWith("cart 2.0  batch 2 of 3 · 44.4 % of the requests (gd9-b) · finished in 1 of 3 clusters");
    }

    @Test
    void showsTheStateUntilTheClustersAreKnown() {
        assertThat(text(Views.status(Phase.FORWARD, "starting"))).endsWith("cart 2.0  starting");
    }
}
