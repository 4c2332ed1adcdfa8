package io.jenkins.plugins.greyrelease.simulator.controllers.hpa;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.autoscaling.v2.HorizontalPodAutoscaler;
import io.fabric8.kubernetes.api.model.autoscaling.v2.HorizontalPodAutoscalerBehavior;
import io.fabric8.kubernetes.api.model.autoscaling.v2.HorizontalPodAutoscalerBuilder;
import io.fabric8.kubernetes.api.model.autoscaling.v2.MetricSpec;
import io.fabric8.kubernetes.api.model.autoscaling.v2.MetricSpecBuilder;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.runtime.Json;
import io.jenkins.plugins.greyrelease.simulator.controllers.OwnerReferences;
import java.util.ArrayList;
import java.util.List;

/**
 * Builds the HPA that KEDA creates for a ScaledObject.
 *
 * <p>The triggers {@code cpu} and {@code memory} become resource utilisation metrics. Any other trigger becomes an
 * external metric {@code s<index>-<type>}, with the trigger's {@code threshold} as the target per pod. A
 * {@link LoadModel} must use that metric name.
 */
final class KedaHpa {
    private KedaHpa() {}

    static String name(GenericKubernetesResource scaledObject) {
        return "keda-hpa-" + scaledObject.getMetadata().getName();
    }

    /** The target Deployment's name, or an empty string if the target is of another kind. */
    static String target(GenericKubernetesResource scaledObject) {
        JsonNode target = spec(scaledObject).path("scaleTargetRef");
        return "Deployment".equals(target.path("kind").asText("Deployment"))
                ? target.path("name").asText()
                : "";
    }

    static HorizontalPodAutoscaler of(GenericKubernetesResource scaledObject) {
        JsonNode spec = spec(scaledObject);
        JsonNode behavior = spec.at("/advanced/horizontalPodAutoscalerConfig/behavior");
        return new HorizontalPodAutoscalerBuilder()
                .withNewMetadata()
                .withNamespace(scaledObject.getMetadata().getNamespace())
                .withName(name(scaledObject))
                .addToLabels(
                        "scaledobject.keda.sh/name", scaledObject.getMetadata().getName())
                .withOwnerReferences(OwnerReferences.reference(Kind.SCALED_OBJECT, scaledObject))
                .endMetadata()
                .withNewSpec()
                .withMinReplicas(Math.max(1, spec.path("minReplicaCount").asInt(0)))
                .withMaxReplicas(spec.path("maxReplicaCount").asInt(100))
                .withNewScaleTargetRef("apps/v1", "Deployment", target(scaledObject))
                .withMetrics(metrics(spec.path("triggers")))
                .withBehavior(
                        behavior.isObject() ? Json.convertValue(behavior, HorizontalPodAutoscalerBehavior.class) : null)
                .endSpec()
                .build();
    }

    private static List<MetricSpec> metrics(JsonNode triggers) {
        List<MetricSpec> metrics = new ArrayList<>();
        for (JsonNode trigger : triggers) {
            String type = trigger.path("type").asText();
            JsonNode metadata = trigger.path("metadata");
            boolean resource = "cpu".equals(type) || "memory".equals(type);
            metrics.add(
                    resource
                            ? resource(type, metadata.path("value").asInt(80))
                            : external(
                                    "s" + metrics.size() + "-" + type,
                                    metadata.path("threshold")
                                            .asText(metadata.path("value").asText("1"))));
        }
        return metrics;
    }

    private static MetricSpec resource(String name, int percent) {
        return new MetricSpecBuilder()
                .withType("Resource")
                .withNewResource()
                .withName(name)
                .withNewTarget()
                .withType("Utilization")
                .withAverageUtilization(percent)
                .endTarget()
                .endResource()
                .build();
    }

    private static MetricSpec external(String name, String threshold) {
        return new MetricSpecBuilder()
                .withType("External")
                .withNewExternal()
                .withNewMetric()
                .withName(name)
                .endMetric()
                .withNewTarget()
                .withType("AverageValue")
                .withAverageValue(Quantity.parse(threshold))
                .endTarget()
                .endExternal()
                .build();
    }

    private static JsonNode spec(GenericKubernetesResource scaledObject) {
        return Json.valueToTree(scaledObject.getAdditionalProperties()).path("spec");
    }
}
