package io.jenkins.plugins.greyrelease.release.held;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.jenkins.plugins.greyrelease.deploy.HelmOwnership;
import io.jenkins.plugins.greyrelease.manifest.ObjectContent;
import io.jenkins.plugins.greyrelease.manifest.WorkloadFields;
import io.jenkins.plugins.greyrelease.release.PodImages;
import io.jenkins.plugins.greyrelease.release.ReleaseEvent;
import io.jenkins.plugins.greyrelease.release.action.RolloutAction;
import io.jenkins.plugins.greyrelease.release.action.RolloutGoal;
import io.jenkins.plugins.greyrelease.release.action.WorkloadEdit;
import io.jenkins.plugins.greyrelease.release.lockstep.ApplyDecision;
import io.jenkins.plugins.greyrelease.release.lockstep.ObjectsSnapshot;
import io.jenkins.plugins.greyrelease.release.objects.HelmPlan;
import io.jenkins.plugins.greyrelease.release.objects.Journal;
import io.jenkins.plugins.greyrelease.release.objects.KeptObject;
import io.jenkins.plugins.greyrelease.release.objects.ObjectKinds;
import io.jenkins.plugins.greyrelease.release.preflight.ManifestRules;
import io.jenkins.plugins.greyrelease.release.state.HoldState;
import io.jenkins.plugins.greyrelease.release.state.ObjectsStage;
import io.jenkins.plugins.greyrelease.release.state.ReleaseLabels;
import io.jenkins.plugins.greyrelease.release.state.ReleasePhase;
import io.jenkins.plugins.greyrelease.release.state.TemplateHash;
import io.jenkins.plugins.greyrelease.release.template.NewTemplate;
import io.jenkins.plugins.greyrelease.release.version.RevisionHistory;
import io.jenkins.plugins.greyrelease.runtime.Durations;
import io.jenkins.plugins.greyrelease.runtime.Json;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Holds the workloads, runs the deploy tool, and reads the pod templates that it has applied. No pod is replaced yet.
 */
record HeldApply(HeldCluster cluster) {

    RolloutAction next() {
        HeldMember app = cluster.app();
        boolean isStill = cluster.goal() instanceof RolloutGoal.Still || cluster.goal() instanceof RolloutGoal.Claim;
        if (!isStill && !app.label(ReleaseLabels.PAUSED).isEmpty()) {
            return resume();
        }
        if (cluster.delegation().captured() && !cluster.restores()) {
            return seal();
        }
        RolloutAction own = app.next(isStill ? cluster.goal() : new RolloutGoal.Hold());
        if (own instanceof RolloutAction.Write) {
            return own;
        }
        return hold().orElseGet(() -> isStill ? own : cluster.restores() ? restore() : apply());
    }

    /** A user who resumes the release after a failed command wants to retry it. */
    private RolloutAction resume() {
        WorkloadEdit edit = cluster.app().edit().without(ReleaseLabels.PAUSED);
        cluster.command()
                .filter(CommandState::hasFailed)
                .ifPresent(state -> edit.label(
                        ReleaseLabels.COMMAND,
                        state.with(CommandState.Progress.LOST).label()));
        return edit.write("recording on " + cluster.app().named() + " that release "
                + cluster.settings().release() + " has resumed");
    }

    private Optional<RolloutAction> hold() {
        if (cluster.stage() != ObjectsStage.PENDING) {
            return Optional.empty();
        }
        boolean reverts = cluster.settings().revert();
        return cluster.followers().stream()
                .filter(each -> each.isFree()
                        && !each.hold().isSet(each.workload())
                        && each.has(reverts ? each.newTemplate() : each.oldTemplate()))
                .findFirst()
                .map(each -> each.write(
                        each.hold()
                                .set(
                                        each.lock(cluster.settings().app(), ReleasePhase.FORWARD)
                                                .edited(),
                                        true),
                        "locking and pausing " + each.named() + " for release "
                                + cluster.settings().release()))
                .or(() -> cluster.unheld().filter(name -> !reverts).map(HeldApply::modified))
                .or(this::awaitController)
                .or(() -> Optional.of(stage(ObjectsStage.APPLYING, "the new version can be applied")));
    }

    static RolloutAction modified(String workload) {
        return new RolloutAction.Stop(
                "changed-before",
                workload
                        + " was modified, paused, locked or deleted after preflight. Undo that change to resume the release, or roll back");
    }

    static String replaced(String workload) {
        return workload + " has lost the labels of the release, so its pods can be replaced without batches. Do not run"
                + " 'kubectl replace' or 'kubectl delete' during a release. Use 'kubectl apply' instead";
    }

