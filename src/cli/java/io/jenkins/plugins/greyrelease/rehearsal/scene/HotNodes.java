package io.jenkins.plugins.greyrelease.rehearsal.scene;

import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.jenkins.plugins.greyrelease.capacity.UsageSample;
import io.jenkins.plugins.greyrelease.disruption.round.ResourceAmount;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.kube.fleet.ClusterSpec;
import io.jenkins.plugins.greyrelease.simulator.SimulatedCluster;
import io.jenkins.plugins.greyrelease.simulator.SimulatedFleet;
import io.jenkins.plugins.greyrelease.simulator.VirtualTime;
import io.jenkins.plugins.greyrelease.simulator.controllers.hpa.LoadModel;
import io.jenkins.plugins.greyrelease.simulator.controllers.hpa.LoadTrace;
import io.jenkins.plugins.greyrelease.step.rebalance.RebalanceArgs;
import io.jenkins.plugins.greyrelease.step.rebalance.RebalancePolicy;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;

/**
 * Gives each {@code rebalance} step of a rehearsal something to do. One node is loaded until it is just overloaded, so
 * that moving any of its pods relieves it.
 *
 * @param selected returns the clusters that names or {@code label:value} selectors stand for
 */
record HotNodes(SimulatedFleet fleet, List<RebalanceArgs> steps, Function<List<String>, List<ClusterSpec>> selected) {
    /** The usage of each pod whose app has no load of its own, in millicores and bytes. */
    private static final Map<String, Double> POD_USAGE = Map.of("cpu", 200.0, "memory", 128.0 * (1 << 20));

    /** A pod is moved only if it has run for the whole period that the Prometheus queries cover. */
    private static final Duration FIRST_SAMPLE = Duration.ofMinutes(6);

    /** Adds the nodes that the steps name. Call this before the apps are created, so that the nodes get pods. */
    void addMissing(List<String> remarks) {
        forEachCluster((step, spec) -> {
            List<String> added = GeneratedNodes.add(
                    fleet.cluster(spec.name()), spec.simulate(), step.policy().nodes());
            if (!added.isEmpty()) {
                remarks.add("the nodes that rebalance names do not exist in " + spec.name()
                        + ". Simulating these nodes: " + String.join(", ", added));
            }
        });
    }

    void overload(VirtualTime time, List<String> remarks) {
        if (steps.isEmpty()) {
            return;
        }
        forEachCluster((step, spec) -> loadPods(fleet.cluster(spec.name())));
        time.advance(FIRST_SAMPLE);
        forEachCluster((step, spec) -> overload(fleet.cluster(spec.name()), step.policy())
                .ifPresent(node -> remarks.add("simulating a CPU usage of "
                        + step.policy().cpu() + " % on node " + node + " of " + spec.name())));
    }

    private void forEachCluster(BiConsumer<RebalanceArgs, ClusterSpec> action) {
        steps.forEach(step -> selected.apply(step.clusters()).forEach(spec -> action.accept(step, spec)));
    }

    private static void loadPods(SimulatedCluster cluster) {
        LoadModel model = cluster.controllers().load();
        for (Deployment app : cluster.server().list(Kind.DEPLOYMENT, null, null)) {
            ObjectMeta meta = app.getMetadata();
            POD_USAGE.forEach((metric, used) -> {
                if (model.of(meta.getNamespace(), meta.getName(), metric).isEmpty()) {
                    model.put(
                            meta.getNamespace(),
                            meta.getName(),
                            new LoadModel.Load(metric, LoadTrace.constant(used), LoadModel.Sharing.PER_POD));
                }
            });
        }
    }

    /** Overloads the busiest of the nodes that the step covers, and returns its name. */
    private static Optional<String> overload(SimulatedCluster cluster, RebalancePolicy policy) {
        return cluster.controllers().nodeMetrics().stream()
                .flatMap(each -> UsageSample.of(each).stream())
                .filter(sample -> policy.covers(sample.name()))
                .max(Comparator.comparing(sample -> sample.used().get("cpu")))
                .map(sample -> {
                    long size = ResourceAmount.allocatable(cluster.server().get(Kind.NODE, null, sample.name()))
                            .milliCpu();
                    long missing = size * policy.cpu() / 100
                            + 1
                            - sample.used().get("cpu").movePointRight(3).longValue();
                    cluster.controllers().load().addBackground(sample.name(), Math.max(0, missing));
                    return sample.name();
                });
    }
}
