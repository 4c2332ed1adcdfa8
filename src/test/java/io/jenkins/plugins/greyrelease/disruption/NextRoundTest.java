package io.jenkins.plugins.greyrelease.disruption;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class NextRoundTest {
    private static Node node(int number, boolean ready) {
        return new NodeBuilder()
                .withNewMetadata()
                .withName("node-" + number)
                .endMetadata()
                .withNewStatus()
                .addNewCondition()
                .withType("Ready")
                .withStatus(ready ? "True" : "False")
                .endCondition()
                .endStatus()
                .build();
    }

    private static List<String> next(int down, List<String> planned, int maxParallel) {
        List<Node> nodes = IntStream.rangeClosed(1, 9)
                .mapToObj(number -> node(number, number != down))
                .toList();
        DrainSnapshot snapshot = new DrainSnapshot(nodes, List.of(), List.of(), List.of(), List.of(), List.of());
        return NextRound.of(snapshot, planned, List.of("node-1", "node-2", "node-3"), maxParallel)
                .nodes();
    }

    @Test
    void nodesThatAreNotReadyCountForMaxParallel() {
        List<String> planned = List.of("node-1", "node-2", "node-3");
        assertThat(next(9, planned, 3)).containsExactly("node-1", "node-2");
        assertThat(next(0, planned, 3)).isEqualTo(planned);
        assertThat(next(9, planned, 1)).isEmpty();
    }

    @Test
    void selectedUnreadyNodeIsNotCountedTwice() {
        assertThat(next(2, List.of("node-1", "node-2"), 2)).containsExactly("node-1", "node-2");
        assertThat(next(2, List.of("node-1"), 1)).containsExactly("node-2");
    }
}
