package io.jenkins.plugins.greyrelease.release.workload.deployment;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.ReplicaSet;
import io.jenkins.plugins.greyrelease.manifest.WorkloadFields;
import io.jenkins.plugins.greyrelease.release.snapshot.AppObjects;
import io.jenkins.plugins.greyrelease.release.snapshot.RolloutView;
import io.jenkins.plugins.greyrelease.release.state.FinishStep;
import io.jenkins.plugins.greyrelease.release.state.HoldState;
import io.jenkins.plugins.greyrelease.release.state.ReleaseLabels;
import io.jenkins.plugins.greyrelease.release.state.TemplateHash;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import io.jenkins.plugins.greyrelease.release.workload.WorkloadHold;
import java.time.Duration;
import java.util.Comparator;
import java.util.Optional;
import java.util.Set;

/** Holds a Deployment by pausing it. A paused Deployment still scales its running ReplicaSet, but creates no other. */
final class DeploymentHold implements WorkloadHold {

    static final DeploymentHold INSTANCE = new DeploymentHold();

    private DeploymentHold() {}

    @Override
    public HasMetadata set(HasMetadata workload, boolean held) {
        return DeploymentEdit.of((Deployment) workload).paused(held).edited();
    }

    @Override
    public boolean isSet(HasMetadata workload) {
        return Workloads.paused(workload);
    }

    @Override
    public boolean isObserved(HasMetadata workload) {
        return WorkloadFields.isObserved((Deployment) workload);
    }

    @Override
    public Optional<String> conflict(JsonNode before, JsonNode after) {
        return Optional.of("spec.paused")
                .filter(field ->
                        before.path("spec").has("paused") || after.path("spec").has("paused"));
    }

    @Override
    public boolean mustStartOldPods(RolloutView view) {
        return Workloads.replicas(view.stable()) < view.desired() || Workloads.isRecreated(view.stable());
    }

    @Override
    public boolean lacksOldPods(RolloutView view, Duration patience) {
        return view.oldPods().available() < view.requested().stable()
                && (!view.hasLiveCanary() || view.idle().compareTo(patience) >= 0);
    }

    @Override
    public String describeLift(HasMetadata workload) {
        return "run 'kubectl rollout resume " + Workloads.named(workload) + " --namespace "
                + workload.getMetadata().getNamespace() + "'";
    }

    @Override
    public Optional<String> breach(RolloutView held) {
        DeploymentView view = (DeploymentView) held;
        if (RecreateDecision.hasStarted(view) && (HoldState.of(view.stable()) != HoldState.OPEN || view.rollsBack())) {
            return Optional.empty();
        }
        if (!isSet(view.stable())) {
            return Optional.of("was unpaused, so Kubernetes replaces its pods without batches");
        }
        Optional<ReplicaSet> origin = origin(view);
        if (view.oldPods().spec() > origin.map(Workloads::replicas).orElse(0)
                || view.newPods().sets().stream()
                        .anyMatch(set -> Workloads.owns(view.stable(), set) && Workloads.replicas(set) > 0)) {
            return Optional.of("has started pods of another revision");
        }
        return origin.isEmpty() && view.stableSpec() > 0 && view.step() == FinishStep.NONE
                ? Optional.of("no longer has the ReplicaSet of its running version")
                : Optional.empty();
    }

    @Override
    public Optional<String> obstacle(RolloutView held) {
        DeploymentView view = (DeploymentView) held;
        if (RecreatePreflight.hasRecreateStrategy(view.stable())
                && !view.settings().surgeLimits().recreates()) {
            return Optional.of("now uses the Recreate strategy, so two versions must not run at the same time");
        }
        boolean isCutOff = view.oldPods().ready() > 0
                && view.snapshot().serving().filter(Set::isEmpty).isPresent()
                && origin(view)
                        .filter(set -> !AppObjects.podLabels(set.getSpec().getTemplate())
                                .entrySet()
                                .containsAll(AppObjects.podLabels(
                                                view.stable().getSpec().getTemplate())
                                        .entrySet()))
                        .isPresent();
        return isCutOff
                ? Optional.of(
                        "has a Service that no longer selects the running pods. Select only labels that both versions have")
                : Optional.empty();
    }

    /** The ReplicaSet that was running when the Deployment was paused. */
    static Optional<ReplicaSet> origin(DeploymentView view) {
        return view.oldPods().sets().stream()
                .filter(set -> set.getMetadata().getDeletionTimestamp() == null)
                .filter(set -> TemplateHash.matches(
                        view.stableLabel(ReleaseLabels.ORIGIN), set.getSpec().getTemplate()))
                .max(Comparator.comparingInt(Workloads::replicas));
    }
}
