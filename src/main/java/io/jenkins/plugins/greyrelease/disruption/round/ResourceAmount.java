package io.jenkins.plugins.greyrelease.disruption.round;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.Quantity;
import io.jenkins.plugins.greyrelease.kube.PodResources;
import java.math.BigDecimal;
import java.util.Map;

/**
 * An amount of resources, such as the capacity of a node or the resource requests of a pod.
 *
 * @param memory in bytes
 * @param pods the number of pod slots
 */
public record ResourceAmount(long milliCpu, long memory, long pods) {
    private static final long DEFAULT_MAX_PODS = 110;
    public static final ResourceAmount NONE = new ResourceAmount(0, 0, 0);

    public ResourceAmount plus(ResourceAmount other) {
        return new ResourceAmount(milliCpu + other.milliCpu, memory + other.memory, pods + other.pods);
    }

    /** Subtracts an amount. The result may be negative. */
    public ResourceAmount minus(ResourceAmount other) {
        return new ResourceAmount(milliCpu - other.milliCpu, memory - other.memory, pods - other.pods);
    }

    /**
     * Whether the given resource requests fit into this capacity. A CPU or memory request of zero always fits, even if
     * none of that resource is left.
     */
    public boolean holds(ResourceAmount request) {
        return (request.milliCpu == 0 || request.milliCpu <= milliCpu)
                && (request.memory == 0 || request.memory <= memory)
                && request.pods <= pods;
    }

    /** Returns the pod's resource requests as the scheduler counts them. */
    public static ResourceAmount requests(PodSpec pod) {
        Map<String, BigDecimal> requests = PodResources.requests(pod);
        return new ResourceAmount(
                requests.getOrDefault("cpu", BigDecimal.ZERO)
                        .multiply(BigDecimal.valueOf(1000))
                        .longValue(),
                requests.getOrDefault("memory", BigDecimal.ZERO).longValue(),
                1);
    }

    /** Returns the node's allocatable resources. The resource requests of the pods on the node are not subtracted. */
    public static ResourceAmount allocatable(Node node) {
        Map<String, Quantity> allocatable =
                node.getStatus() == null || node.getStatus().getAllocatable() == null
                        ? Map.of()
                        : node.getStatus().getAllocatable();
        return new ResourceAmount(
                amount(allocatable.get("cpu"), 1000),
                amount(allocatable.get("memory"), 1),
                allocatable.containsKey("pods") ? amount(allocatable.get("pods"), 1) : DEFAULT_MAX_PODS);
    }

    /** Scales a quantity by {@code unit}: 250m of CPU with a unit of 1000 is 250. */
    private static long amount(Quantity quantity, long unit) {
        return quantity == null
                ? 0
                : quantity.getNumericalAmount()
                        .multiply(BigDecimal.valueOf(unit))
                        .longValue();
    }
}
