package io.jenkins.plugins.greyrelease.release.workload.inplace;

import static io.jenkins.plugins.greyrelease.release.ReleaseResult.Outcome.REFUSED;
import static io.jenkins.plugins.greyrelease.release.ReleaseResult.Outcome.RELEASED;
import static io.jenkins.plugins.greyrelease.release.ReleaseResult.Outcome.ROLLED_BACK;
import static io.jenkins.plugins.greyrelease.release.Rig.pods;
import static io.jenkins.plugins.greyrelease.release.Rig.rest;
import static io.jenkins.plugins.greyrelease.release.workload.inplace.InPlaceRig.A;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.manifest.WorkloadKind;
import io.jenkins.plugins.greyrelease.release.Release;
import io.jenkins.plugins.greyrelease.release.ReleaseResult;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec.OnFailure;
import io.jenkins.plugins.greyrelease.release.Rig;
import io.jenkins.plugins.greyrelease.release.Specs;
import io.jenkins.plugins.greyrelease.release.WorkloadPolicy;
import io.jenkins.plugins.greyrelease.release.snapshot.PodState;
import io.jenkins.plugins.greyrelease.release.state.ReleaseLabels;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import io.jenkins.plugins.greyrelease.simulator.apiserver.ApiServer;
import io.jenkins.plugins.greyrelease.simulator.controllers.node.ImageBehaviour;
import java.time.Duration;
import java.util.ArrayList;
import java.util.IntSummaryStatistics;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class StatefulSetReleaseTest {
    private final InPlaceRig db = new InPlaceRig(1, WorkloadKind.STATEFUL_SET, 6, A);
    private final Rig rig = db.rig;

    @Test
    void replacesPodsFromTheHighestOrdinalAndKeepsTheirVolumes() {
        db.install("replicas: 4, ordinals: {start: 10},", 1);
        List<PersistentVolumeClaim> claims = rig.servers.get(A).list(Kind.PVC, Rig.NS, null);
        List<List<String>> seen = new ArrayList<>();
        db.check(batch -> seen.add(db.places(A, "v2")));

        db.run(db.specs(pods(1), pods(2), rest()), RELEASED);

        assertThat(seen)
                .containsExactly(
                        List.of("db-13"),
                        List.of("db-11", "db-12", "db-13"),
                        List.of("db-10", "db-11", "db-12", "db-13"));
        assertThat(db.replaced).hasSize(4);
        assertThat(rig.servers.get(A).list(Kind.PVC, Rig.NS, null)).hasSize(5).isEqualTo(claims);
        db.assertRuns(A, "v2");
    }

    @Test
    void aPodBelowThePartitionComesBackOld() {
        db.install("replicas: 3,", 1);
        InPlaceRig.Waiting waiting = db.startUntilCheck(db.specs(pods(1), rest()));

        db.kill(A, "db-0");
        rig.time.advance(Duration.ofMinutes(30));

        assertThat(db.places(A, "v1")).containsExactly("db-0", "db-1");
        assertThat(rig.end(waiting.pass()).outcome()).isEqualTo(RELEASED);
        db.assertRuns(A, "v2");
    }

    @Test
    void aScaleUpBeforeTheFirstPodIsReplacedStartsOldPods() {
        db.install("replicas: 2,", 1);
        Release release = rig.start(db.specs(pods(1), rest()).build());
        rig.untilLogged("holding its pods");
        db.edit(A, "{'spec': {'replicas': 5}}");
        db.check(batch -> batch > 1 || db.places(A, "v2").size() == 1);

        assertThat(rig.end(release).outcome()).as(rig::tail).isEqualTo(RELEASED);
        db.assertRuns(A, "v2");
    }

    @ParameterizedTest
    @ValueSource(strings = {"OrderedReady", "Parallel"})
    void rollsBackAPodThatNeverBecomesReady(String policy) {
        db.install("replicas: 3, podManagementPolicy: " + policy + ",", 1);
        rig.breakImage(A, "db:v2");

        ReleaseResult result = db.run(db.specs(pods(1), rest()), ROLLED_BACK);

        assertThat(result.reason()).contains("no progress for 3m", "db-2");
        assertThat(db.replaced).containsExactly("gd9-a db-2 db:v1", "gd9-a db-2 db:v2");
        db.assertRuns(A, "v1");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"", "updateStrategy: {type: RollingUpdate},", "updateStrategy: {rollingUpdate: {partition: 0}},"
            })
    void restoresTheOwnersStrategyAfterTheLastCheckFails(String strategy) {
        db.install("replicas: 3," + strategy, 1);
        db.check(batch -> batch < 2);

        db.run(db.specs(pods(1), rest()), ROLLED_BACK);

        assertThat(db.replaced).hasSize(6);
        db.assertRuns(A, "v1");
    }

    @Test
    void aRollbackStepReplacesTheBrokenPodFirst() {
        db.install("replicas: 3, podManagementPolicy: Parallel,", 1);
        db.run(db.specs(rest()), RELEASED);
        rig.images.get(A).set("db:v2", ImageBehaviour.NORMAL.neverReady());
        db.kill(A, "db-0");
        rig.settled();
        db.replaced.clear();

        db.run(db.specs(rest()).earlier(), RELEASED);

        assertThat(db.replaced).containsExactly("gd9-a db-0 db:v2", "gd9-a db-2 db:v2", "gd9-a db-1 db:v2");
        db.assertRuns(A, "v1");
    }

    @Test
    void aFailurePausesWithTheHoldInPlace() {
        db.install("replicas: 3,", 1);
        db.check(batch -> false);
        Release release =
                rig.start(db.specs(pods(1), rest()).onFailure(OnFailure.PAUSE).build());
        rig.until(() -> !Workloads.label(db.workload(A), ReleaseLabels.PAUSED).isEmpty());
        rig.time.advance(Duration.ofHours(1));

        assertThat(db.places(A, "v2")).containsExactly("db-2");
        release.command(Release.Command.PROMOTE_NOW, "alice");
        assertThat(rig.end(release).outcome()).isEqualTo(RELEASED);
        db.assertRuns(A, "v2");
    }

    @Test
    void aScaleDownThatRemovesTheNewPodsFailsTheBatch() {
        db.install("replicas: 4,", 1);
        InPlaceRig.Waiting waiting =
                db.startUntilCheck(db.specs(pods(1), rest()).onFailure(OnFailure.PAUSE));

        db.edit(A, "{'spec': {'replicas': 3}}");
        rig.until(() -> !Workloads.label(db.workload(A), ReleaseLabels.PAUSED).isEmpty());
        assertThat(rig.tail()).contains("so the check proves nothing");

        waiting.release().command(Release.Command.RESUME, "alice");
        rig.untilLogged("batch 1 is ready: 1 of 3 pods");
        assertThat(rig.end(waiting.pass()).outcome()).isEqualTo(RELEASED);
        db.assertRuns(A, "v2");
    }

    @Test
    void waitsForABudgetThatANeighbourHasExhausted() {
        db.install("replicas: 3,", 1);
        db.budget("team: shop", "maxUnavailable: 1");
        rig.breakImage(A, "neighbour:v1");
        rig.settled();

        ReleaseResult result = db.run(db.specs(rest()), ROLLED_BACK);

        assertThat(result.reason()).contains("poddisruptionbudget/budget to allow the disruption of pod db-2");
        assertThat(db.replaced).isEmpty();
        db.assertRuns(A, "v1");
    }

    @Test
    void twoReleasesShareOneBudget() {
        db.install("replicas: 3,", 1);
        db.create(A, InPlaceRig.yaml(db.kind, "cache", "v1", "replicas: 3,"));
        db.budget("team: shop", "maxUnavailable: 1");
        ApiServer server = rig.servers.get(A);
        server.caches().lag(Kind.POD, () -> Duration.ofSeconds(2));
        IntSummaryStatistics ready = new IntSummaryStatistics();
        server.observe(change -> ready.accept((int) server.list(Kind.POD, Rig.NS, null).stream()
                .filter(pod -> PodState.active(pod) && PodState.ready(pod))
                .count()));

        Release other = rig.start(rig.specs("cache", rest())
                .workload(db.specs().build().workload())
                .build());
        db.run(db.specs(rest()), RELEASED);

        assertThat(rig.end(other).outcome()).isEqualTo(RELEASED);
        assertThat(ready.getMin()).isEqualTo(6);
    }

    @Test
    void waitsForMinReadySecondsAfterEachPod() {
        db.install("replicas: 3, minReadySeconds: 30,", 1);
        Duration start = rig.time.elapsed();

        db.run(db.specs(pods(1), rest()), RELEASED);

        assertThat(rig.time.elapsed().minus(start)).isBetween(Duration.ofSeconds(90), Duration.ofSeconds(130));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            updateStrategy: {type: OnDelete},                 | has the update strategy OnDelete
            updateStrategy: {rollingUpdate: {partition: 2}},  | has the partition 2
            revisionHistoryLimit: 0,                          | has revisionHistoryLimit 0
            minReadySeconds: 180, podManagementPolicy: Parallel, | Set a longer 'progressDeadline'
            """)
    void rejectsWhatCannotBeHeld(String spec, String reason) {
        db.install("replicas: 3," + spec, 1);

        assertRejected(db.specs(rest()), reason);
    }

    @Test
    void rejectsAStaleCurrentRevision() {
        db.install("replicas: 2,", 1);
        rig.breakImage(A, "db:v3");
        db.edit(A, "{'spec': {'template': {'spec': {'containers': [{'name': 'server', 'image': 'db:v3'}]}}}}");
        rig.settled();

        assertRejected(db.specs(rest()), "has a rollout in progress (not updated: db-0)");
        db.run(db.specs(rest()).earlier(), RELEASED);
        db.assertRuns(A, "v1");
    }

    @Test
    void rejectsAnImpossibleBudgetAnUnrequestedDowngradeAndANamesake() {
        db.install("replicas: 3,", 1);
        db.budget("app: db", "minAvailable: 3");

        assertRejected(
                db.specs(rest()), "poddisruptionbudget/budget never allows a pod of statefulset/db to be replaced");
        assertRejected(
                db.specs(rest()).workload(WorkloadPolicy.DEFAULT.with(db.kind)), "a downgrade can corrupt its data");
        assertRejected(
                db.specs(rest()).workload(WorkloadPolicy.DEFAULT), "is a StatefulSet. Set 'app' to statefulset/db");
        rig.app(A, Rig.deployment("db", 0, "other:v1"));
        assertRejected(db.specs(rest()), "because deployment/db has the same name");
    }

    private void assertRejected(Specs specs, String reason) {
        HasMetadata before = db.workload(A);
        assertThat(db.run(specs, REFUSED).reason()).contains(reason);
        assertThat(db.workload(A).getMetadata().getGeneration())
                .isEqualTo(before.getMetadata().getGeneration());
    }
}
