package io.jenkins.plugins.greyrelease.step.rebalance;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.ReplicaSet;
import io.jenkins.plugins.greyrelease.failover.MoveLabels;
import io.jenkins.plugins.greyrelease.manifest.WorkloadFields;
import io.jenkins.plugins.greyrelease.release.snapshot.DrainReservation;
import io.jenkins.plugins.greyrelease.release.snapshot.PodState;
import io.jenkins.plugins.greyrelease.release.state.ReleaseLabels;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import io.jenkins.plugins.greyrelease.step.pod.IsolationClaim;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** Decides whether an app can spare a pod now. Both the plan and the last check before an eviction use these rules. */
final class AppRules {
    private AppRules() {}

    /**
     * Returns why no pod of the app may be evicted, or empty if one may.
     *
     * @param sets the app's ReplicaSets; the list can also contain others. Likewise {@code pods}
     * @param owner the run that asks, whose own reservation is no obstacle
     */
    static Optional<String> obstacle(Deployment app, List<ReplicaSet> sets, List<Pod> pods, String owner) {
        List<ReplicaSet> running = sets.stream()
                .filter(set -> Workloads.owns(app, set) && Workloads.replicas(set) > 0)
                .toList();
        List<Pod> own = pods.stream()
                .filter(pod -> PodState.active(pod) && running.stream().anyMatch(set -> Workloads.owns(set, pod)))
                .toList();
        int desired = Workloads.replicas(app);
        if (!Workloads.label(app, ReleaseLabels.RELEASE).isEmpty()) {
            return Optional.of("its app is being released");
        } else if (!MoveLabels.read("", app, false).isAtRest()) {
            return Optional.of("its app is part of a failover");
        } else if (DrainReservation.on(app)
                .filter(each -> !each.by().equals(owner))
                .isPresent()) {
            return Optional.of("another operation is evicting pods of its app");
        } else if (own.stream().anyMatch(IsolationClaim::isOn)) {
            return Optional.of("a pod of its app is being isolated");
        } else if (isChanging(app) || running.size() != 1 || Workloads.replicas(running.get(0)) != desired) {
            return Optional.of("its Deployment is paused, rolling out or scaling");
        } else if (desired < 2) {
            return Optional.of("it is the only pod of its app");
        } else if (own.size() != desired || !own.stream().allMatch(PodState::ready)) {
            return Optional.of("not all pods of its app are ready");
        } else if (running.get(0).getSpec().getTemplate().getSpec().getNodeName() != null) {
            return Optional.of("its pod template sets nodeName");
        }
        return Optional.empty();
    }

    private static boolean isChanging(Deployment app) {
        return Workloads.paused(app)
                || app.getMetadata().getDeletionTimestamp() != null
                || !WorkloadFields.isObserved(app)
                || app.getStatus() == null
                || Objects.requireNonNullElse(app.getStatus().getUpdatedReplicas(), 0) < Workloads.replicas(app);
    }
}
