package io.jenkins.plugins.greyrelease.release.traffic;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.utils.Serialization;
import org.junit.jupiter.api.Test;

class RouteTest {
    /** A route of generation 4 with these entries in its status. */
    private static Route route(String... parents) {
        return Route.of(
                Serialization.unmarshal("""
                {"apiVersion": "gateway.networking.k8s.io/v1", "kind": "HTTPRoute",
                 "metadata": {"name": "cart", "generation": 4},
                 "spec": {"parentRefs": [{"name": "web"}, {"name": "intern"}]},
                 "status": {"parents": [%s]}}""".formatted(String.join(", ", parents)), GenericKubernetesResource.class));
    }

    private static String read(String gateway, int generation) {
        return """
                {"parentRef": {"name": "%s"}, "conditions": [{"type": "Accepted", "observedGeneration": %d}]}""".formatted(gateway, generation);
    }

    @Test
    void unreadByListsGatewaysWithAnOldObservedGeneration() {
        assertThat(route(read("web", 4), read("intern", 3)).unreadBy()).containsExactly("intern");
        assertThat(route(read("web", 4), read("intern", 4)).unreadBy()).isEmpty();
    }

    @Test
    void staleStatusEntriesAreIgnored() {
        assertThat(route(read("web", 1), read("web", 4)).unreadBy()).isEmpty();
        assertThat(route(read("web", 4), read("removed", 1)).unreadBy()).isEmpty();
    }

    @Test
    void aRouteWithoutStatusIsNotWaitedFor() {
        assertThat(route().unreadBy()).isEmpty();
    }
}
