package io.jenkins.plugins.greyrelease.release.workload.inplace;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.manifest.WorkloadFields;
import io.jenkins.plugins.greyrelease.release.action.RolloutAction;
import io.jenkins.plugins.greyrelease.release.action.RolloutGoal;
import io.jenkins.plugins.greyrelease.release.snapshot.AppSnapshot;
import io.jenkins.plugins.greyrelease.release.snapshot.MaintainedNodes;
import io.jenkins.plugins.greyrelease.release.snapshot.PodState;
import io.jenkins.plugins.greyrelease.release.snapshot.RolloutView;
import io.jenkins.plugins.greyrelease.release.state.HoldState;
import io.jenkins.plugins.greyrelease.release.state.ReleaseLabels;
import io.jenkins.plugins.greyrelease.release.state.ReleasePhase;
import io.jenkins.plugins.greyrelease.release.state.RolloutSettings;
import io.jenkins.plugins.greyrelease.release.state.TemplateHash;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import io.jenkins.plugins.greyrelease.runtime.Durations;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * A snapshot of a StatefulSet or DaemonSet, interpreted for one release.
 *
 * @param pods the pods that the workload owns
 * @param places compared with the workload's current pod template, which in a rollback is the old one
 * @param restores whether the pods move to a version that has run before
 */
record InPlaceView(
        AppSnapshot snapshot,
        RolloutGoal goal,
        RolloutSettings settings,
        Revisions revisions,
        List<Pod> pods,
        List<Place> places,
        boolean restores)
        implements RolloutView {

    static InPlaceView of(PodReplacement kind, AppSnapshot snapshot, RolloutGoal goal, RolloutSettings settings) {
        HasMetadata stable = snapshot.stable().orElseThrow();
        Revisions revisions = Revisions.of(stable, snapshot.revisions());
        List<Pod> pods = snapshot.pods().stream()
                .filter(pod -> Workloads.owns(stable, pod))
                .toList();
        ReleasePhase phase = ReleasePhase.of(Workloads.label(stable, ReleaseLabels.PHASE));
        boolean restores = settings.restores() || phase == ReleasePhase.BACK || phase == ReleasePhase.BACK_ALL;
        PodReplacement.Input input = new PodReplacement.Input(
                stable, pods, snapshot.related(), revisions.latest().orElse(""), restores);
        return new InPlaceView(snapshot, goal, settings, revisions, pods, kind.places(input), restores);
    }

    @Override
    public Kind<HasMetadata> kind() {
        return settings.workload().kind().kind();
    }

    @Override
    public HasMetadata stable() {
        return revisions.workload();
    }

    @Override
    public Optional<HasMetadata> canary() {
        return Optional.empty();
    }

    @Override
    public InPlacePods oldPods() {
        return running(template -> !TemplateHash.same(template, settings.template()));
    }

    @Override
    public InPlacePods newPods() {
        return running(template -> TemplateHash.same(template, settings.template()));
    }

    InPlacePods running(Predicate<PodTemplateSpec> version) {
        List<String> hashes = revisions.hashes(version);
        return new InPlacePods(pods.stream()
                .filter(pod -> PodState.active(pod) && hashes.contains(Workloads.label(pod, Revisions.HASH)))
                .toList());
    }

    @Override
    public int desired() {
        return Workloads.replicas(stable());
    }

    @Override
    public RequestedPods requested() {
        return new RequestedPods(desired(), 0);
    }

    @Override
    public RequestedPods requestedAfter(RolloutAction action) {
        return requested();
    }

    /** The places that are not skipped. */
    List<Place> included() {
        return places.stream().filter(each -> !each.isSkipped()).toList();
    }

    List<Pod> updated() {
        return included().stream()
                .filter(Place::isUpdated)
                .flatMap(each -> each.pod().stream())
                .toList();
    }

    boolean hasOutdated() {
        return included().stream().anyMatch(Place::isOutdated);
    }

    /** There are no nodes in the snapshot of a StatefulSet, whose pods a drain evicts. */
    MaintainedNodes nodes() {
        return new MaintainedNodes(snapshot.related(Node.class));
    }

    List<Place> inMaintenance() {
        return places.stream().filter(Place::isInMaintenance).toList();
    }

    /** Whether nodes are in maintenance, and no new pod on another node is missing or unready. */
    boolean lacksOnlyMaintainedNodes() {
        return !inMaintenance().isEmpty()
                && included().stream().allMatch(each -> each.isInMaintenance() || each.isReady() || each.isOutdated());
    }

    boolean awaitsMaintenance() {
        return !stableLabel(ReleaseLabels.AWAITS_MAINTENANCE).isEmpty();
    }

    @Override
    public Duration untilDeadline() {
        return awaitsMaintenance() ? settings.progressDeadline() : RolloutView.super.untilDeadline();
    }

    long terminating() {
        return pods.stream()
                .filter(pod -> pod.getMetadata().getDeletionTimestamp() != null)
                .count();
    }

    /** Whether the controller has recorded the current pod template. Until then, no place counts as updated. */
    boolean isSynced() {
        return revisions.latest().isPresent();
    }

    /** Whether a deploy tool applies the new version, so that the release has set the hold in advance. */
    boolean isDelegated() {
        return HoldState.of(stable()) != HoldState.NONE;
    }

    /** Whether a label holds the hash of the workload's current pod template. */
    boolean hasTemplate(String label) {
        return TemplateHash.matches(stableLabel(label), WorkloadFields.template(stable()));
    }

    /** Whether the workload has got the release's target template, and the release has not restored the old one. */
    boolean hasStarted() {
        return !stableLabel(ReleaseLabels.TEMPLATE).equals(stableLabel(ReleaseLabels.ORIGIN));
    }

    boolean hasLeftOrigin() {
        return !running(template -> !revisions.isOrigin(template)).pods().isEmpty();
    }

    RolloutAction write(HasMetadata wanted, String reason) {
        return new RolloutAction.Update<>(kind(), stable(), wanted, reason, true);
    }

    RolloutAction.Wait await(String reason) {
        return new RolloutAction.Wait(reason, untilDeadline());
    }

    RolloutAction.Wait awaitPods() {
        List<Place> unready =
                included().stream().filter(each -> !each.isReady()).toList();
        return await(
                unready.isEmpty()
                        ? "the pods of " + settings.title() + " to finish terminating"
                        : "a ready pod of " + settings.title() + " (" + Place.names(unready) + ")");
    }

    /** Waits until the pods that were replaced since the last completed batch have been ready for long enough. */
    Optional<RolloutAction> awaitMinReady() {
        Duration remaining = settings.minReady().minus(idle());
        return remaining.compareTo(Duration.ZERO) > 0
                        && updated().size() > Workloads.number(stable(), ReleaseLabels.SETTLED, 0)
                ? Optional.of(new RolloutAction.Wait(
                        "the replaced pods to stay ready for " + Durations.brief(settings.minReady()), remaining))
                : Optional.empty();
    }
}
