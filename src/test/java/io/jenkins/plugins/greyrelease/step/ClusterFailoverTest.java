package io.jenkins.plugins.greyrelease.step;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.jenkins.plugins.greyrelease.release.ReleaseHooks;
import io.jenkins.plugins.greyrelease.release.Rig;
import io.jenkins.plugins.greyrelease.release.freeze.Freezes;
import io.jenkins.plugins.greyrelease.runtime.Ids;
import io.jenkins.plugins.greyrelease.simulator.fault.ControllerProcess;
import io.jenkins.plugins.greyrelease.step.StepOutcome.Status;
import io.jenkins.plugins.greyrelease.step.failover.ClusterFailoverArgs;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class ClusterFailoverTest {
    private static final Map<String, Object> MOVE = Map.of("from", "gd9", "to", "nh", "namespaces", "shop");

    private final Rig rig = new Rig(3, "gd9", "nh").app("cart", 4);

    private StepOutcome run(FakeHost host, TaskRunner.Rules rules, Map<String, Object> given) {
        CompletableFuture<StepOutcome> outcome = start(host, rules, given);
        rig.until(outcome::isDone);
        return outcome.join();
    }

    private static CompletableFuture<StepOutcome> start(
            FakeHost host, TaskRunner.Rules rules, Map<String, Object> given) {
        return new TaskRunner(ClusterFailoverArgs.from(given), host, rules).start();
    }

    private FakeHost host(ControllerProcess process) {
        return new FakeHost(rig.fleet(process), process.scheduler(rig.time));
    }

    private int replicas(String cluster) {
        return rig.stable(cluster, "cart").getSpec().getReplicas();
    }

    @Test
    void resultListsPlannedAndMovedApps() {
        rig.time.advance(Duration.ofMinutes(2));

        StepOutcome outcome = run(host(new ControllerProcess()), TaskRunner.Rules.NONE, MOVE);

        assertThat(outcome.status()).as(outcome.message()).isEqualTo(Status.SUCCESS);
        assertThat(outcome.result())
                .containsEntry("outcome", "done")
                .containsEntry("moved", List.of("shop/cart"))
                .containsEntry("refused", List.of())
                .containsEntry("planned", List.of(Map.of("app", "shop/cart", "from", "gd9", "to", "nh", "pods", 4)));
        assertThat(replicas("gd9")).isZero();
        assertThat(replicas("nh")).isEqualTo(8);
    }

    @Test
    void stepTakesOverAndRollsBackAReleaseThatWaitsForAFreeze() {
        ControllerProcess owner = new ControllerProcess();
        rig.settled().start(owner, rig.specs("cart", Rig.pods(1), Rig.rest()).build());
        rig.until(() -> rig.pods("gd9", "cart:v2") == 1);
        new Freezes(rig).set("nh");
        rig.untilLogged("the cluster is frozen");
        rig.settled();
        owner.die();

        StepOutcome outcome = run(host(new ControllerProcess()), TaskRunner.Rules.NONE, MOVE);

        assertThat(outcome.status()).as(outcome.message()).isEqualTo(Status.SUCCESS);
        assertThat(replicas("gd9")).isZero();
        assertThat(rig.pods("nh", "cart:v1")).isEqualTo(8);
    }

    /** The step asks for confirmation only once, even if the process restarts after the user has confirmed. */
    @Test
    void confirmationThatUnreachableClusterIsOffSurvivesRestart() {
        rig.time.advance(Duration.ofMinutes(2));
        rig.ports.get("gd9").down();
        ControllerProcess process = new ControllerProcess();
        FakeHost before = host(process);
        start(before, TaskRunner.Rules.NONE, MOVE);
        rig.until(() -> !before.approvalRequests.isEmpty());
        assertThat(before.approvalRequests.keySet())
                .singleElement()
                .asString()
                .endsWith("Are you sure that gd9 is shut down?");
        before.approvalRequests.values().forEach(each -> each.complete(new StepOutcome(Status.SUCCESS, "", Map.of())));
        rig.until(() -> replicas("nh") == 8);
        process.die();

        FakeHost after = host(new ControllerProcess());
        after.notes.putAll(before.notes);
        StepOutcome outcome = run(after, TaskRunner.Rules.NONE, MOVE);

        assertThat(after.approvalRequests).isEmpty();
        assertThat(outcome.status()).as(outcome.message()).isEqualTo(Status.UNSTABLE);
        assertThat(outcome.result()).containsEntry("outcome", "open").containsEntry("open", List.of("shop/cart"));
        assertThat(replicas("nh")).isEqualTo(8);
    }

    @Test
    void restartsInTheHoldRepeatNeitherTheBlockNorTheHold() {
        rig.app("search", 2).time.advance(Duration.ofMinutes(2));
        Map<String, Object> given = new LinkedHashMap<>(MOVE);
        given.put("hold", "10m");
        Map<String, String> notes = Map.of();
        List<String> blocks = new ArrayList<>();
        Duration switched = null;
        CompletableFuture<StepOutcome> outcome = new CompletableFuture<>();
        for (int restart = 0; restart < 10 && !outcome.isDone(); restart++) {
            ControllerProcess process = new ControllerProcess();
            FakeHost host = new FakeHost(rig.fleet(process), process.scheduler(rig.time)) {
                @Override
                public boolean hasBlock() {
                    return true;
                }

                @Override
                public Ids ids() {
                    return rig.ids();
                }
            };
            host.verdict = CompletableFuture.completedFuture(new ReleaseHooks.Verdict.Passed());
            host.notes.putAll(notes);
            outcome = start(host, TaskRunner.Rules.NONE, given);
            if (switched == null) {
                rig.until(() -> !host.blocks.isEmpty());
                switched = rig.time.elapsed();
            }
            rig.time.runUntil(() -> replicas("gd9") == 0, rig.time.elapsed().plusMinutes(3));
            if (replicas("gd9") == 0) {
                assertThat(rig.time.elapsed().minus(switched))
                        .isBetween(Duration.ofMinutes(10), Duration.ofMinutes(11));
                rig.until(outcome::isDone);
            }
            process.die();
            notes = host.notes;
            blocks.addAll(host.blocks);
        }

        assertThat(outcome).isCompletedWithValueMatching(end -> end.status() == Status.SUCCESS);
        assertThat(blocks).hasSize(1);
    }

    @Test
    void failoverIsRejectedIfFolderForbidsOneCluster() {
        rig.time.advance(Duration.ofMinutes(2));

        StepOutcome outcome = run(
                host(new ControllerProcess()),
                (namespace, clusters, pushes) -> clusters.contains("nh") && namespace.equals("shop")
                        ? List.of("this folder may not use nh in shop")
                        : List.of(),
                MOVE);

        assertThat(outcome.status()).isEqualTo(Status.REFUSED);
        assertThat(outcome.message()).contains("may not use nh in shop");
        assertThat(replicas("nh")).isEqualTo(4);
    }

    @Test
    void allArgumentErrorsAreReportedTogether() {
        assertThatThrownBy(() -> ClusterFailoverArgs.from(
                        Map.of("from", "gd9", "namespaces", "Shop", "apps", "a b", "hold", "1s", "timeout", "1s")))
                .hasMessageContaining("to: is required")
                .hasMessageContaining("namespaces: ")
                .hasMessageContaining("apps: ")
                .hasMessageContaining("hold: '1s': must be at least 10 seconds")
                .hasMessageContaining("'timeout' must be longer than 'hold'");
        Map<String, Object> same = new LinkedHashMap<>(MOVE);
        same.put("to", List.of("gd9", "nh"));
        assertThat(run(host(new ControllerProcess()), TaskRunner.Rules.NONE, same)
                        .message())
                .contains("'from' and 'to' both include gd9");
    }
}
