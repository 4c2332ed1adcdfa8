package io.jenkins.plugins.greyrelease.release.traffic;

import static org.assertj.core.api.Assertions.assertThat;

import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.release.Release;
import io.jenkins.plugins.greyrelease.release.ReleaseResult;
import io.jenkins.plugins.greyrelease.release.Rig;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Tests a rollback that starts after the old version was scaled down, but before its pods were deleted. */
class SlowControllerRollbackTest {

    @Test
    void sendsNoRequestsToAPodThatIsAboutToBeDeleted() {
        TrafficRig shop = new TrafficRig();
        Rig rig = shop.rig;
        shop.route("cart", TrafficRig.rule("/", "cart"));
        shop.server.caches().lag(Kind.DEPLOYMENT, () -> Duration.ofSeconds(1));
        Release release = rig.start(shop.spec("cart", TrafficRig.weights()));
        rig.until(() -> rig.stable(TrafficRig.CLUSTER, "cart").getSpec().getReplicas() == 0);
        rig.time.advance(Duration.ofMillis(50));

        release.command(Release.Command.ROLL_BACK_NOW, "alice");

        assertThat(rig.end(release).outcome()).as(rig::tail).isEqualTo(ReleaseResult.Outcome.ROLLED_BACK);
        rig.assertClean(TrafficRig.CLUSTER, "cart", "cart:v1", 2);
    }
}
