package io.jenkins.plugins.greyrelease.release.freeze;

import static org.assertj.core.api.Assertions.assertThat;

import io.jenkins.plugins.greyrelease.release.Release;
import io.jenkins.plugins.greyrelease.release.Release.Command;
import io.jenkins.plugins.greyrelease.release.ReleaseHooks;
import io.jenkins.plugins.greyrelease.release.ReleaseResult;
import io.jenkins.plugins.greyrelease.release.ReleaseResult.Outcome;
import io.jenkins.plugins.greyrelease.release.Rig;
import io.jenkins.plugins.greyrelease.release.fleet.GroupRig;
import io.jenkins.plugins.greyrelease.simulator.fault.ControllerProcess;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests release groups in frozen clusters. */
class FrozenGroupTest {
    private final GroupRig group = GroupRig.checkout();
    private final Rig rig = group.rig;
    private final Freezes freezes = new Freezes(rig);

    @Test
    void groupStartsOnlyIfEveryMemberHasAnOverride() {
        freezes.set(GroupRig.B);
        List.of("inventory", "pricing").forEach(app -> freezes.override(GroupRig.B, app, Duration.ofHours(1)));

        ReleaseResult result = rig.end(rig.start(group.spec()));

        assertThat(result.outcome()).isEqualTo(Outcome.REFUSED);
        assertThat(result.reason()).startsWith("cart: ").contains("Black Friday");
        assertThat(rig.hasLogged("locking")).isFalse();

        freezes.override(GroupRig.B, "cart", Duration.ofHours(1));
        assertThat(rig.end(rig.start(group.spec())).outcome()).isEqualTo(Outcome.RELEASED);
    }

    @ParameterizedTest
    @EnumSource(names = {"PROMOTE_NOW", "NEXT"})
    void groupWaitsAndCannotBePushedForward(Command command) {
        GroupRig.Waiting waiting = group.untilCheck(new ControllerProcess(), group.spec(), batch -> true);
        freezes.set(GroupRig.A);
        freezes.override(GroupRig.A, "inventory", Duration.ofSeconds(30));

        CompletableFuture<String> answer = waiting.release().command(command, "alice");
        rig.until(answer::isDone);
        assertThat(answer.exceptionally(Throwable::getMessage).join()).contains("cannot ", "Black Friday");

        rig.time.advance(Duration.ofMinutes(1));
        waiting.verdict().complete(new ReleaseHooks.Verdict.Passed());
        rig.time.advance(Duration.ofMinutes(30));
        assertThat(rig.pods(GroupRig.A, "inventory:v2")).isEqualTo(1);

        freezes.lift(GroupRig.A);
        assertThat(rig.end(waiting.release()).outcome()).isEqualTo(Outcome.RELEASED);
        group.assertAll("v2");
    }

    @ParameterizedTest(name = "frozen after {0} s")
    @ValueSource(ints = {1, 15, 30, 45, 52, 60, 68, 75, 82, 90, 105, 120, 150, 180})
    void freezeNeverBlocksTheRollbackOfALane(int seconds) {
        group.withLane().watchLane();
        Release release = rig.start(group.spec());
        rig.time.advance(Duration.ofSeconds(seconds));
        group.clusters.forEach(freezes::set);
        rig.time.advance(Duration.ofMinutes(5));

        release.command(Command.ROLL_BACK_NOW, "alice");

        assertThat(rig.end(release).outcome()).as(rig::tail).isEqualTo(Outcome.ROLLED_BACK);
        group.assertAll("v1");
    }
}
