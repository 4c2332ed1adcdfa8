package io.jenkins.plugins.greyrelease.step.dump;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.jenkins.plugins.greyrelease.kube.Cluster;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.kube.KubeException;
import io.jenkins.plugins.greyrelease.kube.Patch;
import io.jenkins.plugins.greyrelease.kube.PodCommand;
import io.jenkins.plugins.greyrelease.kube.contract.GrantedRole;
import io.jenkins.plugins.greyrelease.kube.fleet.Fleet;
import io.jenkins.plugins.greyrelease.kube.fleet.FleetMember;
import io.jenkins.plugins.greyrelease.manifest.dump.DumpHook;
import io.jenkins.plugins.greyrelease.rehearsal.StandaloneClusters;
import io.jenkins.plugins.greyrelease.release.Release;
import io.jenkins.plugins.greyrelease.release.ReleaseEvent;
import io.jenkins.plugins.greyrelease.release.ReleaseHooks;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec;
import io.jenkins.plugins.greyrelease.release.Releases.IfBusy;
import io.jenkins.plugins.greyrelease.release.fleet.ReleaseEngine;
import io.jenkins.plugins.greyrelease.runtime.Causes;
import io.jenkins.plugins.greyrelease.runtime.Ids;
import io.jenkins.plugins.greyrelease.simulator.SimulatedCluster;
import io.jenkins.plugins.greyrelease.simulator.VirtualTime;
import io.jenkins.plugins.greyrelease.simulator.apiserver.ApiServer;
import io.jenkins.plugins.greyrelease.simulator.fault.ControllerProcess;
import io.jenkins.plugins.greyrelease.simulator.fault.ControllerProcess.CrashPoint;
import io.jenkins.plugins.greyrelease.simulator.fault.PortCall;
import io.jenkins.plugins.greyrelease.step.FakeHost;
import io.jenkins.plugins.greyrelease.step.StepOutcome;
import io.jenkins.plugins.greyrelease.step.StepOutcome.Status;
import io.jenkins.plugins.greyrelease.step.catalog.StepCatalog;
import io.jenkins.plugins.greyrelease.step.release.ReleaseRequest;
import io.jenkins.plugins.greyrelease.step.release.ReleaseRun;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Releases the hook to two simulated clusters whose probes and hooks differ. */
class DumpOnFailureTest {
    private static final List<String> CLUSTERS = List.of("a", "b");

    private final VirtualTime time = new VirtualTime();
    private final StandaloneClusters simulation = FakeHost.clusters(time, "shop/cart");
    private CompletableFuture<PodCommand.Result> execResult =
            CompletableFuture.completedFuture(new PodCommand.Result(0, "", "", false));
    private int ids;

    /** A process that runs one step. */
    private final class Client extends FakeHost {
        private final ControllerProcess process;

        Client() {
            this(new ControllerProcess());
        }

        private Client(ControllerProcess process) {
            super(fleetOf(process), process.scheduler(time));
            this.process = process;
        }

        @Override
        public Ids ids() {
            return length -> String.format("%0" + length + "d", ++ids);
        }

        @Override
        public Release release(ReleaseSpec spec, ReleaseHooks hooks, IfBusy ifBusy) {
            return new ReleaseEngine(this::fleet, scheduler(), ids(), "test-" + ++ids).start(spec, hooks, ifBusy);
        }

        @Override
        public void event(ReleaseEvent event) {
            log.add(event.text());
        }

        CompletableFuture<StepOutcome> dumpOnFailure(Map<String, Object> arguments) {
            Map<String, Object> given = new HashMap<>(Map.of("app", "cart", "namespace", "shop"));
            given.putAll(arguments);
            return canaryBatch(DumpOnFailureArgs.from(given).release());
        }

        CompletableFuture<StepOutcome> newImage() {
            return canaryBatch(
                    Map.of("app", "cart", "namespace", "shop", "batches", "rest", "image", "reg.example/shop/cart:9"));
        }

