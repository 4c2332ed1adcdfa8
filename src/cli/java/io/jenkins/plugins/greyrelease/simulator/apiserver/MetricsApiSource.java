package io.jenkins.plugins.greyrelease.simulator.apiserver;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.kube.Listing;
import io.jenkins.plugins.greyrelease.kube.Selector;
import java.util.List;

/** A metrics server. Metrics are computed on demand and never stored. */
@FunctionalInterface
public interface MetricsApiSource {

    /**
     * Lists the available metrics of pods or of nodes.
     *
     * @param namespace null for all namespaces
     */
    List<GenericKubernetesResource> list(String namespace);

    /** Lists the metrics that match the selector. A null selector matches everything. */
    default <T extends HasMetadata> Listing<T> listing(Kind<T> kind, String namespace, LabelSelector selector) {
        LabelSelector wanted = selector == null ? Selector.EVERYTHING : selector;
        return new Listing<>(
                list(namespace).stream()
                        .filter(each ->
                                Selector.matches(wanted, each.getMetadata().getLabels()))
                        .map(kind.type()::cast)
                        .toList(),
                "");
    }
}
