package io.jenkins.plugins.greyrelease.release.lockstep;

import static io.jenkins.plugins.greyrelease.release.lockstep.ManifestsRig.A;
import static io.jenkins.plugins.greyrelease.release.lockstep.ManifestsRig.B;
import static io.jenkins.plugins.greyrelease.release.lockstep.ManifestsRig.deployment;
import static org.assertj.core.api.Assertions.assertThat;

import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.manifest.WorkloadFields;
import io.jenkins.plugins.greyrelease.release.BatchReport;
import io.jenkins.plugins.greyrelease.release.Release;
import io.jenkins.plugins.greyrelease.release.ReleaseHooks.Verdict;
import io.jenkins.plugins.greyrelease.release.ReleaseResult;
import io.jenkins.plugins.greyrelease.release.ReleaseResult.Outcome;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec;
import io.jenkins.plugins.greyrelease.release.Rig;
import io.jenkins.plugins.greyrelease.release.Specs;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import io.jenkins.plugins.greyrelease.simulator.fault.ControllerProcess;
import io.jenkins.plugins.greyrelease.simulator.fault.ControllerProcess.CrashPoint;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Installs an app in random subsets of the clusters, with failing checks, crashes and delayed writes. These must hold:
 *
 * <ul>
 *   <li>The app never has more pods than the checked batches allow.
 *   <li>A release succeeds only if the last batch has passed its check in every cluster.
 *   <li>A rollback deletes nothing of an installation, and leaves no pod of the app that has not passed its checks.
 *   <li>Running the release again after a rollback installs the app.
 * </ul>
 */
