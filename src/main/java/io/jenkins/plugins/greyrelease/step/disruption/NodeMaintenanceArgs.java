package io.jenkins.plugins.greyrelease.step.disruption;

import io.fabric8.kubernetes.api.model.LabelSelector;
import io.jenkins.plugins.greyrelease.disruption.EvictionTerms;
import io.jenkins.plugins.greyrelease.disruption.MaintenanceSpec;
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
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;

/**
 * The arguments of {@code nodeMaintenance}.
 *
 * @param cluster a cluster name, or a {@code label:value} that selects one cluster
 * @param nodes names, or labels such as {@code pool=blue}
 * @param maxParallel the maximum number of nodes in one round
 * @param drainTimeout how long the drain of a round may take
 * @param pods which pods are evicted, and how
 * @param readyTimeout how long nodes may take to become Ready after the block
 * @param reboots whether the block reboots the nodes, or empty if unknown
 * @param dryRun whether to only log the plan
 */
public record NodeMaintenanceArgs(
        String cluster,
        List<String> nodes,
        int maxParallel,
        Duration drainTimeout,
        EvictionTerms pods,
        Duration readyTimeout,
        Optional<Boolean> reboots,
        boolean dryRun)
        implements StepTask {
    private static final Pattern NODE_OR_LABELS = Pattern.compile(
            "[a-z0-9.-]{1,253}|[A-Za-z0-9./_-]+=[A-Za-z0-9._-]*(,\\s*[A-Za-z0-9./_-]+=[A-Za-z0-9._-]*)*");

    static final Parameter<String> CLUSTER = Parameter.text("cluster", "Cluster")
            .required()
            .help("Name of the cluster, or a 'label:value' that selects one.")
            .matching(Pattern.compile("\\S{1,253}"), "must be one cluster's name, or 'label:value' that selects one");
    static final Parameter<List<String>> NODES = Parameter.texts("nodes", "Nodes")
            .required()
            .help("Names of nodes, or labels such as 'pool=blue'. Nodes that somebody else cordoned are left as they"
                    + " are.")
            .checkLast(
                    nodes -> nodes.stream().allMatch(NODE_OR_LABELS.asMatchPredicate()),
                    "must be names of nodes, or labels such as 'pool=blue'");
    static final Parameter<Integer> MAX_PARALLEL = Parameter.integer("maxParallel", "Nodes in one round", 1, 10_000)
            .byDefault(1)
            .help("How many nodes one round may have. All nodes of the cluster that are not Ready count, whatever"
                    + " took them down.");
    static final Parameter<Duration> DRAIN_TIMEOUT = Parameter.duration("drainTimeout", "Timeout of a drain")
            .byDefault("30m")
            .help("How long the drain of one round may take; after that the step says what hangs, and the nodes stay"
                    + " cordoned.")
            .checkLast(time -> !time.isZero(), "must be more than 0");
    static final Parameter<Duration> READY_TIMEOUT = Parameter.duration("readyTimeout", "Timeout until nodes are Ready")
            .byDefault("30m")
            .help("How long nodes may take to be Ready again after the block; after that the step names those that"
                    + " are not, and drains no others.")
            .checkLast(time -> !time.isZero(), "must be more than 0");
    static final Parameter<Boolean> REBOOTS = Parameter.flag("reboots", "The block reboots the nodes")
            .ifAbsent("found out by watching the nodes for 90 seconds after the block")
            .help("Whether the block reboots the nodes: true (a round ends when each node has another boot id),"
                    + " false (it ends at once if all are Ready).");
    static final Parameter<EmptyDir> EMPTY_DIR = Parameter.choice(
                    "emptyDir", "Pods with emptyDir volumes", EmptyDir.class)
            .help("Pods with emptyDir volumes, whose data is lost when they go: refuse to begin, or delete.");
    static final Parameter<Duration> GRACE_PERIOD = Parameter.duration("gracePeriod", "Grace period")
            .ifAbsent("as each pod says")
            .help("How long evicted pods have to end.")
            .check(time -> time.toSeconds() > 0, "must be 1 second or more: with 0 nobody waits until a pod has ended");
    static final Parameter<LabelSelector> POD_SELECTOR = CommonParameters.POD_SELECTOR
            .ifAbsent("all pods")
            .help("Labels such as 'app=web,tier!=db': only these pods are evicted; all others stay on their nodes"
                    + " while the block works.");
    static final Parameter<Boolean> FORCE = Parameter.flag("force", "Evict pods without a controller")
            .help("Whether pods go, too, that no controller creates again: they are gone for good.");
    static final Parameter<Boolean> DRY_RUN = Parameter.flag("dryRun", "Dry run")
            .help("Only says which nodes would go together, which pods would be evicted, and what stands in the way."
                    + " The block does not run.");

    public static final StepSpec SPEC = StepSpec.of("nodeMaintenance", "drain nodes")
            .help("Drains nodes in as few rounds as disruption budgets, racks and room allow; the block works on"
                    + " each round ($GREY_NODES), and its nodes take pods again when they are Ready.")
            .parameters(
                    CLUSTER,
                    NODES,
                    MAX_PARALLEL,
                    DRAIN_TIMEOUT,
                    READY_TIMEOUT,
                    REBOOTS,
                    EMPTY_DIR,
                    GRACE_PERIOD,
                    POD_SELECTOR,
                    FORCE,
                    DRY_RUN)
            .first(MAX_PARALLEL, DRY_RUN)
            .block(StepSpec.Block.REQUIRED);

    /** The allowed values of {@code emptyDir}. */
    private enum EmptyDir {
        REFUSE,
        DELETE
    }

    public NodeMaintenanceArgs {
        nodes = List.copyOf(nodes);
    }

    /**
     * Parses the step's arguments, given by parameter name.
     *
     * @throws io.jenkins.plugins.greyrelease.plan.BadArgumentsException listing all problems
     */
    public static NodeMaintenanceArgs from(Map<String, Object> given) {
        ArgumentReader reader = new ArgumentReader(SPEC, given);
        NodeMaintenanceArgs args = new NodeMaintenanceArgs(
                reader.get(CLUSTER),
                reader.get(NODES),
                reader.get(MAX_PARALLEL),
                reader.get(DRAIN_TIMEOUT),
                pods(reader),
                reader.get(READY_TIMEOUT),
                reader.find(REBOOTS),
                reader.get(DRY_RUN));
        reader.end();
        return args;
    }

    private static EvictionTerms pods(ArgumentReader reader) {
        Optional<Duration> gracePeriod = reader.find(GRACE_PERIOD);
        LabelSelector selector = reader.get(POD_SELECTOR);
        return new EvictionTerms(
                reader.get(EMPTY_DIR) == EmptyDir.DELETE, reader.get(FORCE), gracePeriod, selector, Optional.empty());
    }

    /** Returns an empty string, because nodes run pods of all namespaces. */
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
            throw new RefusedException("cluster: '" + cluster + "' selects "
                    + members.stream().map(FleetMember::name).toList()
                    + "; nodeMaintenance works on one cluster, so name one");
        }
        FleetMember member = members.get(0);
        if (!member.spec().namespaces().isEmpty()) {
            throw new RefusedException("cluster " + member.name() + " is open to namespaces "
                    + member.spec().namespaces()
                    + " only, and a node has pods of all; drain it from where all are open");
        }
        return CompletableFuture.completedFuture(members);
    }

    @Override
    public RunningTask run(StepEnvironment host, List<FleetMember> members, TaskRunner.Rules rules) {
        return new NodeMaintenanceRun(host, this, members.get(0));
    }

    /**
     * Creates the maintenance spec for the named cluster.
     *
     * @param agent the Jenkins agent that the step runs on, if any
     */
    MaintenanceSpec spec(String name, Optional<String> agent) {
        return new MaintenanceSpec(
                name, nodes, maxParallel, drainTimeout, pods.on(agent), readyTimeout, reboots, dryRun);
    }
}
