package io.jenkins.plugins.greyrelease.failover;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.autoscaling.v2.HorizontalPodAutoscaler;
import io.jenkins.plugins.greyrelease.failover.FailoverResult.Outcome;
import io.jenkins.plugins.greyrelease.image.Registries;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.kube.Selector;
import io.jenkins.plugins.greyrelease.kube.WriteOptions;
import io.jenkins.plugins.greyrelease.kube.contract.OnRealClusters;
import io.jenkins.plugins.greyrelease.kube.contract.RealClusters;
import io.jenkins.plugins.greyrelease.kube.fleet.Fleet;
import io.jenkins.plugins.greyrelease.kube.fleet.FleetMember;
import io.jenkins.plugins.greyrelease.release.Rig;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import io.jenkins.plugins.greyrelease.runtime.RandomIds;
import io.jenkins.plugins.greyrelease.runtime.TestTimeout;
import io.jenkins.plugins.greyrelease.simulator.fault.ControllerProcess;
import io.jenkins.plugins.greyrelease.simulator.fault.ControllerProcess.CrashPoint;
import io.jenkins.plugins.greyrelease.simulator.fault.Fault;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests failovers between two real control planes. While the tests wait, they check that no app loses available pods.
 */
@OnRealClusters
class RealFailoverTest {

    /** An upper bound for the number of writes of one failover or failback, including Lease writes. */
    private static final int WRITES = 16;

    private final RealClusters real = new RealClusters();
    private final Fleet fleet = real.client().fleet();
    private final Map<String, Integer> minAvailable = new TreeMap<>();
    private final Queue<String> log = new ConcurrentLinkedQueue<>();
    private String east;
    private String west;
    private String namespace;

    @BeforeEach
    void twoClusters() {
        assumeTrue(real.names().size() >= 2, "needs two clusters");
        east = real.names().get(0);
        west = real.names().get(1);
        namespace = real.namespace("failover", List.of(east, west));
    }

    @AfterEach
    void close() {
        real.close();
    }

    @Test
    void returnAfterRepeatedMovesScalesAnAutoscaledStandbyToZero() {
        create("active", 2, 1, false);
        create("standby", 2, 0, true);
        awaitPods();

        succeed(start(new ControllerProcess(), east, west, List.of(), false));
        succeed(start(new ControllerProcess(), west, east, List.of(), false));
        assertThat(List.of(replicas("active"), replicas("standby"))).containsExactly(List.of(3, 0), List.of(2, 0));
        succeed(start(new ControllerProcess(), east, west, List.of(), false));
        assertThat(List.of(replicas("active"), replicas("standby"))).containsExactly(List.of(0, 3), List.of(0, 2));
        succeed(start(new ControllerProcess(), east, west, List.of(), true));

        assertThat(List.of(replicas("active"), replicas("standby"))).containsExactly(List.of(2, 1), List.of(2, 0));
        assertRestored();
    }

    @Test
    void exactlyOneOfTwoConcurrentOppositeRunsSucceeds() {
        create("cart", 2, 2, false);
        awaitPods();

        var there = start(new ControllerProcess(), east, west, List.of(), false);
        var back = start(new ControllerProcess(), west, east, List.of(), false);
        until(() -> there.isDone() && back.isDone());

        assertThat(List.of(there.join().outcome(), back.join().outcome()))
                .as(this::diagnostics)
                .containsExactlyInAnyOrder(Outcome.DONE, Outcome.ABORTED);
        assertThat(replicas("cart")).isEqualTo(there.join().outcome() == Outcome.DONE ? List.of(0, 4) : List.of(4, 0));
    }

    @Test
    void runsThatAreKilledAfterEachWriteAreFinishedByTheNext() {
        List<String> apps = IntStream.rangeClosed(1, WRITES)
                .mapToObj(write -> "app" + write)
                .toList();
        apps.forEach(app -> create(app, 1, 1, true));
        awaitPods();

        for (boolean isReturn : List.of(false, true)) {
            Map<ControllerProcess, CompletableFuture<FailoverResult>> runs = new LinkedHashMap<>();
            for (String app : apps) {
                ControllerProcess process = new ControllerProcess();
                process.dieAt(Fault.WRITES, runs.size() + 1, CrashPoint.AFTER);
                runs.put(process, start(process, east, west, List.of(app), isReturn));
            }
            until(() -> runs.entrySet().stream()
                    .allMatch(run -> !run.getKey().alive() || run.getValue().isDone()));
            assertThat(runs.keySet())
                    .as("some runs were killed, and others finished before the fatal write")
                    .extracting(ControllerProcess::alive)
                    .contains(true, false);

            succeed(start(new ControllerProcess(), east, west, List.of(), isReturn));

            assertThat(apps).extracting(this::replicas).containsOnly(isReturn ? List.of(1, 1) : List.of(0, 2));
        }
        assertRestored();
    }

