package io.jenkins.plugins.greyrelease.simulator;

import io.jenkins.plugins.greyrelease.kube.fleet.ClusterSpec;
import io.jenkins.plugins.greyrelease.kube.fleet.Fleet;
import io.jenkins.plugins.greyrelease.kube.fleet.FleetMember;
import io.jenkins.plugins.greyrelease.runtime.Scheduler;
import io.jenkins.plugins.greyrelease.simulator.apiserver.SimulatedClusterPort;
import java.time.Duration;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.random.RandomGenerator;

/**
 * A set of simulated clusters that share one virtual clock.
 *
 * <p>Threads: the simulation thread only.
 */
public final class SimulatedFleet {
    private final List<SimulatedCluster> clusters;

    /**
     * Starts the clusters.
     *
     * @param random the source of all randomness in the clusters
     */
    public SimulatedFleet(List<ClusterSpec> specs, VirtualTime time, RandomGenerator random) {
        clusters = specs.stream()
                .map(spec -> new SimulatedCluster(spec, time, random))
                .toList();
    }

    /** All clusters, in the fleet's order. */
    public List<SimulatedCluster> clusters() {
        return clusters;
    }

    /** @throws NoSuchElementException if there is no cluster with that name */
    public SimulatedCluster cluster(String name) {
        return clusters.stream()
                .filter(cluster -> cluster.name().equals(name))
                .findFirst()
                .orElseThrow(
                        () -> new NoSuchElementException("unknown simulated cluster " + name + ". Available clusters: "
                                + clusters.stream().map(SimulatedCluster::name).toList()));
    }

    /** Returns these clusters as the {@code Fleet} that a release operates on. */
    public Fleet fleet() {
        return new Fleet(clusters.stream().map(SimulatedCluster::member).toList());
    }

    /**
     * Returns a fleet that accesses the same clusters under the given user name. Injected network faults do not affect
     * the returned fleet.
     *
     * @param random generates the network latencies of the returned fleet
     */
    public Fleet fleetOf(String user, Scheduler time, RandomGenerator random) {
        return new Fleet(clusters.stream()
                .map(each -> new FleetMember(
                        each.member().spec(), new SimulatedClusterPort(user, each.server(), time, random)))
                .toList());
    }

    /**
     * Advances time until every workload has all its pods.
     *
     * @param timeout the timeout in virtual time
     * @return whether all workloads settled in time
     */
    public boolean settle(VirtualTime time, Duration timeout) {
        return time.runUntil(
                () -> clusters.stream().allMatch(SimulatedCluster::settled),
                time.elapsed().plus(timeout));
    }
}
