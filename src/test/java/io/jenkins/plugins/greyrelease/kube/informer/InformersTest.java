package io.jenkins.plugins.greyrelease.kube.informer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.jenkins.plugins.greyrelease.kube.Cluster;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.simulator.VirtualTime;
import io.jenkins.plugins.greyrelease.simulator.apiserver.ApiServer;
import io.jenkins.plugins.greyrelease.simulator.apiserver.SimulatedClusterPort;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class InformersTest {
    private final VirtualTime time = new VirtualTime();
    private final Informers informers = new Informers(time, length -> "zzzz");
    private final Cluster cluster = cluster();

    private Cluster cluster() {
        ApiServer server = new ApiServer("gd9-a", time, new SplittableRandom(1));
        return new SimulatedClusterPort(server, time, new SplittableRandom(2));
    }

    @Test
    void usersShareOneWatchThatClosesWithLastRelease() {
        Reflector<ConfigMap> first = informers.acquire(cluster, Kind.CONFIG_MAP, "shop");
        assertThat(informers.acquire(cluster, Kind.CONFIG_MAP, "shop")).isSameAs(first);
        assertThat(informers.acquire(cluster, Kind.CONFIG_MAP, "web")).isNotSameAs(first);
        informers.release(cluster, Kind.CONFIG_MAP, "shop");
        assertThat(informers.size()).isEqualTo(2);
        informers.release(cluster, Kind.CONFIG_MAP, "shop");
        informers.release(cluster, Kind.CONFIG_MAP, "web");
        assertThat(informers.size()).isZero();
    }

    @Test
    void reconfiguredClusterWithSameNameGetsOwnCache() {
        Cluster reconfigured = cluster();
        Reflector<ConfigMap> before = informers.acquire(cluster, Kind.CONFIG_MAP, "shop");
        Reflector<ConfigMap> after = informers.acquire(reconfigured, Kind.CONFIG_MAP, "shop");
        assertThat(after).isNotSameAs(before);
        informers.release(cluster, Kind.CONFIG_MAP, "shop");
        assertThat(informers.acquire(reconfigured, Kind.CONFIG_MAP, "shop")).isSameAs(after);
    }

    @Test
    void releaseWithoutAcquireThrows() {
        assertThatThrownBy(() -> informers.release(cluster, Kind.CONFIG_MAP, "shop"))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("gd9-a/shop/configmaps");
    }
}