    private Optional<RolloutAction> awaitController() {
        return cluster.locked()
                .filter(each -> !each.hold().isObserved(each.workload()))
                .findFirst()
                .map(each -> HeldCluster.poll("Kubernetes to observe the latest change to " + each.named()));
    }

    private RolloutAction apply() {
        return cluster.unheld()
                .map(HeldApply::replaced)
                .or(() -> cluster.journal().installs() ? Optional.empty() : cluster.first(HeldMember::breach))
                .<RolloutAction>map(RolloutAction.Failed::new)
                .or(() -> new CommandDecision(cluster).awaitEnd())
                .or(cluster.input().read()::unreadable)
                .or(this::conflict)
                .or(() -> sharesCommit()
                        ? Optional.empty()
                        : new CommandDecision(cluster).run(CommandState.Purpose.APPLY))
                .or(this::failure)
                .or(this::awaitSync)
                .or(this::awaitController)
                .or(() -> problem().map(RolloutAction.Failed::new))
                .orElseGet(this::capture);
    }

    /** Whether the commit for an earlier cluster has arrived. A second commit could restart that cluster's pods. */
    private boolean sharesCommit() {
        return cluster.delegation().followsGit() && cluster.command().isEmpty() && hasImage();
    }

    private Optional<RolloutAction> conflict() {
        if (cluster.helmIs(HelmPlan.State.FOREIGN)) {
            return Optional.of(HeldBatches.foreignChange(cluster));
        }
        // A script for an earlier cluster can legitimately have changed this cluster, but Helm cannot.
        boolean expectsOld = cluster.command().isEmpty()
                && cluster.journal().helmPlan().isPresent()
                && !cluster.journal().installs();
        return cluster.locked()
                .filter(each -> expectsOld && !each.has(each.oldTemplate()))
                .findFirst()
                .map(each -> modified(each.named()));
    }

    private Optional<RolloutAction> failure() {
        String cause = cluster.result().failure();
        return cluster.command()
                .filter(CommandState::hasFailed)
                .map(state -> new RolloutAction.Failed(
                        cluster.describe(false) + " failed" + (cause.isEmpty() ? "" : ": " + cause)));
    }

    /**
     * A controller applies a commit object by object. A workload that is still unchanged at the timeout is left out.
     */
    private Optional<RolloutAction> awaitSync() {
        boolean isSynced = hasImage() && cluster.locked().noneMatch(each -> each.has(each.oldTemplate()));
        return cluster.delegation().followsGit()
                        && !isSynced
                        && !cluster.hasWaited(cluster.delegation().timeout())
                ? Optional.of(HeldCluster.poll("the GitOps controller to apply the commit"))
                : Optional.empty();
    }

    private boolean hasImage() {
        return cluster.delegation().image().isEmpty()
                || PodImages.includes(
                        cluster.app().template(), cluster.delegation().image());
    }

    private Optional<String> problem() {
        if (cluster.journal().helmPlan().isPresent()) {
            return cluster.locked()
                    .filter(each -> !PodImages.of(each.template()).equals(PodImages.of(each.newTemplate()))
                            || each != cluster.app() && !each.changes() && !each.has(each.oldTemplate()))
                    .findFirst()
                    .map(each ->
                            "Helm gave " + each.named() + " a pod template that is not the planned one. Its images are "
                                    + String.join(", ", PodImages.of(each.template())));
        }
        if (!hasImage()) {
            return Optional.of(cluster.app().named() + " has "
                    + String.join(", ", PodImages.of(cluster.app().template())) + " instead of "
                    + cluster.delegation().image()
                    + ". Make the apply command use $GREY_IMAGE, and "
                    + (cluster.delegation().followsGit()
                            ? "check that the GitOps controller applies commits within "
                                    + Durations.brief(cluster.delegation().timeout())
                            : "select the cluster by $GREY_CLUSTER"));
        }
        return cluster.first(each -> each.hold().obstacle(each.view()).map(reason -> each.named() + " " + reason));
    }

    /** Resuming, history and rollback identify a version by the app's pod template, so that template must change. */
    private RolloutAction capture() {
        HeldMember app = cluster.app();
        if (RevisionHistory.isSameVersion(app.template(), app.oldTemplate())
                && !cluster.journal().installs()) {
            PodTemplateSpec marked =
                    NewTemplate.marked(app.template(), cluster.delegation().fingerprint());
            return new RolloutAction.Update<>(
                    app.strategy().kind(),
                    app.workload(),
                    WorkloadFields.withTemplate(app.workload(), marked),
                    cluster.describe(false) + " did not change the pod spec of " + app.named()
                            + ". Its pods are still replaced, so that the checks cover any other changes",
                    true,
                    cluster.journal().helmPlan().isPresent() ? ReleaseEvent.Kind.WROTE : ReleaseEvent.Kind.WARNING);
        }
        Journal captured = cluster.journal()
                .withCaptured(cluster.locked().collect(Collectors.toMap(HeldMember::named, HeldMember::template)));
        return new ApplyDecision(app.view(), cluster.input().read(), cluster.mark())
                .store(captured, "the new pod templates", true)
                .orElseThrow();
    }

