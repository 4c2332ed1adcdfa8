package io.jenkins.plugins.greyrelease.release.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.jenkins.plugins.greyrelease.release.traffic.TrafficObjects;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class AppObjectsTest {
    private static final Pod POD = new PodBuilder()
            .withNewMetadata()
            .withName("cart-1")
            .addToLabels("app", "cart")
            .endMetadata()
            .build();

    @Test
    void aPodServesOnlyWhenEveryServiceThatSelectsItHasItsEndpoint() {
        assertThat(serving(service("ClusterIP", Map.of("app", "cart")))).contains(Set.of());
    }

    @Test
    void externalNameAndSelectorlessServicesAreIgnored() {
        assertThat(serving(service("ExternalName", Map.of("app", "cart")), service("ClusterIP", null)))
                .isEmpty();
    }

    private static Optional<Set<String>> serving(Service... services) {
        return new AppObjects(
                        Optional.empty(),
                        Optional.empty(),
                        List.of(),
                        List.of(POD),
                        List.of(services),
                        List.of(),
                        List.of(),
                        List.of(),
                        TrafficObjects.NONE,
                        List.of())
                .serving(List.of(POD));
    }

    private static Service service(String type, Map<String, String> selector) {
        return new ServiceBuilder()
                .withNewMetadata()
                .withName("of-" + type.toLowerCase(java.util.Locale.ROOT))
                .endMetadata()
                .withNewSpec()
                .withType(type)
                .withSelector(selector)
                .endSpec()
                .build();
    }
}
