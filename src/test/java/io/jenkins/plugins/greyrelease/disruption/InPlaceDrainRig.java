package io.jenkins.plugins.greyrelease.disruption;

import static org.assertj.core.api.Assertions.assertThat;

import edu.umd.cs.findbugs.annotations.CheckForNull;
import io.fabric8.kubernetes.api.model.Pod;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.manifest.WorkloadKind;
import io.jenkins.plugins.greyrelease.release.ReleaseResult;
import io.jenkins.plugins.greyrelease.release.Rig;
import io.jenkins.plugins.greyrelease.release.snapshot.PodState;
import io.jenkins.plugins.greyrelease.release.workload.inplace.InPlaceRig;
import io.jenkins.plugins.greyrelease.runtime.Futures;
import io.jenkins.plugins.greyrelease.simulator.apiserver.ApiServer;
import io.jenkins.plugins.greyrelease.simulator.fault.ControllerProcess;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.LongConsumer;

/** A cluster with six nodes, in which a maintenance runs while a StatefulSet or DaemonSet is released. */
final class InPlaceDrainRig {
    static final String CLUSTER = "gd9";

    final InPlaceRig app;
    final Rig rig;
    final DrainRig drain;
    final ApiServer server;
    final List<String> violations = new ArrayList<>();

    InPlaceDrainRig(long seed, WorkloadKind kind) {
        app = new InPlaceRig(seed, kind, 6, CLUSTER);
        rig = app.rig;
        drain = new DrainRig(rig);
        server = drain.server;
        drain.drainTimeout = Duration.ofMinutes(40);
    }

    /** Creates a workload whose pods have the label {@code team: shop}. */
    InPlaceDrainRig with(WorkloadKind kind, String name, String spec) {
        app.create(
                CLUSTER,
                kind == WorkloadKind.DEPLOYMENT
                        ? InPlaceRig.yaml(WorkloadKind.DAEMON_SET, name, "v1", spec)
                                .replace("DaemonSet", "Deployment")
                        : InPlaceRig.yaml(kind, name, "v1", spec));
        rig.settled();
        return this;
    }

    InPlaceDrainRig withBudget(String label, String limit) {
        app.create(
                CLUSTER,
                "{apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: budget}, spec: {selector: {matchLabels: {%s}}, %s}}"
                        .formatted(label, limit));
        rig.settled();
        return this;
    }

    List<Pod> pods() {
        return server.list(Kind.POD, Rig.NS, null);
    }

    String nodeOf(String podPrefix) {
        return pods().stream()
                .filter(pod -> pod.getMetadata().getName().startsWith(podPrefix))
                .map(DrainedPods::node)
                .findFirst()
                .orElseThrow();
    }

    static boolean isHealthy(@CheckForNull Pod pod) {
        return pod != null && PodState.active(pod) && PodState.ready(pod);
    }

    /** Calls the observer after a client or controller has deleted or evicted a healthy pod. */
    void onRemoval(BiConsumer<Pod, String> observer) {
        server.observe(change -> {
            if (change.before() instanceof Pod pod
                    && isHealthy(pod)
                    && (change.after() == null || DrainedPods.isTerminating((Pod) change.after()))) {
                observer.accept(pod, change.who());
            }
        });
    }

    void violation(String text) {
        violations.add(rig.time.elapsed().toMillis() + " " + text);
    }

    /** Starts a process that runs a task. If the process dies, another process runs the task again. */
    <T> CompletableFuture<T> withKill(
            SplittableRandom random, int maxWrites, Function<ControllerProcess, CompletableFuture<T>> task) {
        CompletableFuture<T> result = new CompletableFuture<>();
        ControllerProcess process = new ControllerProcess();
        if (random.nextBoolean()) {
            process.dieAt(
                    call -> call.write() && !call.kind().equals(Kind.LEASE),
                    1 + random.nextInt(maxWrites),
                    random.nextBoolean() ? ControllerProcess.CrashPoint.BEFORE : ControllerProcess.CrashPoint.AFTER);
        }
        Duration downtime = Duration.ofMillis(random.nextInt(90_000));
        process.onDeath(
                () -> rig.time.after(downtime, () -> Futures.pass(task.apply(new ControllerProcess()), result)));
        Futures.pass(task.apply(process), result);
        return result;
    }

    String log() {
        return rig.tail() + "\n" + String.join("\n", drain.log);
    }

    void assertReleased(CompletableFuture<ReleaseResult> release) {
        rig.until(release::isDone);
        assertThat(violations).as(this::log).isEmpty();
        assertThat(release.join().outcome())
                .as(() -> release.join().reason() + "\n" + log())
                .isEqualTo(ReleaseResult.Outcome.RELEASED);
    }

    void assertDone(CompletableFuture<MaintenanceResult> maintenance) {
        rig.until(maintenance::isDone);
        assertThat(violations).as(this::log).isEmpty();
        assertThat(maintenance.join().outcome())
                .as(() -> maintenance.join().reason() + "\n" + log())
                .isEqualTo(MaintenanceResult.Outcome.DONE);
    }

    /** Runs a test for each seed, and names the seed that fails. */
    static void forSeeds(int count, LongConsumer test) {
        long first = Long.getLong("grey.firstDrainSeed", 0);
        for (long seed = first; seed < first + Integer.getInteger("grey.drainSeeds", count); seed++) {
            try {
                test.accept(seed);
            } catch (AssertionError | RuntimeException e) {
                throw new AssertionError(
                        "replay with -Dgrey.firstDrainSeed=" + seed + " -Dgrey.drainSeeds=1\n" + e.getMessage(), e);
            }
        }
    }
}
