package io.jenkins.plugins.greyrelease.jenkins.page;

import static org.assertj.core.api.Assertions.assertThat;

import io.jenkins.plugins.greyrelease.kube.Cluster;
import io.jenkins.plugins.greyrelease.kube.fleet.Fleet;
import io.jenkins.plugins.greyrelease.kube.fleet.FleetMember;
import io.jenkins.plugins.greyrelease.release.Release;
import io.jenkins.plugins.greyrelease.release.Rig;
import io.jenkins.plugins.greyrelease.release.overview.ReleaseHistory;
import io.jenkins.plugins.greyrelease.simulator.fault.ControllerProcess;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class FleetCacheTest {
    private final Rig rig = new Rig(1, "gd9-a", "gd9-b").app("cart", 4).settled();
    private final Fleet fleet = rig.fleet(new ControllerProcess());
    private final FleetCache cache = new FleetCache(rig.time);

    private FleetSnapshot refreshed() {
        rig.until(() -> !cache.read(fleet).running());
        return cache.read(fleet);
    }

    @Test
    void clusterThatNeverRespondsDoesNotDelayTheOthers() {
        Cluster hanging = (Cluster) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {Cluster.class},
                (proxy, method, arguments) -> switch (method.getName()) {
                    case "hashCode" -> 0;
                    case "equals" -> proxy == arguments[0];
                    case "name" -> "gd9-a";
                    default -> new CompletableFuture<>();
                });
        Fleet partly = new Fleet(List.of(
                new FleetMember(fleet.members().get(0).spec(), hanging),
                fleet.members().get(1)));

        rig.until(() -> !cache.read(partly).versions().isEmpty());

        assertThat(cache.read(partly).running()).isTrue();
        assertThat(Fleets.html(cache.read(partly))).contains("shop/cart", ">?<", "Querying 1 of 2 clusters.");
    }

    @Test
    void clusterThatBecomesUnreachableKeepsItsLastData() {
        refreshed();
        rig.ports.get("gd9-b").down();

        rig.until(() -> !cache.read(fleet).clusters().get(1).apps().problem().isEmpty());

        assertThat(cache.read(fleet).versions().get(0).versions().get(0).clusters())
                .containsExactly("gd9-a", "gd9-b");
        assertThat(Fleets.html(refreshed())).contains("Cannot read cluster gd9-b. Its data is from");
    }

    @Test
    void historyOfSeparateClustersMatchesTheHistoryOfTheFleet() {
        Release release = rig.start(rig.specs("cart", Rig.pods(1), Rig.rest()).build());
        rig.end(release);
        CompletableFuture<ReleaseHistory> whole = ReleaseHistory.of(fleet, Optional.empty());
        rig.until(whole::isDone);

        assertThat(refreshed().history()).hasSize(1).isEqualTo(HistoryEntry.of(whole.join()));
    }
}
