package io.jenkins.plugins.greyrelease.simulator.validation;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServicePort;
import io.fabric8.kubernetes.api.model.ServiceSpec;
import io.fabric8.kubernetes.api.model.ServiceSpecBuilder;
import io.fabric8.kubernetes.api.model.apps.DaemonSet;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.DeploymentSpec;
import io.fabric8.kubernetes.api.model.apps.DeploymentStrategy;
import io.fabric8.kubernetes.api.model.apps.ReplicaSet;
import io.fabric8.kubernetes.api.model.apps.ReplicaSetSpec;
import io.fabric8.kubernetes.api.model.apps.RollingUpdateDeployment;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.autoscaling.v2.HorizontalPodAutoscaler;
import io.jenkins.plugins.greyrelease.manifest.ObjectContent;
import io.jenkins.plugins.greyrelease.manifest.ObjectShape;
import io.jenkins.plugins.greyrelease.runtime.Json;
import java.util.Map;

/** Applies the API server's defaults. A built-in object that needs no defaults is returned unchanged. */
public final class ApiDefaults {

    private static final IntOrString QUARTER = new IntOrString("25%");

    private ApiDefaults() {}

    public static <T extends HasMetadata> T of(T object) {
        return of(object, null);
    }

    /** @param stored the previous version of the object, which already has its defaults, or null for a new object */
    public static <T extends HasMetadata> T of(T object, T stored) {
        if (object instanceof Secret secret && !secret.getStringData().isEmpty()) {
            // The API server never stores stringData.
            Map<String, String> data = Json.textFields(ObjectContent.of(secret).path("data"));
            return ObjectShape.with(ObjectShape.with(object, "data", data), "stringData", Map.of());
        }
        Object spec = ObjectShape.get(object, "spec");
        Object before = stored == null ? null : ObjectShape.get(stored, "spec");
        if (spec == null || spec == before) {
            return object;
        }
        Object defaulted = spec;
        if (object instanceof Deployment deployment) {
            defaulted = deployment(withTemplateDefaults(deployment.getSpec(), before));
        } else if (object instanceof ReplicaSet replicaSet) {
            defaulted = replicaSet(withTemplateDefaults(replicaSet.getSpec(), before));
        } else if (object instanceof StatefulSet set) {
            defaulted = StatefulSetDefaults.of(withTemplateDefaults(set.getSpec(), before));
        } else if (object instanceof DaemonSet set) {
            defaulted = DaemonSetDefaults.of(withTemplateDefaults(set.getSpec(), before));
        } else if (object instanceof Pod pod) {
            defaulted = PodDefaults.pod(pod.getSpec());
        } else if (object instanceof Service service) {
            defaulted = service(service.getSpec());
        } else if (object instanceof HorizontalPodAutoscaler hpa) {
            defaulted = HpaDefaults.of(hpa.getSpec());
        } else if (object instanceof GenericKubernetesResource custom) {
            defaulted = CustomResources.storedSpec(custom);
        }
        return defaulted == spec ? object : ObjectShape.with(object, "spec", defaulted);
    }

    private static DeploymentSpec deployment(DeploymentSpec spec) {
        DeploymentStrategy strategy = strategy(spec.getStrategy());
        if (strategy == spec.getStrategy()
                && spec.getReplicas() != null
                && spec.getRevisionHistoryLimit() != null
                && spec.getProgressDeadlineSeconds() != null) {
            return spec;
        }
        DeploymentSpec defaulted = ObjectShape.with(spec, "strategy", strategy);
        defaulted.setReplicas(or(defaulted.getReplicas(), 1));
        defaulted.setRevisionHistoryLimit(or(defaulted.getRevisionHistoryLimit(), 10));
        defaulted.setProgressDeadlineSeconds(or(defaulted.getProgressDeadlineSeconds(), 600));
        return defaulted;
    }

    private static DeploymentStrategy strategy(DeploymentStrategy given) {
        String type = given == null || given.getType() == null ? "RollingUpdate" : given.getType();
        RollingUpdateDeployment rolling = given == null ? null : given.getRollingUpdate();
        if (!type.equals("RollingUpdate")) {
            return given;
        }
        if (given != null
                && given.getType() != null
                && rolling != null
                && rolling.getMaxSurge() != null
                && rolling.getMaxUnavailable() != null) {
            return given;
        }
        return new DeploymentStrategy(
                new RollingUpdateDeployment(
                        rolling == null ? QUARTER : or(rolling.getMaxSurge(), QUARTER),
                        rolling == null ? QUARTER : or(rolling.getMaxUnavailable(), QUARTER)),
                type);
    }

    private static ReplicaSetSpec replicaSet(ReplicaSetSpec spec) {
        return spec.getReplicas() == null ? ObjectShape.with(spec, "replicas", 1) : spec;
    }

    /** Applies defaults to the pod template of a workload's spec. */
    private static <S> S withTemplateDefaults(S spec, Object before) {
        PodTemplateSpec template = (PodTemplateSpec) ObjectShape.get(spec, "template");
        if (template == null
                || template.getSpec() == null
                || before != null && template == ObjectShape.get(before, "template")) {
            return spec;
        }
        var defaulted = PodDefaults.template(template.getSpec());
        return defaulted == template.getSpec()
                ? spec
                : ObjectShape.with(spec, "template", ObjectShape.with(template, "spec", defaulted));
    }

    private static ServiceSpec service(ServiceSpec given) {
        ServiceSpec spec = new ServiceSpecBuilder(given).build();
        spec.setType(or(spec.getType(), "ClusterIP"));
        spec.setSessionAffinity(or(spec.getSessionAffinity(), "None"));
        if (!spec.getType().equals("ExternalName")) {
            spec.setInternalTrafficPolicy(or(spec.getInternalTrafficPolicy(), "Cluster"));
        }
        for (ServicePort port : spec.getPorts()) {
            port.setProtocol(or(port.getProtocol(), "TCP"));
            port.setTargetPort(or(port.getTargetPort(), new IntOrString(port.getPort())));
        }
        return spec;
    }

    static <V> V or(V value, V otherwise) {
        return value == null ? otherwise : value;
    }
}
