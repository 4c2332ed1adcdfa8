package io.jenkins.plugins.greyrelease.release.workload.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.DeploymentBuilder;
import io.fabric8.kubernetes.api.model.apps.ReplicaSet;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.release.DecisionSimulation;
import io.jenkins.plugins.greyrelease.release.action.RolloutAction.End;
import io.jenkins.plugins.greyrelease.release.action.RolloutGoal;
import io.jenkins.plugins.greyrelease.release.snapshot.AppSnapshot;
import io.jenkins.plugins.greyrelease.release.state.ReleaseLabels;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import io.jenkins.plugins.greyrelease.simulator.apiserver.AdmissionWebhook;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests the hand-over of the canary's ReplicaSet to the stable Deployment, using simulated controllers. The hand-over
 * must never replace a pod, even if a controller is faulty. A crash at any point must not change the final state.
 */
class HandOverDecisionTest {
    private static final RolloutGoal PROMOTE = new RolloutGoal.Promote();
    /** An upper bound for the number of writes in a promotion of ten pods. */
    private static final int WRITES = 14;

    private static void assertNoPodChurn(DecisionSimulation sim, Consumer<DecisionSimulation> fault) {
        String uid = sim.stable().getMetadata().getUid();
        int replicas = sim.activePods().size();
        Map<String, Integer> pods = sim.activePods();
        fault.accept(sim);
        assertThat(sim.reach(PROMOTE).end()).isEqualTo(End.NEW);
        sim.assertEnded("cart:v2", replicas, uid);
        assertThat(sim.activePods()).as(sim::tail).isEqualTo(pods);
    }

    @Test
    void theDeploymentKeepsNameUidPodsAndHistory() {
        DecisionSimulation sim = DecisionSimulation.readyToPromote(1, 10, "cart:v0", "cart:v1");
        assertNoPodChurn(sim, s -> {});
        assertThat(revisions(sim)).containsExactly("1 cart:v0", "2 cart:v1", "3 cart:v2");
        assertThat(sim.stable().getMetadata().getAnnotations()).containsEntry(Deployments.REVISION, "3");
    }

    @Test
    void releasingAnOlderTemplateReplacesItsRevisionInHistory() {
        DecisionSimulation sim = DecisionSimulation.readyToPromote(2, 6, "cart:v2", "cart:v1");
        assertNoPodChurn(sim, s -> {});
        assertThat(revisions(sim)).containsExactly("2 cart:v1", "3 cart:v2");
    }

    private static List<String> revisions(DecisionSimulation sim) {
        return sim.sets().stream()
                .map(set -> Deployments.revision(set) + " "
                        + set.getSpec()
                                .getTemplate()
                                .getSpec()
                                .getContainers()
                                .get(0)
                                .getImage())
                .sorted()
                .toList();
    }

    static IntStream writes() {
        return IntStream.rangeClosed(1, WRITES);
    }

    @ParameterizedTest
    @MethodSource("writes")
    void aCrashAfterAnyWriteLeadsToTheSameFinalState(int last) {
        DecisionSimulation sim = DecisionSimulation.readyToPromote(last, 4, "cart:v0", "cart:v1");
        int[] done = {0};
        sim.afterWrite = () -> {
            if (++done[0] == last) {
                sim.crash(Duration.ofMinutes(3));
            }
        };
        assertNoPodChurn(sim, s -> {});
    }