    /** Returns to a version that has run before. If the command fails or is slow, the pods move without it. */
    private RolloutAction restore() {
        CommandDecision command = new CommandDecision(cluster);
        CommandState.Purpose purpose =
                cluster.settings().revert() ? CommandState.Purpose.UNDO : CommandState.Purpose.APPLY;
        Optional<String> obstacle = cluster.helmIs(HelmPlan.State.FOREIGN)
                ? Optional.of(cluster.foreignChange())
                : cluster.unheld()
                        .filter(name -> !cluster.delegation().followsGit())
                        .map(name -> "another client has changed " + name);
        boolean isLost = cluster.result().progress() == CommandState.Progress.LOST
                && cluster.hasWaited(CommandDecision.MAX_DELAY);
        return command.awaitEnd()
                .or(() -> cluster.input()
                        .read()
                        .unreadable()
                        .filter(action ->
                                action instanceof RolloutAction.Wait && !cluster.hasWaited(CommandDecision.MAX_DELAY)))
                .or(() -> obstacle.isPresent() ? command.skip(purpose, obstacle.get()) : command.run(purpose))
                .filter(action -> !(isLost && action instanceof RolloutAction.Wait))
                .or(this::awaitRevert)
                .or(this::recreate)
                .orElseGet(this::seal);
    }

    /** The old pods should start with their old configuration, which arrives together with the old template. */
    private Optional<RolloutAction> awaitRevert() {
        boolean isCommitted = cluster.command()
                .filter(state -> state.progress() == CommandState.Progress.SUCCEEDED)
                .isPresent();
        return cluster.delegation().followsGit()
                        && isCommitted
                        && cluster.app().has(cluster.app().newTemplate())
                        && !cluster.hasWaited(cluster.delegation().timeout())
                ? Optional.of(HeldCluster.poll("the GitOps controller to apply the old version"))
                : Optional.empty();
    }

    /** If Helm has not run, the old pods still need the objects that only their revision has. */
    private Optional<RolloutAction> recreate() {
        ObjectsSnapshot read = cluster.input().read();
        String namespace = cluster.settings().namespace();
        return cluster.journal()
                .helmPlan()
                .filter(plan -> !cluster.settings().revert())
                .flatMap(plan -> RolloutAction.Together.of(
                        read.helm().flatMap(history -> history.revision(plan.toRevision())).stream()
                                .flatMap(entry -> entry.content().objects().stream())
                                .filter(object -> KeptObject.of(object, namespace)
                                        .filter(kept -> plan.created().contains(kept)
                                                && Optional.empty()
                                                        .equals(read.objects().get(kept.named())))
                                        .isPresent())
                                .map(object -> HelmOwnership.of(ObjectContent.of(object), plan.release(), namespace))
                                .filter(file -> ManifestRules.problem(file, namespace, new ObjectKinds(List.of()))
                                        .isEmpty())
                                .<RolloutAction.Write>map(file -> new RolloutAction.Create<>(
                                        ObjectKinds.kindOf(file),
                                        Json.convertValue(
                                                file, ObjectKinds.kindOf(file).type()),
                                        "creating " + ObjectContent.named(file) + " as it is in Helm's revision "
                                                + plan.toRevision(),
                                        true))
                                .filter(cluster.input().rejected().negate())
                                .toList()));
    }

    private RolloutAction seal() {
        return cluster.locked()
                .filter(each -> each.is(HoldState.OPEN))
                .findFirst()
                .map(each -> {
                    PodTemplateSpec target = each.settings().template();
                    HasMetadata sealed = each.edit()
                            .label(ReleaseLabels.HOLD, HoldState.SEALED.label())
                            .label(ReleaseLabels.TARGET, TemplateHash.of(target))
                            .label(ReleaseLabels.TEMPLATE, TemplateHash.of(target))
                            .edited();
                    return cluster.restores() && !cluster.delegation().followsGit() && !each.has(target)
                            ? each.write(
                                    WorkloadFields.withTemplate(sealed, target),
                                    "restoring the old pod template of the paused " + each.named())
                            : each.write(sealed, "recording the target pod template of " + each.named());
                })
                .orElseGet(() -> stage(ObjectsStage.APPLIED, "the pods can be moved"));
    }

    private RolloutAction stage(ObjectsStage stage, String fact) {
        return cluster.app()
                .edit()
                .label(ReleaseLabels.OBJECTS, stage.label())
                .writeLive("recording on " + cluster.app().named() + " that " + fact);
    }
}
