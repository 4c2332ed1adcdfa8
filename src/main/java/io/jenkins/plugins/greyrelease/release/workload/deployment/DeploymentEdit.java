package io.jenkins.plugins.greyrelease.release.workload.deployment;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.DeploymentSpec;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.manifest.ObjectShape;
import io.jenkins.plugins.greyrelease.release.ReleaseEvent;
import io.jenkins.plugins.greyrelease.release.action.WorkloadEdit;
import io.jenkins.plugins.greyrelease.release.state.ReleaseLabels;
import io.jenkins.plugins.greyrelease.release.state.TemplateHash;

/**
 * Builds a single write that changes both the spec and the labels of a Deployment. Does not modify the given
 * Deployment.
 */
final class DeploymentEdit extends WorkloadEdit {
    /** A shallow copy. Unchanged fields, notably the pod template, are shared with the original Deployment. */
    private final DeploymentSpec spec;

    private DeploymentEdit(Deployment deployment) {
        super(Kind.DEPLOYMENT.untyped(), deployment);
        spec = ObjectShape.copy(deployment.getSpec());
    }

    static DeploymentEdit of(Deployment deployment) {
        return new DeploymentEdit(deployment);
    }

    @Override
    public DeploymentEdit label(String key, String value) {
        super.label(key, value);
        return this;
    }

    @Override
    public DeploymentEdit label(String key, int value) {
        super.label(key, value);
        return this;
    }

    @Override
    public DeploymentEdit without(String key) {
        super.without(key);
        return this;
    }

    @Override
    public DeploymentEdit eventKind(ReleaseEvent.Kind event) {
        super.eventKind(event);
        return this;
    }

    DeploymentEdit replicas(int replicas) {
        spec.setReplicas(replicas);
        return label(ReleaseLabels.WROTE, replicas);
    }

    DeploymentEdit paused(boolean paused) {
        spec.setPaused(paused ? Boolean.TRUE : null);
        return this;
    }

    DeploymentEdit strategy(io.fabric8.kubernetes.api.model.apps.DeploymentStrategy strategy) {
        spec.setStrategy(strategy);
        return this;
    }

    DeploymentEdit revisionHistoryLimit(int limit) {
        spec.setRevisionHistoryLimit(limit);
        return this;
    }

    /** Sets the pod template. {@code generation} is the Deployment's generation before this write. */
    DeploymentEdit template(PodTemplateSpec template, Long generation) {
        spec.setTemplate(template);
        label(ReleaseLabels.TEMPLATE, TemplateHash.of(template));
        return label(ReleaseLabels.GENERATION, Long.toString((generation == null ? 0 : generation) + 1));
    }

    @Override
    public HasMetadata edited() {
        return ObjectShape.with(super.edited(), "spec", ObjectShape.copy(spec));
    }
}