class FirstInstallTest {
    static LongStream seeds() {
        long first = Long.getLong("grey.firstManifestSeed", 0);
        return LongStream.range(first, first + Long.getLong("grey.manifestSeeds", 40));
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void anInstallationIsEitherCheckedOrHasNoPods(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        Set<String> existing = random.nextBoolean() ? Set.of() : Set.of(random.nextBoolean() ? A : B);
        ManifestsRig shop =
                new ManifestsRig(seed, A, B).installIn(existing).put(deployment("cart", 4, "v2", "settings-1"));
        Rig rig = shop.rig;
        boolean fails = random.nextBoolean();
        shop.failCheck(random.nextBoolean() ? A : B, fails ? 1 + random.nextInt(3) : Integer.MAX_VALUE);
        Set<String> passed = watchChecks(shop);

        ReleaseResult result = runWithCrash(shop, random);

        assertThat(result.outcome()).as(rig::tail).isEqualTo(fails ? Outcome.ROLLED_BACK : Outcome.RELEASED);
        for (String cluster : List.of(A, B)) {
            if (fails && existing.contains(cluster)) {
                rig.assertClean(cluster, "cart", "cart:v1", 4);
            } else {
                assertThat(fails || passed.contains(cluster)).as(rig::tail).isTrue();
                assertThat(rig.pods(cluster, "cart:v2"))
                        .as(rig::tail)
                        .isIn(passed.contains(cluster) ? List.of(0L, 4L) : List.of(0L));
            }
        }
        assertThat(shop.written).noneMatch(each -> each.contains("neighbour"));

        rig.judge = batch -> CompletableFuture.completedFuture(new Verdict.Passed());
        shop.put(deployment("cart", 4, random.nextBoolean() ? "v2" : "v3", "settings-1"));
        assertThat(shop.run(shop.specs(false, true)).outcome()).as(rig::tail).isEqualTo(Outcome.RELEASED);
        assertThat(shop.release().reason()).as(rig::tail).contains("nothing to release");
        List.of(A, B).forEach(cluster -> assertThat(WorkloadFields.readyReplicas(rig.stable(cluster, "cart")))
                .isEqualTo(4));
    }

    /** Returns the clusters whose last batch has passed. A check fails if it does not find the pods of its batch. */
    private static Set<String> watchChecks(ManifestsRig shop) {
        Set<String> passed = new TreeSet<>();
        Function<BatchReport, CompletableFuture<Verdict>> judge = shop.rig.judge;
        shop.rig.judge = batch -> {
            BatchReport.ClusterEntry place = batch.places().get(0);
            shop.rig.servers.get(place.cluster()).list(Kind.POD, Rig.NS, null).stream()
                    .filter(pod -> place.selector()
                            .equals("app=cart,pod-template-hash=" + Workloads.label(pod, "pod-template-hash")))
                    .findAny()
                    .orElseThrow();
            assertThat(shop.rig.pods(place.cluster(), "cart:v2")).isEqualTo(place.canaryPods());
            return judge.apply(batch).thenApply(verdict -> {
                if (verdict.good() && batch.batch() == batch.batches()) {
                    passed.add(place.cluster());
                }
                return verdict;
            });
        };
        return passed;
    }

    private static ReleaseResult runWithCrash(ManifestsRig shop, SplittableRandom random) {
        Rig rig = shop.rig;
        ReleaseSpec spec = shop.specs(false, true).build();
        ControllerProcess process = new ControllerProcess();
        CrashPoint moment = random.nextBoolean() ? CrashPoint.BEFORE : CrashPoint.AFTER;
        process.dieAt(call -> call.write() && !call.kind().equals(Kind.LEASE), 1 + random.nextInt(50), moment);
        Release first = rig.start(process, spec);
        rig.until(() -> first.result().isDone() || !process.alive());
        ReleaseResult result = rig.end(process.alive() ? first : rig.rerun(spec));
        if (!process.alive() && moment == CrashPoint.BEFORE) {
            rig.until(process.deliverLate()::isDone);
        }
        rig.settled();
        return result;
    }

    @Test
    void aRollbackKeepsAndListsTheInstallation() {
        ManifestsRig shop = new ManifestsRig(1, A, B).installIn(Set.of());
        shop.failCheck(B, 2);

        ReleaseResult result = shop.run(shop.specs(false, true));

        assertThat(result.clusters())
                .extracting(each -> each.cluster() + " " + each.ended() + " " + each.pods() + " " + each.reason())
                .containsExactly(
                        "gd9-a NEW 4 a first installation is not rolled back", "nh-a OLD 0 the app is not installed");
        assertThat(shop.state(B).keySet())
                .isEqualTo(shop.state(A).keySet())
                .contains("deployment/worker", "service/cart");
        assertThat(shop.rig.hasLogged("deployment/worker (part of a first installation)"))
                .as(shop.rig::tail)
                .isTrue();
        assertThat(shop.release().reason()).contains("the first installation of cart did not complete");
    }

    @ParameterizedTest
    @ValueSource(strings = {"v0", "v1"})
    void aRollbackReturnsToTheInstalledVersionAfterAFailedAttempt(String failedVersion) {
        ManifestsRig shop = new ManifestsRig(1, A).installIn(Set.of());
        shop.failCheck(A, 1);
        shop.run(shop.put(deployment("cart", 4, failedVersion, "settings-1")).specs(false, true));
        shop.failCheck(A, Integer.MAX_VALUE);
        shop.run(shop.put(deployment("cart", 4, "v1", "settings-1")).specs(false, true));
        shop.put(deployment("cart", 4, "v2", "settings-1")).release();
        Specs rollback = shop.rig.specs("cart", Rig.rest()).earlier();

        assertThat(shop.run(rollback).outcome()).as(shop.rig::tail).isEqualTo(Outcome.RELEASED);
        assertThat(shop.rig.pods(A, "cart:v1")).isEqualTo(4);
        assertThat(shop.run(rollback).outcome()).as(shop.rig::tail).isEqualTo(Outcome.REFUSED);
    }

    @Test
    void manifestsAreInstalledInThePlannedBatches() {
        ManifestsRig shop = new ManifestsRig(1, A).installIn(Set.of()).put(deployment("cart", 4, "v2", "settings-1"));
        watchChecks(shop);

        assertThat(shop.run(shop.specs(false, true)).outcome()).isEqualTo(Outcome.RELEASED);
        assertThat(shop.rig.checks)
                .extracting(check -> check.places().get(0).canaryPods())
                .containsExactly(1, 3, 4);
    }

    @Test
    void withoutInstallAMissingAppIsRejected() {
        ManifestsRig shop = new ManifestsRig(1, A).installIn(Set.of());

        assertThat(shop.release().reason())
                .contains("Deployment cart does not exist", "To install the app, set 'install'");
        assertThat(shop.written).isEmpty();
    }

    @Test
    void podsThatDoNotStartFailTheInstallation() {
        ManifestsRig shop = new ManifestsRig(1, A).installIn(Set.of());
        shop.rig.breakImage(A, "cart:v1");

        assertThat(shop.run(shop.specs(false, true)).reason())
                .contains("the pods of cart did not become ready within 10m");
        assertThat(shop.rig.pods(A, "cart:v1")).isZero();
    }
}
