package io.jenkins.plugins.greyrelease.release.fleet;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetBuilder;
import io.jenkins.plugins.greyrelease.deploy.Deployer;
import io.jenkins.plugins.greyrelease.hpa.Autoscalers;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.kube.fleet.FleetMember;
import io.jenkins.plugins.greyrelease.manifest.WorkloadFields;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec;
import io.jenkins.plugins.greyrelease.release.action.RolloutAction;
import io.jenkins.plugins.greyrelease.release.action.RolloutAction.End;
import io.jenkins.plugins.greyrelease.release.action.RolloutAction.Reached;
import io.jenkins.plugins.greyrelease.release.action.RolloutGoal;
import io.jenkins.plugins.greyrelease.release.decide.WorkloadDecision;
import io.jenkins.plugins.greyrelease.release.snapshot.AppObjects;
import io.jenkins.plugins.greyrelease.release.snapshot.AppSnapshot;
import io.jenkins.plugins.greyrelease.release.snapshot.PodCounts;
import io.jenkins.plugins.greyrelease.release.snapshot.RevisionPods;
import io.jenkins.plugins.greyrelease.release.snapshot.RolloutView;
import io.jenkins.plugins.greyrelease.release.state.RolloutSettings;
import io.jenkins.plugins.greyrelease.release.state.SurgeLimits;
import io.jenkins.plugins.greyrelease.release.state.TemplateHash;
import io.jenkins.plugins.greyrelease.release.state.WorkloadRevision;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import io.jenkins.plugins.greyrelease.release.template.ImageSources;
import io.jenkins.plugins.greyrelease.release.traffic.Neighbour;
import io.jenkins.plugins.greyrelease.release.traffic.Track;
import io.jenkins.plugins.greyrelease.release.traffic.TrafficBackends;
import io.jenkins.plugins.greyrelease.release.workload.PreflightResult;
import io.jenkins.plugins.greyrelease.release.workload.RolloutContext;
import io.jenkins.plugins.greyrelease.release.workload.WorkloadStrategy;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * A minimal strategy that lowers the {@code partition} value of a StatefulSet. The simulator has no StatefulSet
 * controller, so a batch counts as complete as soon as the new value is written.
 */
record PartitionStrategy(PodTemplateSpec before, PodTemplateSpec after) implements WorkloadStrategy {

    static int partition(StatefulSet set) {
        return set.getSpec().getUpdateStrategy().getRollingUpdate().getPartition();
    }

    @Override
    public Kind<HasMetadata> kind() {
        return Kind.STATEFUL_SET.untyped();
    }

    /** The simulator stores no ControllerRevisions. */
    @Override
    public Kind<HasMetadata> revisionKind() {
        return Kind.CONFIG_MAP.untyped();
    }

    @Override
    public String revisionLabel() {
        return "controller-revision-hash";
    }

    @Override
    public WorkloadRevision revision(HasMetadata object) {
        return new WorkloadRevision(object, 1, before);
    }

    @Override
    public String hash(AppObjects objects, RolloutSettings settings, Track track) {
        return track.word();
    }

    @Override
    public PodCounts count(AppSnapshot seen, RolloutSettings settings) {
        return new PodCounts(0, 0, 0, 0);
    }

    @Override
    public List<Neighbour> neighbours(List<? extends HasMetadata> revisions, List<Pod> pods, List<String> own) {
        return List.of();
    }

    @Override
    public CompletableFuture<PreflightResult> preflight(
            FleetMember member,
            ReleaseSpec spec,
            String release,
            ImageSources images,
            TrafficBackends traffic,
            Deployer deployer) {
        return find(member.cluster(), spec.namespace(), spec.app())
                .thenApply(Optional::orElseThrow)
                .thenApply(set -> new PreflightResult.Ready(
                        member.name(),
                        set,
                        after,
                        new Autoscalers.None(),
                        limits(spec, set),
                        List.of(),
                        List.of(),
                        Optional.empty()));
    }

