package io.jenkins.plugins.greyrelease.simulator;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.jenkins.plugins.greyrelease.kube.fleet.ClusterSpec;
import io.jenkins.plugins.greyrelease.kube.fleet.FleetMember;
import io.jenkins.plugins.greyrelease.manifest.Manifests;
import io.jenkins.plugins.greyrelease.runtime.Scheduler;
import io.jenkins.plugins.greyrelease.simulator.apiserver.ApiServer;
import io.jenkins.plugins.greyrelease.simulator.apiserver.Seeding;
import io.jenkins.plugins.greyrelease.simulator.apiserver.SimulatedClusterPort;
import io.jenkins.plugins.greyrelease.simulator.apiserver.StoredChange;
import io.jenkins.plugins.greyrelease.simulator.controllers.DisruptionEvictions;
import io.jenkins.plugins.greyrelease.simulator.controllers.node.ImageBehaviours;
import io.jenkins.plugins.greyrelease.simulator.controllers.node.NodeAdmin;
import io.jenkins.plugins.greyrelease.simulator.controllers.node.SimulatedNodes;
import io.jenkins.plugins.greyrelease.simulator.fault.FaultyCluster;
import io.jenkins.plugins.greyrelease.simulator.service.PodLoads;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;

/**
 * A complete simulated cluster: API server, controllers, nodes, and a client with injectable network faults.
 *
 * <p>Threads: the simulation thread only.
 */
public final class SimulatedCluster {
    /**
     * The field manager for the writes that a simulated user makes, such as applying a manifest or editing an object.
     */
    public static final String OWNER = "kubectl";

    private final ClusterSpec spec;
    private final ApiServer server;
    private final ImageBehaviours images = new ImageBehaviours();
    private final ControllerManager controllers;
    private final FaultyCluster port;
    private final PodLoads loads;
    /** The workloads whose rollout is incomplete, as {@code namespace/name} by UID. Updated on every change. */
    private final Map<String, String> unsettled = new HashMap<>();

    /**
     * Starts the cluster. The nodes initially run no pods.
     *
     * @param spec the cluster's name and nodes
     * @param random the source of all randomness in the cluster. The constructor always takes the same number of values
     *     from this generator.
     */
    public SimulatedCluster(ClusterSpec spec, Scheduler time, RandomGenerator random) {
        this.spec = spec;
        server = new ApiServer(spec.name(), time, random);
        server.kubernetes(spec.simulate().kubernetes());
        server.observe(this::stored);
        ClusterSpec.Simulate machines = spec.simulate();
        SimulatedNodes.create(server, machines.nodes(), machines.racks(), machines.nodeCpu(), machines.nodeMemory());
        server.evictions(new DisruptionEvictions(time));
        controllers = new ControllerManager(server, time, random, images);
        server.podMetrics(controllers::podMetrics);
        server.nodeMetrics(namespace -> controllers.nodeMetrics());
        server.podLogs(controllers.kubelet()::follow);
        loads = new PodLoads(server, time);
        controllers.kubelet().loads(loads::of);
        port = new FaultyCluster(new SimulatedClusterPort(server, time, random), time, random);
    }

    public String name() {
        return spec.name();
    }

    /** The API server, for inspecting objects or writing as another client. */
    public ApiServer server() {
        return server;
    }

    /** Controllers, scheduler and kubelets. */
    public ControllerManager controllers() {
        return controllers;
    }

    /** Adds, changes and removes nodes. */
    public NodeAdmin nodes() {
        return new NodeAdmin(
                server,
                controllers.kubelet(),
                spec.simulate().nodeCpu(),
                spec.simulate().nodeMemory());
    }

    /** How images behave in this cluster. */
    public ImageBehaviours images() {
        return images;
    }

    /** The load on the cluster's pods that is caused by traffic from clients. */
    public PodLoads loads() {
        return loads;
    }

    /** The cluster's client, through which faults can be injected. */
    public FaultyCluster port() {
        return port;
    }

    public FleetMember member() {
        return new FleetMember(spec, port);
    }

    /** Creates all objects in the manifests, as a user would. */
    public void apply(Manifests manifests) {
        Seeding.create(manifests, server, OWNER);
    }

    /**
     * Whether every Deployment, StatefulSet and DaemonSet has completed its rollout: the controller has observed the
     * latest spec, and all pods are available.
     */
    public boolean settled() {
        return unsettled.isEmpty();
    }

    /** The workloads whose rollout is incomplete, as {@code namespace/name}. */
    public List<String> unsettled() {
        return unsettled.values().stream().sorted().toList();
    }

    private void stored(StoredChange<?> change) {
        HasMetadata object = change.object();
        if (Rollouts.isWorkload(object)) {
            String name = object.getMetadata().getNamespace() + "/"
                    + object.getMetadata().getName();
            if (change.after() == null || Rollouts.isComplete(object)) {
                unsettled.remove(object.getMetadata().getUid());
            } else {
                unsettled.put(object.getMetadata().getUid(), name);
            }
        }
    }
}
