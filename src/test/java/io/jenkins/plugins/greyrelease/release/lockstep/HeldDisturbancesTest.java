package io.jenkins.plugins.greyrelease.release.lockstep;

import static io.jenkins.plugins.greyrelease.release.lockstep.ManifestsRig.A;
import static io.jenkins.plugins.greyrelease.release.lockstep.ManifestsRig.deployment;
import static org.assertj.core.api.Assertions.assertThat;

import io.jenkins.plugins.greyrelease.deploy.DeployTool;
import io.jenkins.plugins.greyrelease.kube.DeleteOptions;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.release.Release;
import io.jenkins.plugins.greyrelease.release.ReleaseResult.Outcome;
import io.jenkins.plugins.greyrelease.release.Rig;
import io.jenkins.plugins.greyrelease.release.state.HoldState;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import io.jenkins.plugins.greyrelease.simulator.apiserver.ApiServer;
import java.time.Duration;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Disturbs a release whose Deployments are held, after each of its writes. */
class HeldDisturbancesTest {

    /** Runs one release for every nth write to a workload. Set {@code grey.heldStride} to 1 to cover all writes. */
    private static void afterEachWrite(
            DeployTool.Type tool, Consumer<HeldRig> prepare, BiConsumer<HeldRig, Release> disturb) {
        for (int write = 1; ; write += Integer.getInteger("grey.heldStride", 3)) {
            HeldRig held = new HeldRig(write, tool, A).install().toVersion2();
            prepare.accept(held);
            Release release =
                    held.rig.start(held.specs().batches(Rig.pods(1), Rig.rest()).build());
            int limit = write;
            held.rig.until(() -> release.result().isDone()
                    || held.shop.written.stream()
                                    .filter(each -> each.matches(".* (deployment|replicaset)/.*"))
                                    .count()
                            >= limit);
            if (HoldState.of(held.rig.stable(A, "cart")) == HoldState.NONE) {
                assertThat(write).isGreaterThan(20);
                return;
            }
            try {
                disturb.accept(held, release);
            } catch (AssertionError | RuntimeException e) {
                throw new AssertionError("after write " + write + ": " + e.getMessage(), e);
            }
        }
    }

    private static void afterEachWrite(DeployTool.Type tool, BiConsumer<HeldRig, Release> disturb) {
        afterEachWrite(tool, held -> {}, disturb);
    }

    /** Lets the release run, rolls it back if it waits for a user, and expects one version. */
    private static void assertEndsOnOneVersion(HeldRig held, Release release) {
        held.rig.time.advance(Duration.ofMinutes(10));
        release.command(Release.Command.ROLL_BACK_NOW, "an operator");
        Outcome outcome = held.rig.end(release).outcome();
        held.rig.settled();
        held.assertRuns(A, outcome == Outcome.RELEASED ? "v2" : "v1");
    }

    @ParameterizedTest
    @EnumSource
    void rollbackRestoresTheOldVersion(DeployTool.Type tool) {
        afterEachWrite(tool, (held, release) -> {
            release.command(Release.Command.ROLL_BACK_NOW, "an operator");
            assertThat(held.rig.end(release).outcome()).isEqualTo(Outcome.ROLLED_BACK);
            assertEndsOnOneVersion(held, release);
        });
    }

    @Test
    void pauseAndResumeRestartNoPod() {
        afterEachWrite(DeployTool.Type.HELM, (held, release) -> {
            release.command(Release.Command.PAUSE, "an operator");
            held.rig.settled();
            release.command(Release.Command.RESUME, "an operator");
            assertThat(held.rig.end(release).outcome()).isEqualTo(Outcome.RELEASED);
            assertThat(held.shop.podsCreated).containsEntry(A + "/cart", 4).containsEntry(A + "/worker", 2);
        });
    }

    @ParameterizedTest
    @EnumSource(names = {"HELM", "GITOPS"})
    void brokenNewPodsAreRolledBackUntilTheHandOverIsCommitted(DeployTool.Type tool) {
        afterEachWrite(tool, (held, release) -> {
            boolean hasOldPods = held.rig.pods(A, "cart:v1") > 0;
            held.rig.breakImage(A, "cart:v2");
            Outcome outcome = held.rig.end(release).outcome();
            assertThat(outcome == Outcome.ROLLED_BACK || !hasOldPods)
                    .as(held.rig::tail)
                    .isTrue();
            assertEndsOnOneVersion(held, release);
        });
    }

    @Test
    void scalingByAUserIsKept() {
        afterEachWrite(DeployTool.Type.HELM, (held, release) -> {
            boolean isApplied = held.helm(A).history().deployed().orElseThrow().number() == 2;
            held.rig.servers.get(A).scale(Rig.OWNER, Kind.DEPLOYMENT, Rig.NS, "cart", 7);
            assertThat(held.rig.end(release).outcome()).as(held.rig::tail).isEqualTo(Outcome.RELEASED);
            held.rig.settled().assertClean(A, "cart", "cart:v2", isApplied ? 7 : 4);
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"cart", "worker"})
    void unpausedDeploymentCanBeRolledBack(String name) {
        afterEachWrite(DeployTool.Type.HELM, (held, release) -> {
            held.shop.edit(A, Kind.DEPLOYMENT, name, "{'spec': {'paused': false}}");
            assertEndsOnOneVersion(held, release);
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"cart", "worker"})
    void removedLabelsCanBeRolledBack(String name) {
        afterEachWrite(DeployTool.Type.DEPLOY, (held, release) -> {
            held.rig.until(() -> !held.commands.isEmpty());
            held.rig.edit(
                    A,
                    name,
                    deployment -> deployment.editMetadata().withLabels(Map.of()).endMetadata());
            // Without the labels, the invariant cannot tell that the approvals of the app apply to the worker.
            held.rig.invariants.permit(A, "worker", 3);
            assertEndsOnOneVersion(held, release);
        });
    }

    @Test
    void deletedCanaryCanBeRolledBack() {
        afterEachWrite(DeployTool.Type.HELM, (held, release) -> {
            ApiServer server = held.rig.servers.get(A);
            server.list(Kind.DEPLOYMENT, Rig.NS, null).stream()
                    .filter(Workloads::isCanary)
                    .forEach(each -> server.delete(
                            Rig.OWNER,
                            Kind.DEPLOYMENT,
                            Rig.NS,
                            each.getMetadata().getName(),
                            DeleteOptions.BACKGROUND));
            assertEndsOnOneVersion(held, release);
        });
    }

    @Test
    void deletedJournalDoesNotBlockTheRollback() {
        afterEachWrite(DeployTool.Type.HELM, held -> held.shop.failCheck(A, 2), (held, release) -> {
            held.shop.journals(A).forEach(name -> held.rig
                    .servers
                    .get(A)
                    .delete(Rig.OWNER, Kind.SECRET, Rig.NS, name, DeleteOptions.BACKGROUND));
            assertEndsOnOneVersion(held, release);
        });
    }
}
