package io.jenkins.plugins.greyrelease.step.catalog;

import io.jenkins.plugins.greyrelease.step.StepSpec;
import io.jenkins.plugins.greyrelease.step.StepTask;
import io.jenkins.plugins.greyrelease.step.approval.ManualApprovalArgs;
import io.jenkins.plugins.greyrelease.step.capacity.CapacityAdviceArgs;
import io.jenkins.plugins.greyrelease.step.disruption.NodeMaintenanceArgs;
import io.jenkins.plugins.greyrelease.step.disruption.PdbGuardArgs;
import io.jenkins.plugins.greyrelease.step.dump.DumpOnFailureArgs;
import io.jenkins.plugins.greyrelease.step.environment.TestEnvironmentArgs;
import io.jenkins.plugins.greyrelease.step.failover.ClusterFailoverArgs;
import io.jenkins.plugins.greyrelease.step.freeze.FreezeOverrideArgs;
import io.jenkins.plugins.greyrelease.step.gate.JiraChangeArgs;
import io.jenkins.plugins.greyrelease.step.gate.LogGateArgs;
import io.jenkins.plugins.greyrelease.step.gate.MetricGateArgs;
import io.jenkins.plugins.greyrelease.step.gate.SonarGateArgs;
import io.jenkins.plugins.greyrelease.step.gitlab.GitlabReportArgs;
import io.jenkins.plugins.greyrelease.step.hpa.HpaPolicyArgs;
import io.jenkins.plugins.greyrelease.step.image.BuildBaseImageArgs;
import io.jenkins.plugins.greyrelease.step.image.BuildImageArgs;
import io.jenkins.plugins.greyrelease.step.image.HarborSyncArgs;
import io.jenkins.plugins.greyrelease.step.node.NodeLabelsArgs;
import io.jenkins.plugins.greyrelease.step.node.RackSpreadArgs;
import io.jenkins.plugins.greyrelease.step.pod.IsolatePodArgs;
import io.jenkins.plugins.greyrelease.step.pod.PodExecArgs;
import io.jenkins.plugins.greyrelease.step.rebalance.RebalanceArgs;
import io.jenkins.plugins.greyrelease.step.release.CanaryBatchArgs;
import io.jenkins.plugins.greyrelease.step.release.ReleaseGroupArgs;
import io.jenkins.plugins.greyrelease.step.release.RollbackArgs;
import io.jenkins.plugins.greyrelease.step.release.TrafficShiftArgs;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** All steps of the plugin. */
public final class StepCatalog {

    /** Releases an app to one or more clusters in batches. The step's block runs as a check after each batch. */
    public static final StepSpec CANARY_BATCH = CanaryBatchArgs.SPEC;

    /** Rolls an app back to an earlier version. */
    public static final StepSpec ROLLBACK = RollbackArgs.SPEC;

    /** Waits for approval. */
    public static final StepSpec MANUAL_APPROVAL = ManualApprovalArgs.SPEC;

    /** Copies an image to other registries. */
    public static final StepSpec HARBOR_SYNC = HarborSyncArgs.SPEC;

    /** Builds the base image for an application type. */
    public static final StepSpec BUILD_BASE_IMAGE = BuildBaseImageArgs.SPEC;

    /** Builds an application's image. */
    public static final StepSpec BUILD_IMAGE = BuildImageArgs.SPEC;

    /** Waits for a quality gate. */
    public static final StepSpec SONAR_GATE = SonarGateArgs.SPEC;

    /** Links a run to a change ticket. */
    public static final StepSpec JIRA_CHANGE = JiraChangeArgs.SPEC;

