package io.jenkins.plugins.greyrelease.rehearsal.scene;

import io.fabric8.kubernetes.api.model.Node;
import io.jenkins.plugins.greyrelease.disruption.NodeLabels;
import io.jenkins.plugins.greyrelease.runtime.Scheduler;
import io.jenkins.plugins.greyrelease.simulator.SimulatedCluster;
import io.jenkins.plugins.greyrelease.simulator.apiserver.StoredChange;
import io.jenkins.plugins.greyrelease.simulator.controllers.node.Kubelet;
import java.time.Duration;

/**
 * Simulates the reboot that the block of a node maintenance would trigger, because commands have no effect in a
 * rehearsal. A node goes down after the block has ended, as it would after {@code ssh NODE sudo reboot}.
 */
final class RebootedNodes {
    private static final Duration STOPS = Duration.ofSeconds(3);
    private static final Duration AWAY = Duration.ofMinutes(2);

    private final Kubelet kubelet;
    private final Scheduler time;

    private RebootedNodes(Kubelet kubelet, Scheduler time) {
        this.kubelet = kubelet;
        this.time = time;
    }

    static void in(SimulatedCluster cluster, Scheduler time) {
        RebootedNodes nodes = new RebootedNodes(cluster.controllers().kubelet(), time);
        cluster.server().observe(nodes::stored);
    }

    private void stored(StoredChange<?> change) {
        if (change.before() instanceof Node before
                && change.after() instanceof Node after
                && !returns(before)
                && returns(after)) {
            String name = after.getMetadata().getName();
            time.after(STOPS, () -> {
                kubelet.nodeDown(name);
                time.after(AWAY, () -> kubelet.nodeBack(name));
            });
        }
    }

    private static boolean returns(Node node) {
        return NodeLabels.on(node)
                .filter(mark -> mark.phase() == NodeLabels.Phase.RETURNING)
                .isPresent();
    }
}
