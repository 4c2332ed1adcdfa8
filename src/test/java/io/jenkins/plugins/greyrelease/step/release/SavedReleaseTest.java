package io.jenkins.plugins.greyrelease.step.release;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.jenkins.plugins.greyrelease.extension.Extensions;
import io.jenkins.plugins.greyrelease.image.Registries;
import io.jenkins.plugins.greyrelease.plan.Plan;
import io.jenkins.plugins.greyrelease.plan.PlanJson;
import io.jenkins.plugins.greyrelease.release.BatchReport;
import io.jenkins.plugins.greyrelease.release.ReleaseEvent;
import io.jenkins.plugins.greyrelease.release.ReleaseHooks;
import io.jenkins.plugins.greyrelease.release.ReleaseHooks.Verdict;
import io.jenkins.plugins.greyrelease.release.ReleaseResult;
import io.jenkins.plugins.greyrelease.release.ReleaseResult.Outcome;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec;
import io.jenkins.plugins.greyrelease.release.Releases.IfBusy;
import io.jenkins.plugins.greyrelease.release.Rig;
import io.jenkins.plugins.greyrelease.release.RunningVersion;
import io.jenkins.plugins.greyrelease.release.fleet.ReleaseForecast;
import io.jenkins.plugins.greyrelease.release.traffic.TrafficRig;
import io.jenkins.plugins.greyrelease.simulator.fault.ControllerProcess;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Checks that a release either follows its reviewed plan exactly or is rejected. */
class SavedReleaseTest {
    private final Rig rig = new Rig(33, "gd9-a", "gd9-b").app("cart", 3).settled();
    private final ReleaseSpec spec = rig.specs("cart", Rig.pods(1), Rig.rest()).build();
    private SavedRelease saved;

    @BeforeEach
    void plan() {
        Map<String, Object> arguments = Map.of("app", "cart", "namespace", Rig.NS, "batches", "1, rest", "image", "x");
        saved = SavedRelease.read(
                "plan.json",
                SavedRelease.of("canaryBatch", arguments, spec, forecast(rig, spec))
                        .write());
    }

    private ReleaseResult released() {
        ReleaseHooks hooks = new ReleaseHooks() {
            @Override
            public CompletableFuture<Verdict> check(BatchReport batch) {
                return rig.check(batch);
            }

            @Override
            public void event(ReleaseEvent event) {
                rig.event(event);
            }

            @Override
            public List<String> objections(Plan plan, Map<String, RunningVersion> running) {
                return saved.differences(plan, running);
            }
        };
        return rig.end(rig.createEngine(new ControllerProcess()).start(spec, hooks, IfBusy.REFUSE));
    }

    @Test
    void savedPlanIsReleasedIfClustersAreUnchanged() {
        assertThat(saved.arguments()).containsEntry("image", "cart:v2").containsEntry("clusters", spec.clusters());
        assertThat(released().outcome()).isEqualTo(Outcome.RELEASED);
    }

    @Test
    void savedPlanIsRejectedWithAllDifferences() {
        rig.edit("gd9-a", "cart", stable -> stable.editSpec().withReplicas(4).endSpec());
        rig.setImage("gd9-b", "cart", "cart:hotfix");
        rig.settled();
        ReleaseResult result = released();
        assertThat(result.outcome()).isEqualTo(Outcome.REFUSED);
        assertThat(result.reason())
                .isEqualTo("gd9-a: the desired number of pods has changed from 3 to 4; gd9-b:"
                        + " the running image has changed from cart:v1 to cart:hotfix");
        assertThat(rig.hasLogged("WROTE")).isFalse();
    }

    @Test
    void savedPlanListsRoutesAndDetectsRouteChanges() {
        TrafficRig shop = new TrafficRig();
        shop.route("cart", TrafficRig.rule("/", "cart"));
        ReleaseSpec traffic = shop.spec("cart", TrafficRig.weights());
        ReleaseForecast planned = forecast(shop.rig, traffic);
        SavedRelease file = SavedRelease.read(
                "plan.json",
                SavedRelease.of("canaryBatch", Map.of(), traffic, planned).write());

        shop.route("partners", TrafficRig.rule("/partners", "cart"));
        ReleaseForecast now = forecast(shop.rig, traffic);

        assertThat(planned.remarks())
                .contains("traffic: weights 10 %, 100 %", "gd9-a: the release modifies HTTPRoute/cart");
        assertThat(file.differences(now.plan().orElseThrow(), now.running()))
                .containsExactly("gd9-a: the release would change the routes HTTPRoute/cart,"
                        + " HTTPRoute/partners, but the saved plan lists HTTPRoute/cart");
        SavedRelease format2 =
                SavedRelease.read("plan.json", file.write().replaceFirst(",\\s*\"routes\" : \\[.*]", ""));
        assertThat(format2.differences(now.plan().orElseThrow(), now.running())).isEmpty();
    }

    static ReleaseForecast forecast(Rig rig, ReleaseSpec spec) {
        CompletableFuture<ReleaseForecast> forecast = ReleaseForecast.of(
                ReleaseForecast.context(
                        rig.fleet(new ControllerProcess()), Registries.NONE, rig.time, rig.ids(), Extensions.INCLUDED),
                spec);
        rig.until(forecast::isDone);
        return forecast.join();
    }

    @Test
    void planFileWithoutReleaseIsRejected() {
        assertThatThrownBy(() -> SavedRelease.read("batches.json", PlanJson.write(saved.plan())))
                .hasMessageContaining("lists the batches, but not the parameters of the release");
    }
}
