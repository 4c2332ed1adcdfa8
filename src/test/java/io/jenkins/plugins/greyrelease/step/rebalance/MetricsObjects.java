package io.jenkins.plugins.greyrelease.step.rebalance;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.GenericKubernetesResourceBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.jenkins.plugins.greyrelease.kube.Kind;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/** Creates the objects that metrics-server serves. Each uses 1 GiB of memory. */
public final class MetricsObjects {
    public static final Duration WINDOW = Duration.ofSeconds(15);

    private MetricsObjects() {}

    public static GenericKubernetesResource ofNode(String name, int millicores, Instant at) {
        return of(Kind.NODE_METRICS, null, name, at)
                .addToAdditionalProperties("usage", usage(millicores))
                .build();
    }

    public static GenericKubernetesResource ofPod(Pod pod, int millicores, Instant at) {
        return of(
                        Kind.POD_METRICS,
                        pod.getMetadata().getNamespace(),
                        pod.getMetadata().getName(),
                        at)
                .addToAdditionalProperties("containers", List.of(Map.of("name", "server", "usage", usage(millicores))))
                .build();
    }

    private static Map<String, String> usage(int millicores) {
        return Map.of("cpu", millicores * 1_000_000L + "n", "memory", "1048576Ki");
    }

    private static GenericKubernetesResourceBuilder of(Kind<?> kind, String namespace, String name, Instant at) {
        return new GenericKubernetesResourceBuilder()
                .withApiVersion(kind.apiVersion())
                .withKind(kind.kind())
                .withNewMetadata()
                .withNamespace(namespace)
                .withName(name)
                .endMetadata()
                .addToAdditionalProperties("timestamp", at.toString())
                .addToAdditionalProperties("window", WINDOW.toSeconds() + "s");
    }
}
