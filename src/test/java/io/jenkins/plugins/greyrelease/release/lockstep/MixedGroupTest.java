package io.jenkins.plugins.greyrelease.release.lockstep;

import static io.jenkins.plugins.greyrelease.release.lockstep.ManifestsRig.A;
import static io.jenkins.plugins.greyrelease.release.lockstep.ManifestsRig.B;
import static org.assertj.core.api.Assertions.assertThat;

import io.jenkins.plugins.greyrelease.deploy.DeployTool;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.manifest.WorkloadKind;
import io.jenkins.plugins.greyrelease.plan.BatchSize;
import io.jenkins.plugins.greyrelease.release.Release;
import io.jenkins.plugins.greyrelease.release.ReleaseHooks.Verdict;
import io.jenkins.plugins.greyrelease.release.ReleaseResult;
import io.jenkins.plugins.greyrelease.release.ReleaseResult.Outcome;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec;
import io.jenkins.plugins.greyrelease.release.Rig;
import io.jenkins.plugins.greyrelease.release.Specs;
import io.jenkins.plugins.greyrelease.release.WorkloadPolicy;
import io.jenkins.plugins.greyrelease.release.fleet.GroupRig;
import io.jenkins.plugins.greyrelease.release.workload.inplace.InPlaceRig;
import io.jenkins.plugins.greyrelease.simulator.fault.ControllerProcess;
import io.jenkins.plugins.greyrelease.simulator.fault.ControllerProcess.CrashPoint;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests release groups whose first stage has a chart or a directory of manifests, and a StatefulSet or a DaemonSet. To
 * run other seeds, set {@code grey.mixedGroupSeeds}.
 */
class MixedGroupTest {
    private HeldRig held;
    private Rig rig;
    private ReleaseSpec group;
    private Map<String, String> before;

    private void install(long seed, boolean usesHelm, WorkloadKind kind) {
        held = new HeldRig(seed, usesHelm ? DeployTool.Type.HELM : DeployTool.Type.DEPLOY, A, B);
        rig = held.rig;
        for (String cluster : List.of(A, B)) {
            held.shop.create(
                    cluster,
                    InPlaceRig.yaml(kind, "db", "v1", kind == WorkloadKind.STATEFUL_SET ? "replicas: 2," : ""));
        }
        if (usesHelm) {
            held.install();
        } else {
            held.shop.install();
        }
        before = held.shop.state(A);
        held.toVersion2();
        List<Specs> first = List.of(
                usesHelm ? held.specs() : held.shop.specs(false),
                member("db").workload(new WorkloadPolicy(kind, List.of(), Optional.empty(), true)));
        group = ReleaseSpec.group(
                "checkout",
                List.of(A, B),
                List.of(
                        first.stream().map(Specs::build).toList(),
                        List.of(member("neighbour").build())));
    }

    private Specs member(String app) {
        return rig.specs(app, Rig.pods(1), new BatchSize.Percent(50), Rig.rest())
                .image(app + ":v2");
    }

    private void failInLastStage(Runnable action) {
        rig.judge = batch -> {
            boolean fails = GroupRig.stage(batch) == 2
                    && batch.places().get(0).cluster().equals(B);
            if (fails) {
                action.run();
            }
            return CompletableFuture.completedFuture(fails ? new Verdict.Rejected("errors") : new Verdict.Passed());
        };
    }

    private void assertPods(String version) {
        for (String cluster : List.of(A, B)) {
            assertThat(rig.servers.get(cluster).list(Kind.POD, Rig.NS, null))
                    .as(rig::tail)
                    .extracting(pod -> pod.getSpec().getContainers().get(0).getImage())
                    .containsOnly("cart:" + version, "worker:" + version, "db:" + version, "neighbour:" + version);
        }
    }

    @Test
    void finishedChartRollsItsPodsBackWithoutAnAgent() {
        install(1, true, WorkloadKind.STATEFUL_SET);
        failInLastStage(() -> held.hasAgent = false);

        ReleaseResult result = rig.end(rig.start(group));
        rig.settled();

        assertThat(result.outcome()).as(rig::tail).isEqualTo(Outcome.ROLLED_BACK);
        assertThat(result.reason()).contains("cluster " + A + " is still open", "helm rollback cart 1");
        assertPods("v1");
    }

    static LongStream seeds() {
        return LongStream.range(0, Long.getLong("grey.mixedGroupSeeds", 16));
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void killedGroupEndsAllNewOrAllOld(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        boolean usesHelm = random.nextBoolean();
        boolean fails = random.nextInt(3) > 0;
        install(seed, usesHelm, random.nextBoolean() ? WorkloadKind.STATEFUL_SET : WorkloadKind.DAEMON_SET);
        if (fails) {
            failInLastStage(() -> {});
        }
        ControllerProcess killed = new ControllerProcess();
        killed.dieAt(
                call -> call.write() && !call.kind().equals(Kind.LEASE),
                1 + random.nextInt(fails ? 400 : 240),
                CrashPoint.values()[random.nextInt(2)]);

        Release first = rig.start(killed, group);
        rig.until(() -> first.result().isDone() || !killed.alive());
        rig.time.advance(Duration.ofSeconds(1 + random.nextInt(60)));
        ReleaseResult result = rig.end(killed.alive() ? first : rig.start(new ControllerProcess(), group));
        rig.settled();

        assertThat(result.outcome()).as(rig::tail).isEqualTo(fails ? Outcome.ROLLED_BACK : Outcome.RELEASED);
        assertPods(fails ? "v1" : "v2");
        if (usesHelm) {
            // The pods do not wait for a 'helm rollback' that a kill has interrupted. The result names that command.
            result.clusters().stream()
                    .filter(each -> killed.alive() || !each.open())
                    .forEach(each -> held.assertEqualsHelm(each.cluster(), killed.alive()));
        } else if (fails) {
            assertThat(held.shop.state(A)).as(rig::tail).isEqualTo(before);
        }
    }
}
