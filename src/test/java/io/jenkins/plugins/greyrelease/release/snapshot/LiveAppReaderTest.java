package io.jenkins.plugins.greyrelease.release.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.apps.ReplicaSet;
import io.fabric8.kubernetes.api.model.apps.ReplicaSetBuilder;
import io.jenkins.plugins.greyrelease.kube.DeleteOptions;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.release.Rig;
import io.jenkins.plugins.greyrelease.release.Run;
import io.jenkins.plugins.greyrelease.release.state.ReleaseLabels;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import io.jenkins.plugins.greyrelease.release.traffic.TrafficObjects;
import io.jenkins.plugins.greyrelease.release.workload.registry.WorkloadStrategies;
import io.jenkins.plugins.greyrelease.simulator.fault.Fault;
import io.jenkins.plugins.greyrelease.simulator.fault.PortCall;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class LiveAppReaderTest {
    private static final AppObjects NOTHING = new AppObjects(
            Optional.empty(),
            Optional.empty(),
            List.of(),
            List.of(),
            List.of(),
            List.of(),
            List.of(),
            List.of(),
            TrafficObjects.NONE,
            List.of());

    private final Rig rig =
            new Rig(5, "c1").app("cart", 3).app("web", 2).app("mail", 1).settled();
    private final List<PortCall> calls = new ArrayList<>();

    @Test
    void readsTheAppsObjectsAndNoOthers() {
        AppObjects objects = read(known());
        assertThat(objects.stable()).isPresent();
        assertThat(objects.canary()).isEmpty();
        assertThat(objects.pods()).hasSize(3).allMatch(pod -> "cart"
                .equals(pod.getMetadata().getLabels().get("app")));
        assertThat(objects.revisions())
                .extracting(each -> each.getMetadata().getName())
                .containsExactly(set().getMetadata().getName());
        assertThat(objects.services())
                .extracting(each -> each.getMetadata().getName())
                .containsExactly("cart");
        assertThat(objects.slices())
                .hasSize(1)
                .allMatch(each -> each.getEndpoints().size() == 3);
        assertThat(calls)
                .filteredOn(call -> call.verb().equals("list"))
                .extracting(PortCall::kind)
                .containsExactlyInAnyOrder(Kind.REPLICA_SET, Kind.POD, Kind.ENDPOINT_SLICE);
    }

    @Test
    void findsAParkedReplicaSetThatTheSelectorCannot() {
        AppObjects known = known();
        park();
        assertThat(read(known).revisions()).hasSize(1).allMatch(Workloads::isParked);
    }

    @Test
    void findsAReplicaSetWithoutLabelsThatOwnsPodsOfTheApp() {
        ReplicaSet parked = park();
        assertThat(read(NOTHING).revisions())
                .extracting(each -> each.getMetadata().getUid())
                .containsExactly(parked.getMetadata().getUid());
    }

    @Test
    void omitsCachedObjectsThatWereDeleted() {
        AppObjects known = known();
        rig.servers.get("c1").delete(Rig.OWNER, Kind.SERVICE, Rig.NS, "cart", DeleteOptions.BACKGROUND);
        assertThat(read(known).services()).isEmpty();
    }

    private ReplicaSet park() {
        return rig.servers
                .get("c1")
                .update(
                        Rig.OWNER,
                        Kind.REPLICA_SET,
                        new ReplicaSetBuilder(set())
                                .editMetadata()
                                .withLabels(Map.of())
                                .addToAnnotations(ReleaseLabels.PARKED, "{\"app\":\"cart\"}")
                                .endMetadata()
                                .build());
    }

    private ReplicaSet set() {
        return rig.servers.get("c1").list(Kind.REPLICA_SET, Rig.NS, null).stream()
                .filter(each -> each.getMetadata().getName().startsWith("cart-"))
                .findFirst()
                .orElseThrow();
    }

    private AppObjects known() {
        var server = rig.servers.get("c1");
        return new AppObjects(
                Optional.of(rig.stable("c1", "cart")),
                Optional.empty(),
                List.of(set()),
                List.of(),
                List.of(server.get(Kind.SERVICE, Rig.NS, "cart")),
                List.of(),
                List.of(),
                List.of(),
                TrafficObjects.NONE,
                List.of());
    }

    private AppObjects read(AppObjects known) {
        rig.ports.get("c1").start(Fault.always(call -> calls.add(call) && false, Fault.serverError()));
        var selector = rig.stable("c1", "cart").getSpec().getSelector();
        var reading = new LiveAppReader(
                        WorkloadStrategies.DEFAULT, rig.ports.get("c1"), Run.settings("cart:v2", 1, 0), selector)
                .read(known);
        rig.until(reading::isDone);
        return reading.join();
    }
}
