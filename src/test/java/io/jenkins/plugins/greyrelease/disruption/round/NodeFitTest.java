package io.jenkins.plugins.greyrelease.disruption.round;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.fabric8.kubernetes.api.model.NodeSelectorRequirement;
import io.fabric8.kubernetes.api.model.NodeSelectorTerm;
import io.jenkins.plugins.greyrelease.kube.NodeFit;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class NodeFitTest {

    @Test
    void aPodThatIsPinnedByNodeNameFitsNoOtherNode() {
        NodeSelectorRequirement name = new NodeSelectorRequirement("metadata.name", "In", List.of("n1"));
        NodeFit fit = new NodeFit(Map.of(), List.of(new NodeSelectorTerm(List.of(), List.of(name))), List.of());

        assertThat(fit.selects(node("n1"))).isTrue();
        assertThat(fit.selects(node("n2"))).isFalse();
    }

    private static Node node(String name) {
        return new NodeBuilder().withNewMetadata().withName(name).endMetadata().build();
    }
}
