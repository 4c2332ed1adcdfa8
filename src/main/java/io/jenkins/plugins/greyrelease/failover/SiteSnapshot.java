package io.jenkins.plugins.greyrelease.failover;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.LimitRange;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.ResourceQuota;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.autoscaling.v2.HorizontalPodAutoscaler;
import io.jenkins.plugins.greyrelease.failover.StartCheck.Findings;
import io.jenkins.plugins.greyrelease.release.overview.AppKey;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What a cluster showed of some namespaces, as far as it matters for apps that come or go. Immutable.
 *
 * @param apps the Deployments
 * @param priorities value of each PriorityClass; under the empty name, that of pods that name none
 * @param findings whether the pods of each app could start here; only for a receiver
 */
record SiteSnapshot(
        String cluster,
        SortedMap<AppKey, Deployment> apps,
        List<Service> services,
        Scalers scalers,
        Map<String, Integer> priorities,
        Capacity capacity,
        Inventory inventory,
        Map<AppKey, Findings> findings) {

    SiteSnapshot {
        apps = Collections.unmodifiableSortedMap(new TreeMap<>(apps));
        services = List.copyOf(services);
        priorities = Map.copyOf(priorities);
        findings = Map.copyOf(findings);
    }

    /** What scales apps by itself. */
    record Scalers(List<HorizontalPodAutoscaler> hpas, List<GenericKubernetesResource> scaledObjects) {
        Scalers {
            hpas = List.copyOf(hpas);
            scaledObjects = List.copyOf(scaledObjects);
        }
    }

    /**
     * What there is for pods.
     *
     * @param pods of all namespaces
     */
    record Capacity(List<Node> nodes, List<Pod> pods, List<ResourceQuota> quotas, List<LimitRange> ranges) {
        /** Of a cluster that pods only leave. */
        static final Capacity UNKNOWN = new Capacity(List.of(), List.of(), List.of(), List.of());

        Capacity {
            nodes = List.copyOf(nodes);
            pods = List.copyOf(pods);
            quotas = List.copyOf(quotas);
            ranges = List.copyOf(ranges);
        }
    }

    /** Value of the PriorityClass of an app's pods. */
    int priority(Deployment app) {
        String name = app.getSpec().getTemplate().getSpec().getPriorityClassName();
        return priorities.getOrDefault(name == null ? "" : name, 0);
    }

    /** The app with its autoscaler; empty if the cluster does not have its Deployment. */
    Optional<AppSite> app(AppKey app) {
        return Optional.ofNullable(apps.get(app))
                .map(deployment -> new AppSite(
                        cluster, deployment, Obstacles.hpa(scalers.hpas(), scalers.scaledObjects(), deployment)));
    }

    Findings findings(AppKey app) {
        return findings.getOrDefault(app, Findings.NONE);
    }

    SiteSnapshot with(Map<AppKey, Findings> found) {
        return new SiteSnapshot(cluster, apps, services, scalers, priorities, capacity, inventory, found);
    }
}
