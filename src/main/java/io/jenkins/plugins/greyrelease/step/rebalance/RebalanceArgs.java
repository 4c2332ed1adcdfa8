package io.jenkins.plugins.greyrelease.step.rebalance;

import io.fabric8.kubernetes.api.model.LabelSelector;
import io.jenkins.plugins.greyrelease.kube.fleet.Fleet;
import io.jenkins.plugins.greyrelease.kube.fleet.FleetMember;
import io.jenkins.plugins.greyrelease.step.ArgumentReader;
import io.jenkins.plugins.greyrelease.step.CommonParameters;
import io.jenkins.plugins.greyrelease.step.Parameter;
import io.jenkins.plugins.greyrelease.step.RefusedException;
import io.jenkins.plugins.greyrelease.step.RunningTask;
import io.jenkins.plugins.greyrelease.step.StepEnvironment;
import io.jenkins.plugins.greyrelease.step.StepSpec;
import io.jenkins.plugins.greyrelease.step.StepTask;
import io.jenkins.plugins.greyrelease.step.TaskRunner;
import io.jenkins.plugins.greyrelease.step.capacity.CapacityAdviceArgs;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;

/**
 * The arguments of {@code rebalance}.
 *
 * @param cluster a cluster name, or a {@code label:value} that selects one cluster
 * @param readyTimeout the maximum time for a replacement to become ready
 * @param source the name of a Prometheus, or empty for metrics-server
 * @param clusterLabel the Prometheus label that identifies the cluster
 * @param restore whether to only remove what a killed run has left behind
 */
public record RebalanceArgs(
        String cluster,
        RebalancePolicy policy,
        Duration readyTimeout,
        Optional<String> source,
        String clusterLabel,
        boolean restore,
        boolean dryRun)
        implements StepTask {

    static final Parameter<String> CLUSTER = Parameter.text("cluster", "Cluster")
            .required()
            .help("Name of the cluster, or a 'label:value' selector that matches exactly one cluster.")
            .matching(
                    Pattern.compile("\\S{1,253}"),
                    "must be a cluster name, or a 'label:value' selector that matches exactly one cluster");

    static final Parameter<List<String>> NODES = Parameter.texts("nodes", "Nodes")
            .ifAbsent("all nodes")
            .help("Names of the nodes to relieve if they are overloaded. Pods can move to any node.")
            .checkLast(
                    nodes -> nodes.stream()
                            .allMatch(Pattern.compile("[a-z0-9.-]{1,253}").asMatchPredicate()),
                    "must be node names");

    static final Parameter<Integer> CPU = Parameter.integer("cpuThreshold", "CPU threshold", 10, 100)
            .byDefault(80)
            .help("CPU usage at which a node is overloaded, in percent of its allocatable CPU.");

    static final Parameter<Integer> MEMORY = Parameter.integer("memoryThreshold", "Memory threshold", 10, 100)
            .byDefault(80)
            .help("Memory usage at which a node is overloaded, in percent of its allocatable memory.");

    static final Parameter<Integer> MAX_MOVES = Parameter.integer("maxMoves", "Maximum moves", 1, 100)
            .byDefault(5)
            .help("Maximum number of pods that one run moves.");

    static final Parameter<Duration> COOL_DOWN = Parameter.duration("coolDown", "Cool-down")
            .byDefault("1h")
            .help("Minimum time between two moves of the same app, across all runs.")
            .checkLast(
                    time -> time.toMinutes() >= 1 && time.compareTo(MoveLog.RETENTION) <= 0,
                    "must be between 1m and 24h");

    static final Parameter<LabelSelector> POD_SELECTOR = CommonParameters.POD_SELECTOR
            .ifAbsent("all pods")
            .help("Label selector for the pods that may be moved, such as 'tier!=db'.");

    static final Parameter<Duration> READY_TIMEOUT = Parameter.duration("readyTimeout", "Replacement timeout")
            .byDefault("5m")
            .help(
                    "Maximum time for the replacement of an evicted pod to become ready. If the timeout expires, the step fails.")
            .checkLast(time -> !time.isZero(), "must be greater than 0");

    static final Parameter<String> SOURCE = Parameter.text("source", "Metrics source")
            .ifAbsent("the cluster's metrics-server")
            .help("Name of the configured Prometheus from which to read the usage.");

    static final Parameter<Boolean> RESTORE = Parameter.flag("restore", "Only restore nodes")
            .help("Only removes the taints that a killed run has left behind, and moves no pods.");

    static final Parameter<Boolean> DRY_RUN = Parameter.flag("dryRun", "Dry run")
            .help("Only reports the plan: the overloaded nodes, and the pods that would be moved.");

    public static final StepSpec SPEC = StepSpec.of("rebalance", "move pods off overloaded nodes")
            .help(
                    "Evicts a few pods from nodes whose real CPU or memory usage is too high, one at a time, while other nodes have room."
                            + " A temporary taint keeps the replacements off the overloaded nodes.")
            .parameters(
                    CLUSTER,
                    NODES,
                    CPU,
                    MEMORY,
                    MAX_MOVES,
                    COOL_DOWN,
                    POD_SELECTOR,
                    READY_TIMEOUT,
                    SOURCE,
                    CapacityAdviceArgs.CLUSTER_LABEL,
                    RESTORE,
                    DRY_RUN)
            .first(CPU, MEMORY, MAX_MOVES, DRY_RUN);

    /**
     * Parses the step's arguments, given by parameter name.
     *
     * @throws io.jenkins.plugins.greyrelease.plan.BadArgumentsException listing all problems
     */
    public static RebalanceArgs from(Map<String, Object> given) {
        ArgumentReader reader = new ArgumentReader(SPEC, given);
        RebalanceArgs args = new RebalanceArgs(
                reader.get(CLUSTER),
                new RebalancePolicy(
                        reader.get(NODES),
                        reader.get(POD_SELECTOR),
                        reader.get(CPU),
                        reader.get(MEMORY),
                        reader.get(MAX_MOVES),
                        reader.get(COOL_DOWN)),
                reader.get(READY_TIMEOUT),
                reader.find(SOURCE),
                reader.get(CapacityAdviceArgs.CLUSTER_LABEL),
                reader.get(RESTORE),
                reader.get(DRY_RUN));
        reader.end();
        return args;
    }

    /** Returns an empty string, which stands for all namespaces, because a node runs the pods of any namespace. */
    @Override
    public String namespace() {
        return "";
    }

    @Override
    public Optional<String> app() {
        return Optional.empty();
    }

    @Override
    public List<String> clusters() {
        return List.of(cluster);
    }

    @Override
    public CompletableFuture<List<FleetMember>> members(Fleet fleet) {
        List<FleetMember> members = fleet.select(clusters());
        if (members.size() != 1) {
            throw new RefusedException("cluster: '" + cluster + "' matches "
                    + members.stream().map(FleetMember::name).toList()
                    + ", but rebalance requires exactly one cluster. Specify a single cluster");
        }
        FleetMember member = members.get(0);
        if (!member.spec().namespaces().isEmpty()) {
            throw new RefusedException(
                    "cannot rebalance cluster " + member.name()
                            + ": the cluster configuration allows only the namespaces "
                            + member.spec().namespaces()
                            + ", but a taint affects the pods of all namespaces. Use a cluster configuration that allows all namespaces");
        }
        return CompletableFuture.completedFuture(members);
    }

    @Override
    public RunningTask run(StepEnvironment host, List<FleetMember> members, TaskRunner.Rules rules) {
        return new RebalanceRun(host, this, members.get(0));
    }
}
