package io.jenkins.plugins.greyrelease.rehearsal.scene;

import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.DeploymentBuilder;
import io.fabric8.kubernetes.api.model.autoscaling.v2.HorizontalPodAutoscaler;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.release.state.ReleaseLabels;
import io.jenkins.plugins.greyrelease.simulator.SimulatedCluster;
import io.jenkins.plugins.greyrelease.simulator.apiserver.ApiServer;
import io.jenkins.plugins.greyrelease.simulator.fault.FaultSpec;
import java.util.function.UnaryOperator;

/** Simulates a user who edits an app with kubectl during a release. An edit of a missing object has no effect. */
final class ExternalEdit {
    private final ApiServer server;
    private final String namespace;
    private final String app;

    /** @param key the app as {@code namespace/name} */
    ExternalEdit(ApiServer server, String key) {
        this.server = server;
        this.namespace = key.substring(0, key.indexOf('/'));
        this.app = key.substring(key.indexOf('/') + 1);
    }

    void apply(FaultSpec.Edit edit) {
        switch (edit.kind()) {
            case SCALE ->
                stable(deployment ->
                        deployment.editSpec().withReplicas(edit.number()).endSpec());
            case IMAGE ->
                stable(deployment -> deployment
                        .editSpec()
                        .editTemplate()
                        .editSpec()
                        .editFirstContainer()
                        .withImage(app + ":somebody-elses")
                        .endContainer()
                        .endSpec()
                        .endTemplate()
                        .endSpec());
            case LABELS ->
                stable(deployment -> deployment
                        .editSpec()
                        .editTemplate()
                        .editMetadata()
                        .addToLabels("edited-by", "somebody-else")
                        .endMetadata()
                        .endTemplate()
                        .endSpec());
            case PAUSE ->
                stable(deployment -> deployment.editSpec().withPaused(true).endSpec());
            case DELETE -> deleteAll(false);
            case DELETE_CANARY -> deleteAll(true);
            case HPA_MAX ->
                hpas().forEach(hpa -> server.update(
                        SimulatedCluster.OWNER,
                        Kind.HPA,
                        hpa.edit()
                                .editSpec()
                                .withMaxReplicas(edit.number())
                                .endSpec()
                                .build()));
            case HPA_DELETE -> hpas().forEach(hpa -> server.deleteIfPresent(SimulatedCluster.OWNER, Kind.HPA, hpa));
            default -> throw new IllegalArgumentException("unknown edit " + edit.kind());
        }
    }

    private void stable(UnaryOperator<DeploymentBuilder> change) {
        server.find(Kind.DEPLOYMENT, namespace, app)
                .ifPresent(deployment -> server.update(
                        SimulatedCluster.OWNER,
                        Kind.DEPLOYMENT,
                        change.apply(deployment.edit()).build()));
    }

    private void deleteAll(boolean canary) {
        server.list(Kind.DEPLOYMENT, namespace, null).stream()
                .filter(deployment -> canary
                        ? isCanary(deployment)
                        : deployment.getMetadata().getName().equals(app))
                .forEach(deployment -> server.deleteIfPresent(SimulatedCluster.OWNER, Kind.DEPLOYMENT, deployment));
    }

    private boolean isCanary(Deployment deployment) {
        var labels = deployment.getMetadata().getLabels();
        return labels != null
                && "canary".equals(labels.get(ReleaseLabels.TRACK))
                && deployment.getMetadata().getName().startsWith(app + "-");
    }

    private java.util.List<HorizontalPodAutoscaler> hpas() {
        return server.list(Kind.HPA, namespace, null).stream()
                .filter(hpa -> hpa.getSpec().getScaleTargetRef().getName().equals(app))
                .toList();
    }
}
