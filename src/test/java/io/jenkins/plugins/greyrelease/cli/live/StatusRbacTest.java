package io.jenkins.plugins.greyrelease.cli.live;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.jenkins.plugins.greyrelease.image.Registries;
import io.jenkins.plugins.greyrelease.image.survey.BaseReport;
import io.jenkins.plugins.greyrelease.image.survey.BaseSurvey;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.kube.contract.GrantedRole;
import io.jenkins.plugins.greyrelease.kube.fleet.ClusterSpec;
import io.jenkins.plugins.greyrelease.kube.fleet.Fleet;
import io.jenkins.plugins.greyrelease.kube.fleet.FleetMember;
import io.jenkins.plugins.greyrelease.manifest.Manifests;
import io.jenkins.plugins.greyrelease.manifest.WorkloadKind;
import io.jenkins.plugins.greyrelease.release.Rig;
import io.jenkins.plugins.greyrelease.release.overview.AppKey;
import io.jenkins.plugins.greyrelease.release.overview.ClusterReading;
import io.jenkins.plugins.greyrelease.release.overview.FleetVersions;
import io.jenkins.plugins.greyrelease.release.overview.FleetWatch;
import io.jenkins.plugins.greyrelease.release.overview.ReleaseHistory;
import io.jenkins.plugins.greyrelease.release.state.ReleaseLabels;
import io.jenkins.plugins.greyrelease.release.workload.inplace.InPlaceRig;
import io.jenkins.plugins.greyrelease.simulator.fault.ControllerProcess;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Tests {@code grey status}, {@code grey history} and {@code grey images} with only the example RBAC rules. */
class StatusRbacTest {
    private final Rig rig = new Rig(5, "gd9-a").app("cart", 2).settled();

    @Test
    void exampleRbacRulesAreSufficientAndMinimal() {
        rig.servers.get("gd9-a").create(Rig.OWNER, Kind.STATEFUL_SET, lockedStatefulSet());
        GrantedRole granted =
                new GrantedRole("status.yaml", "read-workloads.yaml").in(rig.servers.get("gd9-a"), Rig.NS);
        FleetMember member = rig.fleet(new ControllerProcess()).members().get(0);
        rig.replacePods("gd9-a", "cart:v1");
        rig.time.advance(Duration.ofSeconds(1));
        try (FleetWatch one = watch(member, Optional.of(new AppKey(Rig.NS, "cart")))) {
            CompletableFuture<List<ClusterReading>> once = one.once();
            rig.time.advance(Duration.ofSeconds(5));
            assertThat(once.join().get(0).apps()).hasSize(1);
        }
        try (FleetWatch other = watch(member, Optional.of(new AppKey(Rig.NS, "db")))) {
            CompletableFuture<List<ClusterReading>> once = other.once();
            rig.until(once::isDone);
            assertThat(once.join().get(0).apps()).hasSize(1);
        }
        try (FleetWatch all = watch(inNamespace(member), Optional.empty())) {
            all.start();
            rig.time.advance(Duration.ofSeconds(5));
            assertThat(all.now()).extracting(ClusterReading::outage).containsExactly(Optional.empty());
        }
        CompletableFuture<ReleaseHistory> history =
                ReleaseHistory.of(new Fleet(List.of(inNamespace(member))), Optional.empty());
        rig.time.advance(Duration.ofSeconds(5));
        assertThat(history.join().errors()).isEmpty();
        CompletableFuture<BaseReport> images =
                BaseSurvey.of(new Fleet(List.of(inNamespace(member))), Registries.NONE, rig.time);
        rig.time.advance(Duration.ofSeconds(5));
        assertThat(images.join().clusters()).isEmpty();
        assertThat(images.join().findings()).hasSize(1);
        granted.assertAllPermissionsUsed();
    }

    @Test
    void roleForDeploymentsAsksForEachOtherKindOnlyOnce() {
        new GrantedRole("status.yaml").in(rig.servers.get("gd9-a"), Rig.NS);
        List<String> requested = new ArrayList<>();
        rig.servers.get("gd9-a").rbac().listen(request -> requested.add(request.resource()));
        FleetMember member =
                inNamespace(rig.fleet(new ControllerProcess()).members().get(0));

        try (FleetWatch all = watch(member, Optional.empty())) {
            all.start();
            rig.time.advance(Duration.ofMinutes(1));
            assertThat(all.now()).extracting(ClusterReading::outage).containsExactly(Optional.empty());
        }
        assertThat(requested).containsOnlyOnce("statefulsets", "daemonsets");

        CompletableFuture<FleetVersions> versions = FleetVersions.of(new Fleet(List.of(member)));
        rig.until(versions::isDone);
        assertThat(versions.join().errors()).isEmpty();
        assertThat(versions.join().apps()).hasSize(1);
    }

    private static StatefulSet lockedStatefulSet() {
        String yaml = InPlaceRig.yaml(WorkloadKind.STATEFUL_SET, "db", "v1", "")
                .replace("{name: db}", "{name: db, labels: {" + ReleaseLabels.RELEASE + ": x7f2a}}");
        return (StatefulSet)
                Manifests.parse("db.yaml", "---\n" + yaml, Rig.NS).all().get(0);
    }

    private FleetWatch watch(FleetMember member, Optional<AppKey> app) {
        return new FleetWatch(new Fleet(List.of(member)), app, rig.time);
    }

    /**
     * Restricts the cluster to one namespace, as fleet.yaml can. Without this, the commands would read all namespaces.
     */
    private static FleetMember inNamespace(FleetMember member) {
        ClusterSpec all = member.spec();
        ClusterSpec one =
                new ClusterSpec(all.name(), all.idc(), all.labels(), List.of(Rig.NS), all.access(), all.simulate());
        return new FleetMember(one, member.cluster());
    }
}