    @Override
    public CompletableFuture<RolloutContext> inProgress(FleetMember member, ReleaseSpec spec, HasMetadata workload) {
        throw new AssertionError("preflight reports no release in progress");
    }

    @Override
    public CompletableFuture<RolloutContext> ended(
            FleetMember member, ReleaseSpec spec, HasMetadata workload, boolean byThisRelease) {
        throw new AssertionError("preflight reports no finished release");
    }

    @Override
    public PreflightResult.Limits limits(ReleaseSpec spec, HasMetadata workload) {
        return new PreflightResult.Limits(
                Workloads.replicas(workload), false, new SurgeLimits("0", "1"), Duration.ZERO, Integer.MAX_VALUE);
    }

    @Override
    public WorkloadDecision decide(AppSnapshot seen, RolloutGoal goal, RolloutSettings settings) {
        return new Decision(
                new View(seen, goal, settings, (StatefulSet) seen.stable().orElseThrow()), before);
    }

    @Override
    public boolean introducesTemplate(RolloutAction action) {
        return false;
    }

    private record Pods(int ready, int available) implements RevisionPods {
        @Override
        public Optional<String> hash(Optional<String> current) {
            return current;
        }
    }

    private record View(AppSnapshot snapshot, RolloutGoal goal, RolloutSettings settings, StatefulSet stable)
            implements RolloutView {
        @Override
        public Kind<HasMetadata> kind() {
            return Kind.STATEFUL_SET.untyped();
        }

        @Override
        public Optional<HasMetadata> canary() {
            return Optional.empty();
        }

        @Override
        public RevisionPods oldPods() {
            return new Pods(0, 0);
        }

        @Override
        public RevisionPods newPods() {
            return new Pods(0, 0);
        }

        @Override
        public int desired() {
            return Workloads.replicas(stable);
        }

        @Override
        public RequestedPods requested() {
            return new RequestedPods(desired(), 0);
        }

        @Override
        public RequestedPods requestedAfter(RolloutAction action) {
            return requested();
        }
    }

    private record Decision(View view, PodTemplateSpec before) implements WorkloadDecision {
        @Override
        public Optional<RolloutAction> withoutLock() {
            return Optional.empty();
        }

        @Override
        public Optional<RolloutAction> finish() {
            return Optional.empty();
        }

        @Override
        public Optional<RolloutAction> externalEdit() {
            return Optional.empty();
        }

        @Override
        public Optional<RolloutAction> restoreCapacity() {
            return Optional.empty();
        }

        @Override
        public Optional<RolloutAction> acceptFailures() {
            return Optional.empty();
        }

        @Override
        public int startedBatch() {
            return 0;
        }

        @Override
        public RolloutAction grow(RolloutGoal.Grow goal) {
            return write(view.settings().template(), view.desired() - goal.canary())
                    .orElse(new Reached(End.BATCH, "batch " + goal.batch()));
        }

        @Override
        public RolloutAction promote() {
            return write(view.settings().template(), 0).orElseGet(this::unlock);
        }

        @Override
        public RolloutAction rollBack() {
            return write(before, 0).orElseGet(this::unlock);
        }

        private RolloutAction unlock() {
            return view.edit().clean().write("unlock");
        }

        private Optional<RolloutAction> write(PodTemplateSpec template, int partition) {
            StatefulSet seen = view.stable();
            if (partition(seen) == partition && TemplateHash.same(seen.getSpec().getTemplate(), template)) {
                return Optional.empty();
            }
            StatefulSet wanted = new StatefulSetBuilder(WorkloadFields.withTemplate(seen, template)).build();
            wanted.getSpec().getUpdateStrategy().getRollingUpdate().setPartition(partition);
            return Optional.of(
                    new RolloutAction.Update<>(Kind.STATEFUL_SET, seen, wanted, "set partition " + partition, true));
        }
    }
}
