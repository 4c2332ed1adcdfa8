package io.jenkins.plugins.greyrelease.release.lockstep;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.jenkins.plugins.greyrelease.kube.DeleteOptions;
import io.jenkins.plugins.greyrelease.manifest.ObjectContent;
import io.jenkins.plugins.greyrelease.release.ReleaseEvent;
import io.jenkins.plugins.greyrelease.release.action.RolloutAction;
import io.jenkins.plugins.greyrelease.release.action.WorkloadEdit;
import io.jenkins.plugins.greyrelease.release.objects.AppliedBy;
import io.jenkins.plugins.greyrelease.release.objects.ObjectChange;
import io.jenkins.plugins.greyrelease.release.preflight.ManifestRules;
import io.jenkins.plugins.greyrelease.release.snapshot.RolloutView;
import io.jenkins.plugins.greyrelease.release.state.ObjectsStage;
import io.jenkins.plugins.greyrelease.release.state.ReleaseLabels;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Decides how to undo the changes to objects. An object is restored or deleted only if it still has what the release
 * wrote.
 *
 * @param rejected tests whether the API server has permanently rejected a write
 */
record RestoreDecision(
        RolloutView view, ObjectsSnapshot read, AppliedBy mark, Predicate<RolloutAction.Write> rejected) {
    /** How long failing requests for objects can delay the rollback of pods and traffic. */
    private static final Duration MAX_DELAY = Duration.ofSeconds(10);

    /** Restores the objects before the pods, so that the old pods start with their old configuration. */
    Optional<RolloutAction> beforePods() {
        ObjectsStage stage = ObjectsStage.of(view.stable());
        boolean wasInterrupted = stage == ObjectsStage.APPLYING || stage == ObjectsStage.WAITING;
        if (!wasInterrupted && stage != ObjectsStage.APPLIED) {
            return Optional.empty();
        }
        Optional<RolloutAction> next =
                wasInterrupted ? fence() : restore(this::canPrecedePods).or(read::unreadable);
        boolean fails = next.filter(action -> action instanceof RolloutAction.Stop
                        || view.idle().compareTo(MAX_DELAY) >= 0 && !isLabel(action))
                .isPresent();
        return fails
                ? Optional.of(
                        stage(ObjectsStage.DEFERRED)
                                .eventKind(ReleaseEvent.Kind.WARNING)
                                .write(
                                        "rolling back the pods first, because the other objects cannot be restored at the moment"))
                : next;
    }

    /**
     * An object must wait if the new pods need a key that the release added to it. It must also wait if the release has
     * changed it for the batches too, as it does with autoscalers and routes.
     */
    private boolean canPrecedePods(ObjectChange change) {
        return change.addedKeysNeededBy(read.workloads()).isEmpty()
                && read.live(change)
                        .filter(live -> !ManifestRules.isInternal(ObjectContent.of(live)))
                        .isPresent();
    }

    private boolean isLabel(RolloutAction action) {
        return view.stableUpdate(action).isPresent();
    }

    /**
     * Annotates the objects that have not been applied yet. This changes their resourceVersion, so that a delayed write
     * cannot apply them after the rollback.
     */
    private Optional<RolloutAction> fence() {
        Stream<RolloutAction.Write> writes = read.changes().stream()
                .flatMap(change -> read
                        .live(change)
                        .filter(live -> !isOurs(live) && change.matchesBefore(live))
                        .map(live -> ApplyDecision.update(
                                change,
                                live,
                                ObjectChange.marked(live, mark),
                                "cancelling the update of " + change.named()))
                        .stream());
        return accepted(writes)
                .or(read::unreadable)
                .or(() -> Optional.of(stage(ObjectsStage.APPLIED)
                        .write("recording on " + view.settings().title() + " that no more objects are applied")));
    }

    /** Returns the next action that is needed once the new pods are gone. */
    Optional<RolloutAction> afterPods() {
        return read.unreadable()
                .or(() -> restore(change -> true))
                .or(this::deleteWorkloads)
                .or(this::deleteOthers);
    }

    private Optional<RolloutAction> restore(Predicate<ObjectChange> selected) {
        return accepted(read.changes().stream()
                .filter(change -> !change.creates() && selected.test(change))
                .flatMap(change -> read
                        .live(change)
                        .filter(live -> isOurs(live) && !Workloads.isLockedByOther(live, mark.release()))
                        .filter(live -> change.matchesAfter(live) || change.matchesBefore(live))
                        .map(live -> ApplyDecision.update(
                                change,
                                live,
                                change.restored(live, change.addedKeysNeededBy(read.workloads())),
                                "restoring " + change.named()))
                        .stream()));
    }

    private Optional<RolloutAction> deleteWorkloads() {
        Optional<RolloutAction> terminating = created()
                .filter(change -> change.hasPods()
                        && isTerminating(change)
                        && view.untilDeadline().compareTo(Duration.ZERO) > 0)
                .findFirst()
                .map(change -> new RolloutAction.Wait(
                        "the pods of " + change.named() + " to terminate", ObjectsSnapshot.POLL_INTERVAL));
        return delete(ObjectChange::hasPods, DeleteOptions.Propagation.FOREGROUND)
                .or(() -> terminating);
    }

    private Optional<RolloutAction> deleteOthers() {
        return delete(change -> !change.hasPods(), DeleteOptions.Propagation.BACKGROUND);
    }

    private Optional<RolloutAction> delete(Predicate<ObjectChange> selected, DeleteOptions.Propagation propagation) {
        return accepted(created()
                .filter(change -> selected.test(change)
                        && !isTerminating(change)
                        && reasonToKeep(change).isEmpty())
                .<RolloutAction.Write>map(change -> {
                    ObjectMeta live = read.live(change).orElseThrow().getMetadata();
                    return new RolloutAction.Delete<>(
                            change.kind(),
                            view.settings().namespace(),
                            change.name(),
                            DeleteOptions.of(propagation, live.getUid()).at(live.getResourceVersion()),
                            "deleting " + change.named() + ", which the release had created",
                            true);
                }));
    }

    private Stream<ObjectChange> created() {
        return read.changes().stream()
                .filter(change -> change.creates()
                        && read.live(change).filter(this::isOurs).isPresent());
    }

    private boolean isTerminating(ObjectChange change) {
        return read.live(change)
                .filter(live -> live.getMetadata().getDeletionTimestamp() != null)
                .isPresent();
    }

    private Optional<String> reasonToKeep(ObjectChange change) {
        return new Leftovers(read, mark.release()).reasonToKeep(change);
    }

    /**
     * Leaves out the writes that the API server has rejected. Some changes cannot be undone, such as a larger volume.
     */
    private Optional<RolloutAction> accepted(Stream<RolloutAction.Write> writes) {
        return RolloutAction.Together.of(writes.filter(rejected.negate()).toList());
    }

    private String reasonLeft(ObjectChange change) {
        if (view.snapshot().rejected().contains(change.named())) {
            return "the API server rejected the rollback";
        }
        return (change.creates() ? reasonToKeep(change) : Optional.<String>empty())
                .orElse("modified by another client");
    }

    /**
     * Reports the objects that the rollback leaves behind, once.
     *
     * @param deployments the Deployments that were not rolled back
     */
    Optional<RolloutAction> report(List<String> deployments) {
        List<String> left = new ArrayList<>();
        deployments.forEach(each -> left.add(each + " (modified by another client)"));
        read.changes().stream()
                .filter(change -> read.live(change).filter(this::isOurs).isPresent() && !isTerminating(change))
                .forEach(change -> left.add(change.named() + " (" + reasonLeft(change) + ")"));
        if (read.journal().isEmpty()) {
            left.add("all objects of the manifests (secret/" + mark.journalName()
                    + " with their previous state was deleted)");
            read.workloads().stream()
                    .filter(each -> Workloads.label(each, ReleaseLabels.RELEASE).equals(mark.release()))
                    .filter(each -> !Workloads.label(each, ReleaseLabels.LEADER).isEmpty())
                    .forEach(each -> left.add(
                            Workloads.named(each) + " (still in the middle of its batches. Roll it back separately)"));
        }
        return left.isEmpty() || ObjectsStage.of(view.stable()) == ObjectsStage.REPORTED
                ? Optional.empty()
                : Optional.of(stage(ObjectsStage.REPORTED)
                        .eventKind(ReleaseEvent.Kind.WARNING)
                        .write("the rollback leaves these objects as they are: " + String.join(", ", left)));
    }

    private boolean isOurs(HasMetadata live) {
        return AppliedBy.isBy(mark.release(), live);
    }

    private WorkloadEdit stage(ObjectsStage stage) {
        return view.edit().label(ReleaseLabels.OBJECTS, stage.label());
    }
}
