package io.jenkins.plugins.greyrelease.release.traffic;

import static org.assertj.core.api.Assertions.assertThat;

import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.release.Release;
import io.jenkins.plugins.greyrelease.release.ReleaseHooks.Verdict;
import io.jenkins.plugins.greyrelease.release.ReleaseResult;
import io.jenkins.plugins.greyrelease.release.ReleaseResult.Outcome;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec;
import io.jenkins.plugins.greyrelease.release.Releases.IfBusy;
import io.jenkins.plugins.greyrelease.release.Rig;
import io.jenkins.plugins.greyrelease.release.TrafficPolicy;
import io.jenkins.plugins.greyrelease.release.state.ReleaseLabels;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import io.jenkins.plugins.greyrelease.simulator.fault.ControllerProcess;
import io.jenkins.plugins.greyrelease.simulator.fault.ControllerProcess.CrashPoint;
import io.jenkins.plugins.greyrelease.simulator.fault.PortCall;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Kills the process between any two writes of a release that splits traffic between both versions. */
@Order(1)
class TrafficCrashTest {
    private static final String PLAIN = "[{\"backendRefs\": [{\"name\": \"cart\", \"port\": 80, \"weight\": 1}]}]";
    private static final int MAX_WRITES = 200;

    private static boolean isRelevantWrite(PortCall call) {
        return call.write() && !call.kind().equals(Kind.LEASE) && !call.kind().equals(Kind.CONFIG_MAP);
    }

    /** Uses two clusters, with weights proportional to the pod counts. */
    @ParameterizedTest
    @CsvSource({"false, BEFORE", "false, AFTER", "true, BEFORE", "true, AFTER"})
    void theNextProcessResumesOrRollsBackWithoutLostRequests(boolean rejected, CrashPoint moment) {
        assertRecoversFromCrashes(rejected, moment, TrafficPolicy.of(true, List.of(), List.of()), "gd9-a", "gd9-b");
    }

    /** Combines weights, a header match, routing by user and mirroring. */
    @ParameterizedTest
    @CsvSource({"false, BEFORE", "false, AFTER", "true, BEFORE", "true, AFTER"})
    void crashRecoveryLosesNoRequestsWithAllTrafficOptions(boolean rejected, CrashPoint moment) {
        TrafficPolicy all = new TrafficPolicy(
                true,
                List.of(),
                List.of(50, 1000),
                List.of("header X-Canary: yes"),
                "cookie uid",
                false,
                false,
                List.of(10, 100),
                5,
                false,
                "",
                "");
        assertRecoversFromCrashes(rejected, moment, all, "gd9-b");
    }

    /** Kills the process at every second write. Together, BEFORE and AFTER cover all points between writes. */
    private static void assertRecoversFromCrashes(
            boolean rejected, CrashPoint moment, TrafficPolicy traffic, String... clusters) {
        int died = 0;
        for (int write = 1; write < MAX_WRITES; write += 2) {
            Rig rig = new Rig(60, clusters).app("cart", 4).settled();
            List<FakeGateway> gateways =
                    Stream.of(clusters).map(each -> new FakeGateway(rig, each)).toList();
            gateways.forEach(each -> each.supports("HTTPRouteRequestMirror", "HTTPRouteRequestPercentageMirror"));
            List<Object> before =
                    gateways.stream().map(each -> each.route(PLAIN).get("spec")).toList();
            AtomicBoolean failed = new AtomicBoolean();
            rig.judge = batch -> {
                boolean fails = rejected
                        && batch.batch() == 2
                        && batch.places().get(0).cluster().equals("gd9-b");
                failed.compareAndSet(false, fails);
                return CompletableFuture.completedFuture(fails ? new Verdict.Rejected("errors") : new Verdict.Passed());
            };
            ControllerProcess process = new ControllerProcess();
            // Until the check fails, the writes are the same as in a successful release.
            process.dieAt(call -> isRelevantWrite(call) && failed.get() == rejected, write, moment);
            ReleaseSpec spec =
                    rig.specs("cart", Rig.pods(1), Rig.rest()).traffic(traffic).build();
            Release first = rig.createEngine(process).start(spec, rig, IfBusy.REFUSE);
            rig.until(() -> !process.alive() || first.result().isDone());
            if (process.alive()) {
                break;
            }
            died++;
            if (Stream.of(clusters).allMatch(each -> Workloads.label(rig.stable(each, "cart"), ReleaseLabels.RELEASE)
                    .isEmpty())) {
                // The process died at its last write, so the next run starts a new release. Preflight would reject that
                // release until the gateway controller has observed the last write.
                rig.time.advance(Duration.ofSeconds(1));
            }
            ReleaseResult result = rig.end(rig.start(spec));
            int at = write;
            assertThat(result.outcome())
                    .as(() -> "write " + at + "\n" + rig.tail())
                    .isEqualTo(rejected ? Outcome.ROLLED_BACK : Outcome.RELEASED);
            rig.settled();
            assertThat(gateways).allSatisfy(gateway -> assertThat(gateway.lost)
                    .as(() -> "write " + at + "\n" + rig.tail())
                    .isEmpty());
            assertThat(gateways)
                    .as(() -> "write " + at)
                    .extracting(gateway -> gateway.route().get("spec"))
                    .isEqualTo(before);
        }
        // Rolling back one cluster takes eight writes. With a crash at every second write, the process dies four times.
        int fewestInRollback = clusters.length == 1 ? 4 : 5;
        assertThat(died).isGreaterThanOrEqualTo(rejected ? fewestInRollback : 11);
    }
}
