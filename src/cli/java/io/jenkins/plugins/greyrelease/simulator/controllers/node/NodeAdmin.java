package io.jenkins.plugins.greyrelease.simulator.controllers.node;

import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.jenkins.plugins.greyrelease.kube.DeleteOptions;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.simulator.apiserver.SimulatedApi;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/** Changes the nodes of a simulated cluster, as an administrator or a cluster autoscaler would. */
public final class NodeAdmin {
    private static final String WHO = "kubectl";

    private final SimulatedApi api;
    private final Kubelet kubelet;
    private final String cpu;
    private final String memory;

    /** @param cpu the CPU of an added node; likewise {@code memory} */
    public NodeAdmin(SimulatedApi api, Kubelet kubelet, String cpu, String memory) {
        this.api = api;
        this.kubelet = kubelet;
        this.cpu = cpu;
        this.memory = memory;
    }

    /** The names of all nodes, sorted. */
    public List<String> names() {
        return api.list(Kind.NODE, null, null).stream()
                .map(node -> node.getMetadata().getName())
                .toList();
    }

    /** Registers a ready node in the first rack. */
    public void add(String node, Map<String, String> labels) {
        SimulatedNodes.add(api, node, "rack-1", labels, cpu, memory);
        kubelet.nodeBack(node);
    }

    /** Shuts a node down and deletes the Node object. The node's pods are removed 40 s later. */
    public void remove(String node) {
        kubelet.nodeDown(node);
        api.delete(WHO, Kind.NODE, null, node, DeleteOptions.BACKGROUND);
    }

    public void label(String node, String key, String value) {
        change(node, builder -> builder.editMetadata().addToLabels(key, value).endMetadata());
    }

    public void unlabel(String node, String key) {
        change(node, builder -> builder.editMetadata().removeFromLabels(key).endMetadata());
    }

    /** Adds a taint without a value. A NoExecute taint removes only the pods of DaemonSets. */
    public void taint(String node, String key, String effect) {
        change(node, builder -> builder.editSpec()
                .addNewTaint()
                .withKey(key)
                .withEffect(effect)
                .endTaint()
                .endSpec());
    }

    public void untaint(String node, String key) {
        change(node, builder -> builder.editSpec()
                .removeMatchingFromTaints(taint -> key.equals(taint.getKey()))
                .endSpec());
    }

    public void cordon(String node) {
        change(node, builder -> builder.editSpec().withUnschedulable(true).endSpec());
    }

    /** Stops the node's kubelet. The node becomes NotReady 40 s later. See {@link Kubelet#nodeDown}. */
    public void down(String node) {
        kubelet.nodeDown(node);
    }

    /** Restarts a node that is down. */
    public void back(String node) {
        kubelet.nodeBack(node);
    }

    private void change(String node, UnaryOperator<NodeBuilder> change) {
        api.update(
                WHO,
                Kind.NODE,
                change.apply(api.get(Kind.NODE, null, node).edit()).build());
    }
}
