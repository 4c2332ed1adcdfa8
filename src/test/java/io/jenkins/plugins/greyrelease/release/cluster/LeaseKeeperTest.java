package io.jenkins.plugins.greyrelease.release.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.api.model.coordination.v1.LeaseBuilder;
import io.jenkins.plugins.greyrelease.deploy.Deployer;
import io.jenkins.plugins.greyrelease.extension.Extensions;
import io.jenkins.plugins.greyrelease.image.Registries;
import io.jenkins.plugins.greyrelease.kube.DeleteOptions;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.kube.fleet.Fleet;
import io.jenkins.plugins.greyrelease.kube.informer.Informers;
import io.jenkins.plugins.greyrelease.release.Rig;
import io.jenkins.plugins.greyrelease.release.SkewedClock;
import io.jenkins.plugins.greyrelease.release.Specs;
import io.jenkins.plugins.greyrelease.release.preflight.ProcessContext;
import io.jenkins.plugins.greyrelease.release.workload.registry.WorkloadStrategies;
import io.jenkins.plugins.greyrelease.runtime.Ids;
import io.jenkins.plugins.greyrelease.runtime.ProcessProof;
import io.jenkins.plugins.greyrelease.runtime.Scheduler;
import io.jenkins.plugins.greyrelease.simulator.fault.FaultyCluster;
import java.time.Duration;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class LeaseKeeperTest {
    private static final String NAME = "grey-release-cart";

    private final Rig rig = new Rig(40, "gd9-a");
    private final FaultyCluster connection = rig.port("gd9-a");
    private int changes;
    private ProcessProof proof = ProcessProof.NONE;

    private LeaseKeeper keeper(String holder, Scheduler clock) {
        Ids ids = length -> "k".repeat(length);
        ProcessContext process = new ProcessContext(
                () -> new Fleet(List.of()),
                () -> Registries.NONE,
                clock,
                ids,
                new Informers(clock, ids),
                Extensions.INCLUDED,
                holder,
                proof,
                WorkloadStrategies.ALL,
                Deployer.NONE);
        return new LeaseKeeper(connection, Specs.of("cart").build(), holder, process, clock::execute);
    }

    private CompletableFuture<Void> acquire(LeaseKeeper keeper) {
        return keeper.acquire(() -> changes++, trouble -> {});
    }

    private Lease lease() {
        return rig.servers.get("gd9-a").get(Kind.LEASE, Rig.NS, NAME);
    }

    private String holder() {
        return lease().getSpec().getHolderIdentity();
    }

    /** Creates a Lease that belongs to another holder. The renewal time is the time on that holder's clock. */
    private void other(String holder, ZonedDateTime renewed, Integer seconds) {
        Lease lease = new LeaseBuilder()
                .withNewMetadata()
                .withName(NAME)
                .withNamespace(Rig.NS)
                .endMetadata()
                .withNewSpec()
                .withHolderIdentity(holder)
                .withLeaseDurationSeconds(seconds)
                .withRenewTime(renewed)
                .endSpec()
                .build();
        rig.servers.get("gd9-a").create("other", Kind.LEASE, lease);
    }

    private void renewed(String holder) {
        rig.servers
                .get("gd9-a")
                .update(
                        "other",
                        Kind.LEASE,
                        new LeaseBuilder(lease())
                                .editSpec()
                                .withHolderIdentity(holder)
                                .withRenewTime(rig.time.now().atZone(ZoneOffset.UTC))
                                .endSpec()
                                .build());
    }

    @Test
    void freeLeaseIsAcquiredAndRenewedUntilReleased() {
        LeaseKeeper keeper = keeper("me", rig.time);
        CompletableFuture<Void> acquired = acquire(keeper);
        rig.time.advance(Duration.ofSeconds(1));
        assertThat(acquired).isDone();
        String first = lease().getMetadata().getResourceVersion();
        rig.time.advance(Duration.ofMinutes(5));
        assertThat(keeper.isRecentlyRenewed()).isTrue();
        assertThat(holder()).isEqualTo("me");
        assertThat(lease().getMetadata().getResourceVersion()).isNotEqualTo(first);
        keeper.giveUp();
        rig.time.advance(Duration.ofSeconds(1));
        assertThat(rig.leases("gd9-a")).isEmpty();
    }

    @Test
    void foreignLeaseIsTakenOverAfterItsDurationWithoutChange() {
        other("other", rig.time.now().atZone(ZoneOffset.UTC), 45);
        LeaseKeeper keeper = keeper("me", rig.time);
        CompletableFuture<Void> acquired = acquire(keeper);
        rig.time.advance(Duration.ofSeconds(44));
        assertThat(acquired).isNotDone();
        assertThat(keeper.otherHolder()).isEqualTo("other");
        rig.time.advance(Duration.ofSeconds(3));
        assertThat(acquired).isDone();
        assertThat(holder()).isEqualTo("me");
        assertThat(lease().getSpec().getLeaseTransitions()).isEqualTo(1);
    }

    /** Returns a {@link ProcessProof} that reports the given processes as ended. */
    private static ProcessProof process(String mark, String... dead) {
        return new ProcessProof() {
            @Override
            public String mark() {
                return mark;
            }

            @Override
            public boolean ended(String other) {
                return List.of(dead).contains(other);
            }
        };
    }

    private boolean isTakenWithin(Duration time, String holder) {
        CompletableFuture<Void> acquired = acquire(keeper(holder, rig.time));
        rig.time.advance(time);
        return acquired.isDone();
    }

    @Test
    void theLeaseOfAProcessThatHasProvablyEndedIsTakenOverAtOnce() {
        proof = process("one");
        assertThat(isTakenWithin(Duration.ofSeconds(1), "first")).isTrue();
        proof = process("two");
        assertThat(isTakenWithin(Duration.ofSeconds(20), "second"))
                .as("the holder is still running")
                .isFalse();
        proof = process("three", "one");
        assertThat(isTakenWithin(Duration.ofSeconds(1), "third")).isTrue();
        assertThat(holder()).isEqualTo("third");
    }

    /**
     * Older plugin versions do not record a process mark (see ProcessProof). If such a version takes over the Lease,
     * the Lease's annotation keeps the mark of the previous holder.
     */
    @Test
    void markOfPreviousHolderIsIgnored() {
        proof = process("one");
        assertThat(isTakenWithin(Duration.ofSeconds(1), "first")).isTrue();
        renewed("older version");
        proof = process("two", "one");
        assertThat(isTakenWithin(Duration.ofSeconds(29), "second")).isFalse();
        assertThat(holder()).isEqualTo("older version");
    }

    @Test
    void takeoverIgnoresWallClocks() {
        // According to its timestamp, the Lease expired a day ago. The local clock is also wrong. The keeper ignores
        // both and measures how long the Lease stays unchanged.
        other("other", rig.time.now().atZone(ZoneOffset.UTC).minusDays(1), 30);
        LeaseKeeper keeper = keeper("me", new SkewedClock(rig.time, Duration.ofHours(-1), 1));
        CompletableFuture<Void> acquired = acquire(keeper);
        rig.time.advance(Duration.ofSeconds(29));
        assertThat(acquired).isNotDone();
        rig.time.advance(Duration.ofSeconds(3));
        assertThat(acquired).isDone();
    }

    @Test
    void renewedLeaseIsNeverTakenOver() {
        other("other", rig.time.now().atZone(ZoneOffset.UTC), 30);
        CompletableFuture<Void> acquired = acquire(keeper("me", rig.time));
        for (int i = 0; i < 20; i++) {
            rig.time.advance(Duration.ofSeconds(29));
            renewed("other");
        }
        assertThat(acquired).isNotDone();
        assertThat(holder()).isEqualTo("other");
    }

    @Test
    void stolenLeaseIsLostAndNotReacquired() {
        LeaseKeeper keeper = keeper("me", rig.time);
        acquire(keeper);
        rig.time.advance(Duration.ofSeconds(1));
        renewed("thief");
        rig.time.advance(Duration.ofSeconds(15));
        assertThat(keeper.lost()).isTrue();
        assertThat(keeper.isRecentlyRenewed()).isFalse();
        assertThat(keeper.otherHolder()).isEqualTo("thief");
        keeper.giveUp();
        rig.time.advance(Duration.ofMinutes(5));
        assertThat(holder()).isEqualTo("thief");
    }

    @Test
    void deletedLeaseIsRecreated() {
        LeaseKeeper keeper = keeper("me", rig.time);
        acquire(keeper);
        rig.time.advance(Duration.ofSeconds(1));
        rig.servers.get("gd9-a").delete("somebody", Kind.LEASE, Rig.NS, NAME, DeleteOptions.BACKGROUND);
        rig.time.advance(Duration.ofSeconds(20));
        assertThat(holder()).isEqualTo("me");
        assertThat(keeper.isRecentlyRenewed()).isTrue();
    }

    @Test
    void aLeaseThatWasDeletedAndTakenByAnotherIsLost() {
        LeaseKeeper keeper = keeper("me", rig.time);
        acquire(keeper);
        rig.time.advance(Duration.ofSeconds(1));
        rig.servers.get("gd9-a").delete("somebody", Kind.LEASE, Rig.NS, NAME, DeleteOptions.BACKGROUND);
        other("other", rig.time.now().atZone(ZoneOffset.UTC), 30);
        rig.time.advance(Duration.ofSeconds(20));
        assertThat(keeper.lost()).isTrue();
        assertThat(keeper.otherHolder()).isEqualTo("other");
    }

    @Test
    void leaseIsStaleAfterTwentySecondsWithoutRenewal() {
        LeaseKeeper keeper = keeper("me", rig.time);
        acquire(keeper);
        rig.time.advance(Duration.ofSeconds(1));
        connection.down();
        rig.time.advance(Duration.ofSeconds(15));
        assertThat(keeper.isRecentlyRenewed()).isTrue();
        rig.time.advance(Duration.ofSeconds(10));
        assertThat(keeper.isRecentlyRenewed()).isFalse();
        connection.up();
        rig.time.advance(Duration.ofSeconds(30));
        assertThat(keeper.isRecentlyRenewed()).as("nobody took it meanwhile").isTrue();
    }

    @Test
    void listenerIsNotifiedOfRenewalAndLoss() {
        LeaseKeeper keeper = keeper("me", rig.time);
        acquire(keeper);
        rig.time.advance(Duration.ofSeconds(1));
        int before = changes;
        keeper.renew();
        rig.time.advance(Duration.ofSeconds(1));
        assertThat(changes).isEqualTo(before + 1);
        renewed("thief");
        keeper.renew();
        rig.time.advance(Duration.ofSeconds(5));
        assertThat(changes).isEqualTo(before + 2);
    }
}
