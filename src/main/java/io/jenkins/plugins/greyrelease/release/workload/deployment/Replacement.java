package io.jenkins.plugins.greyrelease.release.workload.deployment;

import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.DeploymentStrategyBuilder;
import io.fabric8.kubernetes.api.model.apps.ReplicaSet;
import io.fabric8.kubernetes.api.model.apps.RollingUpdateDeployment;
import io.jenkins.plugins.greyrelease.manifest.WorkloadFields;
import io.jenkins.plugins.greyrelease.release.action.RolloutAction;
import io.jenkins.plugins.greyrelease.release.snapshot.PodState;
import io.jenkins.plugins.greyrelease.release.state.ReleaseLabels;
import io.jenkins.plugins.greyrelease.release.state.TemplateHash;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import io.jenkins.plugins.greyrelease.runtime.Message;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Replaces all pods of a Deployment, in either direction, with Kubernetes' own Recreate strategy. A single write starts
 * the replacement, and Kubernetes completes it. A crash of the release therefore never prolongs the downtime.
 *
 * <p>The same write saves the owner's strategy in {@link ReleaseLabels#RECREATING}. It is restored, together with a
 * pause, as soon as the previous pods are gone and the next ReplicaSet has its size.
 */
record Replacement(DeploymentView view) {

    private static final String RECREATE = "Recreate";
    private static final String PAUSED = ".paused";
    /** A label value cannot contain a percent sign, so the default strategy is saved as {@code 25p_25p}. */
    private static final Pattern ROLLING_UPDATE = Pattern.compile("(\\d{1,9}p?)_(\\d{1,9}p?)(\\.paused)?");

    boolean isInProgress() {
        return !view.stableLabel(ReleaseLabels.RECREATING).isEmpty();
    }

    /** Returns the edit that replaces the pods. It can also reverse a replacement that is in progress. */
    DeploymentEdit start(PodTemplateSpec template) {
        Deployment stable = view.stable();
        return DeploymentEdit.of(stable)
                .label(
                        ReleaseLabels.RECREATING,
                        isInProgress() ? view.stableLabel(ReleaseLabels.RECREATING) : saved(stable))
                .template(template, stable.getMetadata().getGeneration())
                .strategy(new DeploymentStrategyBuilder().withType(RECREATE).build())
                .paused(false);
    }

    private String saved(Deployment stable) {
        RollingUpdateDeployment own = stable.getSpec().getStrategy().getRollingUpdate();
        return (own == null
                        ? RECREATE
                        : (own.getMaxSurge().getValue() + "_"
                                        + own.getMaxUnavailable().getValue())
                                .replace('%', 'p'))
                + (view.isHeld() || Workloads.paused(stable) ? PAUSED : "");
    }

    /** Returns the write that ends the replacement, or empty if it is not due. */
    Optional<RolloutAction> end() {
        if (!isInProgress() || !isComplete()) {
            return Optional.empty();
        }
        String saved = view.stableLabel(ReleaseLabels.RECREATING);
        DeploymentEdit edit = DeploymentEdit.of(view.stable()).without(ReleaseLabels.RECREATING);
        Matcher own = ROLLING_UPDATE.matcher(saved);
        // Keep a strategy that another client has set in the meantime.
        if (own.matches() && RecreatePreflight.hasRecreateStrategy(view.stable())) {
            edit.strategy(new DeploymentStrategyBuilder()
                    .withType("RollingUpdate")
                    .withRollingUpdate(new RollingUpdateDeployment(amount(own.group(1)), amount(own.group(2))))
                    .build());
        }
        if (saved.endsWith(PAUSED)) {
            edit.paused(true);
        }
        return Optional.of(edit.writeLive(Message.of(
                "status.recreate-stopped",
                "the previous pods of Deployment {0} are gone: restoring its own rollout settings",
                view.settings().app())));
    }

    private static IntOrString amount(String saved) {
        return saved.endsWith("p")
                ? new IntOrString(saved.replace('p', '%'))
                : new IntOrString(Integer.parseInt(saved));
    }

    /**
     * Any earlier, a rolling update would start pods beside the terminating ones. So would a pause, because Kubernetes
     * scales up the newest ReplicaSet of a paused Deployment that has no active one.
     */
    private boolean isComplete() {
        String current = TemplateHash.of(view.stable().getSpec().getTemplate());
        return isObserved()
                && !runsOtherThan(current)
                && sets(current).stream().anyMatch(set -> Workloads.replicas(set) == view.stableSpec());
    }

    /** Whether the controllers have acted on every change, so that no pod is about to be created unnoticed. */
    boolean isObserved() {
        return WorkloadFields.isObserved(view.stable()) && owned().allMatch(Replacement::isObserved);
    }

    private static boolean isObserved(ReplicaSet set) {
        Long observed = set.getStatus() == null ? null : set.getStatus().getObservedGeneration();
        return observed != null && observed >= set.getMetadata().getGeneration();
    }

    /** Whether a pod of another template exists or is requested. A terminating pod counts, because it still runs. */
    boolean runsOtherThan(String hash) {
        return owned().filter(set -> !TemplateHash.matches(hash, set.getSpec().getTemplate()))
                .anyMatch(set -> Workloads.replicas(set) > 0
                        || view.snapshot().pods().stream()
                                .anyMatch(pod -> Workloads.owns(set, pod) && !PodState.ended(pod)));
    }

    /** Returns the Deployment's ReplicaSets whose template has this hash. */
    List<ReplicaSet> sets(String hash) {
        return owned().filter(set -> set.getMetadata().getDeletionTimestamp() == null)
                .filter(set -> TemplateHash.matches(hash, set.getSpec().getTemplate()))
                .toList();
    }

    private Stream<ReplicaSet> owned() {
        return Stream.concat(view.oldPods().sets().stream(), view.newPods().sets().stream());
    }

    Message awaited() {
        return Message.of(
                "status.recreate-to-stop",
                "the previous pods of Deployment {0} to terminate",
                view.settings().app());
    }
}