    private void create(String app, int inEast, int inWest, boolean isAutoscaled) {
        minAvailable.put(app, inEast + inWest);
        Map.of(east, inEast, west, inWest).forEach((name, replicas) -> {
            Deployment deployment = Rig.deployment(app, replicas, "registry.example/" + app + ":1");
            deployment.getMetadata().setNamespace(namespace);
            RealClusters.answer(real.cluster(name).create(Kind.DEPLOYMENT, deployment, WriteOptions.FOR_REAL));
            if (isAutoscaled) {
                HorizontalPodAutoscaler hpa = TwoSites.autoscaler(app, 1, 10);
                hpa.getMetadata().setNamespace(namespace);
                RealClusters.answer(real.cluster(name).create(Kind.HPA, hpa, WriteOptions.FOR_REAL));
            }
        });
    }

    private CompletableFuture<FailoverResult> start(
            ControllerProcess process, String from, String to, List<String> apps, boolean isReturn) {
        Function<String, List<FleetMember>> members = name -> fleet.member(name).stream()
                .map(member -> new FleetMember(member.spec(), process.cluster(member.cluster())))
                .toList();
        FailoverHooks hooks = new FailoverHooks() {
            @Override
            public CompletableFuture<String> rollBack(WaitingRelease release, List<String> off, Consumer<String> log) {
                return CompletableFuture.failedFuture(new AssertionError("unexpected rollback of " + release));
            }

            @Override
            public String by() {
                return "test";
            }

            @Override
            public void log(String line) {
                log.add(line);
            }

            @Override
            public CompletableFuture<String> areOff(List<String> unreachable, String question) {
                return CompletableFuture.completedFuture("both clusters are up");
            }
        };
        return new Failover(
                        new FailoverScope(members.apply(from), members.apply(to), List.of(namespace), apps),
                        TwoSites.settings(isReturn),
                        Registries.NONE,
                        process.scheduler(real.scheduler()),
                        new RandomIds(),
                        hooks)
                .start();
    }

    private void succeed(CompletableFuture<FailoverResult> run) {
        until(run::isDone);
        assertThat(run.join().outcome())
                .as(() -> run.join().reason() + "\n" + diagnostics())
                .isEqualTo(Outcome.DONE);
    }

    private void awaitPods() {
        real.until("the first pods", () -> available().equals(minAvailable), Duration.ofMinutes(TestTimeout.MINUTES));
    }

    private void until(BooleanSupplier isDone) {
        real.until(
                "the failovers",
                () -> {
                    available().forEach((app, pods) -> assertThat(pods)
                            .as(() -> app + "\n" + diagnostics())
                            .isGreaterThanOrEqualTo(minAvailable.get(app)));
                    real.pass(Duration.ofMillis(250));
                    return isDone.getAsBoolean();
                },
                Duration.ofMinutes(TestTimeout.MINUTES));
    }

    /**
     * Counts the available pods. Two clusters cannot be read at the same moment, so east is read both before and after
     * west, and the higher count is used.
     */
    private Map<String, Integer> available() {
        Map<String, Integer> pods = available(east);
        Map<String, Integer> inWest = available(west);
        available(east).forEach((app, count) -> pods.merge(app, count, Math::max));
        inWest.forEach((app, count) -> pods.merge(app, count, Integer::sum));
        return pods;
    }

    private Map<String, Integer> available(String cluster) {
        Map<String, Integer> pods = new TreeMap<>();
        list(cluster, Kind.DEPLOYMENT)
                .forEach(app -> pods.put(
                        app.getMetadata().getName(),
                        Math.min(
                                Workloads.replicas(app),
                                Objects.requireNonNullElse(app.getStatus().getAvailableReplicas(), 0))));
        return pods;
    }

    private List<Integer> replicas(String app) {
        return Stream.of(east, west)
                .map(name -> Workloads.replicas(
                        RealClusters.answer(real.cluster(name).get(Kind.DEPLOYMENT, namespace, app))))
                .toList();
    }

    private void assertRestored() {
        for (String cluster : List.of(east, west)) {
            assertThat(list(cluster, Kind.DEPLOYMENT))
                    .flatExtracting(TwoSites::failoverLabels)
                    .isEmpty();
            assertThat(list(cluster, Kind.HPA)).allSatisfy(hpa -> {
                assertThat(TwoSites.failoverLabels(hpa)).isEmpty();
                assertThat(hpa.getSpec().getMinReplicas()).isEqualTo(1);
            });
        }
    }

    private <T extends HasMetadata> List<T> list(String cluster, Kind<T> kind) {
        return RealClusters.answer(real.cluster(cluster).list(kind, namespace, Selector.EVERYTHING))
                .items();
    }

    private String diagnostics() {
        return String.join("\n", log);
    }
}
