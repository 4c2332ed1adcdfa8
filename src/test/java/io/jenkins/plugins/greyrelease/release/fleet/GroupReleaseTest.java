package io.jenkins.plugins.greyrelease.release.fleet;

import static org.assertj.core.api.Assertions.assertThat;

import io.jenkins.plugins.greyrelease.release.Release;
import io.jenkins.plugins.greyrelease.release.ReleaseHooks;
import io.jenkins.plugins.greyrelease.release.ReleaseResult;
import io.jenkins.plugins.greyrelease.release.ReleaseResult.Outcome;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec;
import io.jenkins.plugins.greyrelease.release.Releases.IfBusy;
import io.jenkins.plugins.greyrelease.release.Rig;
import io.jenkins.plugins.greyrelease.release.overview.ClusterReading;
import io.jenkins.plugins.greyrelease.release.overview.FleetWatch;
import io.jenkins.plugins.greyrelease.release.overview.ReleaseHistory;
import io.jenkins.plugins.greyrelease.release.overview.ReleaseOverview;
import io.jenkins.plugins.greyrelease.simulator.fault.ControllerProcess;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests release groups on simulated clusters. {@link GroupPropertiesTest} adds faults. */
class GroupReleaseTest {

    private final GroupRig group = GroupRig.checkout();
    private final Rig rig = group.rig;

    @Test
    void checksEachBatchOnceForTheWholeStage() {
        assertThat(rig.end(rig.start(group.spec())).outcome()).isEqualTo(Outcome.RELEASED);

        assertThat(rig.checks.stream()
                        .filter(each -> each.places().get(0).cluster().equals(GroupRig.A))
                        .map(each -> each.places().stream()
                                .map(place -> place.stable() + "=" + place.canaryPods())
                                .collect(Collectors.joining(" "))))
                .containsExactly(
                        "inventory=1 pricing=1", "inventory=3 pricing=1", "inventory=4 pricing=2", "cart=1", "cart=3");
        group.assertAll("v2");
    }

    @Test
    void aFailureInTheLastStageRestoresFinishedStages() {
        group.failIf(batch ->
                GroupRig.stage(batch) == 2 && batch.places().get(0).cluster().equals(GroupRig.B));

        assertThat(rig.end(rig.start(group.spec())).outcome()).isEqualTo(Outcome.ROLLED_BACK);
        group.assertAll("v1");
    }

    @Test
    void aMemberWithNothingToReleaseIsNotTouched() {
        rig.end(rig.start(rig.specs("pricing", Rig.rest()).image("pricing:v1").build()));
        String version = rig.stable(GroupRig.A, "pricing").getMetadata().getResourceVersion();
        group.stopOrderChecks();
        group.failIf(batch -> GroupRig.stage(batch) == 2);
        ReleaseSpec spec =
                group.spec(specs -> specs.build().app().equals("pricing") ? specs.image("pricing:v1") : specs);

        assertThat(rig.end(rig.start(spec)).outcome()).isEqualTo(Outcome.ROLLED_BACK);
        assertThat(rig.stable(GroupRig.A, "pricing").getMetadata().getResourceVersion())
                .isEqualTo(version);
    }

    @Test
    void oneRejectedMemberKeepsAllOthersUnchanged() {
        rig.edit(GroupRig.B, "cart", app -> app.editSpec().withPaused(true).endSpec());

        ReleaseResult result = rig.end(rig.start(group.spec()));

        assertThat(result.outcome()).isEqualTo(Outcome.REFUSED);
        assertThat(result.reason()).startsWith("cart: ").contains("paused");
        assertThat(rig.hasLogged("locking")).isFalse();
    }

    @ParameterizedTest
    @EnumSource(IfBusy.class)
    void aFinishedMemberCannotBeReleasedUntilTheGroupEnds(IfBusy ifBusy) {
        GroupRig.Waiting waiting =
                group.untilCheck(new ControllerProcess(), group.spec(), batch -> GroupRig.stage(batch) == 2);
        ReleaseSpec other =
                rig.specs("inventory", Rig.rest()).image("inventory:v3").build();

        ReleaseResult result = rig.end(rig.createEngine(new ControllerProcess()).start(other, rig, ifBusy));

        assertThat(result.outcome()).isEqualTo(Outcome.REFUSED);
        assertThat(result.reason())
                .contains("member of the release group " + waiting.release().id());
        waiting.verdict().complete(new ReleaseHooks.Verdict.Passed());
        assertThat(rig.end(waiting.release()).outcome()).isEqualTo(Outcome.RELEASED);
    }

    @Test
    void ofTwoOverlappingGroupsOneWinsAndTheOtherChangesNothing() {
        group.stopOrderChecks();
        ReleaseSpec other = ReleaseSpec.group(
                "other",
                group.clusters,
                Stream.of("pricing", "cart")
                        .map(app -> List.of(
                                rig.specs(app, Rig.rest()).image(app + ":v2").build()))
                        .toList());

        List<Release> both = Stream.of(group.spec(), other)
                .map(spec -> rig.start(new ControllerProcess(), spec))
                .toList();

        assertThat(both.stream().map(each -> rig.end(each).outcome()))
                .as(rig::tail)
                .containsExactlyInAnyOrder(Outcome.RELEASED, Outcome.REFUSED);
        assertThat(group.isAnyLocked()).isFalse();
    }

    @Test
    void theStatusOfAFinishedMemberSaysThatItWaitsForTheGroup() {
        group.untilCheck(new ControllerProcess(), group.spec(), batch -> GroupRig.stage(batch) == 2);

        FleetWatch watch = new FleetWatch(rig.fleet(new ControllerProcess()), Optional.empty(), rig.time);
        CompletableFuture<List<ClusterReading>> readings = watch.once();
        rig.until(readings::isDone);

        assertThat(ReleaseOverview.of(readings.join(), rig.time.now()))
                .map(each -> each.waiting().text())
                .filteredOn(text -> text.contains("locked until the group ends"))
                .hasSize(2);
    }

    @Test
    void theHistoryShowsOneRelease() {
        ReleaseResult result = rig.end(rig.start(group.spec()));

        CompletableFuture<ReleaseHistory> history =
                ReleaseHistory.of(rig.fleet(new ControllerProcess()), Optional.empty());
        rig.until(history::isDone);

        assertThat(history.join().releases()).singleElement().satisfies(release -> {
            assertThat(release.release()).isEqualTo(result.release());
            assertThat(release.workloads()).containsExactly("inventory", "pricing", "cart");
        });
    }
}
