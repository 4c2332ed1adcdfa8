package io.jenkins.plugins.greyrelease.release.freeze;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.jenkins.plugins.greyrelease.hpa.AutoscalerFreeze;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.manifest.WorkloadFields;
import io.jenkins.plugins.greyrelease.manifest.WorkloadKind;
import io.jenkins.plugins.greyrelease.plan.Spread;
import io.jenkins.plugins.greyrelease.release.PodImages;
import io.jenkins.plugins.greyrelease.release.Release;
import io.jenkins.plugins.greyrelease.release.Release.Command;
import io.jenkins.plugins.greyrelease.release.ReleaseResult.Outcome;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec;
import io.jenkins.plugins.greyrelease.release.Rig;
import io.jenkins.plugins.greyrelease.release.state.ReleaseLabels;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import io.jenkins.plugins.greyrelease.simulator.apiserver.StoredChange;
import io.jenkins.plugins.greyrelease.simulator.fault.ControllerProcess;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.LongStream;

/**
 * Runs one release while freezes start and end at random times, and while its process crashes between writes. Checks
 * the invariants of this package from the writes that the clusters store.
 */
public final class RandomFreezes {
    private static final int APPLIED = 1;
    private static final int PROMOTED = 1000;

    /** The age of the freezes that a release may act on, plus the latency of its write. */
    private static final Duration GRACE = Duration.ofSeconds(6);

    /** Long enough for a crashed release to resume and to finish its batch. */
    private static final Duration SETTLING = Duration.ofMinutes(15);

    private final Rig rig;
    private final ReleaseSpec spec;
    private final SplittableRandom random;
    private final Freezes freezes;
    private final Map<String, Period> frozen = new HashMap<>();
    private final Map<String, Integer> stages = new HashMap<>();
    private final List<String> violations = new ArrayList<>();
    private ControllerProcess process;
    private Release release;
    private int crashes;

    private record Period(Instant from, Instant until) {}

    private RandomFreezes(Rig rig, ReleaseSpec spec, SplittableRandom random) {
        this.rig = rig;
        this.spec = spec;
        this.random = random;
        this.freezes = new Freezes(rig);
        rig.servers.forEach((cluster, server) -> server.observe(change -> observe(cluster, change)));
    }

    /** The seeds to test. Replay one with {@code -Dgrey.firstFreezeSeed=N -Dgrey.freezeSeeds=1}. */
    public static LongStream seeds(int count) {
        long first = Long.getLong("grey.firstFreezeSeed", 0);
        return LongStream.range(first, first + Integer.getInteger("grey.freezeSeeds", count));
    }

    /** Returns the version that all clusters must run in the end, {@code v1} or {@code v2}. */
    public static String run(Rig rig, ReleaseSpec spec, SplittableRandom random) {
        return new RandomFreezes(rig, spec, random).run();
    }

    private String run() {
        start();
        rig.until(
                () -> !stages.isEmpty() || !process.alive() || release.result().isDone());
        for (int round = random.nextInt(1, 6); round > 0 && !hasEnded(); round--) {
            String cluster = spec.clusters().get(random.nextInt(spec.clusters().size()));
            pass(Duration.ofMillis(random.nextInt(25_000)));
            Duration length = random.nextBoolean() ? Duration.ofSeconds(random.nextInt(1, 120)) : SETTLING;
            freeze(cluster, length);
            if (length.equals(SETTLING) && isWaiting() && random.nextInt(5) == 0) {
                return rollBackInFreeze();
            }
        }
        while (!hasEnded()) {
            rig.until(() -> !process.alive() || release.result().isDone());
            restartIfNeeded();
        }
        return end(Outcome.RELEASED, "v2");
    }

    private void freeze(String cluster, Duration length) {
        boolean expires = random.nextBoolean();
        Instant until = rig.time.now().plus(length);
        freezes.set(cluster, Optional.of(until).filter(end -> expires));
        frozen.put(cluster, new Period(rig.time.now(), until));
        rig.log.add(rig.time.elapsed().toMillis() + " TEST " + cluster + " is frozen for " + length);
        pass(length);
        if (length.equals(SETTLING) && isWaiting()) {
            List<String> waiting = spec.batches().spread() == Spread.SEQUENCE ? List.of(cluster) : spec.clusters();
            waiting.stream()
                    .flatMap(each -> rig.servers.get(each).list(Kind.HPA, Rig.NS, null).stream())
                    .filter(hpa -> AutoscalerFreeze.frozenBy(hpa).isPresent())
                    .forEach(hpa ->
                            violations.add(Workloads.named(hpa) + " is suspended during the freeze of " + cluster));
        }
        assertThat(violations).as(rig::tail).isEmpty();
        if (!expires) {
            freezes.lift(cluster);
        }
    }

