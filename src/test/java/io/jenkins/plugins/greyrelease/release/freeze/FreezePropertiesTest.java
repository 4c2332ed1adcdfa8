package io.jenkins.plugins.greyrelease.release.freeze;

import static org.assertj.core.api.Assertions.assertThat;

import io.jenkins.plugins.greyrelease.hpa.AutoscalerFreeze;
import io.jenkins.plugins.greyrelease.hpa.HpaSamples;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.manifest.WorkloadKind;
import io.jenkins.plugins.greyrelease.plan.Spread;
import io.jenkins.plugins.greyrelease.release.ReleaseHooks.Verdict;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec.Capacity;
import io.jenkins.plugins.greyrelease.release.Rig;
import io.jenkins.plugins.greyrelease.release.Specs;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import io.jenkins.plugins.greyrelease.release.workload.inplace.InPlaceRig;
import io.jenkins.plugins.greyrelease.simulator.controllers.hpa.LoadModel;
import io.jenkins.plugins.greyrelease.simulator.controllers.hpa.LoadTrace;
import java.time.Duration;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks the invariants of freezes in random releases of one workload. */
class FreezePropertiesTest {
    private static final String[] CLUSTERS = {"gd9-a", "nh-a"};

    static LongStream seeds() {
        return RandomFreezes.seeds(40);
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void deploymentsWaitInFrozenClusters(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        Rig rig = new Rig(seed, CLUSTERS).app("cart", 6);
        boolean isAutoscaled = random.nextInt(4) > 0;
        for (String cluster : isAutoscaled ? CLUSTERS : new String[0]) {
            rig.servers.get(cluster).create(Rig.OWNER, Kind.HPA, HpaSamples.averageValue("cart", 4, 40));
            rig.clusters
                    .get(cluster)
                    .controllers()
                    .load()
                    .put(Rig.NS, "cart", LoadModel.Load.cpu(LoadTrace.constant(570)));
        }
        rig.settled();
        slowChecks(rig, random.split());
        Specs specs = rig.specs("cart", Rig.pods(1), Rig.pods(2), Rig.rest())
                .capacity(random.nextBoolean() ? Capacity.REPLACE : Capacity.SURGE)
                .soak(Duration.ofSeconds(random.nextBoolean() ? 0 : 20));

        String version = RandomFreezes.run(rig, spread(specs, random).build(), random);

        for (String cluster : CLUSTERS) {
            rig.assertClean(
                    cluster,
                    "cart",
                    "cart:" + version,
                    isAutoscaled ? Workloads.replicas(rig.stable(cluster, "cart")) : 6);
            assertThat(rig.servers.get(cluster).list(Kind.HPA, Rig.NS, null))
                    .allMatch(hpa -> AutoscalerFreeze.frozenBy(hpa).isEmpty());
        }
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void statefulSetsAndDaemonSetsWaitInFrozenClusters(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        boolean isStateful = random.nextBoolean();
        InPlaceRig set = new InPlaceRig(
                        seed, isStateful ? WorkloadKind.STATEFUL_SET : WorkloadKind.DAEMON_SET, 4, CLUSTERS)
                .install(isStateful ? "replicas: 4," : "", 1);
        slowChecks(set.rig, random.split());

        String version = RandomFreezes.run(
                set.rig,
                spread(set.specs(Rig.pods(1), Rig.pods(1), Rig.rest()), random).build(),
                random);

        for (String cluster : CLUSTERS) {
            set.assertRuns(cluster, version);
        }
    }

    private static Specs spread(Specs specs, SplittableRandom random) {
        Spread spread = Spread.values()[random.nextInt(Spread.values().length)];
        return specs.spread(spread).maxParallel(spread == Spread.SEQUENCE ? random.nextInt(1, 3) : 1);
    }

    private static void slowChecks(Rig rig, SplittableRandom random) {
        rig.judge = batch -> {
            CompletableFuture<Verdict> verdict = new CompletableFuture<>();
            rig.time.after(Duration.ofSeconds(random.nextInt(20)), () -> verdict.complete(new Verdict.Passed()));
            return verdict;
        };
    }
}
