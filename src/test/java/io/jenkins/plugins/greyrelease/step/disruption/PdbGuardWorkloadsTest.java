package io.jenkins.plugins.greyrelease.step.disruption;

import static io.jenkins.plugins.greyrelease.release.workload.inplace.InPlaceRig.A;
import static io.jenkins.plugins.greyrelease.release.workload.inplace.InPlaceRig.B;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.kube.contract.GrantedRole;
import io.jenkins.plugins.greyrelease.manifest.WorkloadKind;
import io.jenkins.plugins.greyrelease.plan.BadArgumentsException;
import io.jenkins.plugins.greyrelease.release.Release;
import io.jenkins.plugins.greyrelease.release.ReleaseHooks;
import io.jenkins.plugins.greyrelease.release.ReleaseResult;
import io.jenkins.plugins.greyrelease.release.Rig;
import io.jenkins.plugins.greyrelease.release.workload.inplace.InPlaceRig;
import io.jenkins.plugins.greyrelease.simulator.fault.ControllerProcess;
import io.jenkins.plugins.greyrelease.step.FakeHost;
import io.jenkins.plugins.greyrelease.step.StepOutcome;
import io.jenkins.plugins.greyrelease.step.StepOutcome.Status;
import io.jenkins.plugins.greyrelease.step.TaskRunner;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Tests {@code pdbGuard} with StatefulSets and DaemonSets. Only the first cluster runs the StatefulSet. */
class PdbGuardWorkloadsTest {
    private final InPlaceRig db = new InPlaceRig(1, WorkloadKind.STATEFUL_SET, 4, A, B);
    private final Rig rig = db.rig;
    private final FakeHost host = new FakeHost(rig.fleet(new ControllerProcess()), rig.time);

    PdbGuardWorkloadsTest() {
        db.create(A, InPlaceRig.yaml(WorkloadKind.STATEFUL_SET, "db", "v1", "replicas: 3,"));
        rig.settled();
    }

    private StepOutcome run(Map<String, Object> given) {
        Map<String, Object> all = new HashMap<>(given);
        all.put("namespace", Rig.NS);
        CompletableFuture<StepOutcome> outcome =
                new TaskRunner(PdbGuardArgs.from(all), host, TaskRunner.Rules.NONE).start();
        rig.until(outcome::isDone);
        rig.settled();
        return outcome.join();
    }

    private List<PodDisruptionBudget> budgets() {
        return rig.servers.get(A).list(Kind.PDB, Rig.NS, null);
    }

    @Test
    void onlyANamedStatefulSetMustHaveABudget() {
        assertThat(run(Map.of("fix", true)).status()).isEqualTo(Status.SUCCESS);
        assertThat(budgets()).isEmpty();

        StepOutcome named = run(Map.of("app", "sts/db"));

        assertThat(named.status()).isEqualTo(Status.FAILURE);
        assertThat(named.message()).contains("no PodDisruptionBudget covers statefulset/db");
        assertThat(host.log).contains("[" + A + "] checked 1 StatefulSet in namespace shop: 1 finding");
    }

    @Test
    void fixKeepsTheQuorumAndNeedsNoOtherRole() {
        rig.servers.values().forEach(server -> new GrantedRole("pdb-guard.yaml").in(server, Rig.NS));

        assertThat(run(Map.of("app", "statefulset/db", "fix", true)).status()).isEqualTo(Status.SUCCESS);

        assertThat(budgets()).singleElement().satisfies(budget -> {
            assertThat(budget.getMetadata().getName()).isEqualTo("grey-release-statefulset.db");
            assertThat(budget.getMetadata().getOwnerReferences().get(0).getKind())
                    .isEqualTo("StatefulSet");
            assertThat(budget.getStatus().getDesiredHealthy()).isEqualTo(2);
        });
        assertThat(rig.servers.get(B).list(Kind.PDB, Rig.NS, null)).isEmpty();
    }

    @Test
    void fixForTheNamespaceLeavesTheBudgetOfAStatefulSetAlone() {
        run(Map.of("app", "statefulset/db", "fix", true, "maxUnavailable", 2));
        List<PodDisruptionBudget> before = budgets();

        assertThat(run(Map.of("fix", true)).result()).containsEntry("ok", true);

        assertThat(budgets()).isEqualTo(before);
        assertThat(before.get(0).getSpec().getMaxUnavailable().getIntVal()).isEqualTo(2);
    }

    @Test
    void budgetIsJudgedAtTheMinimumOfTheStatefulSetsAutoscaler() {
        db.budget("app: db", "minAvailable: 2");
        assertThat(run(Map.of("app", "statefulset/db")).status()).isEqualTo(Status.SUCCESS);
        db.create(A, """
                {apiVersion: autoscaling/v2, kind: HorizontalPodAutoscaler, metadata: {name: db}, spec: {minReplicas: 2,
                  maxReplicas: 5, scaleTargetRef: {apiVersion: apps/v1, kind: StatefulSet, name: db}}}""");

        assertThat(run(Map.of("app", "statefulset/db")).message()).contains("requires 2 of 2 pods when the app is");
    }

    @Test
    void budgetCanBeCreatedDuringARelease() {
        db.create(B, InPlaceRig.yaml(WorkloadKind.STATEFUL_SET, "db", "v1", "replicas: 3,"));
        rig.settled();
        CompletableFuture<ReleaseHooks.Verdict> verdict = new CompletableFuture<>();
        rig.judge = report -> verdict;
        Release release = rig.start(db.specs(Rig.pods(1), Rig.rest()).build());
        rig.until(() -> !rig.checks.isEmpty());

        assertThat(run(Map.of("app", "statefulset/db", "fix", true)).status()).isEqualTo(Status.SUCCESS);
        verdict.complete(new ReleaseHooks.Verdict.Passed());
        rig.until(() -> budgets().get(0).getStatus().getDisruptionsAllowed() == 0);

        assertThat(run(Map.of("app", "statefulset/db")).status()).isEqualTo(Status.SUCCESS);
        assertThat(host.log).anyMatch(line -> line.contains("doubtful") && line.contains("currently allows no"));
        assertThat(rig.end(release).outcome()).as(rig::tail).isEqualTo(ReleaseResult.Outcome.RELEASED);
    }

    @Test
    void unknownStatefulSetAndMissingPrefixAreRejected() {
        StepOutcome unknown = run(Map.of("app", "statefulset/bd"));

        assertThat(unknown.status()).isEqualTo(Status.REFUSED);
        assertThat(unknown.message()).contains("statefulset/bd does not exist in namespace shop");
        assertThat(run(Map.of("app", "db")).message()).contains("Set 'app' to 'statefulset/db'");
    }

    @Test
    void daemonSetIsRejectedWithTheReason() {
        assertThatThrownBy(() -> PdbGuardArgs.from(Map.of("app", "daemonset/agent")))
                .isInstanceOf(BadArgumentsException.class)
                .hasMessageContaining("neither a drain nor a release evicts its pods");
    }

    @Test
    void budgetOfADaemonSetDoesNotBlockDrains() {
        db.create(A, InPlaceRig.yaml(WorkloadKind.DAEMON_SET, "agent", "v1", ""));
        db.budget("app: agent", "minAvailable: 4");

        assertThat(run(Map.of()).status()).isEqualTo(Status.SUCCESS);
        assertThat(host.log).anyMatch(line -> line.contains("doubtful") && line.contains("only pods of DaemonSets"));
    }
}
