package io.jenkins.plugins.greyrelease.simulator.controllers.hpa;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.GenericKubernetesResourceBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.simulator.controllers.ControllerContext;
import io.jenkins.plugins.greyrelease.simulator.controllers.PodQueries;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The {@code metrics.k8s.io/v1beta1} API of a simulated cluster. A pod's entire usage is attributed to its first
 * container. If no load is defined for an app, its pods have no metrics.
 */
public final class MetricsServer {
    private static final List<String> RESOURCES = List.of("cpu", "memory");

    private final ControllerContext context;
    private final LoadModel load;
    private final LoadMetrics metrics;

    public MetricsServer(ControllerContext context, LoadModel load) {
        this.context = context;
        this.load = load;
        this.metrics = new LoadMetrics(load, context.time());
    }

    /** @param namespace null for all namespaces */
    public List<GenericKubernetesResource> list(String namespace) {
        List<GenericKubernetesResource> all = new ArrayList<>();
        for (Deployment app : context.deployments().list(namespace)) {
            String appNamespace = app.getMetadata().getNamespace();
            if (load.hasLoad(appNamespace, app.getMetadata().getName())) {
                all.addAll(of(appNamespace, app));
            }
        }
        return all;
    }

    /** Lists the usage of each node: that of its pods, plus its {@link LoadModel#background} load. */
    public List<GenericKubernetesResource> nodes() {
        Map<String, Map<String, Long>> used = new HashMap<>();
        for (Deployment app : context.deployments().list(null)) {
            String namespace = app.getMetadata().getNamespace();
            Collection<Pod> pods =
                    context.pods().matching(namespace, app.getSpec().getSelector());
            for (String resource : RESOURCES) {
                Map<String, HpaSample> samples = metrics.samples(
                                namespace, app.getMetadata().getName(), resource, pods)
                        .orElse(Map.of());
                pods.stream()
                        .filter(pod -> samples.containsKey(pod.getMetadata().getName()))
                        .forEach(pod -> used.computeIfAbsent(PodQueries.node(pod), node -> new HashMap<>())
                                .merge(
                                        resource,
                                        samples.get(pod.getMetadata().getName()).milli(),
                                        Long::sum));
            }
        }
        return context.api().list(Kind.NODE, null, null).stream()
                .map(node -> node.getMetadata().getName())
                .map(node -> ofNode(node, used.getOrDefault(node, Map.of())))
                .toList();
    }

    /** @param used in thousandths of a core or byte */
    private GenericKubernetesResource ofNode(String node, Map<String, Long> used) {
        Map<String, String> usage = new TreeMap<>();
        usage.put("cpu", used.getOrDefault("cpu", 0L) + load.background(node) + "m");
        usage.put("memory", Long.toString(used.getOrDefault("memory", 0L) / 1000));
        return new GenericKubernetesResourceBuilder()
                .withApiVersion(Kind.NODE_METRICS.apiVersion())
                .withKind(Kind.NODE_METRICS.kind())
                .withNewMetadata()
                .withName(node)
                .endMetadata()
                .addToAdditionalProperties("timestamp", metrics.lastScrape().toString())
                .addToAdditionalProperties("window", asGo(LoadMetrics.WINDOW))
                .addToAdditionalProperties("usage", usage)
                .build();
    }

    private List<GenericKubernetesResource> of(String namespace, Deployment app) {
        Collection<Pod> pods = context.pods().matching(namespace, app.getSpec().getSelector());
        Map<String, Map<String, HpaSample>> samples = new TreeMap<>();
        for (String resource : RESOURCES) {
            metrics.samples(namespace, app.getMetadata().getName(), resource, pods)
                    .ifPresent(found ->
                            found.forEach((pod, sample) -> samples.computeIfAbsent(pod, name -> new TreeMap<>())
                                    .put(resource, sample)));
        }
        return pods.stream()
                .filter(pod -> samples.containsKey(pod.getMetadata().getName()))
                .map(pod -> of(pod, samples.get(pod.getMetadata().getName())))
                .toList();
    }

    private static GenericKubernetesResource of(Pod pod, Map<String, HpaSample> samples) {
        Map<String, String> usage = new TreeMap<>();
        samples.forEach((resource, sample) -> usage.put(
                resource, "cpu".equals(resource) ? sample.milli() + "m" : Long.toString(sample.milli() / 1000)));
        HpaSample any = samples.values().iterator().next();
        String container = pod.getSpec().getContainers().get(0).getName();
        return new GenericKubernetesResourceBuilder()
                .withApiVersion(Kind.POD_METRICS.apiVersion())
                .withKind(Kind.POD_METRICS.kind())
                .withNewMetadata()
                .withName(pod.getMetadata().getName())
                .withNamespace(pod.getMetadata().getNamespace())
                .withLabels(pod.getMetadata().getLabels())
                .endMetadata()
                .addToAdditionalProperties("timestamp", any.at().toString())
                .addToAdditionalProperties("window", asGo(any.window()))
                .addToAdditionalProperties("containers", List.of(Map.of("name", container, "usage", usage)))
                .build();
    }

    /** Formats a duration as metrics-server does: {@code 15.25s}. */
    private static String asGo(Duration window) {
        return BigDecimal.valueOf(window.toMillis(), 3).stripTrailingZeros().toPlainString() + "s";
    }
}
