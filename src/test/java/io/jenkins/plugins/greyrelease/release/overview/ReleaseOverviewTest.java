package io.jenkins.plugins.greyrelease.release.overview;

import static org.assertj.core.api.Assertions.assertThat;

import io.jenkins.plugins.greyrelease.approval.VoteSubject;
import io.jenkins.plugins.greyrelease.plan.Spread;
import io.jenkins.plugins.greyrelease.release.Release;
import io.jenkins.plugins.greyrelease.release.ReleaseHooks.Verdict;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec.OnFailure;
import io.jenkins.plugins.greyrelease.release.Releases.IfBusy;
import io.jenkins.plugins.greyrelease.release.Rig;
import io.jenkins.plugins.greyrelease.release.overview.ClusterProgress.Stage;
import io.jenkins.plugins.greyrelease.release.overview.Waiting.Reason;
import io.jenkins.plugins.greyrelease.simulator.controllers.node.ImageBehaviour;
import io.jenkins.plugins.greyrelease.simulator.fault.ControllerProcess;
import io.jenkins.plugins.greyrelease.simulator.fault.Fault;
import io.jenkins.plugins.greyrelease.simulator.fault.FaultEffect;
import io.jenkins.plugins.greyrelease.step.Desk;
import io.jenkins.plugins.greyrelease.step.approval.ApprovalNotes;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests the overview that an observer gets from the clusters alone while another process runs the release. */
class ReleaseOverviewTest {
    /** The maximum age of the overview. */
    private static final Duration SOON = Duration.ofSeconds(2);

    private final Rig rig =
            new Rig(24, "gd9-a", "gd9-b", "nh-a").app("cart", 4).app("pay", 2).settled();
    private final ControllerProcess driver = new ControllerProcess();
    private final FleetWatch watch = new FleetWatch(rig.fleet(new ControllerProcess()), Optional.empty(), rig.time);
    private final CompletableFuture<Verdict> verdict = new CompletableFuture<>();

    @AfterEach
    void close() {
        watch.close();
    }

    private Release begun(String app) {
        rig.judge = batch -> verdict;
        watch.start();
        return rig.rollouts(driver)
                .start(
                        rig.specs(app, Rig.pods(1), Rig.rest())
                                .onFailure(OnFailure.PAUSE)
                                .build(),
                        rig,
                        IfBusy.REFUSE);
    }

    private ReleaseOverview seen() {
        List<ReleaseOverview> all = ReleaseOverview.of(watch.now(), rig.time.now());
        assertThat(all).hasSize(1);
        return all.get(0);
    }

    private void untilCheck() {
        rig.until(() -> !rig.checks.isEmpty());
        rig.time.advance(SOON);
    }

    @Test
    void saysWhatItWaitsForAndSinceWhen() {
        begun("cart");
        rig.untilSaid("BATCH_STARTED gd9-a");
        rig.time.advance(SOON);
        assertThat(seen().waiting().reason()).isEqualTo(Reason.PODS);
        rig.until(() -> !rig.checks.isEmpty());
        Instant begins = rig.time.now();
        rig.time.advance(SOON);

        ReleaseOverview release = seen();
        assertThat(release.waiting())
                .isEqualTo(new Waiting(
                        Reason.CHECK, Optional.of(begins), "gd9-a: check of batch 1 of 2", "check of batch 1 of 2"));
        assertThat(release.from()).containsExactly("cart:v1");
        assertThat(release.to()).containsExactly("cart:v2");
        assertThat(release.origin().orElseThrow().by()).isEqualTo("run shop/cart#7");
        assertThat(release.clusters())
                .extracting(ClusterProgress::stage)
                .containsExactly(Stage.UNDER_WAY, Stage.TO_COME, Stage.TO_COME);
        assertThat(release.clusters().get(0).fresh()).isEqualTo(new ClusterProgress.Pods(1, 1));
    }

    @Test
    void aCheckThatHasPassedIsNotWaitedForWhileTheNextBatchComesUp() {
        begun("cart");
        rig.until(() -> !rig.checks.isEmpty());
        rig.time.advance(Duration.ofMinutes(1));
        verdict.complete(new Verdict.Passed());
        rig.untilSaid("BATCH_STARTED gd9-a batch 2");
        rig.time.advance(SOON);
        assertThat(seen().waiting().reason()).isEqualTo(Reason.PODS);
        assertThat(seen().waiting().text()).isEqualTo("gd9-a: pods of batch 2 of 2");
    }

