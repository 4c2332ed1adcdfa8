package io.jenkins.plugins.greyrelease.cli.bench;

import io.jenkins.plugins.greyrelease.kube.Cluster;
import io.jenkins.plugins.greyrelease.kube.fleet.Fleet;
import io.jenkins.plugins.greyrelease.kube.fleet.FleetMember;
import io.jenkins.plugins.greyrelease.kube.fleet.FleetSpec;
import io.jenkins.plugins.greyrelease.manifest.Manifests;
import io.jenkins.plugins.greyrelease.rehearsal.StandaloneClusters;
import io.jenkins.plugins.greyrelease.release.Release;
import io.jenkins.plugins.greyrelease.release.ReleaseResult;
import io.jenkins.plugins.greyrelease.runtime.Ids;
import io.jenkins.plugins.greyrelease.runtime.Scheduler;
import io.jenkins.plugins.greyrelease.simulator.SeededIds;
import io.jenkins.plugins.greyrelease.simulator.VirtualTime;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;

/**
 * Where and in which time something is measured.
 *
 * @param fleet the clusters
 * @param waits lets time pass until an answer is there
 */
record BenchGround(Fleet fleet, Scheduler scheduler, Ids ids, Waits waits) {
    private static final Duration LONGEST = Duration.ofDays(2);

    /** Lets time pass. */
    interface Waits {
        /** @throws IllegalStateException if the answer does not come */
        void until(CompletableFuture<?> answer);
    }

    /** Simulated clusters without apps, in virtual time. */
    static BenchGround simulated(List<String> names) {
        VirtualTime time = new VirtualTime();
        StandaloneClusters clusters = new StandaloneClusters(
                FleetSpec.simulated(names), new Manifests(List.of(), List.of(), List.of()), List.of(), time, 1);
        return new BenchGround(clusters.fleet().fleet(), time, new SeededIds(new SplittableRandom(1)), answer -> {
            if (!time.runUntil(answer::isDone, time.elapsed().plus(LONGEST))) {
                throw new IllegalStateException("what was to be measured did not end in " + LONGEST);
            }
        });
    }

    <T> T await(CompletableFuture<T> answer) {
        waits.until(answer);
        return answer.join();
    }

    /** Lets time pass until all have ended; one that has not released its app was measured in vain. */
    void awaitReleased(List<Release> all) {
        for (Release each : all) {
            ReleaseResult result = await(each.result());
            if (result.outcome() != ReleaseResult.Outcome.RELEASED) {
                throw new IllegalStateException("a release that was to be measured ended otherwise: " + result.outcome()
                        + " " + result.reason());
            }
        }
    }

    FleetMember first() {
        return fleet.members().get(0);
    }

    Cluster cluster() {
        return first().cluster();
    }
}
