package io.jenkins.plugins.greyrelease.release.held;

import io.jenkins.plugins.greyrelease.deploy.HelmHistory;
import io.jenkins.plugins.greyrelease.release.action.RolloutAction;
import io.jenkins.plugins.greyrelease.release.action.RolloutGoal;
import io.jenkins.plugins.greyrelease.release.lockstep.LockstepDecision;
import io.jenkins.plugins.greyrelease.release.lockstep.ObjectsSnapshot;
import io.jenkins.plugins.greyrelease.release.lockstep.UrgentAction;
import io.jenkins.plugins.greyrelease.release.objects.AppliedBy;
import io.jenkins.plugins.greyrelease.release.objects.Delegation;
import io.jenkins.plugins.greyrelease.release.objects.Follower;
import io.jenkins.plugins.greyrelease.release.objects.HelmPlan;
import io.jenkins.plugins.greyrelease.release.objects.Journal;
import io.jenkins.plugins.greyrelease.release.snapshot.AppSnapshot;
import io.jenkins.plugins.greyrelease.release.snapshot.RolloutView;
import io.jenkins.plugins.greyrelease.release.state.ObjectsStage;
import io.jenkins.plugins.greyrelease.release.state.RolloutSettings;
import io.jenkins.plugins.greyrelease.release.state.TemplateHash;
import io.jenkins.plugins.greyrelease.release.workload.Strategies;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** The state of a release that another tool applies, in one cluster. */
record HeldCluster(
        Strategies strategies,
        HeldMember app,
        List<HeldMember> followers,
        RolloutGoal goal,
        Journal journal,
        LockstepDecision.Input input,
        CommandResult result) {

    static HeldCluster of(
            Strategies strategies,
            RolloutView view,
            Journal journal,
            LockstepDecision.Input input,
            CommandResult result) {
        Delegation delegation = journal.delegated().orElseThrow();
        RolloutSettings settings = view.settings();
        List<HeldMember> followers = new ArrayList<>();
        for (Follower each : journal.followers()) {
            AppSnapshot snapshot = input.followers().get(each.named());
            if (snapshot != null && snapshot.hasLiveStable()) {
                followers.add(new HeldMember(
                        strategies.of(each.kind()),
                        snapshot,
                        each.settings(settings, settings.revert()),
                        each.oldTemplate(),
                        each.newTemplate(),
                        each.fields()));
            }
        }
        HeldMember app = new HeldMember(
                strategies.of(view.stable()),
                view.snapshot(),
                settings,
                delegation.oldTemplate(),
                delegation.newTemplate(),
                journal.workload());
        return new HeldCluster(strategies, app, followers, view.goal(), journal, input, result);
    }

    RolloutSettings settings() {
        return app.settings();
    }

    Delegation delegation() {
        return journal.delegated().orElseThrow();
    }

    AppliedBy mark() {
        return new AppliedBy(settings().app(), settings().release(), TemplateHash.of(app.newTemplate()));
    }

    /** The app comes last, because its labels record that a step is complete for all workloads. */
    Stream<HeldMember> members() {
        return Stream.concat(followers.stream(), Stream.of(app));
    }

    Stream<HeldMember> locked() {
        return members().filter(HeldMember::isLocked);
    }

    /** Returns the first result for a locked workload. */
    <T> Optional<T> first(Function<HeldMember, Optional<T>> search) {
        return locked().map(search).flatMap(Optional::stream).findFirst();
    }

    /** Names a workload that was deleted or does not have the release's lock. */
    Optional<String> unheld() {
        return journal.followers().stream()
                .map(each -> each.fields().named())
                .filter(name -> locked().noneMatch(member -> member.named().equals(name)))
                .findFirst();
    }

    ObjectsStage stage() {
        return ObjectsStage.of(app.workload());
    }

    /** Whether the target templates have run before, so that the pods do not depend on the tool. */
    boolean restores() {
        return settings().revert() || delegation().restores();
    }

    Optional<CommandState> command() {
        return CommandState.of(app.workload());
    }

    /** False if the tool is not Helm, or if Helm's history could not be read. */
    boolean helmIs(HelmPlan.State state) {
        return journal.helmPlan()
                .flatMap(plan -> input.read()
                        .helm()
                        .map(history -> plan.state(history, settings().release())))
                .filter(state::equals)
                .isPresent();
    }

    /** Describes another client's change to the Helm release. */
    String foreignChange() {
        return "another client has changed Helm release "
                + journal.helmPlan().orElseThrow().release() + ", which "
                + input.read()
                        .helm()
                        .flatMap(HelmHistory::latest)
                        .map(entry -> "is now at " + entry)
                        .orElse("was uninstalled");
    }

    String describe(boolean undoes) {
        return delegation().describe(undoes, settings().namespace());
    }

    boolean hasWaited(Duration time) {
        return result.age().compareTo(time) >= 0;
    }

    RolloutAction mostUrgent(List<RolloutAction> actions) {
        return UrgentAction.of(actions, input.rejected());
    }

    static RolloutAction poll(String reason) {
        return new RolloutAction.Wait(reason, ObjectsSnapshot.POLL_INTERVAL);
    }
}