    @Test
    void aHandOverIsTold() {
        verdict.complete(new Verdict.Passed());
        begun("cart");
        rig.untilSaid("pause cart for the hand-over");
        driver.die(); // Without the kill, the hand-over would end before the next poll.
        rig.time.advance(SOON);
        assertThat(seen().waiting().text()).contains("gd9-a", "hand-over");
    }

    @Test
    void clustersThatAreDoneAreTold() {
        verdict.complete(new Verdict.Passed());
        begun("cart");
        rig.untilSaid("BATCH_STARTED gd9-b");
        rig.time.advance(SOON);
        assertThat(seen().clusters())
                .extracting(ClusterProgress::stage)
                .containsExactly(Stage.NEW, Stage.UNDER_WAY, Stage.TO_COME);
    }

    @Test
    void namesThoseWhoseVoteIsMissing() {
        Release release = begun("cart");
        untilCheck();
        Desk desk = new Desk(rig.time);
        desk.ballot = new VoteSubject(release.id(), "cart", "plan", "cart:v2", "1/2", "gd9-a");
        desk.onKept = (record, news) -> release.approval(ApprovalNotes.note(record, news));
        desk.run(Map.of("message", "Go on?", "approvers", "shop-leads")).start();
        rig.time.advance(SOON);
        assertThat(seen().waiting().text()).isEqualTo("gd9-a: vote of shop-leads on batch 1 of 2");
        assertThat(seen().waiting().reason()).isEqualTo(Reason.VOTE);
    }

    @Test
    void showsAnEditByHandAlsoIfNobodyDrives() {
        begun("cart");
        untilCheck();
        driver.die();
        rig.setImage("gd9-a", "cart", "cart:hotfix");
        rig.time.advance(SOON);
        assertThat(seen().waiting().reason()).isEqualTo(Reason.DECISION);
        assertThat(seen().waiting().text())
                .contains("gd9-a: somebody changed the image of deployment/cart to cart:hotfix");
    }

    @Test
    void aDriverThatIsKilledIsQuietAndThenDead() {
        begun("cart");
        untilCheck();
        assertThat(seen().driver().state(rig.time.now())).isEqualTo(Driver.State.ALIVE);
        driver.die();
        rig.time.advance(Duration.ofSeconds(13));
        assertThat(seen().driver().state(rig.time.now())).isEqualTo(Driver.State.QUIET);
        rig.time.advance(Duration.ofSeconds(18));
        assertThat(seen().driver().state(rig.time.now())).isEqualTo(Driver.State.DEAD);
        assertThat(seen().waiting().reason()).isEqualTo(Reason.DRIVER);
        assertThat(seen().waiting().text()).isEqualTo("nobody drives it: test has died");
    }

    @Test
    void aPauseWhoseProcessHasEndedIsNoAccident() {
        Release release = begun("cart");
        untilCheck();
        release.command(Release.Command.PAUSE, "alice");
        rig.time.advance(SOON);
        release.detach();
        rig.time.advance(SOON);
        assertThat(seen().waiting().reason()).isEqualTo(Reason.DRIVER);
        assertThat(seen().waiting().text()).isEqualTo("nobody drives it: paused by alice");
        assertThat(seen().waiting().since()).isPresent();
    }

    @Test
    void whoeverGoesOnWithItDoesNotHideWhoBeganIt() {
        begun("cart");
        untilCheck();
        driver.die();
        rig.time.advance(Duration.ofMinutes(1));
        verdict.complete(new Verdict.Passed());
        rig.rollouts(new ControllerProcess())
                .start(
                        rig.specs("cart", Rig.pods(1), Rig.rest())
                                .onFailure(OnFailure.PAUSE)
                                .build(),
                        rig,
                        IfBusy.REFUSE);
        rig.untilSaid("BATCH_STARTED gd9-b");
        rig.time.advance(SOON);
        assertThat(seen().origin().orElseThrow().by()).isEqualTo("run shop/cart#7");
    }

    @Test
    void clustersThatWereNotReadAreNotSaidToWait() {
        begun("cart");
        untilCheck();
        ReleaseOverview release =
                ReleaseOverview.of(watch.now().subList(0, 1), rig.time.now()).get(0);
        assertThat(release.clusters())
                .extracting(ClusterProgress::stage)
                .containsExactly(Stage.UNDER_WAY, Stage.UNSEEN, Stage.UNSEEN);
    }

