package io.jenkins.plugins.greyrelease.rehearsal.scene;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PodTemplateSpecBuilder;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.autoscaling.v2.HorizontalPodAutoscaler;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.manifest.WorkloadFields;
import io.jenkins.plugins.greyrelease.manifest.WorkloadKind;
import io.jenkins.plugins.greyrelease.release.state.ReleaseLabels;
import io.jenkins.plugins.greyrelease.simulator.SimulatedCluster;
import io.jenkins.plugins.greyrelease.simulator.apiserver.ApiServer;
import io.jenkins.plugins.greyrelease.simulator.fault.FaultSpec;
import java.util.function.UnaryOperator;

/** Simulates a user who edits an app with kubectl during a release. An edit of a missing object has no effect. */
record ExternalEdit(ApiServer server, WorkloadKind kind, String namespace, String app) {
    static boolean applies(FaultSpec.Edit edit, WorkloadKind kind) {
        return switch (edit.kind()) {
            case PAUSE, DELETE_CANARY -> kind == WorkloadKind.DEPLOYMENT;
            case SCALE, HPA_MAX, HPA_DELETE -> kind != WorkloadKind.DAEMON_SET;
            default -> true;
        };
    }

    void apply(FaultSpec.Edit edit) {
        if (!applies(edit, kind)) {
            return;
        }
        switch (edit.kind()) {
            case SCALE -> stable(workload -> WorkloadFields.withReplicas(workload, edit.number()));
            case IMAGE ->
                template(template -> template.editSpec()
                        .editFirstContainer()
                        .withImage(app + ":somebody-elses")
                        .endContainer()
                        .endSpec());
            case LABELS ->
                template(template -> template.editMetadata()
                        .addToLabels("edited-by", "somebody-else")
                        .endMetadata());
            case PAUSE ->
                stable(workload -> ((Deployment) workload)
                        .edit()
                        .editSpec()
                        .withPaused(true)
                        .endSpec()
                        .build());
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

    private void template(UnaryOperator<PodTemplateSpecBuilder> change) {
        stable(workload -> WorkloadFields.withTemplate(
                workload, change.apply(WorkloadFields.template(workload).edit()).build()));
    }

    private void stable(UnaryOperator<HasMetadata> change) {
        server.find(kind.kind(), namespace, app)
                .ifPresent(workload -> server.update(SimulatedCluster.OWNER, kind.kind(), change.apply(workload)));
    }

    private void deleteAll(boolean canary) {
        server.list(kind.kind(), namespace, null).stream()
                .filter(workload -> canary
                        ? isCanary(workload)
                        : workload.getMetadata().getName().equals(app))
                .forEach(workload -> server.deleteIfPresent(SimulatedCluster.OWNER, kind.kind(), workload));
    }

    private boolean isCanary(HasMetadata deployment) {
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
