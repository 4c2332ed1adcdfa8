package io.jenkins.plugins.greyrelease.simulator.controllers.hpa;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.ReplicaSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.autoscaling.v2.CrossVersionObjectReference;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.simulator.apiserver.SimulatedApi;

/**
 * An HPA's target, as the scale subresource exposes it.
 *
 * @param replicas {@code spec.replicas}
 * @param status {@code status.replicas}
 */
record HpaTarget(
        Kind<? extends HasMetadata> kind,
        String namespace,
        String name,
        int replicas,
        int status,
        LabelSelector selector) {

    /**
     * Reads the target directly from the API server.
     *
     * @throws HpaFailure if the simulator cannot scale this kind
     * @throws io.jenkins.plugins.greyrelease.kube.KubeException if the server returns an error
     */
    static HpaTarget read(SimulatedApi api, String namespace, CrossVersionObjectReference target) throws HpaFailure {
        return switch (target.getKind()) {
            case "Deployment" -> {
                Deployment found = api.get(Kind.DEPLOYMENT, namespace, target.getName());
                Integer status =
                        found.getStatus() == null ? null : found.getStatus().getReplicas();
                yield new HpaTarget(
                        Kind.DEPLOYMENT,
                        namespace,
                        target.getName(),
                        found.getSpec().getReplicas(),
                        status == null ? 0 : status,
                        found.getSpec().getSelector());
            }
            case "ReplicaSet" -> {
                ReplicaSet found = api.get(Kind.REPLICA_SET, namespace, target.getName());
                Integer status =
                        found.getStatus() == null ? null : found.getStatus().getReplicas();
                yield new HpaTarget(
                        Kind.REPLICA_SET,
                        namespace,
                        target.getName(),
                        found.getSpec().getReplicas(),
                        status == null ? 0 : status,
                        found.getSpec().getSelector());
            }
            case "StatefulSet" -> {
                StatefulSet found = api.get(Kind.STATEFUL_SET, namespace, target.getName());
                Integer status =
                        found.getStatus() == null ? null : found.getStatus().getReplicas();
                yield new HpaTarget(
                        Kind.STATEFUL_SET,
                        namespace,
                        target.getName(),
                        found.getSpec().getReplicas(),
                        status == null ? 0 : status,
                        found.getSpec().getSelector());
            }
            default ->
                throw new HpaFailure(
                        "FailedGetScale", "no matches for kind \"" + target.getKind() + "\" in this simulation");
        };
    }

    void scale(SimulatedApi api, int to) {
        api.scale(HpaController.WHO, kind, namespace, name, to);
    }
}
