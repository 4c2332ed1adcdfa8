package io.jenkins.plugins.greyrelease.release.preflight;

import static org.assertj.core.api.Assertions.assertThat;

import io.jenkins.plugins.greyrelease.approval.VoteSubject;
import io.jenkins.plugins.greyrelease.plan.BatchSize;
import io.jenkins.plugins.greyrelease.plan.Plan;
import io.jenkins.plugins.greyrelease.plan.PlanRequest;
import io.jenkins.plugins.greyrelease.plan.Spread;
import io.jenkins.plugins.greyrelease.release.Release;
import io.jenkins.plugins.greyrelease.release.TrafficPolicy;
import io.jenkins.plugins.greyrelease.release.traffic.TrafficRig;
import io.jenkins.plugins.greyrelease.step.approval.ApprovalSummary;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class OverloadCheckTest {
    private static Plan plan(Spread spread, int first, Integer... pods) {
        Map<String, Integer> desired = new LinkedHashMap<>();
        for (Integer each : pods) {
            desired.put("c" + desired.size(), each);
        }
        List<BatchSize> batches = List.of(new BatchSize.Pods(first), new BatchSize.Rest());
        return Plan.of(
                new PlanRequest("cart", "shop", List.copyOf(desired.keySet()), batches, spread, 1, false, ""), desired);
    }

    private static TrafficPolicy weight(int tenths) {
        return TrafficPolicy.of(true, List.of(tenths, 1000), List.of());
    }

    @Test
    void theWarningStatesTheLoadFactorAndBothRemedies() {
        assertThat(OverloadCheck.warnings(weight(500), plan(Spread.SEQUENCE, 1, 10, 10)))
                .containsExactly(
                        "c0, c1: batch 1 sends 50 % of the requests to 1 new pod, but the app normally runs 10."
                                + " Each new pod gets 5.0 times the usual load. Change 'batches' so that 5 new pods run in this"
                                + " batch, or lower its value in 'weights' to 10 %");
    }

    @Test
    void theWarningStartsAtTwiceTheUsualLoad() {
        assertThat(OverloadCheck.warnings(weight(199), plan(Spread.SEQUENCE, 1, 10)))
                .isEmpty();
        assertThat(OverloadCheck.warnings(weight(200), plan(Spread.SEQUENCE, 1, 10)))
                .hasSize(1);
    }

    @Test
    void theClusterWithTheHighestLoadIsDescribed() {
        assertThat(OverloadCheck.warnings(weight(500), plan(Spread.SEQUENCE, 1, 0, 2, 6, 15)))
                .singleElement()
                .asString()
                .startsWith("c3: ")
                .contains("7.5 times", "in 1 other cluster.", "8 new pods", "to 6.6 %");
    }

    @Test
    void aClusterWithoutNewPodsGetsNoRequestsAndNoWarning() {
        assertThat(OverloadCheck.warnings(weight(400), plan(Spread.FILL, 4, 10, 100)))
                .isEmpty();
    }

    @Test
    void aShareOfUsersCountsLikeAWeight() {
        TrafficPolicy users = new TrafficPolicy(
                true, List.of(), List.of(), List.of(), "cookie uid", false, false, List.of(50, 100), 0, false, "", "");
        assertThat(OverloadCheck.warnings(users, plan(Spread.SEQUENCE, 1, 15)))
                .singleElement()
                .asString()
                .contains("50 % of the users", "'users' to 6 %");
    }

    @Test
    void theLogAndTheApprovalShowTheWarning() {
        TrafficRig shop = new TrafficRig();
        shop.route("cart", TrafficRig.rule("/", "cart"));
        Release release = shop.untilCheck(weight(1000)).release();
        VoteSubject ballot = new VoteSubject(release.id(), "cart", "plan", "cart:v2", "1/2", TrafficRig.CLUSTER);
        String warning = "Each new pod gets 2.0 times the usual load";
        assertThat(shop.rig.log).anyMatch(line -> line.contains("STARTED") && line.contains(warning));
        assertThat(ApprovalSummary.of(Optional.of(release), ballot, Optional.empty(), List.of()))
                .anyMatch(line -> line.text().contains(warning));
    }
}
