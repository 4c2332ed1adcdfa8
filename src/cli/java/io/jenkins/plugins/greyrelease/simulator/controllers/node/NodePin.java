package io.jenkins.plugins.greyrelease.simulator.controllers.node;

import io.fabric8.kubernetes.api.model.Affinity;
import io.fabric8.kubernetes.api.model.NodeAffinity;
import io.fabric8.kubernetes.api.model.NodeSelector;
import io.fabric8.kubernetes.api.model.NodeSelectorRequirement;
import io.fabric8.kubernetes.api.model.NodeSelectorTerm;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.jenkins.plugins.greyrelease.manifest.ObjectShape;
import java.util.List;
import java.util.Objects;

/** The node affinity with which the DaemonSet controller ties a pod to one node. The scheduler then binds the pod. */
public final class NodePin {
    static final String FIELD = "metadata.name";

    private NodePin() {}

    /** Returns a copy of the spec in which the pin replaces the required node affinity. */
    public static PodSpec pinned(PodSpec spec, String node) {
        NodeSelectorTerm term =
                new NodeSelectorTerm(List.of(), List.of(new NodeSelectorRequirement(FIELD, "In", List.of(node))));
        Affinity affinity = Objects.requireNonNullElseGet(spec.getAffinity(), Affinity::new);
        NodeAffinity nodes =
                ObjectShape.copy(Objects.requireNonNullElseGet(affinity.getNodeAffinity(), NodeAffinity::new));
        nodes.setRequiredDuringSchedulingIgnoredDuringExecution(new NodeSelector(List.of(term)));
        return ObjectShape.with(spec, "affinity", ObjectShape.with(affinity, "nodeAffinity", nodes));
    }

    /** The only node that the pod's affinity allows by name, or null. */
    public static String of(Pod pod) {
        Affinity affinity = pod.getSpec().getAffinity();
        NodeSelector required = affinity == null || affinity.getNodeAffinity() == null
                ? null
                : affinity.getNodeAffinity().getRequiredDuringSchedulingIgnoredDuringExecution();
        if (required == null || required.getNodeSelectorTerms().size() != 1) {
            return null;
        }
        return required.getNodeSelectorTerms().get(0).getMatchFields().stream()
                .filter(each -> FIELD.equals(each.getKey())
                        && "In".equals(each.getOperator())
                        && each.getValues().size() == 1)
                .map(each -> each.getValues().get(0))
                .findFirst()
                .orElse(null);
    }
}