        private CompletableFuture<StepOutcome> canaryBatch(Map<String, Object> arguments) {
            return ReleaseRequest.of(StepCatalog.CANARY_BATCH, arguments)
                    .run(this, false)
                    .thenCompose(ReleaseRun::start)
                    .exceptionally(failure -> new StepOutcome(Status.of(failure), Causes.describe(failure), Map.of()));
        }
    }

    private Fleet fleetOf(ControllerProcess process) {
        return new Fleet(simulation.fleet().fleet().members().stream()
                .map(each -> {
                    InvocationHandler calls = (proxy, method, args) ->
                            method.getName().equals("exec") ? execResult : method.invoke(each.cluster(), args);
                    Object cluster = Proxy.newProxyInstance(
                            Cluster.class.getClassLoader(), new Class<?>[] {Cluster.class}, calls);
                    return new FleetMember(each.spec(), process.cluster((Cluster) cluster));
                })
                .toList());
    }

    private ApiServer server(String cluster) {
        return simulation.fleet().cluster(cluster).server();
    }

    private PodTemplateSpec template(String cluster) {
        return server(cluster).get(Kind.DEPLOYMENT, "shop", "cart").getSpec().getTemplate();
    }

    private Container container(String cluster) {
        return template(cluster).getSpec().getContainers().get(0);
    }

    private List<String> pods(String cluster) {
        return server(cluster).list(Kind.POD, "shop", null).stream()
                .filter(pod -> !pod.isMarkedForDeletion())
                .map(pod -> pod.getMetadata().getName())
                .toList();
    }

    private StepOutcome await(CompletableFuture<StepOutcome> step) {
        assertThat(time.runUntil(step::isDone, Duration.ofHours(2))).isTrue();
        return step.join();
    }

    private void succeeds(CompletableFuture<StepOutcome> step) {
        assertThat(await(step).status()).as(() -> step.join().message()).isEqualTo(Status.SUCCESS);
    }

    private void change(String cluster, String fields) {
        String patch = "{'spec': {'template': {'spec': {'containers': [{'name': 'cart', " + fields + "}]}}}}";
        server(cluster)
                .patch(
                        SimulatedCluster.OWNER,
                        Kind.DEPLOYMENT,
                        "shop",
                        "cart",
                        new Patch(Patch.Type.STRATEGIC, patch.replace('\'', '"')));
        time.advance(Duration.ofMinutes(10));
    }

    @BeforeEach
    void differentProbesAndHooks() {
        change(
                "a",
                "'livenessProbe': {'httpGet': {'port': 8080, 'path': '/only-a'}}, 'lifecycle': {'preStop': {'sleep': {'seconds': 5}}}");
        change(
                "b",
                "'livenessProbe': {'exec': {'command': ['only-b']}}, 'lifecycle': {'preStop': {'exec': {'command': ['leave-b']}}}");
    }

    private void assertOwnHooks() {
        assertThat(DumpHook.of(container("a")).orElseThrow().check()).contains("/only-a");
        assertThat(DumpHook.of(container("b")).orElseThrow().check()).contains("only-b");
        assertThat(container("a").getLifecycle().getPreStop().getExec().getCommand())
                .endsWith("sleep", "5")
                .containsOnlyOnce("grey-dump");
        assertThat(container("b").getLifecycle().getPreStop().getExec().getCommand())
                .endsWith("leave-b")
                .containsOnlyOnce("grey-dump");
    }

    @Test
    void aSecondRunRestartsNoPodEvenAfterAnotherRelease() {
        succeeds(new Client().dumpOnFailure(Map.of()));
        succeeds(new Client().newImage());
        assertOwnHooks();
        List<String> pods = pods("a");

        succeeds(new Client().dumpOnFailure(Map.of()));

        assertThat(pods("a")).isEqualTo(pods);
    }