    /** All steps, in the order in which they are documented. To register a new step, add a line to this list. */
    private static final List<Entry> STEPS = List.of(
            task(BUILD_BASE_IMAGE, BuildBaseImageArgs::from),
            task(BUILD_IMAGE, BuildImageArgs::from),
            task(HARBOR_SYNC, HarborSyncArgs::from),
            task(SONAR_GATE, SonarGateArgs::from),
            task(MetricGateArgs.SPEC, MetricGateArgs::from),
            task(LogGateArgs.SPEC, LogGateArgs::from),
            task(JIRA_CHANGE, JiraChangeArgs::from),
            task(GitlabReportArgs.SPEC, GitlabReportArgs::from),
            new Entry(MANUAL_APPROVAL, ManualApprovalArgs::from, Optional.empty()),
            new Entry(CANARY_BATCH, CanaryBatchArgs::from, Optional.empty()),
            new Entry(CanaryBatchArgs.BLUE_GREEN, CanaryBatchArgs::blueGreen, Optional.empty()),
            new Entry(ReleaseGroupArgs.SPEC, ReleaseGroupArgs::from, Optional.empty()),
            task(TrafficShiftArgs.SPEC, TrafficShiftArgs::from),
            new Entry(ROLLBACK, RollbackArgs::from, Optional.empty()),
            task(HpaPolicyArgs.SPEC, HpaPolicyArgs::from),
            task(PdbGuardArgs.SPEC, PdbGuardArgs::from),
            task(NodeMaintenanceArgs.SPEC, NodeMaintenanceArgs::from),
            task(RebalanceArgs.SPEC, RebalanceArgs::from),
            task(NodeLabelsArgs.SPEC, NodeLabelsArgs::from),
            task(CapacityAdviceArgs.SPEC, CapacityAdviceArgs::from),
            task(RackSpreadArgs.SPEC, RackSpreadArgs::from),
            task(DumpOnFailureArgs.SPEC, DumpOnFailureArgs::from),
            task(TestEnvironmentArgs.SPEC, TestEnvironmentArgs::from),
            task(IsolatePodArgs.SPEC, IsolatePodArgs::from),
            task(ClusterFailoverArgs.SPEC, ClusterFailoverArgs::from),
            task(FreezeOverrideArgs.SPEC, FreezeOverrideArgs::from),
            task(PodExecArgs.SPEC, PodExecArgs::from));

    private StepCatalog() {}

    /**
     * A step and its argument parser.
     *
     * @param arguments parses the arguments; throws {@link io.jenkins.plugins.greyrelease.plan.BadArgumentsException}
     *     listing all problems
     * @param task parses the arguments into a {@link StepTask}; empty for release and approval steps, which are not
     *     tasks
     */
    private record Entry(
            StepSpec spec,
            Function<Map<String, Object>, ?> arguments,
            Optional<Function<Map<String, Object>, StepTask>> task) {}

    private static Entry task(StepSpec spec, Function<Map<String, Object>, StepTask> arguments) {
        return new Entry(spec, arguments, Optional.of(arguments));
    }

    private static Optional<Entry> entry(String name) {
        return STEPS.stream().filter(each -> each.spec().name().equals(name)).findFirst();
    }

    /** Every step, in the order they are documented. */
    public static List<StepSpec> all() {
        return STEPS.stream().map(Entry::spec).toList();
    }

    public static Optional<StepSpec> named(String name) {
        return entry(name).map(Entry::spec);
    }

    /** The steps that release something. */
    public static List<StepSpec> releases() {
        return List.of(CANARY_BATCH, CanaryBatchArgs.BLUE_GREEN, ReleaseGroupArgs.SPEC, ROLLBACK);
    }

    /** Whether the step is a task, and neither a release nor an approval. */
    public static boolean isTask(StepSpec step) {
        return entry(step.name()).flatMap(Entry::task).isPresent();
    }

    /**
     * Validates the arguments of any step.
     *
     * @throws io.jenkins.plugins.greyrelease.plan.BadArgumentsException listing all problems
     */
    public static void check(StepSpec step, Map<String, Object> given) {
        entry(step.name()).orElseThrow().arguments().apply(given);
    }

    /** Parses the arguments of a step into a task. Returns empty for releases and approvals. */
    public static Optional<StepTask> task(StepSpec step, Map<String, Object> given) {
        return entry(step.name()).flatMap(Entry::task).map(reader -> reader.apply(given));
    }
}