    @ParameterizedTest
    @MethodSource("writes")
    void aControllerRestartAfterAnyWriteReplacesNoPods(int last) {
        DecisionSimulation sim = DecisionSimulation.readyToPromote(last, 4, "cart:v0", "cart:v1");
        int[] done = {0};
        sim.afterWrite = () -> {
            if (++done[0] == last) {
                sim.controllers.restart();
            }
        };
        assertNoPodChurn(sim, s -> {});
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4})
    void laggingInformersReplaceNoPods(long seed) {
        assertNoPodChurn(DecisionSimulation.readyToPromote(seed, 10, "cart:v2", "cart:v1"), sim -> {
            SplittableRandom random = new SplittableRandom(seed);
            sim.api.caches().lag(Kind.DEPLOYMENT, () -> Duration.ofMillis(random.nextInt(4000)));
            sim.api.caches().lag(Kind.REPLICA_SET, () -> Duration.ofMillis(random.nextInt(4000)));
            sim.api.caches().lag(Kind.POD, () -> Duration.ofMillis(random.nextInt(1000)));
        });
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4})
    void stalledControllersReplaceNoPods(long seed) {
        assertNoPodChurn(
                DecisionSimulation.readyToPromote(seed, 10, "cart:v0", "cart:v1"),
                sim -> stall(sim, new SplittableRandom(seed), 40));
    }

    private static void stall(DecisionSimulation sim, SplittableRandom random, int times) {
        if (times > 0) {
            sim.time.after(Duration.ofMillis(random.nextInt(400)), () -> {
                sim.controllers.stop();
                sim.time.after(Duration.ofMillis(random.nextInt(3000)), () -> {
                    sim.controllers.resume();
                    stall(sim, random, times - 1);
                });
            });
        }
    }

    @Test
    void aSlowGarbageCollectorIsWaitedFor() {
        DecisionSimulation sim = DecisionSimulation.readyToPromote(3, 5, "cart:v1");
        assertNoPodChurn(sim, s -> s.api.collector().delay(() -> Duration.ofSeconds(40)));
        assertThat(sim.log).noneMatch(line -> line.contains(" transferring replicaset/"));
    }

    @Test
    void withoutGarbageCollectionTheOwnerIsChangedDirectly() {
        DecisionSimulation sim = DecisionSimulation.readyToPromote(4, 5, "cart:v1");
        assertNoPodChurn(sim, s -> s.api.collector().stall());
        assertThat(sim.log).anyMatch(line -> line.contains(" transferring replicaset/"));
    }

    @Test
    void stableCreatesItsOwnPodsIfTheOwnerCannotBeChanged() {
        DecisionSimulation sim = DecisionSimulation.readyToPromote(5, 5, "cart:v1");
        String uid = sim.stable().getMetadata().getUid();
        sim.api.collector().stall();
        sim.api.webhook((who, before, after) -> {
            if (who.equals(ReleaseLabels.MANAGER)
                    && before instanceof ReplicaSet
                    && !before.getMetadata()
                            .getOwnerReferences()
                            .equals(after.getMetadata().getOwnerReferences())) {
                throw new AdmissionWebhook.Denied("owners are not to be changed here");
            }
            return after;
        });
        long[] minReady = {5};
        sim.time.afterEach(() -> minReady[0] = Math.min(minReady[0], sim.ready()));
        assertThat(sim.reach(PROMOTE).end()).isEqualTo(End.NEW);
        sim.assertEnded("cart:v2", 5, uid);
        assertThat(minReady[0]).isEqualTo(5);
        assertThat(sim.log).anyMatch(line -> line.contains("falling back to a rolling update"));
    }

    @Test
    void aTemplateMutatedByAdmissionFallsBackToARollingUpdate() {
        DecisionSimulation sim = DecisionSimulation.readyToPromote(6, 5, "cart:v1");
        String uid = sim.stable().getMetadata().getUid();
        sim.api.webhook((who, before, after) -> {
            boolean templateWritten = after instanceof Deployment d
                    && before instanceof Deployment b
                    && d.getMetadata().getName().equals("cart")
                    && who.equals(ReleaseLabels.MANAGER)
                    && "handover".equals(Workloads.label(d, ReleaseLabels.STEP))
                    && !b.getSpec().getTemplate().equals(d.getSpec().getTemplate());
            return templateWritten
                    ? new DeploymentBuilder((Deployment) after)
                            .editSpec()
                            .editTemplate()
                            .editMetadata()
                            .addToAnnotations("injected", "yes")
                            .endMetadata()
                            .endTemplate()
                            .endSpec()
                            .build()
                    : after;
        });
        long[] minReady = {5};
        sim.time.afterEach(() -> minReady[0] = Math.min(minReady[0], sim.ready()));
        assertThat(sim.reach(PROMOTE).end()).isEqualTo(End.NEW);
        sim.assertEnded("cart:v2", 5, uid);
        assertThat(minReady[0]).isEqualTo(5);
        assertThat(sim.log)
                .anyMatch(
                        line -> line.contains("starting a rolling update of Deployment cart to the new pod template"));
    }

    /**
     * Shows that the hand-over must wait for the Deployment controller. If the controller appears to observe every
     * write immediately, the same decisions delete pods.
     */
    @Test
    void withoutItsWaitsTheHandOverDeletesPods() {
        int churned = 0;
        for (long seed = 1; seed <= 3; seed++) {
            DecisionSimulation sim = DecisionSimulation.readyToPromote(seed, 10, "cart:v0", "cart:v1");
            Map<String, Integer> pods = sim.activePods();
            SplittableRandom random = new SplittableRandom(seed);
            sim.api.caches().lag(Kind.DEPLOYMENT, () -> Duration.ofMillis(random.nextInt(4000)));
            sim.lens = HandOverDecisionTest::assumeObserved;
            sim.reach(PROMOTE);
            sim.settle();
            churned += sim.activePods().equals(pods) ? 0 : 1;
        }
        assertThat(churned).isPositive();
    }

    /** Fakes a snapshot in which the deployment controller has observed and applied every write. */
    private static AppSnapshot assumeObserved(AppSnapshot snapshot) {
        Optional<Deployment> stable =
                snapshot.stable().map(Deployment.class::cast).map(HandOverDecisionTest::markObserved);
        List<ReplicaSet> sets = Deployments.replicaSets(snapshot.revisions()).stream()
                .map(set -> Workloads.isParked(set)
                        ? set.edit()
                                .editMetadata()
                                .withOwnerReferences(List.of())
                                .endMetadata()
                                .build()
                        : set)
                .toList();
        return new AppSnapshot(
                stable,
                snapshot.canary().map(Deployment.class::cast).map(HandOverDecisionTest::markObserved),
                sets,
                snapshot.pods(),
                snapshot.serving(),
                List.of(),
                List.of(),
                snapshot.routes(),
                snapshot.rejected(),
                snapshot.now(),
                snapshot.progressedAt(),
                true,
                snapshot.handledCommand(),
                List.of());
    }

    private static Deployment markObserved(Deployment deployment) {
        return new DeploymentBuilder(deployment)
                .editStatus()
                .withObservedGeneration(deployment.getMetadata().getGeneration())
                .withUpdatedReplicas(deployment.getSpec().getReplicas())
                .endStatus()
                .build();
    }
}
