package io.jenkins.plugins.greyrelease.jenkins.release;

import static org.assertj.core.api.Assertions.assertThat;

import io.jenkins.plugins.greyrelease.kube.fleet.Fleet;
import io.jenkins.plugins.greyrelease.simulator.SimulatedCluster;
import io.jenkins.plugins.greyrelease.simulator.VirtualTime;
import io.jenkins.plugins.greyrelease.step.FakeHost;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class CleanupRoundsTest {
    @Test
    void aSlowOrFailingChoreDelaysOnlyItself() {
        Fleet fleet = new Fleet(FakeHost.clusters(new VirtualTime()).fleet().clusters().stream()
                .map(SimulatedCluster::member)
                .toList());
        List<String> started = new ArrayList<>();
        CompletableFuture<List<String>> slow = new CompletableFuture<>();
        CleanupRounds rounds = new CleanupRounds(List.of(
                new CleanupRounds.Chore("fail", member -> {
                    started.add("fail " + member.name());
                    throw new IllegalStateException("broken");
                }),
                new CleanupRounds.Chore("wait", member -> {
                    started.add("wait " + member.name());
                    return member.name().equals("a") ? slow : CompletableFuture.completedFuture(List.of());
                })));
        rounds.start(fleet);
        started.clear();

        rounds.start(fleet);
        assertThat(started).containsExactly("fail a", "fail b", "wait b");

        slow.complete(List.of());
        rounds.start(fleet);
        assertThat(started).contains("wait a");
    }
}
