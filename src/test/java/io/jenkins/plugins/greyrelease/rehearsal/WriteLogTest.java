package io.jenkins.plugins.greyrelease.rehearsal;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.kube.fleet.FleetSpec;
import io.jenkins.plugins.greyrelease.simulator.SimulatedFleet;
import io.jenkins.plugins.greyrelease.simulator.VirtualTime;
import io.jenkins.plugins.greyrelease.simulator.apiserver.SimulatedClusterPort;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class WriteLogTest {
    @Test
    void aSecretIsLoggedWithoutItsData(@TempDir Path dir) throws IOException {
        SimulatedFleet fleet = new SimulatedFleet(
                FleetSpec.simulated(List.of("a")).clusters(), new VirtualTime(), new SplittableRandom(1));
        Path log = dir.resolve("writes.jsonl");
        new WriteLog(log).observe(fleet);

        fleet.cluster("a")
                .server()
                .create(
                        SimulatedClusterPort.WHO,
                        Kind.SECRET,
                        new SecretBuilder()
                                .withNewMetadata()
                                .withName("registry")
                                .withNamespace("shop")
                                .addToAnnotations("kubectl.kubernetes.io/last-applied-configuration", "aHVudGVyMg==")
                                .endMetadata()
                                .addToData("password", "aHVudGVyMg==")
                                .build());

        assertThat(log).content().contains("\"name\":\"registry\"").doesNotContain("aHVudGVyMg==");
    }
}