    @Test
    void nothingIsSaidOfAClusterThatDoesNotAnswer() {
        begun("cart");
        untilCheck();
        rig.ports.get("gd9-b").down();
        try (FleetWatch late = new FleetWatch(rig.fleet(new ControllerProcess()), Optional.empty(), rig.time)) {
            CompletableFuture<List<ClusterReading>> once = late.once();
            rig.until(once::isDone);
            assertThat(ReleaseOverview.of(once.join(), rig.time.now()).get(0).clusters())
                    .extracting(ClusterProgress::stage)
                    .containsExactly(Stage.UNDER_WAY, Stage.UNSEEN, Stage.TO_COME);
        }
    }

    /** The check of a batch that several clusters share starts when the last of them has its pods. */
    @Test
    void aSharedBatchWaitsForThePodsOfTheSlowestCluster() {
        rig.images.get("nh-a").set("cart:v2", ImageBehaviour.NORMAL.neverReady());
        rig.judge = batch -> verdict;
        watch.start();
        rig.rollouts(driver)
                .start(rig.specs("cart", Rig.rest()).spread(Spread.EVEN).build(), rig, IfBusy.REFUSE);
        rig.untilSaid("BATCH_REACHED gd9-b");
        rig.time.advance(Duration.ofSeconds(20));
        assertThat(seen().waiting().text()).isEqualTo("nh-a: pods of batch 1 of 1");

        rig.ports.get("nh-a").down();
        try (FleetWatch late = new FleetWatch(rig.fleet(new ControllerProcess()), Optional.empty(), rig.time)) {
            CompletableFuture<List<ClusterReading>> once = late.once();
            rig.until(once::isDone);
            assertThat(ReleaseOverview.of(once.join(), rig.time.now())
                            .get(0)
                            .waiting()
                            .text())
                    .isEqualTo("nh-a does not answer");
        }
    }

    @Test
    void aClusterThatRefusesAndOneThatIsSilentAreToldWithTheTimeSince() {
        begun("cart");
        untilCheck();
        Instant down = rig.time.now();
        rig.ports.get("gd9-a").down();
        rig.time.advance(SOON);
        ClusterReading refuses = watch.now().get(0);
        assertThat(refuses.silence().orElseThrow().why()).startsWith("list deployments: ");
        assertThat(refuses.silence().orElseThrow().since()).isBetween(down, down.plus(SOON));
        assertThat(seen().waiting().reason()).as("what was known stays").isEqualTo(Reason.CLUSTER);
        rig.ports.get("gd9-a").up();
        rig.time.advance(SOON);
        assertThat(watch.now().get(0).silence()).isEmpty();
        assertThat(seen().waiting().reason()).isEqualTo(Reason.CHECK);

        rig.ports.get("gd9-a").begin(Fault.always(call -> true, new FaultEffect.LoseRequest()));
        rig.time.advance(Duration.ofSeconds(10));
        ClusterReading silent = watch.now().get(0);
        assertThat(silent.silence().orElseThrow().why()).isEmpty();
        assertThat(Duration.between(silent.silence().orElseThrow().since(), rig.time.now()))
                .isBetween(Duration.ofSeconds(8), Duration.ofSeconds(10));
        rig.time.advance(Duration.ofMinutes(1));
        assertThat(seen().driver().state(rig.time.now()))
                .as("nobody knows better")
                .isEqualTo(Driver.State.ALIVE);
        assertThat(seen().waiting().reason()).isEqualTo(Reason.CLUSTER);
    }

    @Test
    void aPauseAndFailingPodsHaveTheirReason() {
        rig.images.get("gd9-a").set("cart:v2", ImageBehaviour.NORMAL.neverReady());
        Release release = begun("cart");
        rig.untilSaid("BATCH_STARTED gd9-a");
        rig.time.advance(Duration.ofSeconds(30));
        assertThat(seen().clusters().get(0).failing())
                .extracting(FailingPod::why)
                .containsExactly("runs, but its readiness probe fails (server)");
        release.command(Release.Command.PAUSE, "alice");
        rig.time.advance(SOON);
        assertThat(seen().waiting().reason()).isEqualTo(Reason.PAUSED);
        assertThat(seen().waiting().text()).isEqualTo("paused by alice");
        assertThat(seen().waiting().since()).isPresent();
    }
}
