package io.jenkins.plugins.greyrelease.release.lockstep;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Secret;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.manifest.ObjectContent;
import io.jenkins.plugins.greyrelease.manifest.WorkloadFields;
import io.jenkins.plugins.greyrelease.manifest.WorkloadKind;
import io.jenkins.plugins.greyrelease.release.ReleaseEvent;
import io.jenkins.plugins.greyrelease.release.action.RolloutAction;
import io.jenkins.plugins.greyrelease.release.objects.AppliedBy;
import io.jenkins.plugins.greyrelease.release.objects.Journal;
import io.jenkins.plugins.greyrelease.release.objects.ObjectChange;
import io.jenkins.plugins.greyrelease.release.preflight.ManifestRules;
import io.jenkins.plugins.greyrelease.release.snapshot.RolloutView;
import io.jenkins.plugins.greyrelease.release.state.ObjectsStage;
import io.jenkins.plugins.greyrelease.release.state.ReleaseLabels;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import io.jenkins.plugins.greyrelease.runtime.Durations;
import io.jenkins.plugins.greyrelease.runtime.Message;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Decides how to store the journal and apply its objects. Both happen before any Deployment gets a canary. */
public record ApplyDecision(RolloutView view, ObjectsSnapshot read, AppliedBy mark) {
    /** Returns the next action until the cluster has this journal. */
    public Optional<RolloutAction> store(Journal planned) {
        return store(planned, "the current state of the objects", false);
    }

    /** @param content names what the write adds to the journal */
    public Optional<RolloutAction> store(Journal planned, String content, boolean needsLiveRead) {
        Secret wanted = planned.toSecret(view.settings().namespace(), mark.app(), mark.release());
        String reason = "saving " + content + " in secret/" + mark.journalName();
        return read.unreadable().or(() -> {
            if (read.secret().isEmpty()) {
                return Optional.of(new RolloutAction.Create<>(Kind.SECRET, wanted, reason, needsLiveRead));
            }
            // A process can crash after it has stored the journal and before it has locked the app.
            Secret stored = read.secret().get();
            return stored.getData().equals(wanted.getData())
                    ? Optional.empty()
                    : Optional.of(new RolloutAction.Update<>(
                            Kind.SECRET,
                            stored,
                            stored.edit().withData(wanted.getData()).build(),
                            reason,
                            needsLiveRead));
        });
    }

    /** Returns the next action until all objects have been applied. */
    RolloutAction next() {
        return read.unreadable()
                .or(this::conflict)
                // Pods can start only when the objects that they reference exist.
                .or(() -> write(change -> !change.hasPods() && !change.routes()))
                .or(() -> write(ObjectChange::hasPods))
                .or(this::awaitNewWorkloads)
                .or(() -> write(ObjectChange::routes))
                .orElseGet(() -> stage(ObjectsStage.APPLIED, "all objects of the manifests have been applied"));
    }

    private Stream<ObjectChange> pending() {
        // A Job can finish and be deleted while the release waits. It must not be created again.
        boolean isWaiting = ObjectsStage.of(view.stable()) == ObjectsStage.WAITING;
        return read.changes().stream()
                .filter(change -> !isWaiting || change.routes())
                .filter(change -> read.live(change)
                        .filter(live -> AppliedBy.isBy(mark.release(), live)
                                || change.matchesAfter(live) && !change.matchesBefore(live))
                        .isEmpty());
    }

    private Optional<RolloutAction> conflict() {
        return pending()
                .filter(change -> !read.live(change)
                        .map(live -> change.matchesBefore(live) && !ManifestRules.isInternal(ObjectContent.of(live)))
                        .orElse(change.creates()))
                .findFirst()
                .map(change -> new RolloutAction.Stop(
                        "objects",
                        change.named() + " was "
                                + (change.creates()
                                        ? "created"
                                        : read.live(change).isEmpty() ? "deleted" : "modified")
                                + " after preflight, and the release would overwrite that change. Undo the change to resume"
                                + " the release, or roll back"));
    }

    private Optional<RolloutAction> write(Predicate<ObjectChange> selected) {
        List<RolloutAction.Write> writes =
                pending().filter(selected).map(this::write).toList();
        return !writes.isEmpty() && ObjectsStage.of(view.stable()) == ObjectsStage.PENDING
                ? Optional.of(stage(ObjectsStage.APPLYING, "the objects of the manifests are being applied"))
                : RolloutAction.Together.of(writes);
    }

    private RolloutAction.Write write(ObjectChange change) {
        return read.live(change)
                .map(live -> update(change, live, change.applied(live, mark), "updating " + change.named()))
                .orElseGet(() -> new RolloutAction.Create<>(
                        change.kind(), change.created(mark), "creating " + change.named(), true));
    }

    /** Returns a write after which the fields belong to their previous field managers again. */
    static RolloutAction.Write update(ObjectChange change, HasMetadata live, HasMetadata wanted, String reason) {
        return new RolloutAction.Update<>(
                change.kind(), live, wanted, Message.plain(reason), true, ReleaseEvent.Kind.WROTE, true);
    }

    /**
     * A Deployment that the release has created has no old version. All its pods start before the first batch.
     * A first installation does not wait, because those pods might in turn wait for the app.
     */
    private Optional<RolloutAction> awaitNewWorkloads() {
        return read.changes().stream()
                .filter(change -> !Workloads.isBeingInstalled(view.stable()))
                .filter(ObjectChange::creates)
                .flatMap(change -> read.live(change).stream())
                .filter(live -> WorkloadKind.of(live).isPresent())
                .filter(live -> WorkloadFields.readyReplicas(live) < Workloads.replicas(live))
                .findFirst()
                .map(live -> {
                    if (ObjectsStage.of(view.stable()) != ObjectsStage.WAITING) {
                        return stage(ObjectsStage.WAITING, "the release waits for its new workloads");
                    }
                    String pods = "the pods of the new " + Workloads.named(live);
                    String ready = " (" + WorkloadFields.readyReplicas(live) + " of " + Workloads.replicas(live) + ")";
                    return view.untilDeadline().compareTo(Duration.ZERO) > 0
                            ? new RolloutAction.Wait(pods + " to become ready" + ready, ObjectsSnapshot.POLL_INTERVAL)
                            : new RolloutAction.Failed(pods + " did not become ready within "
                                    + Durations.brief(view.settings().progressDeadline()) + ready);
                });
    }

    private RolloutAction stage(ObjectsStage stage, String fact) {
        return view.edit()
                .label(ReleaseLabels.OBJECTS, stage.label())
                .write("recording on " + view.settings().title() + " that " + fact);
    }
}
