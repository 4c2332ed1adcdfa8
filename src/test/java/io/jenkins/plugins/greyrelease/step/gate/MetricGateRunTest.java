package io.jenkins.plugins.greyrelease.step.gate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.api.model.Pod;
import io.jenkins.plugins.greyrelease.http.HttpCaller;
import io.jenkins.plugins.greyrelease.http.RetryPolicy;
import io.jenkins.plugins.greyrelease.http.RetryingClient;
import io.jenkins.plugins.greyrelease.http.ServiceLogin;
import io.jenkins.plugins.greyrelease.kube.fleet.Fleet;
import io.jenkins.plugins.greyrelease.metric.MetricServers;
import io.jenkins.plugins.greyrelease.metric.PrometheusSource;
import io.jenkins.plugins.greyrelease.picture.TimelineRecorder;
import io.jenkins.plugins.greyrelease.release.CheckNotes;
import io.jenkins.plugins.greyrelease.release.GateResult;
import io.jenkins.plugins.greyrelease.release.Release;
import io.jenkins.plugins.greyrelease.release.Releases.IfBusy;
import io.jenkins.plugins.greyrelease.release.Rig;
import io.jenkins.plugins.greyrelease.simulator.VirtualTime;
import io.jenkins.plugins.greyrelease.simulator.service.FakeMetricServers;
import io.jenkins.plugins.greyrelease.simulator.service.FakeNetwork;
import io.jenkins.plugins.greyrelease.step.ExternalServices;
import io.jenkins.plugins.greyrelease.step.FakeHost;
import io.jenkins.plugins.greyrelease.step.StepOutcome;
import io.jenkins.plugins.greyrelease.step.StepOutcome.Status;
import io.jenkins.plugins.greyrelease.step.TaskRunner;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class MetricGateRunTest {
    private final VirtualTime time = new VirtualTime();
    private final List<Pod> pods = new ArrayList<>(CountedPods.at(time.now()));
    private final FakeMetricServers server = new FakeMetricServers(time, namespace -> pods, Set.of("cart:v2"));
    private Duration credentialsGoneAt = Duration.ofDays(1);
    private final FakeHost host = new FakeHost(new Fleet(List.of()), time);

    MetricGateRunTest() {
        RetryingClient client = new RetryingClient(
                new FakeNetwork(time).with("https://prometheus-gd9-a.example", server.site("prometheus")),
                time,
                host.ids(),
                RetryPolicy.USUAL);
        MetricServers servers = new MetricServers(
                "prometheus",
                "prometheus",
                PrometheusSource::new,
                "https://prometheus-CLUSTER.example",
                this::credentials,
                new HttpCaller("Prometheus", client));
        host.services = new ExternalServices(
                Optional.empty(), Optional.empty(), Optional.empty(), List.of(servers), Optional.empty(), Map.of());
        host.variables.putAll(Map.of(
                "GREY_RELEASE",
                "x7f2a",
                "GREY_CLUSTER",
                "gd9-a",
                "GREY_NAMESPACE",
                "shop",
                "GREY_APP",
                "cart",
                "GREY_CANARY",
                "cart-x7f2a",
                "GREY_STABLE_SELECTOR",
                "app=cart,pod-template-hash=79445f78",
                "GREY_SELECTOR",
                "app=cart,pod-template-hash=86b9c8f58f"));
    }

    private ServiceLogin credentials() {
        if (time.elapsed().compareTo(credentialsGoneAt) >= 0) {
            throw new IllegalStateException("the credentials 'prometheus' are gone");
        }
        return new ServiceLogin.Anonymous();
    }

    private StepOutcome run(Map<String, Object> arguments) {
        TaskRunner runner = new TaskRunner(MetricGateArgs.from(arguments), host, TaskRunner.Rules.NONE);
        CompletableFuture<StepOutcome> outcome = runner.start();
        time.runUntil(outcome::isDone, time.elapsed().plus(Duration.ofHours(2)));
        return outcome.join();
    }

    @Test
    void anEqualVersionPassesAfterTheWholeTime() {
        StepOutcome outcome = run(Map.of());
        assertThat(outcome.status()).as(outcome.message()).isEqualTo(Status.SUCCESS);
        assertThat(time.elapsed()).isBetween(Duration.ofMinutes(6), Duration.ofMinutes(7));
        assertThat(outcome.result())
                .containsEntry("verdict", "good")
                .containsEntry("canaryRequests", "3000")
                .containsEntry("stableRequests", "6000");
    }

    @Test
    void reportsItsMeasurementsAndItsVerdictToTheRelease() {
        Rig rig = new Rig(1, "gd9-a").app("cart", 2).settled();
        TimelineRecorder recorder = new TimelineRecorder(time, time.now());
        host.enclosingRelease = rig.buildEngine(rig.time, rig::port)
                .start(rig.specs("cart", Rig.rest()).build(), recorder.watching(rig), IfBusy.REFUSE);

        run(Map.of());

        assertThat(recorder.recording().gates()).singleElement().satisfies(result -> {
            assertThat(result.state()).isEqualTo(GateResult.State.PASSED);
            assertThat(result.newVersion().text()).isEqualTo("0.00 % (0 of 3000 requests)");
            assertThat(result.oldVersion().text()).isEqualTo("0.00 % (0 of 6000 requests)");
        });
    }

    @Test
    void aWorseVersionFailsAsSoonAsThatIsClear() {
        server.errors(true);
        StepOutcome outcome = run(Map.of());
        assertThat(outcome.status()).isEqualTo(Status.FAILURE);
        assertThat(outcome.message())
                .startsWith("the new version is worse than the old version (new version: ")
                .endsWith("old version: 0 of " + outcome.result().get("stableRequests") + " requests bad, 0.00 %)");
        assertThat(time.elapsed()).isLessThan(Duration.ofMinutes(3));
    }

    @Test
    void tooFewAndUnavailableHaveSeparateActions() {
        StepOutcome few = run(Map.of("minRequests", 100000, "onTooFew", "unstable"));
        assertThat(few.status()).isEqualTo(Status.UNSTABLE);
        assertThat(few.message())
                .contains("each version needs 100000, but the new version"
                        + " received 3000 and the old version received 6000");
        server.down(true);
        StepOutcome unavailable = run(Map.of("onUnavailable", "continue"));
        assertThat(unavailable.status()).isEqualTo(Status.SUCCESS);
        assertThat(unavailable.result()).containsEntry("verdict", "unavailable");
        assertThat(host.log).anyMatch(line -> line.contains("503") && line.endsWith(". Retrying"));
    }

    /** Runs the gate until it requests approval. */
    private CompletableFuture<StepOutcome> runUntilApprovalRequest(TaskRunner runner) {
        CompletableFuture<StepOutcome> outcome = runner.start();
        time.runUntil(() -> !host.approvalRequests.isEmpty(), time.elapsed().plus(Duration.ofHours(2)));
        assertThat(outcome).isNotDone();
        return outcome;
    }

    private TaskRunner runnerThatRequestsApproval() {
        return new TaskRunner(
                MetricGateArgs.from(Map.of("minRequests", 100000, "onTooFew", "ask")), host, TaskRunner.Rules.NONE);
    }

    @Test
    void undecidedGateRequestsApproval() {
        CompletableFuture<StepOutcome> outcome = runUntilApprovalRequest(runnerThatRequestsApproval());
        assertThat(host.approvalRequests.keySet())
                .singleElement()
                .asString()
                .startsWith("too few requests: each version needs 100000, but the new version received 3000")
                .endsWith("the old version received 6000 (new version: 0 of 3000 requests bad, 0.00"
                        + " %; old version: 0 of 6000 requests bad, 0.00 %). Continue?");
        host.approvalRequests.values().iterator().next().complete(new StepOutcome(Status.SUCCESS, "", Map.of()));
        assertThat(outcome.join().status()).isEqualTo(Status.SUCCESS);
        assertThat(outcome.join().result()).containsEntry("verdict", "too few").containsEntry("canaryRequests", "3000");
    }

    @Test
    void noVoteAbortsRunAndStopCancelsApprovalRequest() {
        CompletableFuture<StepOutcome> outcome = runUntilApprovalRequest(runnerThatRequestsApproval());
        host.approvalRequests
                .values()
                .iterator()
                .next()
                .complete(new StepOutcome(Status.ABORTED, "alice said no", Map.of()));
        assertThat(outcome.join().status()).isEqualTo(Status.ABORTED);
        assertThat(outcome.join().message()).endsWith(". Approval result: alice said no");
        host.approvalRequests.clear();
        host.notes.clear();
        TaskRunner stopped = runnerThatRequestsApproval();
        runUntilApprovalRequest(stopped);
        stopped.stop("bob");
        assertThat(host.approvalRequests.values()).singleElement().matches(CompletableFuture::isCancelled);
    }

    @Test
    void restartRepeatsApprovalRequestWithoutMeasuring() {
        runUntilApprovalRequest(runnerThatRequestsApproval());
        String question = host.approvalRequests.keySet().iterator().next();
        host.approvalRequests.clear();
        Duration restart = time.elapsed();
        runUntilApprovalRequest(runnerThatRequestsApproval());
        assertThat(host.approvalRequests).containsOnlyKeys(question);
        assertThat(time.elapsed()).isEqualTo(restart);
    }

    @Test
    void verdictIsNotComparedIfNoOldPodIsLeft() {
        host.variables.put("GREY_STABLE_SELECTOR", "app=cart,pod-template-hash=");
        // The gate uses the release only to read the notes that earlier checks have stored. In this test, the notes
        // contain no earlier measurement.
        host.enclosingRelease = (Release) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {Release.class}, (self, method, given) -> CheckNotes.NONE);
        StepOutcome outcome = run(Map.of());
        assertThat(outcome.status()).isEqualTo(Status.SUCCESS);
        assertThat(outcome.result()).containsEntry("verdict", "not compared");
        assertThat(time.elapsed()).as("nothing to wait for").isZero();
    }

    @Test
    void oldPodsThatAnEarlierReleaseMadeAreComparedToo() {
        pods.replaceAll(pod -> pod.getMetadata().getName().startsWith("cart-79445f78")
                ? CountedPods.pod("cart-l3zo4" + pod.getMetadata().getName().substring(4), "cart:v1", time.now())
                : pod);
        assertThat(run(Map.of()).result())
                .containsEntry("verdict", "good")
                .containsEntry("canaryRequests", "3000")
                .containsEntry("stableRequests", "6000");
    }

    @Test
    void dryRunLogsVerdictAndPasses() {
        server.errors(true);
        StepOutcome outcome = run(Map.of("dryRun", true));
        assertThat(outcome.status()).isEqualTo(Status.SUCCESS);
        assertThat(outcome.result()).containsEntry("verdict", "worse");
        assertThat(host.log)
                .last()
                .asString()
                .contains("is worse than the old version")
                .endsWith(". Without 'dryRun', the action would be: fail");
    }

    @Test
    void invalidQueryIsNotRetried() {
        StepOutcome outcome = run(Map.of("requests", "my_total{PODS", "bad", "my_total{PODS"));
        assertThat(outcome.status()).isEqualTo(Status.FAILURE);
        assertThat(outcome.message())
                .contains("cannot read the data for the comparison: Prometheus: cannot count requests of cart", "400");
        assertThat(time.elapsed()).isLessThan(Duration.ofSeconds(10));
    }

    @Test
    void deletedCredentialsEndGate() {
        credentialsGoneAt = Duration.ofMinutes(2);
        StepOutcome outcome = run(Map.of("onUnavailable", "unstable"));
        assertThat(outcome.status()).isEqualTo(Status.UNSTABLE);
        assertThat(outcome.message()).contains("the credentials 'prometheus' are gone");
    }

    @Test
    void missingCountersAreReported() {
        pods.clear();
        assertThat(run(Map.of()).message()).contains("that 'preset' is correct");
    }

    private void downBetween(int fromSecond, int toSecond) {
        time.after(Duration.ofSeconds(fromSecond), () -> server.down(true));
        time.after(Duration.ofSeconds(toSecond), () -> server.down(false));
    }

    @Test
    void aSingleIntervalIsFollowedByAnother() {
        server.errors(true);
        assertThat(run(Map.of("measure", "45s", "every", "45s")).result()).containsEntry("verdict", "worse");
        downBetween(75, 345);
        assertThat(run(Map.of()).result()).containsEntry("verdict", "worse");
        server.errors(false);
        assertThat(run(Map.of("measure", "45s", "every", "45s")).result()).containsEntry("verdict", "good");
    }

    @Test
    void aFailedLastPollIsRepeated() {
        downBetween(350, 440);
        assertThat(run(Map.of()).result()).containsEntry("verdict", "good");
        assertThat(time.elapsed()).isBetween(Duration.ofSeconds(440), Duration.ofSeconds(500));
    }

    @Test
    void aLastingOutageDecidesOnlyIfItCoversMoreThanAQuarterOfTheTime() {
        downBetween(345, 900);
        assertThat(run(Map.of()).result()).containsEntry("verdict", "good");
        time.advance(Duration.ofMinutes(10));
        downBetween(200, 3000);
        assertThat(run(Map.of()).result()).containsEntry("verdict", "unavailable");
    }

    @Test
    void aNewVersionWhoseSeriesStopDoesNotPass() {
        time.after(Duration.ofSeconds(170), () -> pods.remove(2));
        StepOutcome outcome = run(Map.of());
        assertThat(outcome.result()).containsEntry("verdict", "unavailable");
        assertThat(outcome.message()).contains("no more data is arriving for the new version in cluster gd9-a");
    }

    @Test
    void metricsByServiceNeedATrafficRelease() {
        StepOutcome outcome = run(Map.of("preset", "traefik"));
        assertThat(outcome.status()).isEqualTo(Status.REFUSED);
        assertThat(outcome.message()).contains("Set 'traffic' on the release");
    }

    @Test
    void aRunThatMayNotUseTheNamespaceSendsNoQuery() {
        credentialsGoneAt = Duration.ZERO;
        TaskRunner.Rules rules = (namespace, clusters, pushes) -> List.of("denied: " + namespace + " in " + clusters);
        CompletableFuture<StepOutcome> outcome = new TaskRunner(MetricGateArgs.from(Map.of()), host, rules).start();
        time.advance(Duration.ofHours(1));
        assertThat(outcome.join().status()).isEqualTo(Status.REFUSED);
        assertThat(outcome.join().message()).isEqualTo("denied: shop in [gd9-a]");
        assertThat(host.log).as("a query would log the missing credentials").isEmpty();
    }

    @Test
    void outsideOfAReleaseThereIsNothingToCompare() {
        host.variables.clear();
        StepOutcome outcome = run(Map.of());
        assertThat(outcome.status()).isEqualTo(Status.REFUSED);
        assertThat(outcome.message()).contains("Call it inside the block of canaryBatch, blueGreen or releaseGroup");
    }

    @Test
    void latencyNeedsABound() {
        assertThatThrownBy(() -> MetricGateArgs.from(Map.of("metric", "latency")))
                .hasMessageContaining("slowerThan");
        assertThat(run(Map.of("metric", "latency", "slowerThan", "500ms", "preset", "istio"))
                        .status())
                .isEqualTo(Status.SUCCESS);
    }
}
