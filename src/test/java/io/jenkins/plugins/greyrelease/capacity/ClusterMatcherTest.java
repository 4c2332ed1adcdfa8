package io.jenkins.plugins.greyrelease.capacity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Set;
import org.junit.jupiter.api.Test;

class ClusterMatcherTest {
    private static final Set<String> KNOWN = Set.of("gd9-a", "one", "two");

    @Test
    void aServerWithOneClusterNeedsNoLabel() {
        assertThat(ClusterMatcher.of("gd9-a", "cluster", Set.of(""), 1, KNOWN)).isEmpty();
        assertThat(ClusterMatcher.of("gd9-a", "cluster", Set.of("production"), 1, KNOWN))
                .as("it has its own name for it")
                .isEmpty();
    }

    @Test
    void severalClustersAreDistinguishedByName() {
        assertThat(ClusterMatcher.of("gd9-a", "cluster", Set.of("gd9-a", "gd9-b"), 2, KNOWN))
                .isEqualTo("cluster=\"gd9-a\",");
    }

    @Test
    void ambiguousOrMissingMetricsAreAnError() {
        assertThatThrownBy(() -> ClusterMatcher.of("gd9-a", "cluster", Set.of(""), 2, KNOWN))
                .hasMessageContaining("none has cluster=\"gd9-a\". Name the label");
        assertThatThrownBy(() -> ClusterMatcher.of("gd9-a", "cluster", Set.of("one", "two"), 1, KNOWN))
                .hasMessageContaining("there are one, two");
        assertThatThrownBy(() -> ClusterMatcher.of("gd9-a", "cluster", Set.of(), 1, KNOWN))
                .hasMessageContaining("has no container_memory_working_set_bytes of the last day");
    }

    @Test
    void valuesThatAreNotKnownClustersAreNotQuoted() {
        assertThatThrownBy(() -> ClusterMatcher.of("gd9-a", "pod", Set.of("ledger-5d8f-abcde", "one"), 1, KNOWN))
                .hasMessageContaining("there are one. ")
                .hasMessageNotContaining("ledger");
    }
}
