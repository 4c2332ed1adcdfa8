package io.jenkins.plugins.greyrelease.release.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.jenkins.plugins.greyrelease.kube.Cluster;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.kube.Patch;
import io.jenkins.plugins.greyrelease.kube.contract.GrantedRole;
import io.jenkins.plugins.greyrelease.manifest.WorkloadKind;
import io.jenkins.plugins.greyrelease.release.Rig;
import io.jenkins.plugins.greyrelease.release.state.ReleaseLabels;
import io.jenkins.plugins.greyrelease.release.workload.inplace.InPlaceRig;
import io.jenkins.plugins.greyrelease.release.workload.registry.WorkloadStrategies;
import io.jenkins.plugins.greyrelease.simulator.fault.ControllerProcess;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests the sweep of a Deployment's ConfigMaps in a namespace that also has other kinds of workloads. */
class ConfigSweepTest {
    private static final String CLUSTER = InPlaceRig.A;

    private InPlaceRig other;
    private Rig rig;

    private void install(WorkloadKind kind, String name) {
        other = new InPlaceRig(1, kind, 3, CLUSTER);
        rig = other.rig.app("cart", 1);
        for (String map : List.of("earlier", "current", "unused")) {
            other.create(
                    CLUSTER,
                    "{apiVersion: v1, kind: ConfigMap, metadata: {name: %s, labels: {%s: cart}}}"
                            .formatted(map, ReleaseLabels.CONFIG));
        }
        other.create(
                CLUSTER,
                InPlaceRig.yaml(kind, name, "v1", "")
                        .replace("app: cart", "app: other")
                        .replace(
                                "terminationGrace",
                                "volumes: [{name: c, configMap: {name: earlier}}], terminationGrace"));
        rig.settled();
        rig.servers
                .get(CLUSTER)
                .patch(
                        Rig.OWNER,
                        kind.kind(),
                        Rig.NS,
                        name,
                        Patch.merge(
                                "{'spec':{'template':{'spec':{'volumes':[{'name':'c','configMap':{'name':'current'}}]}}}}"
                                        .replace('\'', '"')));
        rig.time.advance(Duration.ofMinutes(5));
    }

    private List<String> sweep() {
        Cluster cluster = rig.fleet(new ControllerProcess()).members().get(0).cluster();
        CompletableFuture<Void> done = new ConfigSweep(
                        WorkloadStrategies.ALL,
                        cluster,
                        rig.specs("cart", Rig.rest()).build())
                .run();
        rig.until(done::isDone);
        return rig.servers.get(CLUSTER).list(Kind.CONFIG_MAP, Rig.NS, null).stream()
                .map(map -> map.getMetadata().getName())
                .toList();
    }

    @ParameterizedTest
    @EnumSource(names = {"STATEFUL_SET", "DAEMON_SET"})
    void keepsWhatAWorkloadOrRevisionOfAnotherKindUses(WorkloadKind kind) {
        install(kind, "db");

        assertThat(sweep()).containsExactlyInAnyOrder("earlier", "current");
    }

    @ParameterizedTest
    @EnumSource(names = {"STATEFUL_SET", "DAEMON_SET"})
    void keepsWhatThePodsOfAnUnlistableKindUse(WorkloadKind kind) {
        install(kind, "db");
        new GrantedRole("release.yaml", "config.yaml").in(rig.servers.get(CLUSTER), Rig.NS);

        assertThat(sweep()).contains("current").doesNotContain("unused");
    }

    @Test
    void keepsEverythingIfAnUnlistableWorkloadHasTheAppsName() {
        install(WorkloadKind.STATEFUL_SET, "cart");
        new GrantedRole("release.yaml", "config.yaml").in(rig.servers.get(CLUSTER), Rig.NS);

        assertThat(sweep()).hasSize(3);
    }
}
