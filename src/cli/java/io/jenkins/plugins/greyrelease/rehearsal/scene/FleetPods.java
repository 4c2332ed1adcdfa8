package io.jenkins.plugins.greyrelease.rehearsal.scene;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.Pod;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.simulator.SimulatedCluster;
import io.jenkins.plugins.greyrelease.simulator.service.MonitoredPods;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Gives the simulated metrics server access to the pods of all simulated clusters. That server monitors the whole
 * fleet.
 */
public final class FleetPods implements MonitoredPods {
    private final List<SimulatedCluster> clusters;
    /** Maps a pod's UID to its cluster, for each pod that {@link #in} has returned. */
    private final Map<String, SimulatedCluster> clusterByUid = new HashMap<>();

    public FleetPods(Collection<SimulatedCluster> clusters) {
        this.clusters = List.copyOf(clusters);
    }

    @Override
    public List<Pod> in(String namespace) {
        List<Pod> all = new ArrayList<>();
        for (SimulatedCluster cluster : clusters) {
            for (Pod pod : cluster.server().list(Kind.POD, namespace, null)) {
                clusterByUid.put(pod.getMetadata().getUid(), cluster);
                all.add(pod);
            }
        }
        return all;
    }

    @Override
    public List<GenericKubernetesResource> usage(Optional<String> cluster, Kind<GenericKubernetesResource> kind) {
        return clusters.stream()
                .filter(each -> cluster.map(each.name()::equals).orElse(true))
                .flatMap(each -> each.server().listing(kind, null, null).items().stream())
                .toList();
    }

    @Override
    public double load(Pod pod) {
        return clusterByUid.get(pod.getMetadata().getUid()).loads().of(pod);
    }

    @Override
    public String cluster(Pod pod) {
        return clusterByUid.get(pod.getMetadata().getUid()).name();
    }
}
