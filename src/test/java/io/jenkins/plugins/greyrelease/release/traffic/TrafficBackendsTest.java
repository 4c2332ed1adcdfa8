package io.jenkins.plugins.greyrelease.release.traffic;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.jenkins.plugins.greyrelease.extension.Extensions;
import io.jenkins.plugins.greyrelease.extension.NamedExtension;
import io.jenkins.plugins.greyrelease.kube.Kind;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class TrafficBackendsTest {
    /** A third-party backend without automatic discovery. */
    private static final class Foreign implements TrafficBackend<ConfigMap> {
        @Override
        public Kind<ConfigMap> kind() {
            return new Kind<>(ConfigMap.class, "example.test", "v1", "EdgeRule", "edgerules", true);
        }

        @Override
        public TrafficRoute<ConfigMap> read(ConfigMap object, VersionNames names) {
            throw new AssertionError("not read here");
        }
    }

    private static final class More implements Extensions {
        @Override
        public <T extends NamedExtension> List<T> all(Class<T> point) {
            List<T> all = new ArrayList<>(INCLUDED.all(point));
            all.add(point.cast(new Foreign()));
            return all;
        }
    }

    private static List<String> names(String... routes) {
        return new TrafficBackends(new More())
                .of(List.of(routes)).stream().map(TrafficBackend::name).toList();
    }

    @Test
    void builtInKindsAreDiscoveredAndOthersAreUsedOnlyWhenSpecified() {
        assertThat(names()).containsExactlyInAnyOrder("HTTPRoute", "GRPCRoute", "VirtualService");
        assertThat(names("EdgeRule/cart")).contains("EdgeRule", "HTTPRoute");
    }
}