    private boolean isWaiting() {
        return process.alive() && !release.result().isDone() && release.status().contains("the end of a freeze");
    }

    private String rollBackInFreeze() {
        process.dieAt(call -> false, 1, ControllerProcess.CrashPoint.AFTER);
        release.command(Command.ROLL_BACK_NOW, "alice");
        spec.clusters().forEach(freezes::set);
        frozen.clear();
        return end(Outcome.ROLLED_BACK, "v1");
    }

    private String end(Outcome expected, String version) {
        assertThat(rig.end(release).outcome()).as(rig::tail).isEqualTo(expected);
        assertThat(violations).as(rig::tail).isEmpty();
        rig.settled();
        return version;
    }

    private boolean hasEnded() {
        return process.alive()
                && release.result().isDone()
                && release.result().join().outcome() != Outcome.REFUSED;
    }

    private void pass(Duration length) {
        Duration end = rig.time.elapsed().plus(length);
        while (rig.time.runUntil(() -> !process.alive(), end)) {
            start();
        }
        if (end.compareTo(rig.time.elapsed()) > 0) {
            rig.time.advance(end.minus(rig.time.elapsed()));
        }
    }

    /** A rerun is rejected during a freeze if the release had not locked any cluster yet. */
    private void restartIfNeeded() {
        if (process.alive() && !hasEnded()) {
            assertThat(release.result().join().reason()).contains("releases are frozen");
        }
        if (!hasEnded()) {
            start();
        }
    }

    private void start() {
        // Let a lock that the dead process has sent arrive. The rerun would otherwise start a second release.
        rig.time.advance(Duration.ofSeconds(1));
        process = new ControllerProcess(call -> {});
        if (crashes++ < 4 && random.nextInt(3) > 0) {
            process.dieAt(
                    call -> call.write() && !call.kind().equals(Kind.LEASE),
                    random.nextInt(1, 25),
                    random.nextBoolean() ? ControllerProcess.CrashPoint.BEFORE : ControllerProcess.CrashPoint.AFTER);
        }
        release = rig.start(process, spec);
    }

    private void observe(String cluster, StoredChange<?> change) {
        HasMetadata workload = change.after();
        if (workload == null
                || WorkloadKind.of(workload).isEmpty()
                || Workloads.label(workload, ReleaseLabels.RELEASE).isEmpty()) {
            return;
        }
        int before = stages.getOrDefault(cluster, 0);
        int stage = stage(workload);
        stages.put(cluster, Math.max(before, stage));
        Period period = frozen.get(cluster);
        Instant now = rig.time.now();
        boolean isFrozen = period != null && now.isAfter(period.from().plus(GRACE)) && now.isBefore(period.until());
        boolean continuesFirstBatch = before == APPLIED && stage != PROMOTED;
        if (isFrozen && stage > before && !continuesFirstBatch && (stage != PROMOTED || hasOldPods(cluster))) {
            violations.add(rig.time.elapsed().toMillis() + ": " + Workloads.named(workload) + " went from stage "
                    + before + " to " + stage + " in the frozen cluster " + cluster);
        }
    }

    /** Orders the writes that start something. Batch n is stage n + 1. */
    private static int stage(HasMetadata workload) {
        if (Workloads.label(workload, ReleaseLabels.PHASE).equals("promote")
                || !Workloads.label(workload, ReleaseLabels.STEP).isEmpty()) {
            return PROMOTED;
        }
        int batch = Workloads.number(workload, ReleaseLabels.BATCH, 0);
        boolean hasNewTemplate = !Workloads.isCanary(workload)
                && PodImages.of(WorkloadFields.template(workload)).get(0).endsWith(":v2");
        boolean isHeld = !Workloads.label(workload, ReleaseLabels.HOLD).isEmpty();
        boolean applies = isHeld
                ? !Workloads.label(workload, ReleaseLabels.COMMAND).isEmpty()
                : hasNewTemplate
                        || Workloads.label(workload, ReleaseLabels.OBJECTS).equals("applying");
        return batch > 0 ? batch + 1 : applies ? APPLIED : 0;
    }

    /** A held Deployment keeps one old pod until its hand-over. */
    private boolean hasOldPods(String cluster) {
        long old = rig.pods(cluster, spec.app() + ":v1");
        return old > (spec.change() instanceof ReleaseSpec.Change.Delegated ? 1 : 0);
    }
}