    @Test
    void removalRestoresEachTemplateAndCanBeRepeated() {
        List<PodTemplateSpec> original = CLUSTERS.stream().map(this::template).toList();
        new GrantedRole("release.yaml").in(server("a"), "shop");
        succeeds(new Client().dumpOnFailure(Map.of("clusters", "a")));
        succeeds(new Client().dumpOnFailure(Map.of("keep", 1)));
        assertOwnHooks();
        for (int run = 0; run < 2; run++) {
            succeeds(new Client().dumpOnFailure(Map.of("remove", true)));
            assertThat(CLUSTERS.stream().map(this::template)).isEqualTo(original);
        }
    }

    private void assertRejected(String message) {
        Client client = new Client();
        StepOutcome outcome = await(client.dumpOnFailure(Map.of()));
        assertThat(outcome.status()).isEqualTo(Status.REFUSED);
        assertThat(outcome.message()).contains(message);
        assertThat(CLUSTERS).allMatch(cluster -> DumpHook.of(container(cluster)).isEmpty());
    }

    @Test
    void aConflictInOneClusterChangesNoCluster() {
        change("b", "'lifecycle': {'preStop': {'exec': null, 'httpGet': {'port': 8080}}}");
        assertRejected("container cart has a preStop hook that sends a request");
    }

    @ParameterizedTest
    @CsvSource({"127, '', cannot run sh", "0, sleep, cannot run sleep", "0, curl bash wget, has no program to repeat"})
    void anImageWithoutTheNeededProgramsIsRejected(int exitCode, String missing, String message) {
        execResult = CompletableFuture.completedFuture(
                new PodCommand.Result(exitCode, missing.replace(' ', '\n'), "", false));
        assertRejected("cluster a: container cart " + message);
    }

    @Test
    void aRuntimeThatFindsNoShellRejectsTheRelease() {
        execResult = CompletableFuture.failedFuture(new KubeException(
                "a",
                "run a command",
                KubeException.Reason.SERVER_ERROR,
                500,
                "exec: \"sh\": executable file not found in $PATH"));
        assertRejected("container cart cannot run sh");
    }

    @Test
    void withoutThePermissionToExecTheStepWarns() {
        execResult = CompletableFuture.failedFuture(
                new KubeException("a", "run a command", KubeException.Reason.FORBIDDEN, 403, "forbidden"));
        Client client = new Client();
        succeeds(client.dumpOnFailure(Map.of()));
        assertThat(client.log)
                .anyMatch(line -> line.startsWith("[a] warning: cannot check that the image of cart has a shell"));
    }

    static IntStream seeds() {
        int first = Integer.getInteger("grey.firstDumpSeed", 0);
        return IntStream.range(first, first + Integer.getInteger("grey.dumpSeeds", 9));
    }

    @ParameterizedTest(name = "-Dgrey.firstDumpSeed={0}")
    @MethodSource("seeds")
    void aKilledStepResumesNextToAnotherRelease(int seed) {
        Random random = new Random(seed * 7919L);
        CompletableFuture<StepOutcome> rival = seed % 3 == 0
                ? new Client().newImage()
                : new Client().dumpOnFailure(seed % 3 == 1 ? Map.of() : Map.of("keep", 1));
        time.advance(Duration.ofMillis(random.nextInt(random.nextBoolean() ? 1000 : 600_000)));
        Client client = new Client();
        client.process.dieAt(PortCall::write, random.nextInt(1, 70), CrashPoint.values()[random.nextInt(2)]);
        CompletableFuture<StepOutcome> killed = client.dumpOnFailure(Map.of());
        time.runUntil(() -> killed.isDone() || !client.process.alive(), Duration.ofHours(1));
        await(rival);

        succeeds(new Client().dumpOnFailure(Map.of()));

        assertOwnHooks();
        for (String cluster : CLUSTERS) {
            assertThat(DumpHook.of(container(cluster)).orElseThrow().limits().keep())
                    .isEqualTo(3);
            assertThat(server(cluster).list(Kind.DEPLOYMENT, "shop", null)).hasSize(1);
            assertThat(pods(cluster)).hasSize(10);
        }
    }
}
