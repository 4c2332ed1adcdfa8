package io.jenkins.plugins.greyrelease.simulator;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apps.DaemonSet;
import io.fabric8.kubernetes.api.model.apps.DaemonSetStatus;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetStatus;
import io.fabric8.kubernetes.api.model.apps.StatefulSetUpdateStrategy;
import io.jenkins.plugins.greyrelease.simulator.controllers.deployment.DeploymentStatusWriter;

/** Decides whether the controller of a workload has finished its work. */
final class Rollouts {
    private Rollouts() {}

    static boolean isWorkload(HasMetadata object) {
        return object instanceof Deployment || object instanceof StatefulSet || object instanceof DaemonSet;
    }

    /** Pods that a partition or OnDelete holds back do not make a rollout incomplete. */
    static boolean isComplete(HasMetadata workload) {
        if (workload instanceof Deployment deployment) {
            return deployment.getStatus() != null
                    && DeploymentStatusWriter.isComplete(deployment, deployment.getStatus());
        }
        return workload instanceof StatefulSet set
                ? isComplete(set, set.getStatus())
                : isComplete((DaemonSet) workload, ((DaemonSet) workload).getStatus());
    }

    private static boolean isComplete(StatefulSet set, StatefulSetStatus status) {
        if (status == null || !set.getMetadata().getGeneration().equals(status.getObservedGeneration())) {
            return false;
        }
        int replicas = set.getSpec().getReplicas();
        StatefulSetUpdateStrategy strategy = set.getSpec().getUpdateStrategy();
        int partition = strategy.getRollingUpdate() == null
                ? 0
                : strategy.getRollingUpdate().getPartition();
        return or0(status.getReplicas()) == replicas
                && or0(status.getAvailableReplicas()) == replicas
                && (strategy.getType().equals("OnDelete") || or0(status.getUpdatedReplicas()) >= replicas - partition);
    }

    private static boolean isComplete(DaemonSet set, DaemonSetStatus status) {
        if (status == null || !set.getMetadata().getGeneration().equals(status.getObservedGeneration())) {
            return false;
        }
        int desired = or0(status.getDesiredNumberScheduled());
        return or0(status.getNumberAvailable()) == desired
                && (set.getSpec().getUpdateStrategy().getType().equals("OnDelete")
                        || or0(status.getUpdatedNumberScheduled()) == desired);
    }

    private static int or0(Integer count) {
        return count == null ? 0 : count;
    }
}
