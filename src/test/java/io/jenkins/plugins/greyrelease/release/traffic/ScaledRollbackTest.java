package io.jenkins.plugins.greyrelease.release.traffic;

import static org.assertj.core.api.Assertions.assertThat;

import io.jenkins.plugins.greyrelease.release.Release;
import io.jenkins.plugins.greyrelease.release.ReleaseResult;
import io.jenkins.plugins.greyrelease.release.Rig;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests a rollback of an app that has just been scaled up, so that most of its old pods are still starting. */
class ScaledRollbackTest {

    @Test
    void neverRaisesTheShareOfTheNewVersion() {
        TrafficRig shop = new TrafficRig();
        Rig rig = shop.rig;
        shop.route("cart", TrafficRig.rule("/", "cart"));
        Release release = shop.untilCheck(TrafficRig.weights()).release();
        Set<Integer> weights = new HashSet<>();

        rig.edit(TrafficRig.CLUSTER, "cart", cart -> cart.editSpec()
                .withReplicas(12)
                .endSpec());
        release.command(Release.Command.ROLL_BACK_NOW, "alice");
        rig.until(() -> {
            shop.backends("cart", 0).stream()
                    .filter(each -> each.startsWith("cart-canary"))
                    .forEach(each -> weights.add(Integer.valueOf(each.split("=")[1])));
            return release.result().isDone();
        });

        assertThat(release.result().join().outcome()).isEqualTo(ReleaseResult.Outcome.ROLLED_BACK);
        assertThat(weights).contains(100, 0).allMatch(weight -> weight <= 100);
    }
}
