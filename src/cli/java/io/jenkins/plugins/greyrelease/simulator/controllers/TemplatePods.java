package io.jenkins.plugins.greyrelease.simulator.controllers;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.jenkins.plugins.greyrelease.kube.Kind;

/** Builds the metadata that a pod gets from its controller and from the controller's pod template. */
public final class TemplatePods {
    private TemplatePods() {}

    public static ObjectMetaBuilder metadata(Kind<?> kind, HasMetadata owner, PodTemplateSpec template) {
        ObjectMeta given = template.getMetadata() == null ? new ObjectMeta() : template.getMetadata();
        return new ObjectMetaBuilder()
                .withGenerateName(owner.getMetadata().getName() + "-")
                .withNamespace(owner.getMetadata().getNamespace())
                .withLabels(given.getLabels())
                .withAnnotations(given.getAnnotations())
                .withOwnerReferences(OwnerReferences.reference(kind, owner));
    }
}
